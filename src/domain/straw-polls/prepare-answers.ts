import type { Transaction } from "../../event-log/transactions.js";
import { inOneRoundTrip, queryPrepared } from "../../platform/database/prepared-statements.js";
import { Locale } from "../../platform/graphql/locale.js";
import { findIn } from "../../platform/graphql/row-loaders.js";
import { RATES } from "../quotas.rules.js";
import { refuseInput, refuseState, refuseViewer } from "../refusals.js";
import { requireReplaces } from "../require-seen.js";
import { maySpeakForDelegation } from "../round-table/admission.policy.js";
import { readPresenceCheck } from "../round-table/attendance/automatic-check-in.js";
import { lockRates } from "../round-table/limit-rate.js";
import { ownDelegationIds, type Recorder, type RoomBatch } from "../round-table/room-queue.js";
import { isEntered, replaceEntries } from "../spoken-entries/write-entries.js";
import type { StrawPoll } from "./straw-poll.entity.js";
import { StrawPollAnsweredEvent } from "./straw-poll.events.js";
import type { AnswerStrawPollInput } from "./straw-poll.inputs.js";
import { strawPollById } from "./straw-poll.loaders.js";
import { optionsOf } from "./straw-poll.rules.js";

export type SentAnswer = Pick<AnswerStrawPollInput, "option" | "expectedOption">;

/** Prepares a batch of answers to a straw poll. */
export async function prepareAnswers(
  tx: Transaction,
  { subjectId: strawPollId, requests }: RoomBatch<SentAnswer>,
): Promise<Recorder<SentAnswer, StrawPoll>> {
  const poll = (await findIn(tx, strawPollById, strawPollId))!;
  // The lock on a delegation's counter also keeps other nodes from changing its answer, so it comes before the read.
  const rates = await lockRates(tx, requests, "strawPollAnswers", RATES.strawPollAnswers);
  const delegationIds = ownDelegationIds(requests);
  const [rows, requirePresent] = await inOneRoundTrip([
    queryPrepared<{ delegation_id: string; option: number; is_entered: boolean }>(tx, "read_straw_poll_answers", READ, [
      strawPollId,
      delegationIds,
    ]),
    readPresenceCheck(tx, poll.roundTableId, delegationIds),
  ]);
  // A delegation that repeats what staff have entered makes it its own answer.
  const stored = new Map(rows.filter((row) => !row.is_entered).map((row) => [row.delegation_id, row.option]));
  const changed = new Map<string, number>();
  return {
    decide({ accountId, admission, item }) {
      if (!maySpeakForDelegation(admission))
        refuseViewer("DELEGATION_OFFICE", "A member delegation with a seat answers, but not through an adviser.");
      const option = requireOption(poll, item.option);
      const { delegationId } = admission.seat!;
      if (option === (changed.get(delegationId) ?? stored.get(delegationId))) return poll; // also a retry after the close
      requireOpenPoll(poll);
      const current = changed.get(delegationId) ?? rows.find((row) => row.delegation_id === delegationId)?.option;
      if (option !== current) requireReplaces("expectedOption", item.expectedOption, current ?? null);
      requirePresent({ delegationId, admission });
      rates.count(admission);

      changed.set(delegationId, option);
      const payload = { strawPollId, agendaItemId: poll.agendaItemId, delegationId, option };
      tx.publish(StrawPollAnsweredEvent, poll.roundTableId, payload, { by: accountId });
      return poll;
    },
    async write() {
      if (changed.size === 0) return;
      await rates.write();
      await queryPrepared(tx, "write_straw_poll_answers", WRITE, [
        strawPollId,
        [...changed.keys()],
        [...changed.values()],
      ]);
      const replaced = rows.filter((row) => row.is_entered && changed.has(row.delegation_id));
      await replaceEntries(
        tx,
        strawPollId,
        replaced.map((row) => row.delegation_id),
      );
    },
  };
}

export function requireOption(poll: StrawPoll, option: number): number {
  const count = optionsOf(poll, Locale.EN).length;
  if (option >= 1 && option <= count) return option;
  return refuseInput("VALUE_OUT_OF_RANGE", "option", `Choose an option from 1 to ${count}.`);
}

export function requireOpenPoll(poll: StrawPoll): void {
  if (poll.closedAt) refuseState("POLL_STATE", "CLOSED", "The straw poll is closed.", [poll]);
}

const READ = `
  SELECT delegation_id, option, ${isEntered("$1", "a.delegation_id")} AS is_entered
  FROM straw_poll_answer a WHERE straw_poll_id = $1 AND delegation_id = ANY($2)`;

const WRITE = `
  INSERT INTO straw_poll_answer (straw_poll_id, delegation_id, option) SELECT $1, * FROM unnest($2::uuid[], $3::int[])
  ON CONFLICT (straw_poll_id, delegation_id) DO UPDATE SET option = excluded.option`;
