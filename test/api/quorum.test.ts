import { describe, expect, it } from "@jest/globals";
import { buildConference } from "../support/conference.js";
import { delegationsOf, participationOf } from "../support/delegations.js";
import { eventsDuring } from "../support/events.js";
import { openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { rulesWith } from "../support/rules.js";
import { useServer } from "../support/server.js";

const QUORUM = "{ quorum { presentCount margin } }";
const EVENTS = ["DelegateCheckedIn", "DelegateCheckedOut", "QuorumReached", "QuorumLost"]
  .map((name) => `... on ${name}Event ${QUORUM}`)
  .join(" ");

describe("the quorum of a round table", () => {
  const server = useServer();

  const quorumIn = async ({ chair, id }: OpenRoundTable) => {
    const query =
      "query Q($id: ID!) { roundTable(id: $id) { quorum { basis baseCount requiredCount presentCount margin isMet message } } }";
    return (await chair.send(query, { id })).data.roundTable.quorum;
  };

  it("shows how many delegations are missing or not needed, as does the event of each check-in and check-out", async () => {
    const conference = await buildConference(server, { series: "LIVE" });
    const roundTable = await openRoundTable(conference, "africa", ["head-zm", "head-ke"]);
    expect(await quorumIn(roundTable)).toEqual({
      basis: "MEMBERS",
      baseCount: 6,
      requiredCount: 4,
      presentCount: 2,
      margin: -2,
      isMet: false,
      message: "Quorum: 2 of 6 present, 4 required. Two more delegations must check in.",
    });
    const nigeria = await conference.as("head-ng");
    const ghana = await conference.as("head-gh");
    const comeAndGo = async () => {
      await nigeria.execute("CheckIn", { roundTableId: roundTable.id });
      await ghana.execute("CheckIn", { roundTableId: roundTable.id });
      expect((await quorumIn(roundTable)).message).toBe(
        "Quorum: 4 of 6 present, 4 required. If one more delegation leaves, the round table cannot decide.",
      );
      await nigeria.mutate("checkOut", { roundTableId: roundTable.id });
    };
    expect(await eventsDuring(roundTable, comeAndGo, EVENTS)).toEqual([
      { __typename: "DelegateCheckedInEvent", quorum: { presentCount: 3, margin: -1 } },
      { __typename: "DelegateCheckedInEvent", quorum: { presentCount: 4, margin: 0 } },
      { __typename: "QuorumReachedEvent", quorum: { presentCount: 4, margin: 0 } },
      { __typename: "DelegateCheckedOutEvent", quorum: { presentCount: 3, margin: -1 } },
      { __typename: "QuorumLostEvent", quorum: { presentCount: 3, margin: -1 } },
    ]);
  });

  it("starts again at the end of a sitting, because everybody is checked out, but not at a break", async () => {
    const conference = await buildConference(server, { series: "NEXT", furtherDelegates: ["ALTERNATE"] });
    const roundTable = await openRoundTable(conference);
    const roundTableId = roundTable.id;
    await (await conference.as("alternate-zm")).execute("CheckIn", { roundTableId });
    await roundTable.chair.mutate("suspendRoundTable", { roundTableId });
    expect(await quorumIn(roundTable)).toMatchObject({ presentCount: 6 });
    await roundTable.chair.mutate("resumeRoundTable", { roundTableId });
    const end = (): Promise<unknown> =>
      roundTable.chair.mutate("suspendRoundTable", { roundTableId, endsSitting: true });
    const types = (await eventsDuring(roundTable, end)).map((event) => event.__typename).sort();
    expect(types).toEqual([...Array(7).fill("DelegateCheckedOutEvent"), "QuorumLostEvent", "RoundTableSuspendedEvent"]);
    expect(await quorumIn(roundTable)).toMatchObject({ presentCount: 0 });
    const recorded = await server.sql(
      "SELECT DISTINCT p.id FROM presence_record r JOIN participation p ON p.account_id = r.recorded_by WHERE r.source = 'SESSION_END' AND p.conference_id = $1",
      [conference.id],
    );
    expect(recorded).toEqual([{ id: await participationOf(roundTable.chair) }]);
    await roundTable.heads.get("head-zm")!.execute("CheckIn", { roundTableId });
    expect(await quorumIn(roundTable)).toMatchObject({ presentCount: 1 });
  });

  it("changes with a decision on credentials if the rules count accredited delegations, and can then prevent a ballot", async () => {
    const quorum = { numerator: 1, denominator: 2, strict: true, basis: "ACCREDITED" };
    const rules = rulesWith({ code: "ACCREDITED", quorum });
    const conference = await buildConference(server, { series: "ACCR", credentialsOfficer: true, rules });
    const [officer, roundTable] = await Promise.all([
      conference.as("officer"),
      openRoundTable(conference, "africa", ["head-zm", "head-ke", "head-ng", "head-gh"]),
    ]);
    const delegations = await delegationsOf(officer, conference);
    expect(await quorumIn(roundTable)).toMatchObject({
      basis: "ACCREDITED",
      baseCount: 6,
      presentCount: 4,
      requiredCount: 4,
    });
    const reject = (country: string) =>
      officer.mutate("decideCredentials", {
        delegationId: delegations.get(country)!.id,
        decision: "REJECTED",
        reason: "Expired.",
      });
    expect(await eventsDuring(roundTable, () => reject("zm"))).toEqual([{ __typename: "CredentialsDecidedEvent" }]);
    // Five delegations are accredited now, so the three of them that are present are enough.
    expect(await quorumIn(roundTable)).toMatchObject({ baseCount: 5, presentCount: 3, requiredCount: 3, isMet: true });
    expect(await eventsDuring(roundTable, () => reject("ke"))).toEqual([
      { __typename: "CredentialsDecidedEvent" },
      { __typename: "QuorumLostEvent" },
    ]);
    expect(await quorumIn(roundTable)).toMatchObject({ baseCount: 4, presentCount: 2, requiredCount: 3, isMet: false });
    expect(
      await roundTable.chair.execute("OpenBallot", { recommendationId: roundTable.recommendationId }),
    ).toMatchObject({
      code: "QUORUM_NOT_MET",
    });
    // The plenary, where these delegations have seats as well, has its own events.
    const [plenary] = await server.sql(
      "SELECT count(*)::int AS events FROM live_event WHERE topic_id = $1 AND kind = 'CREDENTIALS_DECIDED'",
      [conference.roundTableIds.get("plenary")],
    );
    expect(plenary).toEqual({ events: 2 });
  });

  it("is lost at once when the only present delegate of a delegation is withdrawn", async () => {
    const conference = await buildConference(server, { series: "LEAVE", africanDelegations: 1 });
    const [roundTable, secretariat] = await Promise.all([openRoundTable(conference), conference.as("secretariat")]);
    const { delegateId } = (await delegationsOf(secretariat, conference)).get("zm")!.delegates.get("head")!;
    expect(await eventsDuring(roundTable, () => secretariat.mutate("withdrawDelegate", { delegateId }))).toEqual([
      { __typename: "DelegateCheckedOutEvent" },
      { __typename: "QuorumLostEvent" },
      { __typename: "AdmissionEndedEvent" },
    ]);
    const records = await server.sql("SELECT source FROM presence_record WHERE delegate_id = $1 AND number = 2", [
      delegateId,
    ]);
    expect(records).toEqual([{ source: "WITHDRAWN" }]);
  });

  it("is null in events of older versions, which did not record it", async () => {
    const conference = await buildConference(server, { series: "OLD", africanDelegations: 1 });
    const roundTable = await openRoundTable(conference, "africa", []);
    const query = "query Q($id: ID!) { roundTable(id: $id) { liveCursor } }";
    const { data } = await roundTable.chair.send(query, { id: roundTable.id });
    // The log is append-only, so the test writes an event without a quorum, as an older version did.
    await server.sql(
      `WITH topic AS (UPDATE live_topic SET last_seq = last_seq + 1 WHERE topic_id = $1 RETURNING *)
       INSERT INTO live_event (scope_id, topic_id, seq, mark, prior, kind, body, ends)
       SELECT t.scope_id, t.topic_id, last_seq, mark, mark, 'DELEGATE_CHECKED_IN',
              jsonb_build_object('seatId', s.id, 'isPresent', true, 'present', 1), false
       FROM topic t JOIN seat s ON s.round_table_id = t.topic_id`,
      [roundTable.id],
    );
    const subscription = `subscription W($id: ID!, $after: String) { roundTableEvents(roundTableId: $id, after: $after) { __typename ${EVENTS} } }`;
    const watch = roundTable.chair.subscribe(subscription, { id: roundTable.id, after: data.roundTable.liveCursor });
    await watch.until(1);
    expect(watch.messages[0].data.roundTableEvents).toEqual({ __typename: "DelegateCheckedInEvent", quorum: null });
    watch.stop();
  });
});
