import type { EntityManager } from "typeorm";
import type { Transaction } from "../../../event-log/transactions.js";
import { NotFound } from "../../../platform/graphql/domain-errors.js";
import type { Locale } from "../../../platform/graphql/locale.js";
import { uuidv4 } from "../../../platform/kernel/ids.js";
import { refuse } from "../../../platform/kernel/refusal.js";
import { IdeaTopic } from "../../breakout/topics/idea-topic.entity.js";
import { Conference } from "../../conference/conference.entity.js";
import { Series } from "../../conference/series.entity.js";
import { notifyEnteredForDelegation } from "../../notices/notify.js";
import { QUOTAS, RATES } from "../../quotas.rules.js";
import { requireItemNotOver, requireNotOver, requireOpen, type RoundTableAccess } from "../../round-table/access.js";
import type { AgendaItem } from "../../round-table/agenda-items/agenda-item.entity.js";
import { limitRate } from "../../round-table/limit-rate.js";
import { RoundTable } from "../../round-table/round-table.entity.js";
import { chairDelegationId } from "../chairs-text.js";
import { newParagraphs, type ParagraphContent } from "../paragraphs.rules.js";
import { auditVersion, ENTERED_TEXT_ROWS, TEXT_CONTENT } from "../recommendation.audit.js";
import { Recommendation, RecommendationState } from "../recommendation.entity.js";
import { RecommendationDraftedEvent, RecommendationProposedEvent } from "../recommendation.events.js";
import { symbolOf } from "../recommendation.rules.js";
import { addSponsor } from "../sponsorship.service.js";
import { requireRoomAtRoundTable, requireRoomForText } from "../text-quotas.js";
import { writeVersion } from "./text-versions.js";

export interface NewText {
  readonly id: string;
  readonly item: AgendaItem;
  readonly state: RecommendationState.PROPOSED | RecommendationState.DRAFT;
  /** Null for a chair's text. */
  readonly delegationId: string | null;
  readonly isEnteredByStaff: boolean;
  readonly topicId: string | null;
  readonly title: string;
  readonly locale: Locale;
  readonly paragraphs: readonly ParagraphContent[];
}

/** Puts a new text before the round table, which must be locked for writing. The caller has checked who may do this. */
export async function insertText(
  tx: Transaction,
  access: RoundTableAccess,
  textQuota: number,
  text: NewText,
): Promise<Recommendation> {
  const { roundTable, admission } = access;
  const { id, item, state, delegationId, topicId, title, locale } = text;
  const isDraft = state === RecommendationState.DRAFT;
  if (isDraft) requireNotOver(roundTable);
  else requireOpen(roundTable);
  requireItemNotOver(item);
  await requireTopic(tx, roundTable.id, topicId);
  if (delegationId) await requireRoomForText(tx, roundTable.id, delegationId, textQuota);
  else await requireRoomAtRoundTable(tx, roundTable.id, QUOTAS.textsOfRoundTable);
  await limitRate(tx, admission, "drafting", RATES.drafting);

  const by = admission.participationId;
  await tx.insert(Recommendation, {
    id,
    agendaItemId: item.id,
    roundTableId: roundTable.id,
    ...(await reserveSymbol(tx, roundTable)),
    title,
    state,
    proposedById: delegationId ?? (await chairDelegationId(tx, roundTable.conferenceId)),
    submittedById: by,
    enteredForId: text.isEnteredByStaff ? delegationId : null,
    topicId,
    currentVersion: 1,
  });
  const paragraphs = newParagraphs(text.paragraphs, uuidv4);
  tx.auditNew(TEXT_CONTENT, id);
  await auditVersion(tx, await writeVersion(tx, { recommendationId: id, number: 1, title, locale, paragraphs, by }));
  if (text.isEnteredByStaff) {
    await tx.audit(ENTERED_TEXT_ROWS, { id });
    await notifyEnteredForDelegation(tx, roundTable.id, delegationId!, { recommendationId: id });
  }
  if (delegationId) await addSponsor(tx, id, delegationId, by);
  const event = isDraft ? RecommendationDraftedEvent : RecommendationProposedEvent;
  tx.publish(event, roundTable.id, { recommendationId: id });
  return tx.findOneByOrFail(Recommendation, { id });
}

export async function requireTopic(tx: EntityManager, roundTableId: string, id: string | null): Promise<void> {
  if (id && !(await tx.existsBy(IdeaTopic, { id, roundTableId }))) refuse(new NotFound());
}

/**
 * Takes the next recommendation number of the round table and returns it with its symbol. The UPDATE locks the round
 * table's row until commit, so no number is skipped or used twice.
 */
export async function reserveSymbol(
  tx: EntityManager,
  roundTable: RoundTable,
): Promise<{ number: number; symbol: string }> {
  const number = roundTable.lastRecommendation + 1;
  await tx.update(RoundTable, { id: roundTable.id }, { lastRecommendation: number });
  const conference = await tx.findOneByOrFail(Conference, { id: roundTable.conferenceId });
  const series = await tx.findOneByOrFail(Series, { id: conference.seriesId });
  return { number, symbol: symbolOf(series.code, conference.number, roundTable.code, number) };
}
