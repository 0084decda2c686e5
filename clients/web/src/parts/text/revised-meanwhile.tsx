import { t } from "../../messages/messages.js";
import { compare } from "./compare.js";
import { Pieces } from "./pieces.js";
import type { DraftField } from "../forms/use-draft.js";

/**
 * Shows what others have changed in a text since the user began to write. What the user has typed stays, but
 * `showRevision()` stops the form from sending it before the user has seen the change. Otherwise it could undo the change.
 */
export function RevisedMeanwhile({ field, lang }: { readonly field: DraftField; readonly lang: string }) {
  if (field.before === field.present) return null;
  return (
    <div className="notice is-warning stack" role="alert" tabIndex={-1} data-revised>
      <p>{t("delegate.write.revisedMeanwhile")}</p>
      <p className="passage" dir="auto" lang={lang}>
        <Difference before={field.before} after={field.present} isShort />
      </p>
      <button type="button" className="button is-small" onClick={field.update}>
        {t("delegate.write.keepWords")}
      </button>
    </div>
  );
}

/** Leads the user to a change that they have not confirmed yet. Returns false if the form shows none. */
export function showRevision(form: HTMLFormElement): boolean {
  const notice = form.querySelector<HTMLElement>("[data-revised]");
  notice?.focus();
  return notice !== null;
}

/** Number of characters that are shown around a change. */
const CONTEXT = 60;

interface DifferenceProps {
  readonly before: string;
  readonly after: string;
  /** Leaves out long passages that are the same. */
  readonly isShort?: boolean;
}

/** A text with its changes marked, word by word. */
export function Difference({ before, after, isShort = false }: DifferenceProps) {
  const changes = compare(before, after);
  const shorten = (text: string): string =>
    text.length <= 2 * CONTEXT ? text : `${text.slice(0, CONTEXT)} … ${text.slice(-CONTEXT)}`;
  return (
    <Pieces pieces={changes.map(({ op, text }) => ({ op, text: isShort && op === "EQUAL" ? shorten(text) : text }))} />
  );
}
