import { beforeAll, describe, expect, it } from "@jest/globals";
import ICAL from "ical.js";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { participationOf } from "../support/delegations.js";
import { useServer } from "../support/server.js";

const server = useServer();
let conference: TestConference;
let secretariat: Client;
let delegate: Client;
beforeAll(async () => {
  conference = await buildConference(server, { africanDelegations: 2 });
  [secretariat, delegate] = [await conference.as("secretariat"), await conference.as("head-zm")];
});

const create = async (client: Client, locale = "EN"): Promise<string> =>
  (await client.mutate("createCalendar", { conferenceId: conference.id, locale }, "path")).path;
const load = (path: string): Promise<Response> => fetch(new URL(path, server.url));

/** Reads a calendar with another library than the one that wrote it. */
async function eventsAt(path: string): Promise<ICAL.Event[]> {
  const response = await load(path);
  expect(response.headers.get("content-type")).toBe("text/calendar; charset=utf-8");
  const calendar = new ICAL.Component(ICAL.parse(await response.text()) as unknown[]);
  return calendar.getAllSubcomponents("vevent").map((event) => new ICAL.Event(event));
}

const statusOf = (event: ICAL.Event): unknown => event.component.getFirstPropertyValue("status");

async function changeSitting(title: string, changes: object): Promise<void> {
  const query = `query P($id: ID!) { conference(id: $id) { programmeVersion sittings { id title room startsAt endsAt roundTable { id } } } }`;
  const { data } = await secretariat.send(query, { id: conference.id });
  const { programmeVersion: expectedVersion, sittings } = data.conference;
  const { roundTable, ...sitting } = sittings.find((one: any) => one.title === title);
  const changed = { ...sitting, title: null, roundTableId: roundTable.id, ...changes };
  const input = { conferenceId: conference.id, expectedVersion, sittings: [changed] };
  expect(await secretariat.mutate("changeProgramme", input)).toMatchObject({ __typename: "ChangeProgrammeSuccess" });
}

describe("the calendar of a person", () => {
  it("contains the sittings where the person is expected, in the language of the person", async () => {
    const events = await eventsAt(await create(delegate, "FR"));
    expect(
      events.map(({ summary, location, startDate, endDate }) => [
        summary,
        location,
        startDate.toJSDate().toISOString(),
        endDate.toJSDate().toISOString(),
      ]),
    ).toEqual([
      ["Opening ceremony", "Main hall", "2019-04-09T07:00:00.000Z", "2019-04-09T08:00:00.000Z"],
      ["Afrique", "Room 1", "2019-04-09T08:00:00.000Z", "2019-04-09T10:00:00.000Z"],
      ["Plenary", "Main hall", "2019-04-09T12:00:00.000Z", "2019-04-09T15:00:00.000Z"],
    ]);
    expect((await eventsAt(await create(secretariat))).map(({ summary }) => summary)).toEqual(["Opening ceremony"]);
  });

  it("moves a moved sitting, and says so when it is cancelled", async () => {
    const path = await create(delegate);
    const find = async (): Promise<ICAL.Event> => (await eventsAt(path)).find(({ summary }) => summary === "Africa")!;
    const before = await find();
    expect(statusOf(before)).toBe("CONFIRMED");
    await changeSitting("Africa", { startsAt: "2019-04-10T08:00:00Z", endsAt: "2019-04-10T10:00:00Z" });
    const moved = await find();
    expect(moved.uid).toBe(before.uid);
    expect(moved.sequence).toBeGreaterThan(before.sequence);
    expect(moved.startDate.toJSDate()).toEqual(new Date("2019-04-10T08:00:00Z"));
    await changeSitting("Africa", { isCancelled: true });
    const cancelled = await find();
    expect([cancelled.uid, statusOf(cancelled)]).toEqual([before.uid, "CANCELLED"]);
  });

  it("follows RFC 5545 without sittings, and with punctuation in its name", async () => {
    const { id: conferenceId, as } = await buildConference(server, { africanDelegations: 2 });
    await server.sql("UPDATE conference SET title = $2 WHERE id = $1", [conferenceId, "Rivers; lakes, seas \\ more"]);
    await server.sql("UPDATE sitting SET starts_at = NULL, ends_at = NULL WHERE conference_id = $1", [conferenceId]);
    const { path } = await (await as("head-zm")).mutate("createCalendar", { conferenceId, locale: "EN" }, "path");
    const text = await (await load(path)).text();
    const components = new ICAL.Component(ICAL.parse(text) as unknown[]).getAllSubcomponents();
    expect({
      components: components.map(({ name }) => name),
      names: text.split("\r\n").filter((line) => line.includes("NAME:")),
      end: text.slice(-17),
    }).toEqual({
      components: ["vtimezone"],
      names: ["NAME", "X-WR-CALNAME"].map((name) => String.raw`${name}:Rivers\; lakes\, seas \\ more`),
      end: "\r\nEND:VCALENDAR\r\n",
    });
    expect(await (await load(await create(delegate))).text()).toMatch(/END:VEVENT\r\nEND:VCALENDAR\r\n$/);
  });

  it("has one address at a time, which can be deleted", async () => {
    const hasCalendar = async (): Promise<boolean> =>
      (await delegate.send("{ viewer { hasCalendar } }")).data.viewer.hasCalendar;
    const first = await create(delegate);
    const second = await create(delegate);
    expect(await hasCalendar()).toBe(true);
    expect([(await load(first)).status, (await load(second)).status]).toEqual([404, 200]);
    await delegate.mutate("deleteCalendar", { conferenceId: conference.id });
    expect(await hasCalendar()).toBe(false);
    expect((await load(second)).status).toBe(404);
  });

  it("stops with the access code of the person", async () => {
    const person = await conference.as("head-ke");
    const path = await create(person);
    expect((await load(path)).status).toBe(200);
    await secretariat.mutate("revokeAccessCodes", { participationId: await participationOf(person) });
    expect((await load(path)).status).toBe(404);
  });

  it("is only for participants of the conference", async () => {
    const administrator = await server.administrator();
    const input = { conferenceId: conference.id, locale: "EN" };
    expect(await administrator.mutate("createCalendar", input)).toMatchObject({ code: "NOT_FOUND" });
  });

  it("does not exist at an address that somebody guesses", async () => {
    for (const secret of ["x", "x".repeat(32), "x".repeat(33), "..%2f"])
      expect((await load(`/calendar/${secret}.ics`)).status).toBe(404);
  });
});
