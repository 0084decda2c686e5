import { beforeAll, describe, expect, it } from "@jest/globals";
import type { Client, Watch } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { participationOf } from "../support/delegations.js";
import { eventually } from "../support/eventually.js";
import { followRoundTable, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { ask, expectSuccess, openPoll, openPresentation } from "../support/presentation.js";
import { useServer } from "../support/server.js";

describe("the counts of a presentation", () => {
  const server = useServer();
  let conference: TestConference;
  let roundTable: OpenRoundTable;
  let chair: Client;
  let heads: readonly Client[];
  let presentationId: string;
  beforeAll(async () => {
    conference = await buildConference(server);
    roundTable = await openRoundTable(conference);
    ({ chair } = roundTable);
    heads = [...roundTable.heads.values()];
    presentationId = await openPresentation(chair, roundTable.agendaItemId);
    await expectSuccess(chair.mutate("preparePoll", { presentationId, kind: "WORDS", question: "Later?" }));
  });

  const SUPPORT = "__typename actor { id } ... on QuestionSupportChangedEvent { questions { id supportCount } }";
  const supportIn = ({ messages }: Watch): any[] =>
    messages.map(({ data }: any) => data.roundTableEvents).filter((event) => "questions" in event);
  const support = (client: Client, questionId: string): Promise<any> =>
    expectSuccess(client.mutate("supportQuestion", { questionId }));
  const unpublished = (): Promise<any[]> =>
    server.sql("SELECT FROM changed_count WHERE presentation_id = $1", [presentationId]);
  const setNextCounts = (offset: string): Promise<unknown> =>
    server.sql("UPDATE presentation_feed SET next_counts_at = now() + $2::interval WHERE presentation_id = $1", [
      presentationId,
      offset,
    ]);
  /** Runs `work` within one pause between two publications. */
  const inOnePause = async (work: () => Promise<void>): Promise<void> => {
    await eventually(async () => (await unpublished()).length === 0);
    await setNextCounts("1 hour");
    await work();
    await setNextCounts("0");
  };
  const followPolls = (client: Client, id = presentationId): Watch =>
    client.subscribe(
      "subscription($id: ID!) { presentationPolls(presentationId: $id) { polls { answerCount results { count } } preparedPolls { question } } }",
      { id },
    );
  const newest = ({ messages }: Watch): any => (messages.at(-1) as any)?.data.presentationPolls;

  it("come in one event for all support of a pause, which names nobody", async () => {
    const [first, hidden] = [await ask(heads[0]!, presentationId, "1?"), await ask(heads[1]!, presentationId, "2?")];
    const events = await followRoundTable(heads[2]!, roundTable.id, SUPPORT);
    await inOnePause(async () => {
      for (const head of heads.slice(1, 4)) await support(head, first);
      await support(heads[0]!, hidden);
      await expectSuccess(chair.mutate("setQuestionAside", { questionId: hidden, reason: "Off topic" }));
    });
    await eventually(() => supportIn(events).length > 0);
    expect(supportIn(events)).toMatchObject([{ actor: null, questions: [{ id: first, supportCount: 4 }] }]);

    const where = "scope_id = $1 AND kind = 'QUESTION_SUPPORT_CHANGED'";
    expect(await server.sql(`SELECT by, body, record FROM live_event WHERE ${where}`, [conference.id])).toEqual([
      { by: null, body: { presentationId, questionIds: [first, hidden].sort() }, record: { content: [] } },
    ]);
    // The transaction of the event has also begun the next pause, for all nodes.
    const pause = `SELECT xmin = (SELECT xmin FROM live_event WHERE ${where}) AS "hasBegun"
      FROM presentation_feed WHERE presentation_id = $2`;
    expect(await server.sql(pause, [conference.id, presentationId])).toEqual([{ hasBegun: true }]);
  });

  it("are published when support is taken back or a merger is undone, and after a node has stopped", async () => {
    const [into, merged] = [await ask(heads[2]!, presentationId, "3?"), await ask(heads[3]!, presentationId, "4?")];
    await expectSuccess(chair.mutate("mergeQuestion", { questionId: merged, intoQuestionId: into }));
    const events = await followRoundTable(heads[0]!, roundTable.id, SUPPORT);
    const expectEvent = async (count: number, supportCount: number): Promise<void> => {
      await eventually(() => supportIn(events).length === count);
      expect(supportIn(events).at(-1).questions).toEqual([{ id: into, supportCount }]);
    };
    await expectSuccess(chair.mutate("reopenQuestion", { questionId: merged }));
    await expectEvent(1, 1);
    await expectSuccess(heads[2]!.mutate("withdrawQuestionSupport", { questionId: into }));
    await expectEvent(2, 0);
    // What a node leaves if it stops right after the commit.
    await server.sql(
      `WITH support AS (INSERT INTO question_support VALUES ($2, $3))
       INSERT INTO changed_count VALUES (gen_random_uuid(), $1, $2)`,
      [presentationId, into, await participationOf(heads[4]!)],
    );
    await expectEvent(3, 1);
  });

  it("of answers reach everybody at the round table together, and cause no event there", async () => {
    const pollId = await openPoll(chair, presentationId);
    const polls = followPolls(chair);
    await polls.until(1);
    expect(newest(polls)).toEqual({
      polls: [{ answerCount: 0, results: null }],
      preparedPolls: [{ question: "Later?" }],
    });
    const followOpen = (client: Client, id = presentationId): Watch =>
      client.subscribe(`subscription { openPolls(presentationId: "${id}") { id answerCount requiredAnswerCount } }`);
    const listeners = [heads[0]!, heads[1]!, await conference.as("observer-africa")].map((one) => followOpen(one));
    for (const listener of listeners) await listener.until(1);
    for (const { ended, messages } of [followOpen(await conference.as("head-ca")), followOpen(chair, "no id")]) {
      await ended;
      expect(messages).toMatchObject([{ errors: [{ extensions: { code: "NOT_FOUND" } }] }]);
    }
    const shown = "__typename ... on PollResultsShownEvent { answerCount }";
    const events = await followRoundTable(heads[0]!, roundTable.id, shown);
    const answer = (head: Client, choice: number): Promise<any> =>
      expectSuccess(head.mutate("answerPoll", { pollId, choices: [choice] }));
    await inOnePause(async () => {
      for (const head of heads) await answer(head, 1);
    });
    await polls.until(2);
    expect(newest(polls).polls).toEqual([{ answerCount: 6, results: null }]);
    for (const listener of listeners) {
      await listener.until(2);
      expect(listener.messages.map(({ data }: any) => data.openPolls)).toEqual(
        [0, 6].map((answerCount) => [{ id: pollId, answerCount, requiredAnswerCount: 5 }]),
      );
    }

    await inOnePause(async () => {
      await answer(heads[0]!, 2);
      await support(heads[0]!, await ask(heads[0]!, presentationId, "Supported from the start?"));
      expect(await unpublished()).toEqual([]);
    });
    for (const step of ["closePoll", "showPollResults"]) await expectSuccess(chair.mutate(step, { pollId }));
    await events.until(3);
    expect(events.messages.map(({ data }: any) => data.roundTableEvents)).toEqual([
      { __typename: "AudienceQuestionAskedEvent" },
      { __typename: "PollClosedEvent" },
      { __typename: "PollResultsShownEvent", answerCount: 6 },
    ]);
    await eventually(() => newest(polls).polls[0].results !== null);
  });

  it("of `presentationPolls` are refused to listeners, and to a speaker who was replaced", async () => {
    await followPolls(chair).until(1);
    const [{ id }] = await server.sql(
      "SELECT presenter_topic_id AS id FROM presentation_feed WHERE presentation_id = $1",
      [presentationId],
    );
    const asBallot = heads[0]!.subscribe(`subscription { ballotTally(ballotId: "${id}") { seq } }`);
    const refused = [followPolls(heads[0]!), followPolls(chair, "no id"), followPolls(chair, roundTable.id), asBallot];
    for (const { ended, messages } of refused) {
      await ended;
      expect(messages).toMatchObject([{ errors: [{ extensions: { code: "NOT_FOUND" } }] }]);
    }

    const setSpeakers = (speakers: object[], expectedVersion: number): Promise<any> =>
      expectSuccess(
        chair.mutate("setPresentation", {
          agendaItemId: roundTable.agendaItemId,
          form: "PANEL",
          speakers,
          expectedVersion,
        }),
      );
    await setSpeakers([{ participationId: await participationOf(heads[0]!) }], 1);
    const polls = followPolls(heads[0]!);
    await polls.until(1);
    await setSpeakers([], 2);
    await expectSuccess(chair.mutate("preparePoll", { presentationId, kind: "WORDS", question: "Hidden?" }));
    expect(await polls.ended).toMatchObject([{ extensions: { code: "REVOKED" } }]);
    expect(polls.messages).toHaveLength(1);
  });
});
