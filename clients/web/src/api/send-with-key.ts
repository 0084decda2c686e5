import type { AnyVariables, Client, OperationResult, TypedDocumentNode } from "urql";
import { idempotencyKey } from "./idempotency-key.js";

/** How long the same click counts as a retry, in milliseconds. Later, somebody else may have reversed the step. */
const RETRY_TIME = 60_000;

/** Only the newest mutation can be retried: after any other, the same input is a new action. */
let newest: { document: object; text: string; key: string; retryUntil: number } | undefined;

/** Sends a mutation. If its input takes an idempotency key and has none, it gets one, which a retry gets again. */
export async function sendWithKey<Data, Variables extends AnyVariables>(
  urql: Client,
  document: TypedDocumentNode<Data, Variables>,
  variables: Variables,
  isInSitting: boolean,
): Promise<OperationResult<Data, Variables>> {
  const text = JSON.stringify(variables);
  const isRetry = newest?.document === document && newest.text === text && Date.now() < newest.retryUntil;
  const attempt = (newest = { document, text, key: isRetry ? newest!.key : idempotencyKey(), retryUntil: 0 });
  const input = { idempotencyKey: attempt.key, ...(variables?.["input"] as object) };
  const sent = "takesNoKey" in document ? variables : { ...variables, input };
  const result = await urql.mutation(document, sent, { isInSitting }).toPromise();
  if (!result.data) attempt.retryUntil = Date.now() + RETRY_TIME;
  return result;
}

/** Makes the next click a new action. Call it when the page shows a step whose response is missing. */
export function forgetKey(document = newest?.document): void {
  if (newest?.document === document) newest = undefined;
}
