import { beforeAll, describe, expect, it } from "@jest/globals";
import { random } from "../support/seed.js";
import { admitted, type Person, signInViewers, type Viewers } from "../support/viewers.js";
import type { Client, Watch } from "../support/client.js";
import { metricOf } from "../support/metrics.js";
import { followRoundTable, openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { useServer } from "../support/server.js";

/** The number of random documents. */
const DOCUMENTS = Number(process.env["SHARED_DOCUMENTS"] ?? 2);

/** Selections that are the same for all viewers of a cohort: staff, delegates or observers. */
const SHAREABLE = [
  "seq at cursor",
  "actor { displayName isSecretariat delegation { id } }",
  "__typename",
  "... on CommentPostedEvent { comment { id body audience author { displayName } recommendation { symbol state } } }",
  "... on VoteCastEvent { turnout { voted eligible present } tally { for against abstain } }",
  "... on VoteCastEvent { ballot { id state tally { for against } turnout { voted } decision { outcome } } }",
  "... on VoteCastEvent { ballot { votes { choice delegation { country { code name(locale: FR) } } } } }",
  "... on BallotOpenedEvent { ballot { question mode majority recommendation { title currentVersion { number text(locale: EN) } comments(first: 5) { edges { node { body } } pageInfo { hasNextPage } } } } }",
  "... on DelegateCheckedInEvent { isPresent presentCount seat { isPresent delegation { id } } }",
  "... on AgendaItemTakenUpEvent { agendaItem { title roundTable { title presentCount seats { id } } } }",
];
/** Selections that depend on the viewer. */
const PERSONAL = [
  "... on VoteCastEvent { ballot { id myVote { choice } } }",
  "... on BallotOpenedEvent { ballot { roundTable { myAdmission { standing delegation { id } } } } }",
  "... on AgendaItemTakenUpEvent { agendaItem { roundTable { conference { roundTables { title } myParticipation { displayName } } } } }",
  "... on RoundTableOpenedEvent { roundTable { mine: myAdmission { mayPreside } } }",
];
const COMMENTS = "... on CommentPostedEvent { comment { body } }";
const PUBLIC = { audience: "PUBLIC" };
const documentOf = (...selections: string[]): string =>
  `subscription S($id: ID!, $after: String) { roundTableEvents(roundTableId: $id, after: $after) { ${selections.join(" ")} } }`;

describe("subscriptions with the same document", () => {
  const server = useServer();
  let viewers: Viewers;
  let roundTable: OpenRoundTable;
  /** The position before the events of the tests, which are of all kinds that the selections name. */
  let start: string;
  let events: number;
  beforeAll(async () => {
    viewers = await signInViewers(server, { africanDelegations: 3 });
    start = await cursorOf(viewers.as.facilitator, viewers.conference.roundTableIds.get("africa")!);
    roundTable = await openRoundTable(viewers.conference);
    await post("between us");
    await post("for all", PUBLIC);
    for (const [index, tallyVisibility] of ["LIVE", "HIDDEN", "TURNOUT"].entries()) {
      const ballotId = await openBallot(roundTable, { tallyVisibility });
      for (const [place, head] of [...roundTable.heads.values()].entries())
        await head.execute("CastVote", { ballotId, choice: (place + index) % 2 ? "FOR" : "AGAINST" });
      if (index < 2) await roundTable.chair.mutate("cancelBallot", { ballotId, reason: "another way" });
    }
    const seqOf = (cursor: string): number => Number(Buffer.from(cursor, "base64url").toString().split(".")[1]);
    events = seqOf(await cursorOf(roundTable.chair, roundTable.id)) - seqOf(start);
  });

  const cursorOf = async (client: Client, id: string): Promise<string> =>
    (await client.send("query C($id: ID!) { roundTable(id: $id) { liveCursor } }", { id })).data.roundTable.liveCursor;
  const post = (body: string, more: object = {}, { chair, recommendationId } = roundTable): Promise<unknown> =>
    chair.mutate("postComment", { recommendationId, body, ...more });
  const eventsOf = (watch: Watch): any[] => watch.messages.map(({ data }) => data.roundTableEvents);
  /** Returns all events since `start`, as this person receives them. */
  const replay = async (person: Person, query: string): Promise<any[]> => {
    const client = server.client(viewers.as[person].token);
    const watch = client.subscribe(query, { id: roundTable.id, after: start });
    await watch.until(events);
    await client.close();
    expect(watch.messages.filter(({ errors }) => errors)).toEqual([]);
    return eventsOf(watch).slice(0, events);
  };
  /** Reads how many executions, encodings and deliveries of events the server has counted. */
  const counters = (): Promise<number[]> =>
    Promise.all(["executions", "encodings", "deliveries"].map((name) => metricOf(server, `live_${name}_total`)));
  /** Posts a comment that all of these subscriptions receive. Returns by how much it increased the counters. */
  const countOne = async (watches: readonly Watch[], where = roundTable): Promise<number[]> => {
    // Nothing shows when subscriptions without a cursor have started.
    while (watches.some(({ messages }) => messages.length === 0)) await post("Has everybody started?", PUBLIC, where);
    const postToAll = async (body: string): Promise<void> => {
      await post(body, PUBLIC, where);
      await Promise.all(watches.map((watch) => untilComment(watch, body)));
    };
    await postToAll("before");
    const before = await counters();
    await postToAll("counted");
    const after = await counters();
    return after.map((value, index) => value - before[index]!);
  };

  it(`show each viewer the same as an execution for this viewer alone, for ${DOCUMENTS} random documents`, async () => {
    const subsets = Array.from({ length: DOCUMENTS }, () => SHAREABLE.filter(() => random.maybe()));
    for (const selections of [SHAREABLE, ...subsets]) {
      // With one selection that depends on the viewer, the whole document is executed for each viewer.
      const personal = "... on BallotOpenedEvent { personal: ballot { myVote { choice } } }";
      const shown = await Promise.all(
        admitted.map(async (person) => {
          const [shared, alone] = await Promise.all([
            replay(person, documentOf("seq", ...selections)),
            replay(person, documentOf("seq", ...selections, personal)),
          ]);
          const expected = alone.map(({ personal: _, ...event }) => event);
          expect({ person, selections, shared }).toEqual({ person, selections, shared: expected });
          expect(alone.filter((event) => "personal" in event)).toHaveLength(3);
          return JSON.stringify(shared);
        }),
      );
      if (selections === SHAREABLE) expect(new Set(shown).size).toBeGreaterThan(1);
    }
  });

  it("are executed and encoded once per cohort, wherever they start", async () => {
    const after = await cursorOf(roundTable.chair, roundTable.id);
    const watches = admitted.flatMap((person) =>
      [{ after }, { after }, {}].map((from) =>
        viewers.as[person].subscribe(documentOf("seq", ...SHAREABLE), { id: roundTable.id, ...from }),
      ),
    );
    // The cohorts of staff, delegates and observers.
    expect(await countOne(watches)).toEqual([3, 3, watches.length]);
    for (const watch of watches) watch.stop();
  });

  it("are executed for each viewer if a selection depends on the viewer", async () => {
    const staff = [viewers.as.facilitator, viewers.as.secretariat];
    const watches = await Promise.all(
      PERSONAL.flatMap((selection) =>
        staff.map((client) => followRoundTable(client, roundTable.id, `${COMMENTS} ${selection}`)),
      ),
    );
    expect(await countOne(watches)).toEqual([8, 8, 8]);
    for (const watch of watches) watch.stop();
  });

  it("show each viewer their own vote, admission and participation, even after the first viewer has left", async () => {
    const query = `query Q($id: ID!) { roundTable(id: $id) {
      mine: myAdmission { mayPreside } myAdmission { standing delegation { id } }
      conference { roundTables { title } myParticipation { displayName } }
      agendaItems { recommendations { ballots { id myVote { choice } } } } } }`;
    for (const order of [admitted, [...admitted].reverse()]) {
      const [first, ...others] = order.map((person) => {
        const client = server.client(viewers.as[person].token);
        const variables = { id: roundTable.id, after: start };
        return { person, client, watch: client.subscribe(documentOf("__typename", ...PERSONAL), variables) };
      });
      await first!.watch.until(1);
      await first!.client.close();
      const checks = others.map(async ({ person, client, watch }) => {
        const { data } = await client.send(query, { id: roundTable.id });
        const { mine, myAdmission, conference, agendaItems } = data.roundTable;
        const ballots = agendaItems.flatMap((item: any) => item.recommendations.flatMap((one: any) => one.ballots));
        const expected: Record<string, unknown> = {
          RoundTableOpenedEvent: { roundTable: { mine } },
          AgendaItemTakenUpEvent: { agendaItem: { roundTable: { conference } } },
          BallotOpenedEvent: { ballot: { roundTable: { myAdmission } } },
        };
        await watch.until(events);
        await client.close();
        for (const { __typename: type, ...event } of eventsOf(watch).slice(0, events))
          if (type === "VoteCastEvent") expect(ballots).toContainEqual(event.ballot);
          else expect({ person, type, event }).toEqual({ person, type, event: expected[type] ?? {} });
      });
      await Promise.all(checks);
    }
  });

  it("of two round tables receive only the events of their own round table", async () => {
    const plenary = viewers.conference.roundTableIds.get("plenary")!;
    const selection = `seq ${COMMENTS}`;
    const [here, there] = await Promise.all(
      [roundTable.id, plenary].map((id) => followRoundTable(viewers.as.secretariat, id, selection)),
    );
    const chair = await viewers.conference.as("facilitator-plenary");
    const { data } = await chair.run("Room", { roundTableId: plenary });
    const { id: recommendationId } = data.roundTable.agendaItems[0].recommendations[0];
    await post("here");
    await post("there", {}, { ...roundTable, chair, recommendationId });
    await post("here again");
    await Promise.all([here!.until(2), there!.until(1)]);
    const bodies = [here!, there!].map((watch) => eventsOf(watch).map(({ comment }) => comment.body));
    expect(bodies).toEqual([["here", "here again"], ["there"]]);
    here!.stop();
    there!.stop();
  });

  it("of one person each receive every event once, and continue when another one ends", async () => {
    const { delegate } = viewers.as;
    const [one, two, three] = await Promise.all(
      [delegate, delegate, server.client(delegate.token)].map((client) =>
        followRoundTable(client, roundTable.id, COMMENTS),
      ),
    );
    await post("1");
    await Promise.all([one!, two!, three!].map((watch) => watch.until(1)));
    one!.stop();
    await post("2");
    await post("3");
    await Promise.all([two!, three!].map((watch) => watch.until(3)));
    for (const watch of [two!, three!]) {
      expect(eventsOf(watch).map(({ comment }) => comment.body)).toEqual(["1", "2", "3"]);
      watch.stop();
    }
  });

  it("show more to a viewer from the moment of an appointment on, without a gap", async () => {
    const plenary = viewers.conference.roundTableIds.get("plenary")!;
    const plenaryTable = await openRoundTable(viewers.conference, "plenary", []);
    const observer = await viewers.conference.as("observer-plenary");
    const watches = await Promise.all(
      [observer, plenaryTable.chair].map((client) => followRoundTable(client, plenary, `seq ${COMMENTS}`)),
    );
    await post("for staff and delegates", {}, plenaryTable);
    await watches[0]!.until(1);
    const { data } = await observer.send("{ viewer { participations { id } } }");
    const participationId = data.viewer.participations[0].id;
    const appointed = await viewers.as.secretariat.mutate("appoint", {
      roundTableId: plenary,
      participationId,
      role: "RAPPORTEUR",
    });
    expect(appointed.__typename).toBe("AppointSuccess");
    await post("for staff and delegates, too", {}, plenaryTable);
    await watches[0]!.until(3);
    const [first] = eventsOf(watches[0]!);
    expect(eventsOf(watches[0]!)).toEqual([
      { seq: first.seq, comment: null },
      { seq: first.seq + 1 },
      { seq: first.seq + 2, comment: { body: "for staff and delegates, too" } },
    ]);
    // From now on, one execution serves this viewer and the rest of the staff.
    expect(await countOne(watches, plenaryTable)).toEqual([1, 1, 2]);
    for (const watch of watches) watch.stop();
  });
});

async function untilComment(watch: Watch, body: string): Promise<void> {
  const isLast = (): boolean => watch.messages.at(-1)?.data.roundTableEvents.comment?.body === body;
  while (!isLast()) await watch.until(watch.messages.length + 1);
}
