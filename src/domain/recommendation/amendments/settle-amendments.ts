import { type EntityManager, IsNull } from "typeorm";
import type { Transaction } from "../../../event-log/transactions.js";
import type { Paragraph } from "../paragraphs.rules.js";
import type { Recommendation } from "../recommendation.entity.js";
import { RecommendationRevisedEvent } from "../recommendation.events.js";
import { readCurrentText, replaceText } from "../text-versions.js";
import { AmendmentLapsedEvent, idsOf } from "./amendment.events.js";
import { type AmendmentChange, applyChange } from "./apply-amendment.rules.js";
import { Amendment } from "./amendment.entity.js";
import { AmendmentState } from "./amendment.enums.js";
import { type Consequence, consequences, consequencesOfRevision } from "./consequences.rules.js";
import { requireNoAmendmentUnderVote } from "./amendment-checks.js";
import { contradictionsOf } from "./contradictions.rules.js";
import { adaptToTranslation, mergeTranslations } from "./merge-translations.js";
import type { Contradiction } from "./rebase-edits.rules.js";

/** How an amendment became part of the text: by a decision of the round table, or accepted by the sponsors. */
export type Adoption = "VOTE" | "ACCEPTANCE";

/** Returns the amendments without a final decision, in the order of their numbers. */
export function unsettledAmendments(tx: EntityManager, recommendationId: string): Promise<Amendment[]> {
  return tx.find(Amendment, { where: { recommendationId, settledAt: IsNull() }, order: { number: "ASC" } });
}

/** Returns what adopted amendments contradict in a pending one. */
export async function readContradictions(tx: EntityManager, amendment: Amendment): Promise<Contradiction[]> {
  return contradictionsOf(amendment, await tx.findBy(Amendment, { recommendationId: amendment.recommendationId }));
}

/** Returns the change that an amendment makes, for the pure functions in the `*.rules.ts` files. */
export function changeOf(amendment: Amendment): AmendmentChange {
  const { id, number, kind, paragraphId, place, paragraphKind, parentId, edits, alternatives } = amendment;
  const text = amendment.amendedText ?? amendment.text;
  return { id, number, kind, paragraphId, place, paragraphKind, text, edits, parentId, alternatives };
}

/**
 * Makes an adopted or accepted amendment part of the text. This creates a new version of the recommendation or, for an
 * amendment to an amendment, changes the text of the other one. The other amendments now apply to the new text. Those
 * that say the same or have lost their paragraph lapse. The caller must have locked the recommendation's row.
 */
export async function incorporate(
  tx: Transaction,
  recommendation: Recommendation,
  amendment: Amendment,
  adoption: Adoption,
  by: string | null,
): Promise<void> {
  const before = await readCurrentText(tx, recommendation);
  const others = (await unsettledAmendments(tx, recommendation.id)).filter(({ id }) => id !== amendment.id);
  const change = changeOf(amendment);
  const effects = consequences(before.paragraphs, others.map(changeOf), change);
  const translations = await mergeTranslations(tx, recommendation, before.paragraphs, change, others.map(changeOf));
  await settle(tx, amendment.id, adoption === "VOTE" ? AmendmentState.ADOPTED : AmendmentState.ACCEPTED_BY_SPONSORS);
  if (amendment.parentId === null) {
    const paragraphs = applyChange(before.paragraphs, change);
    const version = await replaceText(tx, recommendation, before, { paragraphs, translations, by });
    const payload = { recommendationId: recommendation.id, version };
    tx.publish(RecommendationRevisedEvent, recommendation.roundTableId, payload);
  } else {
    // The sponsors accepted the old text.
    await tx.query("DELETE FROM amendment_acceptance WHERE amendment_id = $1", [amendment.parentId]);
  }
  await applyConsequences(tx, recommendation.id, others, effects);
}

/** Adapts the pending amendments to the changed text and ends those that lapse. */
export async function applyConsequences(
  tx: Transaction,
  recommendationId: string,
  pending: readonly Amendment[],
  effects: ReadonlyMap<string, Consequence>,
): Promise<void> {
  await tx.query(
    `UPDATE amendment a SET edits = c.edits, amended_text = nullif(c.text, a.text), place = c.place
     FROM json_to_recordset($1::json) AS c(id uuid, edits jsonb, text text, place int[]) WHERE a.id = c.id`,
    [JSON.stringify([...effects.values()].flatMap(({ change }) => change ?? []))],
  );
  const lapsing = pending.flatMap((amendment) => {
    const consequence = effects.get(amendment.id);
    return consequence?.change === null ? [{ amendment, reason: consequence.reason }] : [];
  });
  await lapseAmendments(tx, lapsing);
  await updateBaseVersions(tx, recommendationId);
}

/** Marks amendments as lapsed, together with the open amendments to them. */
export async function lapseAmendments(
  tx: Transaction,
  lapsing: readonly { readonly amendment: Amendment; readonly reason: string }[],
): Promise<void> {
  const all = new Map(lapsing.map((one) => [one.amendment.id, one]));
  for (const { amendment } of lapsing)
    for (const sub of await unsettledSubAmendments(tx, amendment))
      if (!all.has(sub.id)) all.set(sub.id, { amendment: sub, reason: "The amendment that it amends lapsed." });
  for (const { amendment, reason } of all.values()) await settle(tx, amendment.id, AmendmentState.LAPSED, reason);
  for (const { amendment, reason } of all.values())
    tx.publish(AmendmentLapsedEvent, amendment.roundTableId, { ...idsOf(amendment), reason });
}

/** Marks the open amendments to an amendment as lapsed. */
export async function lapseSubAmendments(tx: Transaction, amendment: Amendment, reason: string): Promise<void> {
  const subs = await unsettledSubAmendments(tx, amendment);
  await lapseAmendments(
    tx,
    subs.map((sub) => ({ amendment: sub, reason })),
  );
}

export async function settle(
  tx: EntityManager,
  amendmentId: string,
  state: AmendmentState,
  reason: string | null = null,
): Promise<void> {
  await tx.query(
    "UPDATE amendment SET state = $2, reason = coalesce($3, reason), settled_at = clock_timestamp() WHERE id = $1",
    [amendmentId, state, reason],
  );
}

/** Adapts the open amendments to a new version by the proposer. */
export async function adaptAmendmentsToRevision(
  tx: Transaction,
  recommendation: Recommendation,
  before: readonly Paragraph[],
  after: readonly Paragraph[],
): Promise<void> {
  await requireNoAmendmentUnderVote(tx, recommendation);
  const pending = await unsettledAmendments(tx, recommendation.id);
  await applyConsequences(tx, recommendation.id, pending, consequencesOfRevision(before, after, pending.map(changeOf)));
}

/** Adapts the translations of the open amendments. Call it before the new translation is stored. */
export async function adaptAmendmentsToTranslation(
  tx: EntityManager,
  recommendation: Recommendation,
  translation: Parameters<typeof adaptToTranslation>[4],
): Promise<void> {
  const pending = await unsettledAmendments(tx, recommendation.id);
  const { paragraphs } = await readCurrentText(tx, recommendation);
  await adaptToTranslation(tx, recommendation, paragraphs, pending.map(changeOf), translation);
}

/** Marks all open amendments to a withdrawn recommendation as lapsed. */
export async function lapseAmendmentsTo(tx: Transaction, { id }: Recommendation, reason: string): Promise<void> {
  const pending = await unsettledAmendments(tx, id);
  await lapseAmendments(
    tx,
    pending.map((amendment) => ({ amendment, reason })),
  );
}

async function unsettledSubAmendments(tx: EntityManager, { id: parentId }: Amendment): Promise<Amendment[]> {
  return tx.find(Amendment, { where: { parentId, settledAt: IsNull() }, order: { number: "ASC" } });
}

async function updateBaseVersions(tx: EntityManager, recommendationId: string): Promise<void> {
  await tx.query(
    `UPDATE amendment a SET base_version = r.current_version FROM recommendation r
     WHERE r.id = $1 AND a.recommendation_id = r.id AND a.settled_at IS NULL AND a.base_version <> r.current_version`,
    [recommendationId],
  );
}
