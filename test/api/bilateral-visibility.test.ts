import { beforeAll, describe, expect, it } from "@jest/globals";
import { isObjectType } from "graphql";
import { agree, arrange, saveSittings, slotAt } from "../support/bilaterals.js";
import type { Client } from "../support/client.js";
import { delegationsOf, joinDelegation } from "../support/delegations.js";
import { expectSuccess } from "../support/presentation.js";
import { everySelection, publishedSchema } from "../support/published-schema.js";
import { useServer } from "../support/server.js";
import { waitForCompleteTrail } from "../support/verified-trail.js";
import { admitted, people, type Person, signInViewers, type Viewers } from "../support/viewers.js";

describe("a bilateral meeting", () => {
  // A test compares all tables. On the shared server, jobs would still change what other files have left there.
  const server = useServer({});
  let viewers: Viewers;
  /** The sitting in which the delegations meet. */
  let slotId: string;
  /** The position in the event log of the African round table before the sitting was added. */
  let start: string;
  /** The result of the arrangement. */
  let totals: object;
  beforeAll(async () => {
    viewers = await signInViewers(server, { africanDelegations: 4 });
    const { as, conference } = viewers;
    const cursor = "query($id: ID!) { roundTable(id: $id) { liveCursor } }";
    start = (await as.facilitator.send(cursor, { id: africa() })).data.roundTable.liveCursor;
    [slotId] = (await saveSittings(as.secretariat, conference, [slotAt(8, 8)])) as [string];
    await agree(conference, "zm", "ca");
    totals = await arrange(as.secretariat, conference);
  });
  const africa = (): string => viewers.conference.roundTableIds.get("africa")!;
  /** The head and the alternate of Zambia, and the head of Canada. */
  const MEETING: readonly Person[] = ["delegate", "alternate", "delegate of another region"];
  const participants = people.filter((one) => !one.endsWith("of another conference"));

  const FIELDS = `bilateralRequests { delegation { country { code } } state table sitting { id } }
    bilateralArrangement { arranged requested isOptimal } sittings { id bilateralTablesInUse myBilateralTable }`;
  const expectOnlyOwn = (person: Person, { bilateralRequests, bilateralArrangement, sittings }: any): void => {
    const isMeeting = MEETING.includes(person);
    const isSecretariat = person === "secretariat";
    expect([person, bilateralRequests?.length ?? null]).toEqual([person, isMeeting ? 1 : null]);
    expect([person, bilateralArrangement]).toEqual([person, isSecretariat ? totals : null]);
    expect([person, sittings.find(({ id }: any) => id === slotId)]).toEqual([
      person,
      {
        id: slotId,
        bilateralTablesInUse: isSecretariat ? 5 : null,
        myBilateralTable: isMeeting ? bilateralRequests[0].table : null,
      },
    ]);
  };

  it("exists only for the heads and alternates of the two delegations, also if all send the same query or subscription", async () => {
    const { as, conference } = viewers;
    const query = `query($id: ID!) { conference(id: $id) { ${FIELDS} } }`;
    const answers = participants.map((person) => as[person].send(query, { id: conference.id }));
    for (const [index, answer] of answers.entries())
      expectOnlyOwn(participants[index]!, (await answer).data.conference);

    const document = `subscription($id: ID!, $after: String) { roundTableEvents(roundTableId: $id, after: $after) {
      ... on ProgrammeChangedEvent { roundTable { conference { ${FIELDS} } } } } }`;
    const watches = admitted.map((person) => as[person].subscribe(document, { id: africa(), after: start }));
    for (const [index, watch] of watches.entries()) {
      await watch.until(1);
      expectOnlyOwn(admitted[index]!, watch.messages[0].data.roundTableEvents.roundTable.conference);
      watch.stop();
    }
  });

  it("changes nothing that anybody else can read, and no other table of the database", async () => {
    const { as, conference } = viewers;
    const input = { roundTableId: africa() };
    const { accessCode } = await expectSuccess(as.facilitator.mutate("openHallScreen", input, "accessCode"));
    const others = [
      ...(["secretariat", "facilitator", "delegate", "observer"] as const).map((person) => as[person]),
      await conference.as("adviser1-ke"),
      await server.signIn(accessCode as string),
      await server.administrator(),
    ];
    const paths = await Promise.all(others.map((client) => calendarOf(client)));
    const readAll = async (): Promise<unknown> => ({
      objects: await Promise.all(others.map(readConference)),
      calendars: await Promise.all(paths.map(async (path) => path && readCalendar(path))),
      tables: await readTables(),
    });
    await waitForCompleteTrail(server, conference.id);
    const before = await readAll();
    await agree(conference, "ke", "us", "MUST");
    await arrange(as.secretariat, conference);
    expect(await readAll()).toEqual(before);
    expect(await server.sql("SELECT FROM bilateral_attendee WHERE sitting_id = $1", [slotId])).toHaveLength(4);
  }, 60_000);

  const type = publishedSchema.getType("Conference");
  const selections = isObjectType(type) ? ["setUpFile", ...everySelection(type, 3)] : [];
  /** Returns everything that a person can read of the conference. */
  const readConference = async (client: Client): Promise<string> => {
    const responses: string[] = [];
    for (let first = 0; first < selections.length; first += 20) {
      const fields = selections.slice(first, first + 20).join(" ");
      const query = `query($id: ID!) { conference(id: $id) { ${fields} } }`;
      const { data, errors } = await client.send(query, { id: viewers.conference.id });
      expect(errors).toBeUndefined();
      responses.push(JSON.stringify(data).replace(/"arrangedAt":"[^"]*"/, ""));
    }
    return responses.join("\n");
  };
  /** Returns the address of a person's calendar; null for people who do not take part in the conference. */
  const calendarOf = async (client: Client): Promise<string | null> =>
    (await client.mutate("createCalendar", { conferenceId: viewers.conference.id, locale: "EN" }, "path")).path ?? null;
  const readCalendar = async (path: string): Promise<string> =>
    (await (await fetch(new URL(path, server.url))).text()).replace(/^DTSTAMP.*$/gm, "");
  /** Returns a hash of each table except for those of bilateral meetings, sign-ins, expiring keys and the audit trail, which follows the events. */
  const readTables = async (): Promise<unknown> => {
    const tables = await server.sql<{ name: string }>(
      "SELECT tablename AS name FROM pg_tables WHERE schemaname = 'public' AND tablename !~ '^(bilateral_|trail_|live_taken|sign_in_session|refresh_token|used_key)'",
    );
    // The notices about a request belong to it, and are deleted with it.
    const rowsOf = (name: string) =>
      name === "notice" ? "(SELECT * FROM notice WHERE bilateral_request_id IS NULL)" : `"${name}"`;
    const hashes = tables.map(
      ({ name }) => `SELECT '${name}' AS name, md5(string_agg(t::text, '' ORDER BY t::text)) FROM ${rowsOf(name)} t`,
    );
    return server.sql(`${hashes.join(" UNION ALL ")} ORDER BY name`);
  };

  it("can be requested, answered and withdrawn only by heads and alternates, with the same error for all others", async () => {
    const ids = await delegationsOf(viewers.as.secretariat, viewers.conference);
    const others = admitted.filter((person) => !MEETING.includes(person));
    for (const [mutation, input] of [
      ["requestBilateralMeeting", {}],
      ["answerBilateralRequest", { isAccepted: true }],
      ["withdrawBilateralRequest", {}],
    ] as const)
      for (const person of others) {
        // Canada has a meeting with Zambia, and Nigeria has none.
        const answers = ["ca", "ng"].map((country) =>
          viewers.as[person].mutate(mutation, { delegationId: ids.get(country)!.id, ...input }),
        );
        const [first, second] = await Promise.all(answers);
        expect([person, first.__typename, first.reason]).toEqual([person, "NotEntitled", "DELEGATION_OFFICE"]);
        expect(second).toEqual(first);
      }
  });

  it("stays hidden from the secretariat if it adds itself to one of the delegations", async () => {
    const { secretariat, alternate } = viewers.as;
    const delegationId = (await delegationsOf(secretariat, viewers.conference)).get("zm")!.id;
    const path = await calendarOf(secretariat);
    await joinDelegation(secretariat, viewers.conference, "zm");
    const query = `query($id: ID!) { conference(id: $id) { ${FIELDS} } }`;
    const { data } = await secretariat.send(query, { id: viewers.conference.id });
    expect(data.conference.bilateralRequests).toBeNull();
    expect(data.conference.sittings.map((one: any) => one.myBilateralTable).filter(Number)).toEqual([]);
    expect(await readCalendar(path!)).not.toContain("Bilateral meeting");
    expect(await readCalendar((await calendarOf(alternate))!)).toContain("Bilateral meeting");
    expect(await secretariat.mutate("withdrawBilateralRequest", { delegationId })).toMatchObject({
      code: "NOT_ENTITLED",
    });
  });

  it("is not in the log of the server, also if the database fails", async () => {
    const ids = await delegationsOf(viewers.as.secretariat, viewers.conference);
    await server.sql("ALTER TABLE bilateral_request ADD CONSTRAINT planted CHECK (false) NOT VALID");
    try {
      const asked = viewers.as.delegate.mutate("requestBilateralMeeting", { delegationId: ids.get("ng")!.id });
      await expect(asked).rejects.toThrow("INTERNAL_SERVER_ERROR");
    } finally {
      await server.sql("ALTER TABLE bilateral_request DROP CONSTRAINT planted");
    }
    const log = server.logged.join("\n");
    expect(log).toContain("planted");
    expect([...ids.values()].filter(({ id }) => log.includes(id))).toEqual([]);
  });
});
