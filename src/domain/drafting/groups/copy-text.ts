import { isDeepStrictEqual } from "node:util";
import type { Transaction } from "../../../event-log/transactions.js";
import { Amendment } from "../../recommendation/amendments/amendment.entity.js";
import { AmendmentState } from "../../recommendation/amendments/amendment.enums.js";
import { AmendmentProposedEvent, idsOf } from "../../recommendation/amendments/amendment.events.js";
import { isInText } from "../../recommendation/amendments/amendment.rules.js";
import { endByWithdrawal } from "../../recommendation/amendments/amendment.service.js";
import * as settling from "../../recommendation/amendments/adoption/settle-amendments.js";
import { carryTitles } from "../../recommendation/translations/outdated-titles.rules.js";
import type { Paragraph } from "../../recommendation/paragraphs.rules.js";
import { reserveSymbol } from "../../recommendation/versions/insert-text.js";
import { auditVersion, TEXT_CONTENT } from "../../recommendation/recommendation.audit.js";
import { Recommendation, RecommendationState } from "../../recommendation/recommendation.entity.js";
import { RecommendationRevisedEvent } from "../../recommendation/recommendation.events.js";
import { isVotable } from "../../recommendation/recommendation.rules.js";
import { addSponsor, copySponsorEntries, sponsorsOf } from "../../recommendation/sponsorship.service.js";
import * as versions from "../../recommendation/versions/text-versions.js";
import type { RoundTable } from "../../round-table/round-table.entity.js";
import { carryAmendments } from "./carry-amendments.js";
import type { DraftingGroup } from "./drafting-group.entity.js";

interface NewCopy {
  readonly id: string;
  readonly roundTable: RoundTable;
  readonly agendaItemId: string;
  readonly by: string;
}

/** Copies a text with its translations, sponsors, agreed paragraphs and open amendments. Returns `amendmentOrigins`. */
export async function copyText(
  tx: Transaction,
  origin: Recommendation,
  { id, roundTable, agendaItemId, by }: NewCopy,
): Promise<Record<string, string>> {
  const { title, titleTranslations, proposedById } = origin;
  await tx.insert(Recommendation, {
    id,
    agendaItemId,
    roundTableId: roundTable.id,
    ...(await reserveSymbol(tx, roundTable)),
    title,
    titleTranslations,
    outdatedTitles: carryTitles(origin.outdatedTitles),
    state: RecommendationState.PROPOSED,
    proposedById,
    submittedById: by,
  } satisfies Omit<
    Recommendation,
    "enteredForId" | "disownedAt" | "topicId" | "currentVersion" | "proposedAt" | "removedAt"
  >);
  const { version, paragraphs } = await versions.readCurrentText(tx, origin);
  const versionId = await versions.writeVersion(tx, {
    recommendationId: id,
    number: 1,
    title,
    locale: version.originalLocale,
    paragraphs: renumbered(paragraphs),
    meantTargets: version.meantTargets ?? [],
    by,
  });
  await versions.copyTranslations(tx, version.id, versionId);
  tx.auditNew(TEXT_CONTENT, id);
  await auditVersion(tx, versionId);
  for (const one of await sponsorsOf(tx, origin.id)) await addSponsor(tx, id, one.delegationId, one.sponsoredById);
  await copySponsorEntries(tx, [origin.id], { id, roundTableId: roundTable.id });
  await tx.query(
    `INSERT INTO agreed_paragraph (recommendation_id, paragraph_id, text_hash)
     SELECT $2, paragraph_id, text_hash FROM agreed_paragraph WHERE recommendation_id = $1`,
    [origin.id, id],
  );
  const open = await settling.unsettledAmendments(tx, origin.id);
  const copies = await carryAmendments(tx, open, { from: origin, toId: id, counterparts: new Map() });
  return Object.fromEntries([...copies].map(([originalId, copy]) => [copy.id, originalId]));
}

/** Gives a text the wording of the group's copy, and its open questions. Returns the new version; null if the words are the same. */
export async function takeWordingBack(
  tx: Transaction,
  { copyId, amendmentOrigins }: DraftingGroup,
  origin: Recommendation,
  by: string,
): Promise<number | null> {
  const copy = await tx.findOneBy(Recommendation, { id: copyId });
  if (!copy || !isVotable(origin.state) || !(isVotable(copy.state) || copy.state === RecommendationState.ADOPTED))
    return null;
  const ofGroup = await tx.find(Amendment, { where: { recommendationId: copyId }, order: { number: "ASC" } });
  for (const one of ofGroup)
    if (one.parentId === null || !isInText(one.state)) await followCopy(tx, one, amendmentOrigins[one.id]);
  const version = await replaceWording(tx, origin, copy, by);

  const reworded = new Set(ofGroup.filter(({ state }) => isInText(state)).map(({ parentId }) => parentId));
  const isNew = ({ id }: Amendment): boolean => amendmentOrigins[id] === undefined || reworded.has(id);
  const open = ofGroup.filter((one) => one.settledAt === null && isNew(one));
  const counterparts = new Map(Object.entries(amendmentOrigins));
  const carried = await carryAmendments(tx, open, { from: copy, toId: origin.id, counterparts });
  for (const one of ofGroup)
    if (isInText(one.state) && carried.has(one.parentId!)) await followCopy(tx, one, amendmentOrigins[one.id]);
  for (const one of carried.values()) tx.publish(AmendmentProposedEvent, origin.roundTableId, idsOf(one));
  return version;
}

/** Ends an amendment whose copy the group has adopted or its proposer has withdrawn. What the group rejected stays open. */
async function followCopy(tx: Transaction, { state }: Amendment, id: string | undefined): Promise<void> {
  const amendment = id === undefined ? null : await tx.findOneByOrFail(Amendment, { id });
  if (!amendment || amendment.settledAt !== null) return;
  if (state === AmendmentState.WITHDRAWN) await endByWithdrawal(tx, amendment);
  else if (isInText(state))
    await settling.lapseAmendments(tx, [{ amendment, reason: "The drafting group has adopted it." }]);
}

async function replaceWording(
  tx: Transaction,
  origin: Recommendation,
  copy: Recommendation,
  by: string,
): Promise<number | null> {
  const [before, theirs] = [await versions.readCurrentText(tx, origin), await versions.readCurrentText(tx, copy)];
  const paragraphs = renumbered(theirs.paragraphs);
  if (copy.title === origin.title && isDeepStrictEqual(paragraphs, renumbered(before.paragraphs))) return null;
  const kept = new Map(before.paragraphs.map(({ id, text }) => [id, text]));
  const changedIds = paragraphs.flatMap(({ id, text }) => (kept.get(id) === text ? [] : id));
  const translations: versions.MergedTranslation[] = await tx.query(
    `SELECT paragraph_id AS id, locale, text FROM paragraph_text t WHERE version_id = $1 AND locale <> $2
     AND (paragraph_id = ANY($3)
       OR NOT EXISTS (SELECT FROM paragraph_text WHERE version_id = $4 AND paragraph_id = t.paragraph_id AND locale = t.locale))`,
    [theirs.version.id, theirs.version.originalLocale, changedIds, before.version.id],
  );
  const { title, titleTranslations } = copy;
  const meantTargets = theirs.version.meantTargets ?? [];
  const outdatedTitles = carryTitles(copy.outdatedTitles, origin.currentVersion);
  const change = { title, titleTranslations, outdatedTitles, paragraphs, translations, meantTargets, by };
  const version = await versions.replaceText(tx, origin, before, change);
  tx.publish(RecommendationRevisedEvent, origin.roundTableId, { recommendationId: origin.id, version });
  await settling.adaptAmendmentsToRevision(tx, origin, before.paragraphs, paragraphs);
  return version;
}

/** Places contain the numbers of amendments, which mean nothing in the other text. */
function renumbered(paragraphs: readonly Paragraph[]): Paragraph[] {
  return paragraphs.map((paragraph, index) => ({ ...paragraph, place: [index + 1] }));
}
