import { beforeAll, describe, expect, it } from "@jest/globals";
import { agree, arrange, saveSittings, slotAt } from "../support/bilaterals.js";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { type DelegationIds, delegationsOf } from "../support/delegations.js";
import { eventually } from "../support/eventually.js";
import { expectSuccess } from "../support/presentation.js";
import { mutateTwice } from "../support/repeater.js";
import { useServer } from "../support/server.js";

const REQUESTS = `bilateralRequests { delegation { country { code } } isOwn priority state table sitting { id startsAt } }`;

/** The requests of a person's delegation, by the country code of the other one. */
async function requestsOf(client: Client, { id }: TestConference): Promise<Record<string, any>> {
  const { data } = await client.send(`query($id: ID!) { conference(id: $id) { ${REQUESTS} } }`, { id });
  return Object.fromEntries(
    data.conference.bilateralRequests.map(({ delegation, ...request }: any) => [
      delegation.country.code.toLowerCase(),
      request,
    ]),
  );
}

describe("a request for a bilateral meeting", () => {
  const server = useServer();
  let conference: TestConference;
  let ids: ReadonlyMap<string, DelegationIds>;
  let zambia: Client;
  let kenya: Client;
  beforeAll(async () => {
    conference = await buildConference(server, { africanDelegations: 24, furtherDelegates: ["ALTERNATE", "ADVISER"] });
    [zambia, kenya] = [await conference.as("head-zm"), await conference.as("head-ke")];
    ids = await delegationsOf(zambia, conference);
  });
  const idOf = (country: string): string => ids.get(country)!.id;
  const ask = (client: Client, country: string, priority = "WISH"): Promise<any> =>
    mutateTwice(client, "requestBilateralMeeting", { delegationId: idOf(country), priority });
  const answer = (client: Client, country: string, isAccepted: boolean): Promise<any> =>
    mutateTwice(client, "answerBilateralRequest", { delegationId: idOf(country), isAccepted });
  const withdraw = (client: Client, country: string): Promise<any> =>
    mutateTwice(client, "withdrawBilateralRequest", { delegationId: idOf(country) });

  it("is accepted when the other delegation asks too, and only the first one sees its priority", async () => {
    await expectSuccess(ask(zambia, "ke", "MUST"));
    const own = { isOwn: true, priority: "MUST", state: "PENDING", table: null, sitting: null };
    expect(await requestsOf(zambia, conference)).toEqual({ ke: own });
    const alternate = await conference.as("alternate-ke");
    expect(await requestsOf(alternate, conference)).toEqual({ zm: { ...own, isOwn: false, priority: null } });
    await expectSuccess(ask(alternate, "zm"));
    expect(await requestsOf(zambia, conference)).toEqual({ ke: { ...own, state: "ACCEPTED" } });
  });

  it("exists once for a pair, also if both ask at the same moment", async () => {
    const uganda = await conference.as("head-ug");
    await Promise.all([ask(kenya, "ug"), ask(uganda, "ke"), ask(kenya, "ug"), ask(uganda, "ke")].map(expectSuccess));
    const seen = [(await requestsOf(kenya, conference))["ug"], (await requestsOf(uganda, conference))["ke"]];
    expect(seen).toMatchObject([{ state: "ACCEPTED" }, { state: "ACCEPTED" }]);
    expect(seen.map(({ isOwn }) => isOwn).sort()).toEqual([false, true]);
  });

  it("that was declined cannot be repeated or withdrawn, but can still be accepted", async () => {
    const ghana = await conference.as("head-gh");
    await expectSuccess(ask(ghana, "ke"));
    await expectSuccess(answer(kenya, "gh", false));
    for (const step of [ask, withdraw])
      expect(await step(ghana, "ke")).toMatchObject({ __typename: "InvalidState", reason: "BILATERAL_REQUEST_STATE" });
    expect((await requestsOf(ghana, conference))["ke"]).toMatchObject({ state: "DECLINED" });
    await expectSuccess(answer(kenya, "gh", true));
    await expectSuccess(withdraw(ghana, "ke"));
    await expectSuccess(withdraw(ghana, "ke"));
    expect(await requestsOf(ghana, conference)).toEqual({});
  });

  it("can be answered only by the delegation that was asked", async () => {
    const nigeria = await conference.as("head-ng");
    await expectSuccess(ask(nigeria, "tz"));
    expect(await answer(nigeria, "tz", true)).toMatchObject({ code: "NOT_FOUND" });
    expect(await answer(kenya, "tz", true)).toMatchObject({ code: "NOT_FOUND" });
    expect(await ask(nigeria, "ng")).toMatchObject({ code: "INVALID_INPUT" });
  });

  it("can be sent to 20 delegations, 5 of them as a MUST", async () => {
    const rwanda = await conference.as("head-rw");
    const others = [...ids.keys()].filter((country) => country !== "rw");
    for (const country of others.slice(0, 5)) await expectSuccess(ask(rwanda, country, "MUST"));
    expect(await ask(rwanda, others[5]!, "MUST")).toMatchObject({ reason: "TOO_MANY_BILATERAL_MUSTS" });
    await Promise.all(others.slice(5, 24).map((country) => ask(rwanda, country)));
    expect(Object.keys(await requestsOf(rwanda, conference))).toHaveLength(20);
    expect(await ask(rwanda, others[24]!)).toMatchObject({ reason: "TOO_MANY_BILATERAL_REQUESTS" });
  });
});

describe("whether every agreed meeting has a table", () => {
  const server = useServer();

  it("is told to the secretariat, unless the answer could depend on who meets", async () => {
    const conference = await buildConference(server, { africanDelegations: 3 });
    const secretariat = await conference.as("secretariat");
    const isComplete = async (): Promise<boolean | null> => {
      const input = { conferenceId: conference.id };
      const fields = "arrangement { isComplete }";
      return (await expectSuccess(secretariat.mutate("arrangeBilateralMeetings", input, fields))).arrangement
        .isComplete;
    };
    await saveSittings(secretariat, conference, [slotAt(8, 5)]);
    expect(await isComplete()).toBe(true);
    for (const other of ["ke", "ca"]) await agree(conference, "zm", other);
    expect(await isComplete()).toBe(false);
    await saveSittings(secretariat, conference, [slotAt(9, 5)]);
    expect(await isComplete()).toBe(true);
    const { title: _, bilateralTables: __, ...time } = slotAt(9, 0) as Record<string, unknown>;
    const roundTableId = conference.roundTableIds.get("americas");
    await saveSittings(secretariat, conference, [{ ...time, room: null, roundTableId }]);
    expect(await isComplete()).toBeNull();
  });
});

describe("the arrangement of bilateral meetings", () => {
  const server = useServer();
  let conference: TestConference;
  let secretariat: Client;
  beforeAll(async () => {
    conference = await buildConference(server, { africanDelegations: 4 });
    secretariat = await conference.as("secretariat");
    for (const [one, other, priority] of [
      ["zm", "ke", "MUST"],
      ["zm", "ca", "WISH"],
      ["ke", "ca", "WISH"],
      ["ng", "gh", "WISH"],
    ] as const)
      await agree(conference, one, other, priority);
  });
  const meetings = async (country: string): Promise<Record<string, any>> =>
    requestsOf(await conference.as(`head-${country}`), conference);
  const countMeetings = async (): Promise<number> =>
    (
      await server.sql("SELECT FROM bilateral_attendee JOIN sitting s ON s.id = sitting_id WHERE conference_id = $1", [
        conference.id,
      ])
    ).length / 2;
  const slotsOf = async (client: Client): Promise<any[]> => {
    const query =
      "query($id: ID!) { conference(id: $id) { sittings { id bilateralTables bilateralTablesInUse myBilateralTable isMine } } }";
    const { data } = await client.send(query, { id: conference.id });
    return data.conference.sittings.filter((one: any) => one.bilateralTables > 0);
  };

  it("uses only times when both delegations are free, and says that more meetings are not possible", async () => {
    // There are too few meetings to show their number.
    const proven = { arranged: 0, requested: 0, isOptimal: true };
    expect(await arrange(secretariat, conference)).toEqual(proven);
    // The first slot is during the sittings of the regional round tables.
    const [busy, free] = await saveSittings(secretariat, conference, [slotAt(9, 5, 9), slotAt(8, 5)]);
    expect(await arrange(secretariat, conference)).toEqual(proven);
    expect(await countMeetings()).toBe(2);
    expect((await meetings("zm"))["ke"]).toMatchObject({ sitting: { id: free } });
    expect((await meetings("zm"))["ca"]).toMatchObject({ sitting: null, table: null });
    expect((await slotsOf(secretariat)).map(({ id, bilateralTablesInUse }) => [id, bilateralTablesInUse])).toEqual([
      [busy, 5],
      [free, 5],
    ]);
    await saveSittings(secretariat, conference, [slotAt(9, 5), slotAt(10, 1)]);
    const before = (await meetings("zm"))["ke"];
    expect(await arrange(secretariat, conference)).toEqual(proven);
    expect(await countMeetings()).toBe(4);
    expect((await meetings("zm"))["ke"]).toEqual(before);
    const times = Object.values(await meetings("ca")).map(({ sitting }) => sitting.id);
    expect(new Set(times).size).toBe(2);
  });

  it("appears in the programme and the calendar of the two delegations, which does not say whom they meet", async () => {
    const zambia = await conference.as("head-zm");
    const { table, sitting } = (await meetings("zm"))["ke"];
    const own = (await slotsOf(zambia)).filter(({ isMine }) => isMine);
    expect(own).toHaveLength(2);
    expect(own.find(({ id }) => id === sitting.id)).toMatchObject({
      myBilateralTable: table,
      bilateralTablesInUse: null,
    });
    const input = { conferenceId: conference.id, locale: "EN" };
    const { path } = await expectSuccess(zambia.mutate("createCalendar", input, "path"));
    const file = await (await fetch(new URL(path, server.url))).text();
    expect(file).toContain(`SUMMARY:Bilateral meeting\\, table ${table}`);
    expect(file.match(/SUMMARY:Bilateral/g)).toHaveLength(2);
    expect(file).not.toMatch(/kenya|canada/i);
  });

  it("loses the meetings that a change of the programme makes impossible, and no others", async () => {
    const before = await meetings("zm");
    const { sitting } = before["ke"];
    const lecture = { title: "Briefing for everybody", startsAt: sitting.startsAt };
    const [id] = await saveSittings(secretariat, conference, [
      { ...lecture, endsAt: new Date(Date.parse(sitting.startsAt) + 60_000).toISOString() },
    ]);
    const after = await meetings("zm");
    expect(after["ke"]).toMatchObject({ state: "ACCEPTED", sitting: null, table: null });
    expect(after["ca"]).toEqual(before["ca"]);
    await saveSittings(secretariat, conference, [{ id, ...lecture, isCancelled: true }]);
    await arrange(secretariat, conference);
    expect(await countMeetings()).toBe(4);
  });

  it("runs once at a time for a conference, also if a server has crashed meanwhile", async () => {
    const press = (): Promise<any> => secretariat.mutate("arrangeBilateralMeetings", { conferenceId: conference.id });
    const pressed = await Promise.all([press(), press(), press()]);
    expect(pressed.filter(({ __typename }) => __typename === "ArrangeBilateralMeetingsSuccess")).not.toEqual([]);
    for (const one of pressed) expect(one.reason ?? "ARRANGEMENT_RUNNING").toBe("ARRANGEMENT_RUNNING");
    const startedAgo = (seconds: number): Promise<unknown> =>
      server.sql(
        "UPDATE bilateral_arrangement SET started_at = now() - make_interval(secs => $2) WHERE conference_id = $1",
        [conference.id, seconds],
      );
    await startedAgo(60);
    expect(await press()).toMatchObject({ __typename: "InvalidState", reason: "ARRANGEMENT_RUNNING" });
    await startedAgo(100);
    await expectSuccess(press());
  });

  it("is saved without a meeting that was declined meanwhile, but not if the programme has changed or another one has begun", async () => {
    const ids = await delegationsOf(secretariat, conference);
    const ghana = await conference.as("head-gh");
    const outdated = { __typename: "InvalidState", reason: "ARRANGEMENT_OUTDATED" };
    const answer = (isAccepted: boolean): Promise<unknown> =>
      expectSuccess(ghana.mutate("answerBilateralRequest", { delegationId: ids.get("ng")!.id, isAccepted }));
    /** Arranges the meetings, and changes something while the solver runs. */
    const arrangeDuring = async (change: () => Promise<unknown>): Promise<any> => {
      const running = secretariat.mutate("arrangeBilateralMeetings", { conferenceId: conference.id });
      const started = "SELECT FROM bilateral_arrangement WHERE conference_id = $1 AND started_at IS NOT NULL";
      await eventually(async () => (await server.sql(started, [conference.id])).length > 0);
      await change();
      return running;
    };
    await expectSuccess(arrangeDuring(() => answer(false)));
    expect(await countMeetings()).toBe(3);
    await answer(true);
    const isPaused = "UPDATE bilateral_arrangement SET started_at = now() WHERE conference_id = $1";
    expect(await arrangeDuring(() => server.sql(isPaused, [conference.id]))).toMatchObject(outdated);
    await server.sql("UPDATE bilateral_arrangement SET started_at = NULL WHERE conference_id = $1", [conference.id]);
    const cancel = "UPDATE sitting SET is_cancelled = true WHERE conference_id = $1 AND title = 'Bilateral meetings'";
    expect(await arrangeDuring(() => server.sql(cancel, [conference.id]))).toMatchObject(outdated);
    expect(await countMeetings()).toBe(3);
  });

  it("cannot put a delegation or a table into two meetings at once, whatever the server does", async () => {
    const rows = await server.sql(
      "SELECT a.* FROM bilateral_attendee a JOIN sitting s ON s.id = a.sitting_id WHERE conference_id = $1 AND is_first",
      [conference.id],
    );
    const [one, other] = rows;
    const move =
      "UPDATE bilateral_attendee SET sitting_id = $2, table_number = $3, delegation_id = $4 WHERE request_id = $1 AND is_first";
    const moveTo = (table: number, delegationId: string): Promise<unknown> =>
      server.sql(move, [other.request_id, one.sitting_id, table, delegationId]);
    await expect(moveTo(99, one.delegation_id)).rejects.toThrow("bilateral_attendee_sitting_id_delegation_id_key");
    await expect(moveTo(one.table_number, other.delegation_id)).rejects.toThrow(/bilateral_attendee_sitting_id/);
  });
});

describe("after the conference", () => {
  const server = useServer(undefined, { deleteBilateralRequests: 50 });

  it("requests and meetings are deleted on the 31st day", async () => {
    const conference = await buildConference(server, { africanDelegations: 2 });
    const endAgo = (days: number): Promise<unknown> =>
      server.sql("UPDATE conference SET ends_on = (now() - make_interval(days => $2))::date WHERE id = $1", [
        conference.id,
        days,
      ]);
    const count = async (): Promise<number> => (await server.sql("SELECT FROM bilateral_request")).length;
    await endAgo(29);
    await agree(conference, "zm", "ke");
    await new Promise((resolve) => setTimeout(resolve, 300));
    expect(await count()).toBe(1);
    // A mistyped year starts the days again.
    const secretariat = await conference.as("secretariat");
    await expectSuccess(secretariat.mutate("changeConference", { conferenceId: conference.id, endsOn: "2019-04-11" }));
    await new Promise((resolve) => setTimeout(resolve, 300));
    expect(await count()).toBe(1);
    await server.sql("UPDATE conference SET dates_changed_at = now() - interval '31 days' WHERE id = $1", [
      conference.id,
    ]);
    await endAgo(31);
    await eventually(async () => (await count()) === 0);
  });
});
