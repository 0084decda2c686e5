import { beforeAll, beforeEach, describe, expect, it } from "@jest/globals";
import { useServer } from "../support/server.js";
import { endCodesOf } from "../support/viewers.js";
import type { Client, Watch } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { participationOf } from "../support/delegations.js";
import { eventually } from "../support/eventually.js";
import { keepAccess } from "../support/keep-access.js";
import { minimalOperation, rootFields } from "../support/published-schema.js";
import { propose } from "../support/plenary.js";
import { followRoundTable, openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";

const EVENT = "__typename seq cursor ... on AdmissionEndedEvent { participation { displayName } }";
const EVENTS = `subscription($id: ID!, $after: String) { roundTableEvents(roundTableId: $id, after: $after) { ${EVENT} } }`;
const TALLY = "subscription($id: ID!) { ballotTally(ballotId: $id) { seq ballot { turnout { voted } } } }";
const eventsOf = (
  watch: Watch,
): { __typename: string; seq: number; cursor: string; participation?: { displayName: string } }[] =>
  watch.messages.flatMap((message) => message.data?.roundTableEvents ?? []);
/** Returns the number of votes in each message about the ballot. */
const votedIn = (tally: Watch): number[] =>
  tally.messages.flatMap((message) => message.data?.ballotTally.ballot.turnout.voted ?? []);

/** Builds operations with all mutations whose input has one of these ids. */
function mutationsAbout(ids: Record<string, string>): { names: string[]; query: string; variables: object }[] {
  const all = rootFields()
    .filter((root) => root.kind === "mutation")
    .map((root) => ({ ...root, input: minimalOperation(root, ids).variables["input"] ?? {} }))
    .filter(({ input }) => Object.keys(input as object).some((name) => name in ids));
  // One document would have more tokens than the server accepts.
  return [all.slice(0, all.length / 2), all.slice(all.length / 2)].map((inputs) => {
    const declared = inputs.map(({ name, field }) => `$${name}: ${String(field.args[0]!.type)}`).join(" ");
    const fields = inputs.map(({ name }) => `${name}(input: $${name}) { __typename }`).join(" ");
    return {
      names: inputs.map(({ name }) => name),
      query: `mutation(${declared}) { ${fields} }`,
      variables: Object.fromEntries(inputs.map(({ name, input }) => [name, input])),
    };
  });
}

describe("the end of an admission to a round table", () => {
  const server = useServer();
  let conference: TestConference;
  let roundTable: OpenRoundTable;
  let secretariat: Client;
  let ballotId: string;
  beforeAll(async () => {
    conference = await buildConference(server, { furtherDelegates: ["ALTERNATE"] });
    roundTable = await openRoundTable(conference);
    secretariat = await conference.as("secretariat");
  });
  beforeEach(async () => {
    const recommendationId = await propose(roundTable, "head-ng", { title: "Another text", text: "Text." });
    // The appointment of the facilitator may have ended, so the secretariat opens the ballot.
    ballotId = await openBallot({ ...roundTable, chair: secretariat, recommendationId });
  });

  const appointment = async (role: string): Promise<string> => {
    const { data } = await secretariat.send("query($id: ID!) { roundTable(id: $id) { appointments { id role } } }", {
      id: roundTable.id,
    });
    return data.roundTable.appointments.find((one: { role: string }) => one.role === role).id;
  };
  const delegateId = async (name: string): Promise<string> => {
    const { data } = await secretariat.send(
      "query($id: ID!) { roundTable(id: $id) { seats { delegation { delegates { id participation { displayName } } } } } }",
      { id: roundTable.id },
    );
    const delegates: { id: string; participation: { displayName: string } }[] = data.roundTable.seats.flatMap(
      (seat: { delegation: { delegates: object[] } }) => seat.delegation.delegates,
    );
    return delegates.find((one) => one.participation.displayName === name)!.id;
  };
  const watchBoth = async (client: Client): Promise<{ events: Watch; tally: Watch }> => {
    const events = await followRoundTable(client, roundTable.id, EVENT);
    const tally = client.subscribe(TALLY, { id: ballotId });
    await tally.until(1);
    return { events, tally };
  };

  const CASES = [
    {
      what: "an observer's appointment",
      who: "observer-africa",
      name: "Observer africa",
      end: async () => secretariat.mutate("endAppointment", { appointmentId: await appointment("OBSERVER") }),
    },
    {
      what: "a facilitator's appointment",
      who: "facilitator-africa",
      name: "Facilitator africa",
      end: async () => secretariat.mutate("endAppointment", { appointmentId: await appointment("FACILITATOR") }),
    },
    {
      what: "a rapporteur's appointment",
      who: "rapporteur-africa",
      name: "Rapporteur africa",
      end: async () => secretariat.mutate("endAppointment", { appointmentId: await appointment("RAPPORTEUR") }),
    },
    {
      what: "a head's place in the delegation",
      who: "head-zm",
      name: "Head of ZM",
      end: async () => secretariat.mutate("withdrawDelegate", { delegateId: await delegateId("Head of ZM") }),
    },
    {
      what: "an alternate's place in the delegation",
      who: "alternate-ke",
      name: "ALTERNATE of KE",
      end: async () => secretariat.mutate("withdrawDelegate", { delegateId: await delegateId("ALTERNATE of KE") }),
    },
  ];

  it.each(CASES)(
    "ends the person's subscriptions on every device and hides the round table, while others continue ($what)",
    async ({ who, name, end }) => {
      const devices = [await conference.as(who), await conference.as(who)];
      await keepAccess(server, devices[0]);
      const others = [
        await conference.as("head-ng"),
        await conference.as(who === "head-zm" ? "alternate-zm" : "secretariat"),
      ];
      const [ending, staying] = await Promise.all([
        Promise.all(devices.map(watchBoth)),
        Promise.all(others.map(watchBoth)),
      ]);
      await roundTable.heads.get("head-ng")!.execute("CastVote", { ballotId, choice: "FOR" });
      await Promise.all([...ending, ...staying].map(({ events }) => events.until(1)));
      expect((await end()).__typename).toMatch(/Success$/);
      await roundTable.heads.get("head-ke")!.execute("CastVote", { ballotId, choice: "AGAINST" });

      // The person receives the first vote, but nothing from the end of the admission on.
      for (const { events, tally } of ending) {
        expect(await endCodesOf(events)).toEqual(["REVOKED"]);
        expect(await endCodesOf(tally)).toEqual(["REVOKED"]);
        expect(votedIn(tally).every((voted) => voted <= 1)).toBe(true);
      }
      // A delegate who was checked in is checked out first, and a person who presided hands over the chair first. The
      // others receive these events, too.
      const leaving =
        { "head-zm": ["DelegateCheckedOutEvent"], "facilitator-africa": ["ChairHandedOverEvent"] }[who] ?? [];
      const expected = ["VoteCastEvent", ...leaving, "AdmissionEndedEvent", "VoteCastEvent"];
      for (const { events, tally } of staying) {
        await events.until(expected.length);
        expect(eventsOf(events).map((event) => event.__typename)).toEqual(expected);
        expect(eventsOf(events).at(-2)!.participation).toEqual({ displayName: name });
        await eventually(() => votedIn(tally).at(-1) === 2);
      }
      const seen = eventsOf(staying[0]!.events);
      const [first, ended] = [seen[0]!, seen.at(-2)!];
      for (const { events } of ending) {
        const seqs = eventsOf(events).map((event) => event.seq);
        expect(seqs[0]).toBe(first.seq);
        expect(seqs.filter((seq) => seq >= ended.seq)).toEqual([]);
      }

      // From then on the round table does not exist for this person: not in subscriptions, …
      const person = devices[0]!;
      for (const after of [null, first.cursor])
        expect(await endCodesOf(person.subscribe(EVENTS, { id: roundTable.id, after }))).toEqual(["NOT_FOUND"]);
      expect(await endCodesOf(person.subscribe(TALLY, { id: ballotId }))).toEqual(["NOT_FOUND"]);
      // … not in queries …
      const { data } = await person.send(
        "query($t: ID!, $b: ID!, $r: ID!) { roundTable(id: $t) { id } ballot(id: $b) { id } recommendation(id: $r) { id } viewer { facilitatedRoundTables { id } } }",
        { t: roundTable.id, b: ballotId, r: roundTable.recommendationId },
      );
      expect(data).toEqual({
        roundTable: null,
        ballot: null,
        recommendation: null,
        viewer: { facilitatedRoundTables: [] },
      });
      // … and not in mutations with an id that belongs to it.
      const ids = {
        roundTableId: roundTable.id,
        agendaItemId: roundTable.agendaItemId,
        recommendationId: roundTable.recommendationId,
        ballotId,
      };
      for (const { names, query, variables } of mutationsAbout(ids)) {
        expect(names.length).toBeGreaterThan(15);
        expect(await person.send(query, variables)).toMatchObject({
          data: Object.fromEntries(names.map((name) => [name, { __typename: "NotFound" }])),
        });
      }
    },
  );

  it("checks out a withdrawn head, and lets a colleague who is present vote for the delegation", async () => {
    const shown = async (): Promise<{ presentCount: number; ghana: boolean }> => {
      const query = `query($id: ID!) { roundTable(id: $id) { presentCount seats { isPresent delegation { country { code } } } } }`;
      const { presentCount, seats } = (await secretariat.send(query, { id: roundTable.id })).data.roundTable;
      return { presentCount, ghana: seats.find((seat: any) => seat.delegation.country.code === "GH").isPresent };
    };
    const { presentCount } = await shown();
    const withdrawn = await secretariat.mutate("withdrawDelegate", { delegateId: await delegateId("Head of GH") });
    expect(withdrawn.__typename).toBe("WithdrawDelegateSuccess");
    expect(await shown()).toEqual({ presentCount: presentCount - 1, ghana: false });
    const alternate = await conference.as("alternate-gh");
    await alternate.execute("CheckIn", { roundTableId: roundTable.id });
    expect((await alternate.execute("CastVote", { ballotId, choice: "FOR" })).__typename).toBe("CastVoteSuccess");
  });

  /** Appoints a person as an observer of the round table. Returns the appointment's id. */
  const appointObserver = async (client: Client): Promise<string> => {
    const input = { roundTableId: roundTable.id, participationId: await participationOf(client), role: "OBSERVER" };
    return (await secretariat.mutate("appoint", input, "appointment { id }")).appointment.id;
  };

  it("changes nothing if it is repeated after the person was appointed again", async () => {
    const observer = await conference.as("observer-plenary");
    const appointmentId = await appointObserver(observer);
    await secretariat.mutate("endAppointment", { appointmentId });
    await appointObserver(observer);
    const { events } = await watchBoth(observer);
    expect((await secretariat.mutate("endAppointment", { appointmentId })).__typename).toBe("EndAppointmentSuccess");
    await roundTable.heads.get("head-ng")!.execute("CastVote", { ballotId, choice: "FOR" });
    await events.until(1);
    expect(eventsOf(events).map((event) => event.__typename)).toEqual(["VoteCastEvent"]);
  });

  it("leaves no gap for a person who is admitted again and resumes from before the end", async () => {
    const observer = await conference.as("observer-americas");
    const appointmentId = await appointObserver(observer);
    const { data } = await observer.send("query($id: ID!) { roundTable(id: $id) { liveCursor } }", {
      id: roundTable.id,
    });
    const resume = (): Watch => observer.subscribe(EVENTS, { id: roundTable.id, after: data.roundTable.liveCursor });
    await secretariat.mutate("endAppointment", { appointmentId });
    await roundTable.heads.get("head-ng")!.execute("CastVote", { ballotId, choice: "FOR" });
    expect(await endCodesOf(resume())).toEqual(["NOT_FOUND"]);
    await appointObserver(observer);
    const resumed = resume();
    await resumed.until(3);
    expect(eventsOf(resumed).map((event) => event.__typename)).toEqual([
      "AdmissionEndedEvent",
      "VoteCastEvent",
      "AdmissionGrantedEvent",
    ]);
  });
});

describe("the cancellation of a round table", () => {
  const server = useServer();

  it("completes each subscription after the event of the cancellation, without an error", async () => {
    const conference = await buildConference(server, { series: "CANCEL", africanDelegations: 1 });
    const [africa, americas] = [conference.roundTableIds.get("africa")!, conference.roundTableIds.get("americas")!];
    const watches = await Promise.all(
      ["facilitator-africa", "head-zm", "observer-africa", "secretariat"].map(async (ref) =>
        followRoundTable(await conference.as(ref), africa, "__typename seq"),
      ),
    );
    const elsewhere = await followRoundTable(await conference.as("secretariat"), americas);
    // This event reaches all of them, which shows that the subscriptions have started.
    await (await conference.as("head-zm")).execute("CheckIn", { roundTableId: africa });
    await Promise.all(watches.map((watch) => watch.until(1)));
    const chair = await conference.as("facilitator-africa");
    const cancelled = await chair.mutate("cancelRoundTable", { roundTableId: africa, reason: "No room" });
    expect(cancelled.__typename).toBe("CancelRoundTableSuccess");
    for (const watch of watches) {
      expect(await watch.ended).toBeNull();
      expect(watch.messages.at(-1).data.roundTableEvents.__typename).toBe("RoundTableCancelledEvent");
    }
    await (await conference.as("facilitator-americas")).execute("OpenRoundTable", { roundTableId: americas });
    await elsewhere.until(1);
    expect(elsewhere.messages).toMatchObject([{ data: { roundTableEvents: { __typename: "RoundTableOpenedEvent" } } }]);
  });
});
