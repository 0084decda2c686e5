import { afterEach, beforeEach, expect, it } from "@jest/globals";
import { type Live, resumeConference, type Sink } from "../../clients/sdk/live.js";
import { until } from "./fake-feed.js";

/** A cursor such as "a1" names a round table and the number of an event. */
let liveCursors: string[];
let subscriptions: { after: unknown; sink: Sink }[];
let handled: string[];
let loads: string[];
let live: Live<readonly string[]>;

const send = (previous: string, cursor: string): unknown =>
  subscriptions.at(-1)!.sink.next({ data: {}, extensions: { live: { previous, cursor } } });

beforeEach(async () => {
  [liveCursors, subscriptions, handled, loads] = [["a0", "b0"], [], [], []];
  live = resumeConference({
    subscribe: ({ variables }, sink) => {
      subscriptions.push({ after: variables["after"], sink });
      return () => undefined;
    },
    query: "subscription",
    load: async (why) => (loads.push(why), liveCursors),
    onEvent: ({ cursor }) => {
      if (cursor === "b9") throw new Error("The app fails.");
      handled.push(cursor);
    },
    backoff: { from: 1, to: 4 },
  });
  await until(() => subscriptions.length === 1);
});
afterEach(() => live.stop());

it("resumes each round table from its last event, and drops repeated events", async () => {
  send("a0", "a1");
  send("b0", "b1");
  send("a0", "a1");
  send("a1", "a5"); // a filter has skipped the events between them
  subscriptions[0]!.sink.lost({ code: 1012, reason: "" });
  await until(() => subscriptions.length === 2);
  expect(subscriptions.map(({ after }) => after)).toEqual([
    ["a0", "b0"],
    ["a5", "b1"],
  ]);
  expect([handled, loads, live.cursor]).toEqual([["a1", "b1", "a5"], ["START"], ["a5", "b1"]]);
});

it.each([
  ["another round table joins", "c3", "c4"],
  ["an event is missing", "b1", "b2"],
])("loads again if %s", async (_, previous, cursor) => {
  liveCursors = ["a1", "b2", "c4"];
  send("a0", "a1");
  send(previous, cursor);
  await until(() => subscriptions.length === 2);
  expect([handled, loads, subscriptions[1]!.after]).toEqual([["a1"], ["START", "ROUND_TABLE_JOINED"], liveCursors]);
});

it("ends with the cursors of the handled events, not of those that wait", async () => {
  send("a0", "a1");
  send("b0", "b9");
  send("a1", "a2");
  expect(await live.ended).toMatchObject({ reason: "FAILED", cursor: ["a1", "b0"] });
});
