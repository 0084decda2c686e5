import { isDeepStrictEqual } from "node:util";
import { IsNull } from "typeorm";
import type { Transaction, Transactions } from "../../event-log/transactions.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { requireId } from "../../platform/graphql/input.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { refuse } from "../../platform/kernel/refusal.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { QUOTAS } from "../quotas.rules.js";
import { refuseInput, refuseState, requireRoom } from "../refusals.js";
import { RecommendationParagraph } from "../recommendation/paragraphs/paragraph.entity.js";
import { RecommendationVersion } from "../recommendation/versions/recommendation-version.entity.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";
import { requireVersion } from "../require-seen.js";
import { lockRow, requireChair, requireItemNotOver, requireOpen } from "../round-table/access.js";
import { AgendaItem } from "../round-table/agenda-items/agenda-item.entity.js";
import { withCheckIn } from "../round-table/attendance/automatic-check-in.js";
import { requireLocale } from "../round-table/require-locale.js";
import { RoomQueue } from "../round-table/room-queue.js";
import { replaceEntries } from "../spoken-entries/write-entries.js";
import { prepareAnswers, type SentAnswer } from "./prepare-answers.js";
import { isRespelling } from "./spelling.rules.js";
import { copyTranslationsTo, forgetTranslations } from "../translation/stored-translations.js";
import { enterAnswer } from "./enter-answer.js";
import { StrawPoll } from "./straw-poll.entity.js";
import {
  StrawPollAnswerWithdrawnEvent,
  StrawPollClosedEvent,
  StrawPollCorrectedEvent,
  StrawPollDiscardedEvent,
  StrawPollOpenedEvent,
} from "./straw-poll.events.js";
import type {
  AnswerStrawPollInput,
  CorrectStrawPollInput,
  OpenStrawPollInput,
  StrawPollParagraphInput,
} from "./straw-poll.inputs.js";
import { textsOf, type Words, wordsOf } from "./straw-poll.rules.js";
import { requireTranslations, requireWords, storeTypedTranslations } from "./typed-words.js";

/** Opening and closing take the exclusive lock of the round table and answers the shared one, so no answer comes after the close. */
export class StrawPollService {
  private readonly answers: RoomQueue<SentAnswer, StrawPoll>;

  constructor(private readonly transactions: Transactions) {
    this.answers = new RoomQueue(transactions, { subject: StrawPoll, prepare: prepareAnswers });
  }

  /** Closes the straw poll that is open, because the screens show one. */
  open(viewer: Viewer, input: OpenStrawPollInput): Promise<StrawPoll> {
    const agendaItemId = requireId(input.agendaItemId);
    return this.transactions.run(viewer, async (tx) => {
      const { row: item, roundTable, admission } = await lockRow(tx, viewer, AgendaItem, agendaItemId, "write");
      const locale = await requireLocale(tx, roundTable.id, input.locale, [input.question, ...(input.options ?? [])]);
      const words = requireWords({ ...input, locale });
      const translations = requireTranslations(words, input.translations ?? []);
      requireChair(admission, "Asking the room");
      requireOpen(roundTable);
      requireItemNotOver(item);
      const { id: roundTableId } = roundTable;
      const subject = input.paragraph
        ? await findParagraph(tx, item, input.paragraph)
        : { versionId: null, paragraphId: null };
      const id = uuidv7();
      const poll = await ask(tx, { id, roundTableId, agendaItemId, ...subject, ...words, replacesId: null });
      await storeTypedTranslations(tx, poll, translations, admission.participationId);
      return poll;
    });
  }

  /** Replaces the earlier answer of the delegation. Safe to repeat. */
  answer(viewer: Viewer, input: AnswerStrawPollInput): Promise<StrawPoll> {
    return withCheckIn(this.transactions, viewer, () =>
      input.onBehalfOfId == null
        ? this.answers.run(viewer, requireId(input.strawPollId), input)
        : this.transactions.run(viewer, (tx) => enterAnswer(tx, viewer, input)),
    );
  }

  /** Safe to repeat. */
  close(viewer: Viewer, strawPollId: string): Promise<StrawPoll> {
    const id = requireId(strawPollId);
    return this.transactions.run(viewer, async (tx) => {
      const { admission } = await lockRow(tx, viewer, StrawPoll, id, "write");
      requireChair(admission, "Closing a straw poll");
      await closeStrawPollOf(tx, { id });
      return tx.findOneByOrFail(StrawPoll, { id });
    });
  }

  /** An open straw poll gets a new id, so an answer that is on its way cannot count for the new words. Safe to repeat. */
  correct(viewer: Viewer, input: CorrectStrawPollInput): Promise<StrawPoll> {
    const id = requireId(input.strawPollId);
    return this.transactions.run(viewer, async (tx) => {
      const { row: poll, admission } = await lockRow(tx, viewer, StrawPoll, id, "write");
      requireChair(admission, "Correcting a straw poll");
      const options = input.options === undefined ? wordsOf(poll).ownOptions : input.options;
      const { locale, ...words } = requireWords({ ...input, options, locale: input.locale ?? poll.locale });
      const current = poll.isDiscarded ? await tx.findOneBy(StrawPoll, { replacesId: id, isDiscarded: false }) : poll;
      if (current && isDeepStrictEqual(wordsOf(current), words)) return current;
      if (poll.isDiscarded) refuseState("STALE_VERSION", "DISCARDED", "The straw poll was discarded or replaced.");
      if (poll.closedAt) return respell(tx, poll, words);

      await discardStrawPoll(tx, poll);
      const { roundTableId, agendaItemId, versionId, paragraphId } = poll;
      const subject = { roundTableId, agendaItemId, versionId, paragraphId };
      const corrected = await ask(tx, { id: uuidv7(), ...subject, ...words, locale, replacesId: id });
      await copyTranslationsTo(tx, poll, corrected.id, words.ownOptions ?? []);
      await forgetTranslations(tx, roundTableId, [id]);
      return corrected;
    });
  }

  /** Safe to repeat. */
  discard(viewer: Viewer, strawPollId: string): Promise<StrawPoll> {
    const id = requireId(strawPollId);
    return this.transactions.run(viewer, async (tx) => {
      const { row: poll, admission } = await lockRow(tx, viewer, StrawPoll, id, "write");
      requireChair(admission, "Discarding a straw poll");
      if (!poll.isDiscarded) await discardStrawPoll(tx, poll);
      await forgetTranslations(tx, poll.roundTableId, [id]);
      return tx.findOneByOrFail(StrawPoll, { id });
    });
  }
}

type NewStrawPoll = Omit<StrawPoll, "correctedQuestion" | "correctedOptions" | "isDiscarded" | "openedAt" | "closedAt">;

async function ask(tx: Transaction, poll: NewStrawPoll): Promise<StrawPoll> {
  const { id, roundTableId, agendaItemId, versionId, paragraphId } = poll;
  const count = await tx.countBy(StrawPoll, { roundTableId });
  requireRoom("QUOTA_REACHED", count, QUOTAS.strawPolls, "A round table can have {quota} straw polls.");
  await closeStrawPollOf(tx, { roundTableId });
  await tx.insert(StrawPoll, poll);
  tx.publish(StrawPollOpenedEvent, roundTableId, {
    strawPollId: id,
    agendaItemId,
    versionId,
    paragraphId,
    question: poll.ownQuestion,
    options: poll.ownOptions && JSON.stringify(poll.ownOptions),
  });
  return tx.findOneByOrFail(StrawPoll, { id });
}

async function discardStrawPoll(tx: Transaction, { id, roundTableId, agendaItemId }: StrawPoll): Promise<void> {
  await closeStrawPollOf(tx, { id });
  await tx.update(StrawPoll, { id }, { isDiscarded: true });
  tx.publish(StrawPollDiscardedEvent, roundTableId, { strawPollId: id, agendaItemId });
}

/** Compares with what the room saw, so that many small corrections cannot add up to another question. */
async function respell(tx: Transaction, poll: StrawPoll, words: Words): Promise<StrawPoll> {
  const { id, roundTableId, agendaItemId } = poll;
  const [asked, corrected] = [textsOf(poll), textsOf(words)];
  const isMended = (text: string, index: number): boolean =>
    text === asked[index] || (!asked.includes(text) && isRespelling(asked[index]!, text));
  if (asked.length !== corrected.length || !corrected.every(isMended))
    refuseState(
      "SPELLING_ONLY",
      "CLOSED",
      "Only the spelling of a closed straw poll can change, and no letter can replace another. Use discardStrawPoll and ask again.",
    );
  const [question, options] = [words.ownQuestion!, words.ownOptions];
  const isAsAsked = isDeepStrictEqual(asked, corrected);
  await tx.update(StrawPoll, { id }, { correctedQuestion: isAsAsked ? null : question, correctedOptions: options });
  const payload = { strawPollId: id, agendaItemId, question, options: options && JSON.stringify(options) };
  tx.publish(StrawPollCorrectedEvent, roundTableId, payload);
  return tx.findOneByOrFail(StrawPoll, { id });
}

/** Closes the open straw poll if it matches. The caller must have the exclusive lock of the round table. */
export async function closeStrawPollOf(
  tx: Transaction,
  where: { id: string } | { agendaItemId: string } | { roundTableId: string },
): Promise<void> {
  const poll = await tx.findOneBy(StrawPoll, { ...where, closedAt: IsNull() });
  if (!poll) return;
  await tx.update(StrawPoll, { id: poll.id }, { closedAt: () => "clock_timestamp()" });
  tx.publish(StrawPollClosedEvent, poll.roundTableId, { strawPollId: poll.id, agendaItemId: poll.agendaItemId });
}

/** Deletes the answers of delegations to the open straw poll. The caller must have the exclusive lock of the round table. */
export async function withdrawOpenAnswers(
  tx: Transaction,
  roundTableId: string,
  delegationIds: readonly string[],
): Promise<void> {
  const poll = await tx.findOneBy(StrawPoll, { roundTableId, closedAt: IsNull() });
  if (!poll) return;
  const { id: strawPollId, agendaItemId } = poll;
  const [deleted]: [{ delegationId: string }[], number] = await tx.query(
    'DELETE FROM straw_poll_answer WHERE straw_poll_id = $1 AND delegation_id = ANY($2) RETURNING delegation_id AS "delegationId"',
    [strawPollId, delegationIds],
  );
  await replaceEntries(
    tx,
    strawPollId,
    deleted.map(({ delegationId }) => delegationId),
  );
  for (const { delegationId } of deleted)
    tx.publish(StrawPollAnswerWithdrawnEvent, roundTableId, { strawPollId, delegationId, agendaItemId });
}

async function findParagraph(
  tx: Transaction,
  { id: agendaItemId }: AgendaItem,
  input: StrawPollParagraphInput,
): Promise<{ versionId: string; paragraphId: string }> {
  const [recommendationId, paragraphId] = [requireId(input.recommendationId), requireId(input.paragraphId)];
  const text = (await tx.findOneBy(Recommendation, { id: recommendationId, agendaItemId })) ?? refuse(new NotFound());
  const number = text.currentVersion;
  requireVersion(input.expectedVersion, number);
  const { id: versionId } = await tx.findOneByOrFail(RecommendationVersion, { recommendationId, number });
  if (!(await tx.existsBy(RecommendationParagraph, { versionId, paragraphId })))
    refuseInput("VALUE_UNKNOWN", "paragraph", "The text has no such paragraph.");
  return { versionId, paragraphId };
}
