import type { Transaction } from "../../event-log/transactions.js";
import { optionalId, requireId } from "../../platform/graphql/input.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { requireReplaces } from "../require-seen.js";
import { lockRow } from "../round-table/access.js";
import { requireActingDelegation } from "../round-table/acting-delegation.js";
import { readPresenceCheck } from "../round-table/attendance/automatic-check-in.js";
import { recordAlone } from "../round-table/room-queue.js";
import { SpokenEntryKind } from "../spoken-entries/spoken-entry.entity.js";
import { addEntry, requireEntry, takeBackEntry } from "../spoken-entries/write-entries.js";
import { prepareAnswers, requireOpenPoll, requireOption } from "./prepare-answers.js";
import { StrawPoll, StrawPollAnswer } from "./straw-poll.entity.js";
import { StrawPollAnsweredEvent, StrawPollAnswerWithdrawnEvent } from "./straw-poll.events.js";
import type { AnswerStrawPollInput } from "./straw-poll.inputs.js";

/** Enters, corrects or takes back the answer that a delegation has given aloud. */
export async function enterAnswer(tx: Transaction, viewer: Viewer, input: AnswerStrawPollInput): Promise<StrawPoll> {
  const strawPollId = requireId(input.strawPollId);
  // The exclusive lock keeps the delegation from answering between the check and the write.
  const { row: poll, admission, roundTable } = await lockRow(tx, viewer, StrawPoll, strawPollId, "write");
  const named = optionalId(input.onBehalfOfId);
  const { delegationId, isByStaff } = await requireActingDelegation(tx, admission, named, "answer a straw poll");
  const request = { accountId: viewer.accountId, admission, item: input };
  if (!isByStaff) return recordAlone(tx, prepareAnswers, { subjectId: strawPollId, roundTable }, request);

  const key = { subjectId: strawPollId, delegationId };
  const option = input.option === 0 ? null : requireOption(poll, input.option);
  const earlier = await tx.findOneBy(StrawPollAnswer, { strawPollId, delegationId });
  const entry = earlier && (await requireEntry(tx, key));
  if (option === (earlier?.option ?? null)) return poll;
  requireOpenPoll(poll);
  requireReplaces("expectedOption", input.expectedOption, earlier?.option ?? null);

  const payload = { strawPollId, agendaItemId: poll.agendaItemId, delegationId };
  if (option === null) {
    await tx.delete(StrawPollAnswer, { strawPollId, delegationId });
    await takeBackEntry(tx, entry!);
    tx.publish(StrawPollAnswerWithdrawnEvent, roundTable.id, payload);
  } else {
    const requirePresent = await readPresenceCheck(tx, roundTable.id, [delegationId]);
    requirePresent({ delegationId, admission });
    await tx.upsert(StrawPollAnswer, { strawPollId, delegationId, option }, ["strawPollId", "delegationId"]);
    await addEntry(tx, admission, SpokenEntryKind.STRAW_POLL_ANSWER, key);
    tx.publish(StrawPollAnsweredEvent, roundTable.id, { ...payload, option });
  }
  return poll;
}
