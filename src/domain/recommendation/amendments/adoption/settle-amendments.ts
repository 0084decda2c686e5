import { isDeepStrictEqual } from "node:util";
import { type EntityManager, IsNull } from "typeorm";
import type { Transaction } from "../../../../event-log/transactions.js";
import type { Written } from "../../../../platform/database/written.js";
import type { Paragraph } from "../../paragraphs.rules.js";
import { Recommendation } from "../../recommendation.entity.js";
import { RecommendationRevisedEvent } from "../../recommendation.events.js";
import { readCurrentText, replaceText } from "../../versions/text-versions.js";
import { requireNoAmendmentUnderVote } from "../proposing/amendment-checks.js";
import { Amendment } from "../amendment.entity.js";
import { AmendmentState } from "../amendment.enums.js";
import { AmendmentLapsedEvent, idsOf } from "../amendment.events.js";
import { applyChanges } from "./apply-amendment.rules.js";
import { allChangesOf, changesOf, columnsFor } from "../change.rules.js";
import type { Places } from "./consequences.rules.js";
import { contradictionsOf } from "../contradictions.rules.js";
import { adaptToTranslation, deleteTexts, mergeTranslations, readTexts, targetsOf } from "./merge-translations.js";
import { type Outcomes, outcomesOfAdoption, outcomesOfRevision } from "./outcomes.rules.js";
import type { Contradiction } from "./rebase-edits.rules.js";
import { titleIn, withoutTitle, withTitle } from "../title.rules.js";
import { AMENDMENT_CONTENT } from "../amendment.audit.js";
import { lapseProposals } from "../../proposals/end-proposals.js";
import { ProposalLapseCause } from "../../proposals/proposal.enums.js";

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

/** Returns the paragraphs of a version and its title, as the rules of amendments take them. */
export async function readAmendedText(
  tx: EntityManager,
  recommendation: Pick<Recommendation, "id" | "currentVersion">,
): Promise<Paragraph[]> {
  const { paragraphs, version } = await readCurrentText(tx, recommendation);
  return withTitle(paragraphs, recommendation.id, version.title);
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
  const text = withTitle(before.paragraphs, recommendation.id, before.version.title);
  const others = (await unsettledAmendments(tx, recommendation.id)).filter(({ id }) => id !== amendment.id);
  const changes = changesOf(amendment);
  const outcomes = outcomesOfAdoption(text, others.flatMap(allChangesOf), changes);
  const affected = others.filter(({ number }) => outcomes.has(number));
  if (adoption === "VOTE") await saveBeforeAdoption(tx, recommendation, amendment, affected, outcomes);
  const translations = await mergeTranslations(tx, recommendation, text, amendment, others);
  await settle(tx, amendment.id, adoption === "VOTE" ? AmendmentState.ADOPTED : AmendmentState.ACCEPTED_BY_SPONSORS);
  if (amendment.parentId === null) {
    const after = applyChanges(text, changes);
    const change = { title: titleIn(after), paragraphs: withoutTitle(after), translations, cited: amendment.cited, by };
    const version = await replaceText(tx, recommendation, before, change);
    const payload = { recommendationId: recommendation.id, version };
    tx.publish(RecommendationRevisedEvent, recommendation.roundTableId, payload);
  } else {
    // The sponsors accepted the old text.
    await tx.query("DELETE FROM amendment_acceptance WHERE amendment_id = $1", [amendment.parentId]);
  }
  await applyOutcomes(tx, recommendation.id, affected, outcomes);
}

/** Keeps what the adoption overwrites, so that its ballot can be annulled. */
async function saveBeforeAdoption(
  tx: EntityManager,
  { titleTranslations }: Recommendation,
  adopted: Amendment,
  affected: readonly Amendment[],
  outcomes: Outcomes,
): Promise<void> {
  const changed = affected.filter((one) => {
    const { effect, changes } = outcomes.get(one.number)!;
    return effect !== "REBASED" || !isDeepStrictEqual(changes, allChangesOf(one));
  });
  const amendments = changed.map(({ id, state, reason, changes, amendedText, edits, place }) => {
    return { id, state, reason, changes, amendedText, edits, place };
  });
  const beforeAdoption = { amendments, texts: await readTexts(tx, changed), titleTranslations };
  await tx.update(Amendment, { id: adopted.id }, { beforeAdoption });
}

/** Adapts pending amendments to the changed text and ends those that lapse. */
export async function applyOutcomes(
  tx: Transaction,
  recommendationId: string,
  pending: readonly Amendment[],
  outcomes: Outcomes,
): Promise<void> {
  const rows: Written<Amendment, "id" | "edits" | "amendedText" | "place" | "changes">[] = [];
  const lapsing = [];
  for (const amendment of pending) {
    const { changes, reason } = outcomes.get(amendment.number) ?? { changes: undefined, reason: "" };
    if (changes === null) lapsing.push({ amendment, reason });
    if (!changes) continue;
    rows.push({ id: amendment.id, ...columnsFor(amendment, changes) });
    if (targetsOf(changes) !== targetsOf(changesOf(amendment))) await deleteTexts(tx, amendment.id);
  }
  await tx.auditChange(
    AMENDMENT_CONTENT,
    rows.map(({ id }) => id),
  );
  await tx.query(
    `UPDATE amendment a SET edits = c.edits, amended_text = c."amendedText", place = c.place, changes = c.changes
     FROM json_to_recordset($1::json) AS c(id uuid, edits jsonb, "amendedText" text, place int[], changes jsonb)
     WHERE a.id = c.id AND a.settled_at IS NULL`,
    [JSON.stringify(rows)],
  );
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
  tx: Transaction,
  amendmentId: string,
  state: AmendmentState,
  reason: string | null = null,
): Promise<void> {
  await tx.auditChange(AMENDMENT_CONTENT, amendmentId);
  await tx.query(
    "UPDATE amendment SET state = $2, reason = coalesce($3, reason), settled_at = clock_timestamp() WHERE id = $1",
    [amendmentId, state, reason],
  );
}

/** Adapts the open amendments to a new version that no amendment created. `recommendation` is the row from before it. */
export async function adaptAmendmentsToRevision(
  tx: Transaction,
  recommendation: Recommendation,
  before: readonly Paragraph[],
  after: readonly Paragraph[],
  places: Places = "RENUMBERED",
): Promise<void> {
  await requireNoAmendmentUnderVote(tx, recommendation);
  const pending = await unsettledAmendments(tx, recommendation.id);
  const { id, title } = await tx.findOneByOrFail(Recommendation, { id: recommendation.id });
  const [old, now] = [withTitle(before, id, recommendation.title), withTitle(after, id, title)];
  await applyOutcomes(tx, id, pending, outcomesOfRevision(old, now, pending.flatMap(allChangesOf), places));
}

/** Adapts the translations of the open amendments. Call it before the new translation is stored. */
export async function adaptAmendmentsToTranslation(
  tx: EntityManager,
  recommendation: Recommendation,
  translation: Parameters<typeof adaptToTranslation>[4],
): Promise<void> {
  const pending = await unsettledAmendments(tx, recommendation.id);
  await adaptToTranslation(tx, recommendation, await readAmendedText(tx, recommendation), pending, translation);
}

/** Marks all open amendments and waiting proposals to a withdrawn recommendation as lapsed. */
export async function lapseAmendmentsTo(tx: Transaction, { id }: Recommendation, reason: string): Promise<void> {
  await lapseProposals(tx, { recommendationId: id }, ProposalLapseCause.TEXT_ENDED);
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
