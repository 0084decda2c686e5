import "reflect-metadata";
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import { withLatestVotes } from "../../src/domain/feed/latest-votes.js";
import { Hub } from "../../src/event-log/hub.js";
import { type EventLog, openEventLog } from "../support/event-log.js";
import { HUB_OPTIONS, TestSubscriber } from "../support/test-subscriber.js";

let log: EventLog;
let hub: Hub;
beforeAll(async () => {
  log = await openEventLog();
  hub = new Hub(log.journal, log.transport, { ...HUB_OPTIONS, kindsThatMayWait: new Set(["VOTE_CAST"]) });
});
afterAll(async () => {
  await hub.close();
  await log.close();
});

it("holds votes back during the interval, and sends the latest of each ballot before another event", async () => {
  const topicId = await log.openTopic();
  const phone = new TestSubscriber(hub, { topicId, filter: { ...withLatestVotes(undefined), intervalMs: 3_600_000 } });
  const hall = new TestSubscriber(hub, { topicId });
  for (const [index, ballotId] of ["a", "a", "b", "a", "a"].entries()) {
    await log.append({ topicId, kind: "VOTE_CAST", payload: { ballotId } });
    await hall.until(index + 1);
  }
  expect(phone.seqs).toEqual([1]);
  await log.append(topicId);
  await phone.until(4);
  expect(phone.seqs).toEqual([1, 3, 5, 6]);
});
