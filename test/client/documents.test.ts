import { afterAll, beforeAll, describe, expect, it } from "@jest/globals";
import { parse } from "graphql";
import { overGraphqlWs } from "../../clients/sdk/graphql-ws.js";
import { iterate } from "../../clients/sdk/iterate.js";
import { followState, type LiveEvent } from "../../clients/sdk/live.js";
import { type Session, signIn } from "../../clients/sdk/session.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { openBallot, openRoundTable } from "../support/open-round-table.js";
import { useServer } from "../support/server.js";
import { until } from "./fake-feed.js";

const EVENTS = `subscription ($id: ID!, $after: String) {
  event: roundTableEvents(roundTableId: $id, after: $after, filterBy: { kinds: [BALLOT_OPENED] }) { __typename }
}`;
const ALL_EVENTS = `subscription ($id: ID!, $after: [String!]) {
  event: conferenceEvents(conferenceId: $id, after: $after, filterBy: { kinds: [BALLOT_OPENED] }) { __typename }
}`;
const TALLY = "subscription ($id: ID!) { ballotTally(ballotId: $id) { __typename } }";
const OPENED = { event: { __typename: "BallotOpenedEvent" } };

/** What GraphQL Code Generator makes with `documentMode: "string"`. */
class TypedDocumentString extends String {}

const server = useServer();
let conference: TestConference;
let ballotId: string;
let ofRoundTable: { variables: { id: string }; load: () => Promise<string> };
let ofConference: { variables: { id: string }; load: () => Promise<string[]> };
beforeAll(async () => {
  conference = await buildConference(server);
  const roundTable = await openRoundTable(conference);
  const { data } = await roundTable.chair.send(
    `{ roundTable(id: "${roundTable.id}") { liveCursor } conference(id: "${conference.id}") { liveCursors } }`,
  );
  ofRoundTable = { variables: { id: roundTable.id }, load: async () => data.roundTable.liveCursor };
  ofConference = { variables: { id: conference.id }, load: async () => data.conference.liveCursors };
  ballotId = await openBallot(roundTable);
});

describe.each(["websocket", "sse"] as const)("the subscriptions of a session over %s", (transport) => {
  let session: Session;
  beforeAll(async () => {
    const accessCode = conference.codes.get("facilitator-africa")!;
    session = await signIn({ url: server.url, accessCode, transport });
  });
  afterAll(() => session.close());

  it.each([
    ["parsed documents", (text: string) => parse(text)],
    ["generated strings", (text: string) => new TypedDocumentString(text)],
  ])("accept %s", async (_, documentOf) => {
    const { subscribe } = session;
    const received: Record<string, unknown> = {};
    const keep = (name: string) => (event: LiveEvent<unknown>) => (received[name] = event.data);
    const running = [
      session.resume({ ...ofRoundTable, query: documentOf(EVENTS), onEvent: keep("roundTable") }),
      session.resumeConference({ ...ofConference, query: documentOf(ALL_EVENTS), onEvent: keep("conference") }),
      followState({ subscribe, query: documentOf(TALLY), variables: { id: ballotId }, onEvent: keep("state") }),
    ];
    for await (const { data } of iterate({ ...ofRoundTable, subscribe, query: documentOf(EVENTS) })) {
      received["loop"] = data;
      break;
    }
    await until(() => Object.keys(received).length === 4, "an event of each subscription", 30_000);
    for (const live of running) live.stop();
    expect(received).toMatchObject({
      roundTable: OPENED,
      conference: OPENED,
      loop: OPENED,
      state: { ballotTally: {} },
    });
    expect(await session.request(documentOf("{ __typename }"))).toEqual({ __typename: "Query" });
  });

  it("end with the error if they cannot be sent", async () => {
    const options = { ...ofRoundTable, onEvent: () => undefined };
    const notSent = (words: string) => ({
      reason: "REFUSED",
      problem: { code: "NOT_SENT", message: expect.stringContaining(words) },
    });
    const big = session.resume({ ...options, query: EVENTS, variables: { id: 1n } });
    expect(await big.ended).toMatchObject(notSent("BigInt"));
    expect(await session.resume({ ...options, query: {} as never }).ended).toMatchObject({ reason: "FAILED" });
    const parsed = followState({
      ...options,
      subscribe: overGraphqlWs(session.sockets),
      query: parse(EVENTS) as never,
    });
    expect(await parsed.ended).toMatchObject(notSent("print"));
  });
});
