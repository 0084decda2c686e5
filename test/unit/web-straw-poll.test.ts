import { afterEach, beforeEach, describe, expect, it, jest } from "@jest/globals";
import { countsOf, StrawPollStore } from "../../clients/web/src/features/straw-poll/straw-poll-store.js";

describe("a straw poll on a page", () => {
  beforeEach(() => void jest.useFakeTimers());
  afterEach(() => void jest.useRealTimers());

  function follow() {
    const responses: ((result: object) => void)[] = [];
    let emit: (event: object) => void = () => undefined;
    const urql: any = {
      executeQuery: () => ({ subscribe: (next: any) => (responses.push(next), { unsubscribe() {} }) }),
    };
    const roundTable: any = {
      onEvent: (listener: typeof emit) => (emit = listener),
      subscribe: () => undefined,
      getState: () => ({ loadCount: 1 }),
    };
    const feed = new StrawPollStore(urql, roundTable, { id: "poll", locale: "EN" });
    const drawn = jest.fn();
    feed.subscribe(drawn);
    return {
      feed,
      drawn,
      responses,
      counts: () => countsOf(feed.getState().data!),
      answered: (id: string, option: number, strawPollId = "poll") =>
        emit({ __typename: "StrawPollAnsweredEvent", strawPollId, option, delegation: { id } }),
      respond: async (answers: object[] = []) => {
        responses.at(-1)!({ data: { node: { id: "poll", options: ["Yes", "No"], closedAt: null, answers } } });
        await jest.advanceTimersByTimeAsync(0);
      },
    };
  }

  it("draws 190 answers of two seconds nine times, and asks once", async () => {
    const { respond, answered, drawn, counts, responses } = follow();
    await respond();
    drawn.mockClear();
    for (let index = 0; index < 190; index += 1) {
      answered(`delegation ${index}`, 1);
      jest.advanceTimersByTime(10);
    }
    answered("late", 2, "another poll");
    jest.advanceTimersByTime(250);
    expect([counts(), drawn.mock.calls.length, responses.length]).toEqual([[190, 0], 9, 1]);
  });

  it("keeps an answer that overtakes the response to the query", async () => {
    const { respond, answered, counts } = follow();
    answered("zm", 2);
    await respond(["zm", "ke"].map((id) => ({ option: 1, delegation: { id } })));
    expect(counts()).toEqual([1, 1]);
  });

  it("shows the own answer at once, unless the event of a colleague was faster than the response", async () => {
    const { feed, respond, answered, counts } = follow();
    await respond();
    await feed.answer("zm", 1, () => Promise.resolve(true));
    await feed.answer("zm", 2, () => Promise.resolve(false));
    expect(counts()).toEqual([1, 0]);
    await feed.answer("zm", 1, () => (answered("zm", 2), Promise.resolve(true)));
    expect(counts()).toEqual([0, 1]);
  });
});
