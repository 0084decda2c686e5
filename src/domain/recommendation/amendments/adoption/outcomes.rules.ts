import type { Paragraph } from "../../paragraphs.rules.js";
import { applyChanges, applyInSteps } from "./apply-amendment.rules.js";
import { type AmendmentChange, byAmendment } from "../change.rules.js";
import { type Consequence, consequences, consequencesOfRevision, type Places } from "./consequences.rules.js";
import { reasonFor } from "../contradictions.rules.js";
import { withoutTitle } from "../title.rules.js";

/** The effect on a whole amendment. */
export interface Outcome extends Pick<Consequence, "effect" | "reason" | "contradictions" | "phrasesToRead"> {
  /** Its changes as they apply to the new text; null if it ends. */
  readonly changes: readonly AmendmentChange[] | null;
}

/** The outcomes by the number of the amendment. Unaffected amendments are left out. */
export type Outcomes = Map<number, Outcome>;

/** Returns the effects on the changes that are pending at one step, by the id of the change. */
export type Step = (pending: readonly AmendmentChange[]) => ReadonlyMap<string, Consequence>;

/** Returns the effects of adopting all changes of one amendment. */
export function outcomesOfAdoption(
  paragraphs: readonly Paragraph[],
  pending: readonly AmendmentChange[],
  adopted: readonly AmendmentChange[],
): Outcomes {
  const applied = applyInSteps(paragraphs, adopted);
  const steps = applied.map(({ before, change }): Step => {
    return (others) => consequences(before, others, change);
  });
  const text = applied.at(-1)?.after ?? paragraphs;
  const others = pending.filter(({ number }) => number !== adopted[0]!.number);
  const outcomes = outcomesOf(others, steps);
  return text.length < paragraphs.length ? withoutLastDeletions(text, others, outcomes) : outcomes;
}

/** Returns the effects of a change to the text that is no adoption. */
export function outcomesOfRevision(
  before: readonly Paragraph[],
  after: readonly Paragraph[],
  pending: readonly AmendmentChange[],
  places: Places,
): Outcomes {
  const outcomes = outcomesOf(pending, [(open) => consequencesOfRevision(before, after, open, places)]);
  return withoutLastDeletions(after, pending, outcomes);
}

/** Adds the amendments that would now delete the whole text with several changes together. They lapse. */
function withoutLastDeletions(
  paragraphs: readonly Paragraph[],
  pending: readonly AmendmentChange[],
  outcomes: Outcomes,
): Outcomes {
  for (const [number, proposed] of byAmendment(pending)) {
    const changes = outcomes.has(number) ? outcomes.get(number)!.changes : proposed;
    const live = changes?.filter(({ lost }) => !lost) ?? [];
    if (live.length < 2 || live.every(({ text }) => text) || withoutTitle(applyChanges(paragraphs, live)).length > 0)
      continue;
    outcomes.set(number, lapsed("It would leave no text."));
  }
  return outcomes;
}

/**
 * Takes the pending changes through one or more steps. An amendment ends when none of its changes remains. If it loses
 * only some, because their paragraphs are gone, it counts as contradicted: its delegation proposed them together.
 */
export function outcomesOf(pending: readonly AmendmentChange[], steps: readonly Step[]): Outcomes {
  const found = new Map<number, Consequence[]>();
  let changes = pending;
  for (const step of steps) {
    const effects = step(changes.filter(({ lost }) => !lost));
    changes = changes.flatMap((change) => {
      const effect = effects.get(change.id);
      if (!effect) return change;
      found.set(change.number, [...(found.get(change.number) ?? []), effect]);
      if (effect.change) return [effect.change, ...(effect.further ?? [])];
      return effect.lost ? { ...change, lost: effect.lost } : [];
    });
  }
  const remaining = byAmendment(changes);
  return new Map([...found].map(([number, effects]) => [number, outcomeOf(effects, remaining.get(number) ?? [])]));
}

export function lapsed(reason: string): Outcome {
  return { effect: "LAPSES", reason, contradictions: [], phrasesToRead: [], changes: null };
}

function outcomeOf(effects: readonly Consequence[], changes: readonly AmendmentChange[]): Outcome {
  const reasons = (list: readonly Consequence[]): string => [...new Set(list.map((one) => one.reason))].join(" ");
  if (changes.every(({ lost }) => lost)) {
    const ended = effects.filter(({ change }) => change === null);
    const effect = ended.every((one) => one.effect === "CONTAINED") ? "CONTAINED" : "LAPSES";
    return { effect, reason: reasons(ended), contradictions: [], phrasesToRead: [], changes: null };
  }
  const contradictions = effects.flatMap((one) => (one.lost ? [one.lost] : one.contradictions));
  if (contradictions.length > 0)
    return { effect: "CONTRADICTED", reason: reasonFor(contradictions), contradictions, phrasesToRead: [], changes };
  const phrasesToRead = effects.flatMap((one) => one.phrasesToRead);
  return { effect: "REBASED", reason: reasons(effects), contradictions, phrasesToRead, changes };
}
