import { useRef, useState } from "react";
import type { AnyVariables, TypedDocumentNode } from "urql";
import { isKey, type Key, loadRefusals, t, type Values } from "../../messages/messages.js";
import { type ConferenceTimes, list } from "../../messages/formats.js";
import { idempotencyKey } from "../../api/idempotency-key.js";
import { forgetKey, sendWithKey } from "../../api/send-with-key.js";
import { useApp, useIsInSitting, useTimes } from "../app-context.js";
import { codeOf, withEnglish } from "../failure.js";

/** The result of a mutation. */
export type Outcome<Success> =
  | { readonly kind: "done"; readonly success: Success }
  | { readonly kind: "refused"; readonly reason: string; readonly message: string; readonly details?: object }
  /** There was no usable response, so the mutation may or may not have been executed. */
  | { readonly kind: "unanswered"; readonly message: string };

type Result<Data> = Data extends { __typename: "Mutation" } ? Exclude<Data[keyof Data], "Mutation"> : never;
export type SuccessOf<Data> = Extract<Result<Data>, { __typename: `${string}Success` }>;

export interface Action<Data, Variables> {
  /** Sends the mutation. Returns null if the previous call has not finished. */
  readonly run: (variables: Variables) => Promise<Outcome<SuccessOf<Data>> | null>;
  readonly isBusy: boolean;
  /** The error message of the last call; null if there is none. */
  readonly problem: string | null;
  /** Removes the message and the idempotency key. */
  readonly reset: () => void;
  /** Returns the idempotency key. It stays the same until there is a response, so that a retry does not act twice. */
  readonly key: () => string;
}

/** Returns a function that sends a mutation, and its state. Error messages are in the current language. */
export function useAction<Data, Variables extends AnyVariables>(
  document: TypedDocumentNode<Data, Variables>,
): Action<Data, Variables> {
  const { api } = useApp();
  const times = useTimes();
  const isInSitting = useIsInSitting();
  const busy = useRef(false);
  const key = useRef<string | null>(null);
  const [isBusy, setBusy] = useState(false);
  const [problem, setProblem] = useState<string | null>(null);
  const run = async (variables: Variables): Promise<Outcome<SuccessOf<Data>> | null> => {
    if (busy.current) return null;
    busy.current = true;
    setBusy(true);
    setProblem(null);
    try {
      const { data, error } = await sendWithKey(api.urql, document, variables, isInSitting);
      const errorCode = codeOf(error);
      let outcome = outcomeOf<Data>(data, errorCode, times);
      if (outcome.kind === "refused") {
        await loadRefusals();
        outcome = outcomeOf<Data>(data, errorCode, times);
      }
      // A form keeps its own key for as long as its input stays the same.
      const hasOwnKey = Boolean((variables?.["input"] as { idempotencyKey?: string } | undefined)?.idempotencyKey);
      if (outcome.kind === "unanswered" && !errorCode && hasOwnKey)
        outcome = { ...outcome, message: t("page.sendAgain") };
      if (outcome.kind !== "unanswered") key.current = null;
      if (outcome.kind !== "done") setProblem(outcome.message);
      return outcome;
    } finally {
      busy.current = false;
      setBusy(false);
    }
  };
  const reset = (): void => {
    key.current = null;
    forgetKey(document);
    setProblem(null);
  };
  return { run, isBusy, problem, reset, key: () => (key.current ??= idempotencyKey()) };
}

export function outcomeOf<Data>(
  data: Data | undefined,
  errorCode: string | undefined,
  times: ConferenceTimes,
): Outcome<SuccessOf<Data>> {
  const result = Object.entries(data ?? {}).find(([name]) => name !== "__typename")?.[1] as
    ({ code?: string; reason?: string; message?: string } & ErrorDetails) | undefined;
  if (!result) return { kind: "unanswered", message: errorMessage(errorCode ?? "UNANSWERED", {}, times) };
  // Operations do not select `__typename` or `code` on success, so only errors have a code.
  if (result.code === undefined) return { kind: "done", success: result as SuccessOf<Data> };
  const { code, reason = code } = result;
  return { kind: "refused", reason, message: errorMessage(code, result, times, result.message), details: result };
}

type ErrorDetails = Readonly<Record<string, unknown>>;

/**
 * Returns the message for the reason of an error, filled with the error's details, and names the objects that stand in the
 * way. If this version does not know the reason, returns the message for the error code, or a general one before the
 * server's English message.
 */
export function errorMessage(code: string, details: ErrorDetails, times: ConferenceTimes, message?: string): string {
  const isOfDelegation = code === "NOT_PRESENT" && Boolean((details["objects"] as unknown[] | undefined)?.length);
  const key = details["isQuorumOfFirstRound"]
    ? "quorum.ofFirstRound"
    : isOfDelegation
      ? "presence.needed"
      : [details["reason"], code].map((name) => `refusal.${String(name)}`).find(isKey);
  const values = valuesOf(details, times);
  let text = key ? t(key, values) : withEnglish(t("refusal.UNKNOWN"), message);
  if (code === "INVALID_INPUT" && values["field"] && isKey("input.inField")) text = inputMessage(text, values);
  const names = ((details["objects"] ?? []) as readonly Record<string, unknown>[]).flatMap(labelOf);
  return names.length === 0 ? text : t("refusal.objects", { message: text, objects: list(names) });
}

/** Names the field and the limit or the character. If the reason is too general to show the cause, the server's words do. */
function inputMessage(general: string, values: Values): string {
  const detail = (["character", "characterLimit", "paragraphLimit"] as const).find((name) => name in values);
  const { field, reason, message: cause = "" } = values;
  if (!detail && !String(reason).startsWith("VALUE")) return general;
  const name = enumLabel("field", String(field).replace(/.*\./, ""));
  const message = t("input.inField", { message: detail ? t(`input.${detail}`, values) : general, field: name });
  return detail ? message : withEnglish(message, String(cause));
}

function labelOf({ symbol, title, question, ballot, roundTable }: Record<string, unknown>): string[] {
  // Only what acts on several round tables asks where an object is.
  if (roundTable) return labelOf(roundTable as Record<string, unknown>);
  if (ballot) return labelOf(ballot as Record<string, unknown>);
  const label = title ?? question ?? symbol;
  return typeof label === "string" ? [label] : [];
}

function valuesOf(details: ErrorDetails, times: ConferenceTimes): Values {
  const values: Record<string, string | number> = {};
  for (const [name, value] of Object.entries(details)) {
    if (typeof value === "number") values[name] = value;
    else if (typeof value === "string" && /At$/.test(name)) values[name] = times.clock(value);
    else if (typeof value === "string") values[name] = value;
    else if (Array.isArray(value) && typeof value[0] === "string")
      values[name] = list(value.map((one) => enumLabel("language", String(one))));
  }
  return values;
}

/** Returns the text for an enum value of the API, such as `state.OPEN`. */
export function enumLabel(kind: string, value: string): string {
  const key = `${kind}.${value}`;
  return isKey(key) ? t(key) : value;
}

export { idempotencyKey } from "../../api/idempotency-key.js";
export type { Key };
