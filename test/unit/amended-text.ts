import { AmendmentKind } from "../../src/domain/recommendation/amendments/amendment.enums.js";
import {
  applyChange,
  proposedEdits,
} from "../../src/domain/recommendation/amendments/adoption/apply-amendment.rules.js";
import type { AmendmentChange } from "../../src/domain/recommendation/amendments/change.rules.js";
import {
  type Consequence,
  consequences,
} from "../../src/domain/recommendation/amendments/adoption/consequences.rules.js";
import { applyEdits } from "../../src/domain/recommendation/amendments/word-edits.rules.js";
import { ParagraphKind } from "../../src/domain/recommendation/paragraphs/paragraph.enums.js";
import type { Paragraph } from "../../src/domain/recommendation/paragraphs.rules.js";

/** A text and its pending amendments. */
export interface AmendedText {
  readonly paragraphs: readonly Paragraph[];
  readonly pending: readonly AmendmentChange[];
}

/** Returns a text of one paragraph, "p", and an amendment for each text that it should have: "a1", "a2" … */
export function amendedText(text: string, wanted: readonly string[]): AmendedText {
  const paragraph = { id: "p", kind: ParagraphKind.OPERATIVE, text, place: [1] };
  return wanted.reduce<AmendedText>((now, one) => proposeText(now, "p", one), { paragraphs: [paragraph], pending: [] });
}

/** Proposes another text for a paragraph or an amendment. Like the server, refuses a text that changes no words. */
export function proposeText(now: AmendedText, targetId: string, text: string): AmendedText {
  const number = Math.max(0, ...now.pending.map((one) => one.number)) + 1;
  const parent = now.pending.find(({ id }) => id === targetId) ?? null;
  const before = parent?.text ?? now.paragraphs.find(({ id }) => id === targetId)!.text;
  const others = now.pending.filter((one) => (one.parentId ?? one.paragraphId) === targetId);
  const edits = proposedEdits(before, text, { number, parent }, others);
  if (edits.length === 0) return now;
  const target = parent ? { parentId: targetId, paragraphId: null } : { parentId: null, paragraphId: targetId };
  const change = { id: `a${number}`, number, kind: AmendmentKind.REPLACE, place: null, paragraphKind: null, ...target };
  const amendment = { ...change, edits, text: applyEdits(before, edits), alternatives: [] };
  return { ...now, pending: [...now.pending, amendment] };
}

/** Adopts an amendment. Returns the text with the amendments that remain, and the effects on the others. */
export function adopt(
  { paragraphs, pending }: AmendedText,
  id: string,
): { readonly after: AmendedText; readonly effects: ReadonlyMap<string, Consequence> } {
  const adopted = pending.find((one) => one.id === id)!;
  const effects = consequences(paragraphs, pending, adopted);
  const others = pending.filter((one) => one !== adopted);
  const remaining = others.flatMap((one) => (effects.has(one.id) ? (effects.get(one.id)!.change ?? []) : one));
  const after = adopted.parentId === null ? applyChange(paragraphs, adopted) : paragraphs;
  return { after: { paragraphs: after, pending: remaining }, effects };
}

/**
 * Adopts amendments one after the other, as far as they still exist. The chair lets contradicted ones lapse. Returns the
 * ids of those in `order` that were adopted or contradicted.
 */
export function adoptAll(
  start: AmendedText,
  order: readonly string[],
): { readonly end: AmendedText; readonly adopted: readonly string[]; readonly contradicted: readonly string[] } {
  let end = start;
  const [adopted, contradicted]: [string[], string[]] = [[], []];
  for (const id of order) {
    if (!end.pending.some((one) => one.id === id)) continue;
    const { after, effects } = adopt(end, id);
    const isContradicted = (one: string): boolean => effects.get(one)?.effect === "CONTRADICTED";
    adopted.push(id);
    contradicted.push(...order.filter(isContradicted));
    const pending = after.pending.filter((one) => !isContradicted(one.id) && !isContradicted(one.parentId ?? ""));
    end = { ...after, pending };
  }
  return { end, adopted, contradicted };
}
