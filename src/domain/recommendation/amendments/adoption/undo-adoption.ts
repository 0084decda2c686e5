import { type EntityManager, In, IsNull, MoreThan } from "typeorm";
import type { Transaction } from "../../../../event-log/transactions.js";
import { EditorialCorrection } from "../../../drafting/corrections/editorial-correction.entity.js";
import { refuseState } from "../../../refusals.js";
import type { Paragraph } from "../../paragraphs.rules.js";
import type { Recommendation } from "../../recommendation.entity.js";
import { RecommendationRevisedEvent } from "../../recommendation.events.js";
import { hasSameWords } from "../../translations/same-words.rules.js";
import { type MergedTranslation, readCurrentText, replaceText } from "../../versions/text-versions.js";
import { requireNoAmendmentUnderVote } from "../proposing/amendment-checks.js";
import { AmendmentText } from "../amendment-text.entity.js";
import { Amendment, type BeforeAdoption } from "../amendment.entity.js";
import { AmendmentKind, AmendmentState } from "../amendment.enums.js";
import { AmendmentReopenedEvent, idsOf } from "../amendment.events.js";
import { amendmentSymbol, isInText, isUnsettled } from "../amendment.rules.js";
import { allChangesOf, changesOf } from "../change.rules.js";
import { consequencesOfRuling } from "./consequences.rules.js";
import { type Correction, keepCorrections } from "./keep-corrections.rules.js";
import { deleteOutdatedTexts, deleteTexts, readTranslations } from "./merge-translations.js";
import { lapsed, type Outcomes, outcomesOf, outcomesOfRevision } from "./outcomes.rules.js";
import { dropPositionsWithoutSeat } from "../positions/stored-positions.js";
import { applyOutcomes, readAmendedText, unsettledAmendments } from "./settle-amendments.js";
import { titleIn, withoutTitle } from "../title.rules.js";
import { type TextHistory, undoAdoption, type UndoneAdoption } from "./undo-adoption.rules.js";
import { AMENDMENT_CONTENT } from "../amendment.audit.js";

/**
 * Takes an adopted amendment out of the text, in a new version. It is in order again, and the amendments that its adoption
 * changed or ended are as they were. Later editorial corrections stay. Throws `InvalidState` if later decisions rest on it.
 */
export async function undoAdoptionOf(
  tx: Transaction,
  recommendation: Recommendation,
  adopted: Amendment,
): Promise<void> {
  await requireNoAmendmentUnderVote(tx, recommendation);
  const all = await tx.find(Amendment, { where: { recommendationId: recommendation.id }, order: { number: "ASC" } });
  const saved = await readBeforeAdoption(tx, adopted, all);
  const history = await readHistory(tx, recommendation, adopted);
  const corrections = await readCorrections(tx, adopted);
  const undone = undoAdoption(keepCorrections(history, corrections, splitBy(adopted)));
  const overwriting = await laterAdoptionsOver(tx, adopted, saved);
  requireNoLaterDecision(recommendation, adopted, { all, saved, undone, overwriting });
  await requireNoLaterMotion(tx, adopted, undone);
  const titleTranslations = titleIn(undone.paragraphs) === titleIn(history.before) ? saved.titleTranslations : {};
  const current =
    adopted.parentId === null
      ? await restoreText(tx, recommendation, adopted, { titleTranslations, before: history.before }, undone)
      : recommendation;
  const reopened = await restoreAmendments(tx, adopted, all, saved);
  await adaptAmendments(tx, recommendation.id, { adopted, all, reopened, history, paragraphs: undone.paragraphs });
  const open = await unsettledAmendments(tx, recommendation.id);
  await deleteOutdatedTexts(tx, current, open);
  await dropPositionsWithoutSeat(tx, recommendation.id);
  for (const one of open) if (reopened.has(one.id)) tx.publish(AmendmentReopenedEvent, one.roundTableId, idsOf(one));
}

async function readBeforeAdoption(
  tx: EntityManager,
  adopted: Amendment,
  all: readonly Amendment[],
): Promise<BeforeAdoption> {
  const { beforeAdoption } = await tx.findOneOrFail(Amendment, {
    where: { id: adopted.id },
    select: { id: true, beforeAdoption: true },
  });
  if (beforeAdoption) return beforeAdoption;
  const wasOpen = ({ id, proposedAt, settledAt }: Amendment): boolean =>
    id !== adopted.id && proposedAt <= adopted.settledAt! && (settledAt === null || settledAt >= adopted.settledAt!);
  if (all.some(wasOpen) || (adopted.kind === AmendmentKind.REPLACE && adopted.edits === null))
    refuseState(
      "LATER_DECISIONS",
      adopted,
      "An older release adopted this amendment, and did not record how the amendments read before. Propose another amendment instead.",
    );
  return { amendments: [], texts: [], titleTranslations: {} };
}

async function readHistory(
  tx: EntityManager,
  recommendation: Recommendation,
  adopted: Amendment,
): Promise<TextHistory> {
  const read = (currentVersion: number): Promise<Paragraph[]> =>
    readAmendedText(tx, { id: recommendation.id, currentVersion });
  const before = await read(adopted.baseVersion);
  const after = adopted.parentId === null ? await read(adopted.baseVersion + 1) : before;
  return { before, after, now: await read(recommendation.currentVersion) };
}

/** Returns the editorial corrections since the adoption that stand, in their order. */
async function readCorrections(tx: EntityManager, { recommendationId, baseVersion }: Amendment): Promise<Correction[]> {
  const where = { recommendationId, version: MoreThan(baseVersion), undoneAt: IsNull() };
  const corrections: Correction[] = [];
  for (const { version, paragraphId } of await tx.find(EditorialCorrection, { where, order: { version: "ASC" } })) {
    const read = async (currentVersion: number): Promise<Paragraph> => {
      const paragraphs = await readAmendedText(tx, { id: recommendationId, currentVersion });
      return paragraphs.find(({ id }) => id === (paragraphId ?? recommendationId))!;
    };
    corrections.push({ before: await read(version - 1), after: await read(version) });
  }
  return corrections;
}

const splitBy = (adopted: Amendment): Set<string> =>
  new Set(changesOf(adopted).flatMap(({ paragraphId, levels }) => (levels?.length && paragraphId) || []));

interface Undoing {
  readonly all: readonly Amendment[];
  readonly saved: BeforeAdoption;
  readonly undone: UndoneAdoption;
  readonly overwriting: ReadonlySet<string>;
}

/** Returns the later adoptions that saved one of the same amendments. Annulling them afterwards would bring this one back. */
async function laterAdoptionsOver(tx: EntityManager, { id }: Amendment, saved: BeforeAdoption): Promise<Set<string>> {
  const rows: { id: string }[] = await tx.query(
    `SELECT l.id FROM amendment a JOIN amendment l ON l.recommendation_id = a.recommendation_id AND l.settled_at > a.settled_at
     WHERE a.id = $1 AND EXISTS (SELECT FROM jsonb_array_elements(l.before_adoption -> 'amendments') s WHERE s ->> 'id' = ANY($2))`,
    [id, saved.amendments.map((one) => one.id)],
  );
  return new Set(rows.map((row) => row.id));
}

/** A decision rests on the adoption if it is about words that the adoption made, in the text or in another amendment. */
function requireNoLaterDecision(
  { symbol }: Recommendation,
  adopted: Amendment,
  { all, saved, undone, overwriting }: Undoing,
): void {
  const savedIds = new Set(saved.amendments.map(({ id }) => id));
  const restsOnIt = (one: Amendment): boolean =>
    one.parentId === null
      ? one.id === adopted.parentId || changesOf(one).some(({ paragraphId }) => undone.touched.has(paragraphId!))
      : savedIds.has(one.parentId) && (isInText(one.state) || savedIds.has(one.id));
  const isDecided = ({ state }: Amendment): boolean => isInText(state) || state === AmendmentState.REJECTED;
  const later = all.filter((one) => one.id !== adopted.id && isDecided(one) && one.settledAt! >= adopted.settledAt!);
  const resting = later.filter((one) => restsOnIt(one) || overwriting.has(one.id));
  const symbols = resting.map(({ number }) => amendmentSymbol(symbol, number)).join(", ");
  const obstacle = resting.length > 0 ? `The later decision on ${symbols} rests on it.` : undone.obstacle;
  if (obstacle !== null)
    refuseState("LATER_DECISIONS", adopted.state, `The adoption cannot be annulled. ${obstacle}`, resting);
  const parent = all.find(({ id }) => id === adopted.parentId);
  const isEndedByIt = parent?.state === AmendmentState.LAPSED && parent.baseVersion === adopted.baseVersion;
  if (parent && !isUnsettled(parent.state) && !isEndedByIt)
    refuseState("LATER_DECISIONS", parent, `The adoption cannot be annulled. What it amends is ${parent.state}.`);
}

/** A separate vote rests on the adoption if it was about a paragraph that the adoption made. */
async function requireNoLaterMotion(tx: EntityManager, adopted: Amendment, { touched }: UndoneAdoption): Promise<void> {
  const later: { id: string; state: string }[] = await tx.query(
    `SELECT id, state FROM ballot WHERE recommendation_id = $1 AND motion_id IS NOT NULL AND version_number > $2
       AND (state = 'CLOSED' OR state = 'DECLARED' AND motion_paragraph_ids && $3::uuid[])`,
    [adopted.recommendationId, adopted.baseVersion, [...touched]],
  );
  const undeclared = later.filter(({ state }) => state === "CLOSED");
  if (undeclared.length > 0)
    refuseState("DECISION_NOT_DECLARED", adopted.state, "The result of a motion must be declared first.", undeclared);
  if (later.length > 0)
    refuseState(
      "LATER_DECISIONS",
      adopted.state,
      "The adoption cannot be annulled. A later separate vote rests on it.",
      later,
    );
}

/** Writes the version without the adoption. Returns the recommendation with the number of that version. */
async function restoreText(
  tx: Transaction,
  recommendation: Recommendation,
  { baseVersion }: Amendment,
  { titleTranslations, before }: Pick<BeforeAdoption, "titleTranslations"> & Pick<TextHistory, "before">,
  { paragraphs, touched }: UndoneAdoption,
): Promise<Pick<Recommendation, "id" | "currentVersion">> {
  const { id, roundTableId } = recommendation;
  const wordsBefore = new Map(before.map((one) => [one.id, one.text]));
  // A paragraph that keeps a later correction of its words does not read as it was translated.
  const asBefore = withoutTitle(paragraphs).filter((one) => hasSameWords(one.text, wordsBefore.get(one.id) ?? ""));
  const kept = new Set(asBefore.map((one) => one.id));
  const earlier = await readTranslations(tx, { id, currentVersion: baseVersion });
  const translations: MergedTranslation[] = earlier.filter(
    (one) => touched.has(one.id) && kept.has(one.id) && !one.isOutdated,
  );
  const currentVersion = await replaceText(tx, recommendation, await readCurrentText(tx, recommendation), {
    title: titleIn(paragraphs),
    titleTranslations,
    paragraphs: withoutTitle(paragraphs),
    translations,
    restores: baseVersion,
    by: null,
  });
  tx.publish(RecommendationRevisedEvent, roundTableId, { recommendationId: id, version: currentVersion });
  return { id, currentVersion };
}

/** Returns the ids of the amendments that are open again, or read again as they did. */
async function restoreAmendments(
  tx: Transaction,
  adopted: Amendment,
  all: readonly Amendment[],
  saved: BeforeAdoption,
): Promise<Set<string>> {
  await tx.auditChange(AMENDMENT_CONTENT, [adopted.id, ...saved.amendments.map(({ id }) => id)]);
  await tx.update(
    Amendment,
    { id: adopted.id },
    { state: AmendmentState.IN_ORDER, settledAt: null, beforeAdoption: null },
  );
  const open = new Set([adopted.id, ...all.filter(({ state }) => isUnsettled(state)).map(({ id }) => id)]);
  const reopened = new Set([adopted.id]);
  // In the order of numbers, an amendment comes before those that amend it.
  for (const { id, state, reason, ...columns } of saved.amendments) {
    const now = all.find((one) => one.id === id)!;
    const comesBack = now.state === AmendmentState.LAPSED && (now.parentId === null || open.has(now.parentId));
    if (!comesBack && !open.has(id)) continue;
    await tx.update(Amendment, { id }, { ...columns, ...(comesBack && { state, reason, settledAt: null }) });
    if (now.amendedText !== columns.amendedText) {
      await deleteTexts(tx, id);
      // The sponsors accepted other words.
      await tx.query("DELETE FROM amendment_acceptance WHERE amendment_id = $1", [id]);
    }
    open.add(id);
    reopened.add(id);
  }
  const texts = saved.texts.filter(({ amendmentId }) => reopened.has(amendmentId));
  if (texts.length > 0) await tx.upsert(AmendmentText, texts, ["amendmentId", "locale"]);
  return reopened;
}

interface Restoration {
  readonly adopted: Amendment;
  /** The amendments before any of them was restored. */
  readonly all: readonly Amendment[];
  readonly reopened: ReadonlySet<string>;
  readonly history: TextHistory;
  readonly paragraphs: readonly Paragraph[];
}

/** Moves the restored amendments past later changes, and those that were proposed since the adoption back before it. */
async function adaptAmendments(
  tx: Transaction,
  recommendationId: string,
  { adopted, all, reopened, history, paragraphs }: Restoration,
): Promise<void> {
  const revision = (from: readonly Paragraph[], amendments: readonly Amendment[]): Outcomes =>
    outcomesOfRevision(from, paragraphs, amendments.flatMap(allChangesOf), "KEPT");
  const restored = await tx.findBy(Amendment, { id: In([...reopened]) });
  await applyOutcomes(tx, recommendationId, restored, revision(history.before, restored));
  const others = all.filter(({ id, state }) => isUnsettled(state) && !reopened.has(id));
  const outcomes = revision(history.now, others);
  // Their delegations meant only the first part of a paragraph that is whole again.
  const split = splitBy(adopted);
  for (const one of others)
    if (changesOf(one).some(({ paragraphId, text }) => text === null && split.has(paragraphId!)))
      outcomes.set(one.number, lapsed("The split of its paragraph was annulled."));
  // Newer amendments to a restored one follow its words.
  const words = (await tx.findBy(Amendment, { id: In([...reopened]) })).flatMap(changesOf);
  const parents = all.filter(({ id }) => reopened.has(id)).flatMap(changesOf);
  const changed = new Map(parents.map(({ id }) => [id, words.find((one) => one.id === id) ?? null]));
  const subs = others.filter(({ parentId }) => reopened.has(parentId!)).flatMap(changesOf);
  const ofSubs = outcomesOf(subs, [(open) => consequencesOfRuling(changed, [...parents, ...open])]);
  await applyOutcomes(tx, recommendationId, others, new Map([...outcomes, ...ofSubs]));
}
