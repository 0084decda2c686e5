import { beforeAll, describe, expect, it } from "@jest/globals";
import { createClient } from "graphql-ws";
import { createLiveClient, overGraphqlWs } from "../../clients/sdk/graphql-ws.js";
import { resume } from "../../clients/sdk/live.js";
import type { Client, Watch } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { eventually } from "../support/eventually.js";
import { newestOf, watchText } from "../support/live-text.js";
import { openMotion } from "../support/motions.js";
import { openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { expectSuccess } from "../support/presentation.js";
import { castSecretVotes, openSecretBallot } from "../support/secret-ballots.js";
import { useServer } from "../support/server.js";
import { proposeText } from "../support/texts.js";

const server = useServer();
let conference: TestConference;
let table: OpenRoundTable;
let zambia: Client, secretariat: Client;

beforeAll(async () => {
  conference = await buildConference(server, { organisation: "Europol" });
  table = await openRoundTable(conference);
  zambia = table.heads.get("head-zm")!;
  secretariat = await conference.as("secretariat");
});

const act = (client: Client, name: string, input: object) => expectSuccess(client.mutate(name, input));

async function read(client: Client, field: string): Promise<any> {
  const { data, errors } = await client.send(`{ result: ${field} }`);
  expect(errors).toBeUndefined();
  return data.result;
}

describe("fields of round tables, texts and delegations", () => {
  it("work in a live query, which viewers share", async () => {
    const watch = await watchText(
      zambia,
      table.recommendationId,
      `text untranslated: text(locale: ES) proposedBy { name(locale: FR) } decision { outcome }
       roundTable { currentAgendaItem { id } recommendations { id } }`,
    );
    expect(newestOf(watch)).toEqual({
      text: "Grant frontline officers access.",
      untranslated: "Grant frontline officers access.",
      proposedBy: { name: "Zambie" },
      decision: null,
      roundTable: {
        currentAgendaItem: { id: table.agendaItemId },
        recommendations: expect.arrayContaining([{ id: table.recommendationId }]),
      },
    });
    const ballotId = await openBallot(table);
    for (const head of table.heads.values()) await act(head, "castVote", { ballotId, choice: "FOR" });
    await act(table.chair, "closeBallot", { ballotId });
    await act(table.chair, "declareDecision", { ballotId });
    await eventually(() => newestOf(watch).decision?.outcome === "ADOPTED");
    watch.stop();
  });

  it("name an organisation, and have no current item before the sitting", async () => {
    const id = conference.roundTableIds.get("plenary")!;
    const plenary = await read(
      secretariat,
      `roundTable(id: "${id}") { currentAgendaItem { id } seats { delegation { name } } }`,
    );
    expect(plenary.currentAgendaItem).toBeNull();
    expect([plenary.seats[0].delegation.name, plenary.seats.at(-1).delegation.name]).toEqual(["Canada", "Europol"]);
  });

  it("hide a decision from delegates until it is declared, and from all after its annulment", async () => {
    const { id } = await proposeText(zambia, table.agendaItemId);
    const decisionFor = async (client: Client) =>
      (await read(client, `recommendation(id: "${id}") { decision { outcome } }`)).decision;
    const ballotId = await openBallot(table, { recommendationId: id, tallyVisibility: "TURNOUT" });
    for (const head of table.heads.values()) await act(head, "castVote", { ballotId, choice: "AGAINST" });
    await act(table.chair, "closeBallot", { ballotId });
    expect([await decisionFor(zambia), await decisionFor(table.chair)]).toEqual([null, { outcome: "NOT_ADOPTED" }]);
    await act(table.chair, "declareDecision", { ballotId });
    expect(await decisionFor(zambia)).toEqual({ outcome: "NOT_ADOPTED" });
    const rejected = await read(
      zambia,
      `roundTable(id: "${table.id}") { recommendations(filterBy: { state: [NOT_ADOPTED] }) { id } }`,
    );
    expect(rejected.recommendations).toEqual([{ id }]);
    await act(table.chair, "proposeAnnulment", { ballotId, reason: "The wrong text was shown." });
    await act(secretariat, "confirmAnnulment", { ballotId });
    expect([await decisionFor(zambia), await decisionFor(table.chair)]).toEqual([null, null]);
  });
});

describe("the lists at the root", () => {
  const lists = (argument = ""): string =>
    `{ regions${argument} { name } roundTables${argument} { code } recommendations${argument} { totalCount nodes { id } } }`;

  it("show a person and a program what their conference shows them", async () => {
    const { token } = await secretariat.mutate(
      "createApiToken",
      { conferenceId: conference.id, name: "Board" },
      "token",
    );
    for (const client of [zambia, secretariat, server.client(token)]) {
      const expected = await read(client, `conference(id: "${conference.id}") ${lists()}`);
      expect(expected.regions).toEqual([{ name: "Africa" }, { name: "Americas" }]);
      expect((await client.send(lists())).data).toEqual(expected);
      expect((await client.send(lists(`(conferenceId: "${conference.id.toUpperCase()}")`))).data).toEqual(expected);
    }
    expect(await read(zambia, "roundTables { code }")).toEqual([{ code: "AFR" }, { code: "PL" }]);
  });

  it("are empty for an administrator, another conference and an unknown id", async () => {
    const empty = { regions: [], roundTables: [], recommendations: { totalCount: 0, nodes: [] } };
    expect((await (await server.administrator()).send(lists())).data).toEqual(empty);
    for (const id of [(await buildConference(server)).id, "nonsense", ""])
      expect((await secretariat.send(lists(`(conferenceId: "${id}")`))).data).toEqual(empty);
  });
});

describe("regionIds", () => {
  it("selects the texts and ballots of these regions, as far as the viewer is admitted", async () => {
    const americas = await openRoundTable(conference, "americas", ["head-ca", "head-us"]);
    const ballotId = await openBallot(americas);
    const [, { id: regionId }] = await read(zambia, "regions { id }");
    const select = (client: Client, ids: string[]) => {
      const filter = `(filterBy: { regionIds: ${JSON.stringify(ids)} })`;
      return read(
        client,
        `conference(id: "${conference.id}") { recommendations${filter} { nodes { id } }
        ballots${filter} { nodes { id } } roundTables { recommendations${filter} { id } } }`,
      ).then(({ recommendations, ballots, roundTables }) => [
        recommendations.nodes,
        ballots.nodes,
        roundTables.flatMap((roundTable: any) => roundTable.recommendations),
      ]);
    };
    const texts = [{ id: americas.recommendationId }];
    expect(await select(secretariat, [regionId])).toEqual([texts, [{ id: ballotId }], texts]);
    expect(await select(zambia, [regionId])).toEqual([[], [], []]);
    expect(await select(secretariat, [])).toEqual([[], [], []]);
  });

  it("names itself when a value is no id", async () => {
    const { errors } = await zambia.send('{ recommendations(filterBy: { regionIds: ["AFRICA"] }) { totalCount } }');
    expect(errors).toMatchObject([
      { message: expect.stringContaining("filterBy.regionIds"), extensions: { code: "BAD_USER_INPUT" } },
    ]);
  });
});

describe("voteCast and commentAdded", () => {
  const documentOf = (name: string, fields: string): string =>
    `subscription($after: String) { event: ${name}(roundTableId: "${table.id}", after: $after) { ${fields} } }`;
  const liveCursor = async (): Promise<string> =>
    (await read(zambia, `roundTable(id: "${table.id}") { liveCursor }`)).liveCursor;
  const comment = (body: string, audience = "BODY") =>
    act(zambia, "postComment", { recommendationId: table.recommendationId, body, audience });

  async function eventsOf(watch: Watch, count: number): Promise<any[]> {
    await watch.until(count);
    watch.stop();
    return watch.messages.map(({ data }) => data.event);
  }

  it("send cast and changed votes, also on motions, but nothing of a secret ballot", async () => {
    const after = await liveCursor();
    const query = documentOf(
      "voteCast",
      "__typename ballot { id } tally { for } eligibleDelegation { delegation { name } }",
    );
    const watch = zambia.subscribe(query, { after });
    const { ballotId: secretId, recommendationId } = await openSecretBallot(table);
    await castSecretVotes(
      table,
      secretId,
      [...table.heads].map(() => "FOR"),
    );
    await act(table.chair, "cancelBallot", { ballotId: secretId, reason: "Too early" });
    const motion = await openMotion(table, recommendationId, null, { tallyVisibility: "TURNOUT" });
    await act(zambia, "castVote", { ballotId: motion.ballotId, choice: "FOR" });
    await watch.until(1);
    await act(table.chair, "cancelBallot", { ballotId: motion.ballotId, reason: "Withdrawn" });
    const ballotId = await openBallot(table, { recommendationId, tallyVisibility: "LIVE" });
    await act(zambia, "castVote", { ballotId, choice: "FOR" });
    await act(zambia, "changeVote", { ballotId, choice: "AGAINST" });
    const ofZambia = { ballot: { id: ballotId }, eligibleDelegation: { delegation: { name: "Zambia" } } };
    expect(await eventsOf(watch, 3)).toMatchObject([
      { __typename: "VoteCastEvent", ballot: { id: motion.ballotId }, tally: null },
      { __typename: "VoteCastEvent", tally: { for: 1 }, ...ofZambia },
      { __typename: "VoteChangedEvent", tally: { for: 0 }, ...ofZambia },
    ]);
    const replayed = await eventsOf((await conference.as("observer-africa")).stream(query, { after }), 3);
    expect(replayed.map(({ eligibleDelegation }) => eligibleDelegation)).toEqual([null, null, null]);
    await act(table.chair, "cancelBallot", { ballotId, reason: "Done" });
  });

  it("show observers only public comments, and refuse people who are not admitted", async () => {
    const observer = await conference.as("observer-africa");
    const watch = observer.subscribe(documentOf("commentAdded", "comment { body }"), { after: await liveCursor() });
    await comment("Internal");
    await comment("Public", "PUBLIC");
    expect(await eventsOf(watch, 2)).toEqual([{ comment: null }, { comment: { body: "Public" } }]);
    const canada = await conference.as("head-ca");
    for (const name of ["voteCast", "commentAdded"]) {
      const refused = canada.subscribe(documentOf(name, "seq"));
      await refused.ended;
      expect(refused.messages).toMatchObject([{ errors: [{ extensions: { code: "NOT_FOUND" } }] }]);
    }
  });

  it("resume with the SDK after a cut, without a loss or a reload", async () => {
    const url = zambia.url.replace(/^http/, "ws");
    const sockets = createLiveClient(createClient, { url, token: () => zambia.token! });
    const received: string[] = [];
    const live = resume<any>({
      subscribe: overGraphqlWs(sockets),
      query: documentOf("commentAdded", "comment { body }"),
      after: await liveCursor(),
      load: (why) => (received.push(why), liveCursor()),
      onEvent: ({ data }) => received.push(data.event.comment.body),
    });
    try {
      await comment("Before");
      await eventually(() => received.length > 0);
      sockets.terminate();
      await proposeText(zambia, table.agendaItemId);
      await comment("After");
      await eventually(() => received.length > 1);
      expect(received).toEqual(["Before", "After"]);
    } finally {
      live.stop();
      await sockets.dispose();
    }
  });
});

describe("the tokens of createConference", () => {
  const create = async (input: object, fields: string) =>
    (await server.administrator()).mutate("createConference", input, `conference { id } ${fields}`);
  const signInsAt = async (id: string): Promise<number> =>
    (await server.sql("SELECT FROM live_event WHERE topic_id = $1 AND kind = 'CONTINUED_AS_SECRETARIAT'", [id])).length;

  it("act as the secretariat, also after a retry, until its code is replaced", async () => {
    const input = { title: "Lake Commission", idempotencyKey: conference.id };
    const first = await create(input, "token: accessToken refreshToken");
    const conferenceId = first.conference.id;
    await act(server.client(first.token), "createRegion", { conferenceId, name: "North" });
    await act(server.client(), "refreshSession", { refreshToken: first.refreshToken });
    const retried = server.client((await create(input, "token: accessToken")).token);
    expect(await read(retried, "regions { name }")).toEqual([{ name: "North" }]);
    const { participations } = await read(retried, "viewer { participations { id } }");
    await act(retried, "reissueAccessCode", { participationId: participations[0].id });
    expect(await create(input, "accessToken refreshToken")).toMatchObject({
      conference: { id: conferenceId },
      accessToken: null,
      refreshToken: null,
    });
    expect((await server.client(first.token).send("{ regions { id } }")).errors).toMatchObject([
      { extensions: { code: "UNAUTHENTICATED" } },
    ]);
    expect(await signInsAt(conferenceId)).toBe(2);
  });

  it("are not issued unless they are selected", async () => {
    const created = await create({ title: "Delta Commission" }, "accessCode accessToken @skip(if: true)");
    expect(await signInsAt(created.conference.id)).toBe(0);
  });
});
