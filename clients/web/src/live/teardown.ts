import type { ExchangeInput, Operation } from "urql";
import { subscribe } from "wonka";

/** Calls the listener when nobody uses an operation any more. `mapExchange` does not pass this to `onOperation`. */
export function onTeardown({ client }: ExchangeInput, listener: (key: number) => void): void {
  subscribe<Operation>(({ kind, key }) => kind === "teardown" && listener(key))(client.operations$);
}
