// Covers: cli/
import { beforeAll, expect, it } from "@jest/globals";
import { runCommand } from "../support/command.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { useServer } from "../support/server.js";

const server = useServer();
let lake: TestConference;
let river: TestConference;
let single: TestConference;
beforeAll(async () => {
  lake = await buildConference(server, { series: "LAKE", number: 7301 });
  river = await buildConference(server, { series: "RIVER", number: 7301 });
  single = await buildConference(server, { series: "RIVER", number: 7302 });
});

const list = (conference: string) => runCommand(server, "admin", ["list", "--conference", conference]);

/** Also returns the ids of the conferences whose events are now kept for these days. */
async function keepEvents(conference: string, days: string) {
  const result = await runCommand(server, "admin", ["keep-events", "--conference", conference, "--days", days]);
  const events = await server.sql(
    "SELECT topic_id FROM live_event WHERE kind = 'EVENTS_KEPT' AND body ->> 'days' = $1",
    [days],
  );
  return { ...result, changed: events.map((event) => event.topic_id) };
}

it("keep-events changes nothing if the number fits several conferences, and names them", async () => {
  const err = expect.stringContaining(`${lake.series}/7301, ${river.series}/7301`);
  expect(await keepEvents("7301", "401")).toMatchObject({ code: 1, err, changed: [] });
});

it("keep-events changes only the conference with this name or this unique number", async () => {
  expect(await keepEvents(`${river.series}/7301`, "402")).toMatchObject({ code: 0, changed: [river.id] });
  expect(await keepEvents("7302", "403")).toMatchObject({ code: 0, changed: [single.id] });
  expect(await keepEvents(`${lake.series}/7302`, "404")).toMatchObject({ code: 1, changed: [] });
});

it("list shows one conference for a name, and all that fit for a number", async () => {
  const headings = async (conference: string) => (await list(conference)).out.match(/^\w+ 7301(?=, )/gm);
  expect(await headings(`${river.series}/7301`)).toEqual([`${river.series} 7301`]);
  expect(await headings("7301")).toEqual([`${lake.series} 7301`, `${river.series} 7301`]);
  expect(await list("river")).toMatchObject({ code: 2, err: expect.stringContaining("SERIES/NUMBER") });
});
