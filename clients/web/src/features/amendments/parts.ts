import { t } from "../../messages/messages.js";
import type { Text } from "../delegation/text-query.js";

export const KINDS = ["REPLACE", "DELETE", "ADD"] as const;

/** One change of an amendment that is being written. */
export interface Part {
  /** The paragraph that it changes or follows, or the id of the text for its title. */
  readonly paragraphId: string;
  readonly kind: (typeof KINDS)[number];
}

export const draftNameOf = ({ kind, paragraphId }: Part): string => `amendment ${kind} ${paragraphId}`;

/** Returns the words that a part changes, in the original language. */
export function wordingBefore({ id, currentVersion }: Text, { kind, paragraphId }: Part): string {
  if (paragraphId === id) return currentVersion.title;
  return kind === "ADD" ? "" : (currentVersion.original.find((one) => one.paragraphId === paragraphId)?.text ?? "");
}

/** Returns the fields of an input that say where a part belongs. */
export function targetOf({ currentVersion }: Text, { kind, paragraphId }: Part) {
  const paragraphKind = currentVersion.paragraphs.find((one) => one.paragraphId === paragraphId)?.kind ?? "OPERATIVE";
  return kind === "ADD" ? { afterParagraphId: paragraphId, paragraphKind } : { paragraphId };
}

export function headingOf({ id, currentVersion }: Text, { kind, paragraphId }: Part): string {
  if (paragraphId === id) return t("delegate.propose.title");
  const number = currentVersion.paragraphs.find((one) => one.paragraphId === paragraphId)?.number;
  return number ? t(`delegate.propose.${kind}.at`, { number }) : t(`delegate.propose.${kind}`);
}
