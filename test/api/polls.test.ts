import { beforeAll, describe, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { participationOf } from "../support/delegations.js";
import { openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { expectSuccess, openPoll, openPresentation } from "../support/presentation.js";
import { useServer } from "../support/server.js";

describe("polls", () => {
  const server = useServer();
  let conference: TestConference;
  let roundTable: OpenRoundTable;
  let heads: readonly Client[];
  let presentationId: string;
  beforeAll(async () => {
    conference = await buildConference(server);
    roundTable = await openRoundTable(conference);
    heads = [...roundTable.heads.values()];
    presentationId = await openPresentation(roundTable.chair, roundTable.agendaItemId);
  });

  const answer = (client: Client, pollId: string, choices: number[]): Promise<any> =>
    client.mutate("answerPoll", { pollId, choices }, "poll { myAnswer { choices words } }");
  const see = async (client: Client, pollId: string): Promise<any> => {
    const fields = "state answerCount results { label count } myAnswer { choices words }";
    const query = `query($id: ID!) { node(id: $id) { ... on Poll { ${fields} } } }`;
    return (await client.send(query, { id: pollId })).data.node;
  };
  const close = async (pollId: string): Promise<void> => {
    await expectSuccess(roundTable.chair.mutate("closePoll", { pollId }));
  };
  const show = (pollId: string): Promise<any> =>
    roundTable.chair.mutate("showPollResults", { pollId }, "poll { results { label count } }");

  it("count the last answer of each person once, and show nothing before the results are shown", async () => {
    const pollId = await openPoll(roundTable.chair, presentationId);
    await Promise.all(heads.map((head) => answer(head, pollId, [1])));
    await answer(heads[0]!, pollId, [2]);
    const answered = await answer(heads[0]!, pollId, [2]);
    expect(answered.poll.myAnswer).toEqual({ choices: [2], words: [] });
    expect(await see(heads[1]!, pollId)).toEqual({
      state: "OPEN",
      answerCount: 6,
      results: null,
      myAnswer: { choices: [1], words: [] },
    });
    expect(await see(roundTable.chair, pollId)).toMatchObject({ answerCount: 6, results: null, myAnswer: null });

    await close(pollId);
    for (const client of [heads[0]!, roundTable.chair])
      expect(await see(client, pollId)).toMatchObject({ state: "CLOSED", results: null, myAnswer: null });
    expect((await answer(heads[1]!, pollId, [2])).__typename).toBe("InvalidState");
    expect(await server.sql("SELECT FROM poll_answer WHERE poll_id = $1", [pollId])).toEqual([]);

    const results = [
      { label: "Yes", count: 5 },
      { label: "No", count: 1 },
    ];
    expect((await show(pollId)).poll.results).toEqual(results);
    expect(await see(heads[1]!, pollId)).toEqual({ state: "SHOWN", answerCount: 6, results, myAnswer: null });
  });

  it("are closed and counted with their round table", async () => {
    const other = await openRoundTable(await buildConference(server, { series: "CLOSE" }));
    const pollId = await openPoll(other.chair, await openPresentation(other.chair, other.agendaItemId));
    await Promise.all([...other.heads.values()].map((head) => answer(head, pollId, [1])));
    await expectSuccess(other.chair.mutate("closeRoundTable", { roundTableId: other.id }));
    expect(await see(other.chair, pollId)).toMatchObject({ state: "CLOSED", answerCount: 6 });
    expect(await server.sql("SELECT FROM poll_answer WHERE poll_id = $1", [pollId])).toEqual([]);
  });

  it("never show the results of fewer than 5 answers", async () => {
    const pollId = await openPoll(roundTable.chair, presentationId);
    for (const head of heads.slice(0, 4)) await expectSuccess(answer(head, pollId, [1]));
    await close(pollId);
    expect(await show(pollId)).toMatchObject({ __typename: "InvalidState", reason: "TOO_FEW_ANSWERS" });
    expect(await server.sql("SELECT answer_count, results FROM poll WHERE id = $1", [pollId])).toEqual([
      { answer_count: 4, results: null },
    ]);
  });

  it("show only words that at least two people wrote", async () => {
    const pollId = await openPoll(roundTable.chair, presentationId, { kind: "WORDS", options: [] });
    const words = [["Trust", "speed"], ["trust", "Trust"], ["Trust"], ["Speed", "Kenya"], ["speed"], ["Speed  limit"]];
    for (const [index, head] of heads.entries())
      await expectSuccess(head.mutate("answerPoll", { pollId, words: words[index] }));
    await close(pollId);
    expect((await show(pollId)).poll.results).toEqual([
      { label: "Trust", count: 3 },
      { label: "speed", count: 3 },
    ]);
  });

  it("count the usual spellings of a word together, and each person once", async () => {
    const pollId = await openPoll(roundTable.chair, presentationId, { kind: "WORDS", options: [] });
    const words = [
      ["Trust.", "«trust»", "año"],
      ["trust!", "ano"],
      ["SÉCURITÉ", "الأَمْن"],
      ["securite", "الامن؟"],
      ["Sécurité !", "الأمـــن"],
      ["Alone", "alone!"],
    ];
    for (const [index, head] of heads.entries())
      await expectSuccess(head.mutate("answerPoll", { pollId, words: words[index] }));
    await close(pollId);
    expect((await show(pollId)).poll.results).toEqual([
      { label: "sécurité", count: 3 },
      { label: "الأمن", count: 3 },
      { label: "trust", count: 2 },
    ]);
  });

  it("accept only answers of their kind", async () => {
    const several = await openPoll(roundTable.chair, presentationId, { options: ["A", "B", "C"], allowsSeveral: true });
    const one = await openPoll(roundTable.chair, presentationId);
    const scale = await openPoll(roundTable.chair, presentationId, { kind: "SCALE", options: ["Never", "Always"] });
    const words = await openPoll(roundTable.chair, presentationId, { kind: "WORDS", options: null });
    const tried = async (pollId: string, input: object): Promise<string> =>
      (await heads[0]!.mutate("answerPoll", { pollId, ...input })).__typename;
    for (const [pollId, input] of [
      [several, { choices: [1, 3] }],
      [one, { choices: [2, 2] }],
      [scale, { choices: [5] }],
      [words, { words: ["a", "b", "c"] }],
    ] as const)
      expect(await tried(pollId, input)).toBe("AnswerPollSuccess");
    for (const [pollId, input] of [
      [several, { choices: [4] }],
      [several, { choices: [] }],
      [one, { choices: [1, 2] }],
      [one, { words: ["Yes"] }],
      [scale, { choices: [0] }],
      [words, { choices: [1] }],
      [words, { words: ["a", "b", "c", "d"] }],
      [words, { words: ["x".repeat(31)] }],
    ] as const)
      expect([input, await tried(pollId, input)]).toEqual([input, "InvalidInput"]);
  });

  it("can be run by a speaker who takes part in the conference, and do not exist for others before they open", async () => {
    const [speaker, other] = heads as [Client, Client];
    const { data } = await speaker.send("query($id: ID!) { node(id: $id) { ... on Presentation { version } } }", {
      id: presentationId,
    });
    const content = { agendaItemId: roundTable.agendaItemId, form: "BRIEFING", expectedVersion: data.node.version };
    const speakers = [{ participationId: await participationOf(speaker) }];
    await expectSuccess(roundTable.chair.mutate("setPresentation", { ...content, speakers }));
    const input = { presentationId, kind: "CHOICE", question: "Which?", options: ["A", "B"], idempotencyKey: "once" };
    const { poll } = await expectSuccess(speaker.mutate("preparePoll", input, "poll { id }"));
    expect((await speaker.mutate("preparePoll", input, "poll { id }")).poll).toEqual(poll);
    expect((await other.mutate("preparePoll", input)).__typename).toBe("NotEntitled");
    const prepared = "query($id: ID!) { node(id: $id) { ... on Presentation { mayRun preparedPolls { id } } } }";
    const seenBy = async (client: Client): Promise<any> =>
      (await client.send(prepared, { id: presentationId })).data.node;
    expect([await seenBy(speaker), await seenBy(other)]).toEqual([
      { mayRun: true, preparedPolls: [poll] },
      { mayRun: false, preparedPolls: [] },
    ]);
    expect(await see(other, poll.id)).toBeNull();
    expect((await other.mutate("openPoll", { pollId: poll.id })).__typename).toBe("NotFound");
    expect((await answer(other, poll.id, [1])).__typename).toBe("NotFound");
    await expectSuccess(speaker.mutate("openPoll", { pollId: poll.id }));
    await expectSuccess(answer(other, poll.id, [1]));
    expect((await other.mutate("closePoll", { pollId: poll.id })).__typename).toBe("NotEntitled");
    await expectSuccess(speaker.mutate("closePoll", { pollId: poll.id }));
  });
});
