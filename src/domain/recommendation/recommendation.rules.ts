import { createHash } from "node:crypto";
import { canonicalJson } from "../../platform/kernel/json.js";
import type { RecommendationState } from "./recommendation.entity.js";

type State = `${RecommendationState}`;

/**
 * The states that can follow each state. An annulment or another round takes a decided text back to
 * UNDER_CONSIDERATION.
 */
const TRANSITIONS: Readonly<Record<State, readonly State[]>> = {
  DRAFT: ["PROPOSED", "WITHDRAWN"],
  PROPOSED: ["UNDER_CONSIDERATION", "WITHDRAWN", "MERGED"],
  UNDER_CONSIDERATION: ["ADOPTED", "NOT_ADOPTED", "DEFERRED", "WITHDRAWN", "MERGED"],
  ADOPTED: ["FORWARDED", "UNDER_CONSIDERATION"],
  NOT_ADOPTED: ["UNDER_CONSIDERATION"],
  DEFERRED: ["UNDER_CONSIDERATION"],
  WITHDRAWN: ["PROPOSED", "UNDER_CONSIDERATION"],
  FORWARDED: [],
  MERGED: [],
  ENDORSED: [], // stored as ADOPTED
};

/** Returns the states from which a recommendation can reach this one. It can always keep its state. */
export function statesBefore(next: State): State[] {
  return (Object.keys(TRANSITIONS) as State[]).filter((state) => state === next || TRANSITIONS[state].includes(next));
}

/** Returns the symbol of a recommendation, for example HNCB/15/AFR/R.3. It is unique in the conference series. */
export function symbolOf(series: string, edition: number, roundTableCode: string, number: number): string {
  return `${series}/${edition}/${roundTableCode}/R.${number}`;
}

/**
 * Returns the hexadecimal SHA-256 hash of title, language and original text in canonical JSON (NFC). Ballots store it
 * to fix the text that is voted on.
 */
export function versionHash(title: string, locale: string, text: string): string {
  return createHash("sha256").update(canonicalJson({ title, locale, text })).digest("hex");
}

/** Whether the delegation that proposed the recommendation may still change it. */
export function isEditable(state: string): boolean {
  return state === "DRAFT" || state === "PROPOSED";
}

/** Whether a ballot on the recommendation may be opened: it has been proposed, and there is no final decision yet. */
export function isVotable(state: string): boolean {
  return state === "PROPOSED" || state === "UNDER_CONSIDERATION";
}

/** Whether a round table has adopted the text, so that its version can no longer change. */
export function isAdopted({ state }: { readonly state: string }): boolean {
  return state === "ADOPTED" || state === "FORWARDED";
}
