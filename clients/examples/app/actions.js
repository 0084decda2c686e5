import { useState } from "preact/compat";

/** Sends a mutation with a key, so that the SDK can repeat it, and throws the server's message if it is refused. */
export async function mutate(session, mutation, input) {
  const { result } = await session.request(mutation, { input: { idempotencyKey: newKey(), ...input } });
  if (result.code === "ALREADY_VOTED") throw new Refusal("Your delegation had already voted.");
  if (result.message) throw new Refusal(result.message);
}

/** The server has changed nothing. After any other error, the mutation may have run. */
export class Refusal extends Error {}

/** An `idempotencyKey`. Pages without HTTPS have no `crypto.randomUUID`. */
export const newKey = () => crypto.getRandomValues(new Uint32Array(4)).join("-");

/** For a form: runs `send`, and keeps the words that it returns or throws as `message`. */
export function useSubmit(send) {
  const [state, setState] = useState({ isBusy: false, message: "" });
  async function onSubmit(event) {
    event.preventDefault();
    setState({ isBusy: true, message: "" });
    setState({ isBusy: false, message: await send().catch((error) => error.message) });
  }
  return { ...state, onSubmit };
}
