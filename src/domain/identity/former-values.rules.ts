import type { Json } from "../../platform/kernel/json.js";
import { normalizeText, toNfc } from "../../platform/kernel/text.js";

type Fields = { readonly [key: string]: Json | undefined };

/** Returns the current name of a mutation that is stored with an idempotency key. */
export function currentMutation(stored: string): string {
  return stored === "callTheRoll" ? "callAttendance" : stored;
}

/**
 * Returns what the releases up to 0.2.0 may have hashed for a request. `values` is what the mutation makes of it today.
 * Their rules are copied here, because the stored hashes cannot change.
 */
export function formerValues(mutation: string, values: Json, sent: Json): Json[] {
  const sentTexts = new Map(textsIn(sent).map((text) => [normalizeText(text), text]));
  const former = withFormerTexts(values, sent, sentTexts) as Fields;
  if (mutation === "proposeRecommendation" || mutation === "draftRecommendation")
    return [{ ...former, wording: formerWording(sent as Fields) }];
  // Release 0.0.1 lacks this key.
  if (mutation === "mergeRecommendations" && former["expectedVersions"] === null)
    return [former, { ...former, expectedVersions: undefined }];
  return [former];
}

function textsIn(value: Json | undefined): string[] {
  if (typeof value === "string") return [value];
  return typeof value === "object" && value !== null ? Object.values(value).flatMap(textsIn) : [];
}

/** Cleans each text again from the one that was sent: that in the same place, or else any that gives this text. */
function withFormerTexts(value: Json, sent: Json | undefined, sentTexts: ReadonlyMap<string, string>): Json {
  if (typeof value === "string") {
    const source = typeof sent === "string" && normalizeText(sent) === value ? sent : sentTexts.get(value);
    return source === undefined ? value : formerText(source);
  }
  if (typeof value !== "object" || value === null) return value;
  const entries = Object.entries(value as Fields).flatMap(([key, item]): [string, Json][] =>
    item === undefined ? [] : [[key, withFormerTexts(item, (sent as Fields | undefined)?.[key], sentTexts)]],
  );
  return Array.isArray(value) ? entries.map(([, item]) => item) : Object.fromEntries(entries);
}

function formerWording({ text, paragraphs }: Fields): Json {
  if (typeof text === "string")
    return formerText(text)
      .split(/\n\s*\n/)
      .map((part) => ({ kind: "OPERATIVE", text: part.trim() }));
  return ((paragraphs ?? []) as readonly Fields[]).map((one) => ({
    kind: one["kind"],
    ...(one["level"] != null && one["level"] !== "PARAGRAPH" && { level: one["level"] }),
    text: formerText(one["text"] as string),
  }));
}

function formerText(text: string): string {
  return toNfc(text).replace(/\r\n?/g, "\n").trim();
}
