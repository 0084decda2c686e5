import { type RefObject, useEffect, useRef, useState } from "react";
import type { ConsequenceFieldsFragment, RoundTableNameFragment } from "../../api/generated/types.js";
import { idempotencyKey } from "../../api/idempotency-key.js";
import { list } from "../../messages/formats.js";
import { isKey, t } from "../../messages/messages.js";
import type { Outcome } from "../../parts/forms/action.js";
import { nameOfRoundTable } from "./effects.js";
import type { Refusal } from "./field.js";

/** Sends a mutation with these values in its input, as far as it has them. */
export type SendChange = (attempt: {
  readonly dryRun: boolean;
  readonly idempotencyKey: string | null;
}) => Promise<Outcome<{ readonly __typename: string; readonly consequences?: ConsequenceFieldsFragment }>>;

interface Change {
  /** The result of the dry run; null before it, and after a refusal. */
  readonly consequences: ConsequenceFieldsFragment | null;
  readonly refusal: Refusal | null;
  readonly isBusy: boolean;
  /** Returns whether the change was made. */
  readonly run: (dryRun: boolean) => Promise<boolean>;
  /** Returns from the consequences to the fields. */
  readonly forget: () => void;
}

/** Sends a change or its dry run, and moves the focus to what the user must read next. */
export function useChange(send: SendChange, form: RefObject<HTMLFormElement | null>): Change {
  const [consequences, setConsequences] = useState<ConsequenceFieldsFragment | null>(null);
  const [refusal, setRefusal] = useState<Refusal | null>(null);
  const [isBusy, setBusy] = useState(false);
  const isRunning = useRef(false);
  const key = useRef<string | null>(null);
  /** The names of the fields. They are not in the page while the consequences are. */
  const fieldNames = useRef<readonly string[]>([]);
  const run = async (dryRun: boolean): Promise<boolean> => {
    if (isRunning.current) return false;
    isRunning.current = true;
    setBusy(true);
    setRefusal(null);
    const fields = form.current?.querySelectorAll<HTMLElement>("[data-field]") ?? [];
    if (!consequences) fieldNames.current = Array.from(fields, ({ dataset }) => dataset["field"]!);
    const stopWatching = watchEdits(form.current);
    const outcome = await send({ dryRun, idempotencyKey: dryRun ? null : (key.current ??= idempotencyKey()) });
    const isEdited = stopWatching();
    isRunning.current = false;
    setBusy(false);
    if (!dryRun && outcome.kind !== "unanswered") key.current = null;
    if (outcome.kind === "refused") setConsequences(null);
    if (outcome.kind !== "done") setRefusal(refusalOf(outcome, fieldNames.current));
    // After more typing, they would be the consequences of other values.
    else if (dryRun && !isEdited) setConsequences(outcome.success.consequences ?? null);
    return outcome.kind === "done" && !dryRun;
  };
  useEffect(() => showResult(form.current), [form, consequences, refusal]);
  const forget = (): void => {
    setConsequences(null);
    setRefusal(null);
  };
  return { consequences, refusal, isBusy, run, forget };
}

/** Returns a function that stops, and tells whether the form was edited. Buttons such as "All" cause no input event. */
function watchEdits(form: HTMLFormElement | null): () => boolean {
  const watching = new AbortController();
  const { signal } = watching;
  let isEdited = false;
  form?.addEventListener("input", () => (isEdited = true), { signal });
  form?.addEventListener("click", ({ target }) => (isEdited ||= !!(target as Element).closest("button")), { signal });
  return () => {
    watching.abort();
    return isEdited;
  };
}

function showResult(form: HTMLFormElement | null): void {
  const refused = form?.querySelector("[data-refused]");
  const folded = refused?.closest("details") ?? refused?.querySelector("details");
  if (folded) folded.open = true;
  (
    refused?.querySelector<HTMLElement>("input, select, textarea") ?? form?.querySelector<HTMLElement>(".effects")
  )?.focus();
  form?.querySelector(".problem")?.scrollIntoView({ block: "nearest" });
}

interface InTheWay {
  readonly roundTable?: RoundTableNameFragment;
  readonly ballot?: InTheWay;
}

interface ErrorDetails {
  readonly field?: string;
  readonly objects?: readonly InTheWay[];
  readonly localizedMessage?: unknown;
  readonly character?: string | null;
  readonly characterLimit?: number | null;
}

export function refusalOf(
  outcome: Exclude<Outcome<unknown>, { kind: "done" }>,
  fieldNames: readonly string[],
): Refusal {
  if (outcome.kind === "unanswered") return { field: null, reason: "UNANSWERED", message: outcome.message };
  const { reason } = outcome;
  const { field: refused = "", objects = [] } = outcome.details as ErrorDetails;
  const tables = objects.flatMap((one) => (one.ballot ?? one).roundTable ?? []).map(nameOfRoundTable);
  if (tables.length > 0) {
    const key = reason === "BALLOT_OPEN" ? "change.ballotOpen" : "change.notAnnounced";
    return { field: null, reason, message: t(key, { tables: list([...new Set(tables)]) }) };
  }
  const field = fieldNames.find((name) => `${refused}.`.startsWith(`${name}.`)) ?? null;
  if (field !== null && reason === "VALUE_MISSING") return { field, reason, message: t("change.missing") };
  // The server's sentence about a value is English, and names the fields of the API.
  const { localizedMessage, character, characterLimit } = outcome.details as ErrorDetails;
  const general = `refusal.${reason}`;
  const isGeneral = reason.startsWith("VALUE") && !localizedMessage && !character && !characterLimit;
  return { field, reason, message: isGeneral && isKey(general) ? t(general) : outcome.message };
}
