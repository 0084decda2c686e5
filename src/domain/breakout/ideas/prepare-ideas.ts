import type { Transaction } from "../../../event-log/transactions.js";
import { AnswerPart, BureauAnswer } from "../../../extensions/consultation/bureau-answer.entity.js";
import { inOneRoundTrip } from "../../../platform/database/prepared-statements.js";
import { findAllIn, rowBy } from "../../../platform/graphql/row-loaders.js";
import { uuidv7 } from "../../../platform/kernel/ids.js";
import { RATES } from "../../quotas.rules.js";
import { refuseInput } from "../../refusals.js";
import { requireSeen } from "../../require-seen.js";
import { requireNotOver } from "../../round-table/access.js";
import { readPresenceCheck } from "../../round-table/attendance/automatic-check-in.js";
import { lockRates } from "../../round-table/limit-rate.js";
import type { Recorder, RoomBatch } from "../../round-table/room-queue.js";
import type { Breakout } from "../breakout.entity.js";
import { IdeaPostedEvent } from "../breakout.events.js";
import { memberDelegationOf } from "../breakout.policy.js";
import { IdeaAuthors } from "./idea-authors.js";
import type { Idea } from "./idea.entity.js";
import { insertIdeas, insertWordings, type NewIdea, type NewWording, type Wording } from "./insert-ideas.js";
import { keysOf, lockBreakoutRow, requireOpenBreakout } from "../lock-breakout.js";

export interface SentIdea {
  readonly wording: Wording;
  readonly forId: string | null;
  readonly answerPartId: string | null;
  readonly namesHidden: boolean | null;
}

export interface PostedIdea {
  readonly id: string;
  /** The ideas of the whole batch by id. They are added when they are written. */
  readonly batch: ReadonlyMap<string, Idea>;
}

interface Accepted {
  readonly accountId: string;
  readonly idea: NewIdea;
  readonly wording: NewWording;
}

/** Prepares a batch of new ideas. Their ids are made after the lock, so none is committed behind a read mark. */
export async function prepareIdeas(
  tx: Transaction,
  { subjectId: breakoutId, roundTable, requests }: RoomBatch<SentIdea>,
): Promise<Recorder<SentIdea, PostedIdea>> {
  const items = requests.map(({ item }) => item);
  const authorIds = requests.flatMap(({ item, admission }) => item.forId ?? memberDelegationOf(admission) ?? []);
  const [breakout, authors, rates, requirePresent] = await inOneRoundTrip([
    lockBreakoutRow(tx, breakoutId),
    IdeaAuthors.read(tx, { id: breakoutId, roundTableId: roundTable.id }, authorIds),
    lockRates(tx, requests, "ideas", RATES.ideas),
    readPresenceCheck(tx, roundTable.id, authorIds),
  ]);
  const batch = new Map<string, Idea>();
  const partOwners = await ownersOfAnswerParts(tx, items);
  const accepted = new Map<string, Accepted>();
  return {
    decide({ accountId, admission, item }) {
      const { forId, answerPartId } = item;
      const ownId = memberDelegationOf(admission);
      const delegationId = authors.requireAuthor(admission, forId ?? ownId);
      const isEnteredByStaff = delegationId !== ownId;
      requireOpenBreakout(breakout);
      requireNotOver(roundTable);
      requireNamesAsShown(breakout, item.namesHidden);
      if (answerPartId && (isEnteredByStaff || partOwners.get(answerPartId) !== ownId))
        refuseInput("VALUE_UNKNOWN", "answerPartId", "This is not a part of an answer of your delegation.");
      authors.requireRoom(delegationId);
      rates.check(admission);
      requirePresent({ delegationId, admission, isHidden: breakout.hidesNames });
      rates.count(admission);

      const id = uuidv7();
      authors.count(delegationId);
      accepted.set(id, {
        accountId,
        idea: { id, delegationId, isEnteredByStaff, answerPartId },
        wording: { id: uuidv7(), ideaId: id, number: 1, ...item.wording, authorId: admission.participationId },
      });
      return { id, batch };
    },
    async write() {
      const [, ideas] = await inOneRoundTrip([rates.write(), store(tx, breakout, [...accepted.values()])]);
      for (const idea of ideas) batch.set(idea.id, idea);
    },
  };
}

/** Each event carries the rows of its own idea, so that the audit trail shows who wrote them. */
async function store(tx: Transaction, breakout: Breakout, accepted: readonly Accepted[]): Promise<Idea[]> {
  const [ideas, wordings] = [accepted.map(({ idea }) => idea), accepted.map(({ wording }) => wording)];
  const [inserted, wordingRows] = await inOneRoundTrip([
    insertIdeas(tx, breakout, ideas),
    insertWordings(tx, wordings),
  ]);
  return accepted.map(({ accountId: by, idea: { id: ideaId } }) => {
    const { idea, auditRow } = inserted.get(ideaId)!;
    const record = { idea: [auditRow], idea_wording: [wordingRows.get(ideaId)!] };
    tx.publish(IdeaPostedEvent, breakout.roundTableId, { ...keysOf(breakout), ideaId }, { by, record });
    return idea;
  });
}

/**
 * Nobody's name may appear because the chair changed the setting while they were typing. Edits and support need no such
 * check: they follow an idea, which has fixed the setting.
 */
function requireNamesAsShown(breakout: Breakout, sent: boolean | null): void {
  const { hidesNames: current, hasHiddenNames: ifOmitted } = breakout;
  const refusal = { reason: "NAMES_SETTING_CHANGED", state: current ? "HIDDEN" : "SHOWN" } as const;
  requireSeen({ field: "namesHidden", sent, ifOmitted, current, refusal, objects: [breakout] });
}

const partById = rowBy(AnswerPart, "id");
const answerById = rowBy(BureauAnswer, "id");

/** Returns the delegation of each part that the ideas name, if it exists. */
async function ownersOfAnswerParts(
  tx: Transaction,
  items: readonly SentIdea[],
): Promise<Map<string, string | undefined>> {
  const partIds = items.flatMap(({ answerPartId }) => answerPartId ?? []);
  const parts = [...(await findAllIn(tx, partById, partIds)).values()];
  const answerIds = parts.map(({ answerId }) => answerId);
  const answers = await findAllIn(tx, answerById, answerIds);
  return new Map(parts.map(({ id, answerId }) => [id, answers.get(answerId)?.delegationId]));
}
