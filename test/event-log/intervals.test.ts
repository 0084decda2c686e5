import "reflect-metadata";
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import { withLatestVotes } from "../../src/domain/feed/latest-votes.js";
import { Hub } from "../../src/event-log/hub.js";
import { type EventLog, openEventLog } from "../support/event-log.js";
import { HUB_OPTIONS, TestSubscriber } from "../support/test-subscriber.js";

const VOTES = new Set(["VOTE_CAST"]);

let log: EventLog;
let hub: Hub;
beforeAll(async () => {
  log = await openEventLog();
  hub = new Hub(log.journal, log.transport, {
    ...HUB_OPTIONS,
    kindsThatMayWait: VOTES,
    priorityKinds: VOTES,
    hasPriority: ({ role }) => role === "chair",
  });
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

it("renders a vote and what is before it first for a cohort with priority, with urgent reads", async () => {
  const topicId = await log.openTopic();
  const rendered: string[] = [];
  const [phone, chair] = ["phone", "chair"].map(
    (role) =>
      new TestSubscriber(hub, {
        topicId,
        attributes: { role },
        render: async ({ seq }, _alone, isUrgent) => {
          rendered.push(`${role} ${seq}${isUrgent ? " urgently" : ""}`);
          return JSON.stringify({ data: { seq } });
        },
      }),
  );
  await log.append(topicId, { topicId, kind: "VOTE_CAST", payload: {} });
  await Promise.all([phone!.until(2), chair!.until(2)]);
  await log.append(topicId);
  await Promise.all([phone!.until(3), chair!.until(3)]);
  expect(rendered).toEqual(["chair 1 urgently", "chair 2 urgently", "phone 1", "phone 2", "phone 3", "chair 3"]);
});
