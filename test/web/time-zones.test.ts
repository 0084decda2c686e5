// Covers: domain/programme/ features/programme/ pages/programme/ pages/secretariat/set-up/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Page } from "playwright-core";
import { showTab } from "./chair-page.js";
import { type DelegateRoundTable, openDelegateRoundTable } from "./delegate-round-table.js";
import { describeInBrowser, eventually, openEnvironment, type TestEnvironment } from "./environment.js";

/** The conference is in Lyon. In Lagos the clocks show the same time in winter and one hour less in summer. */
const DEVICES = ["Europe/Paris", "Asia/Seoul", "America/Bogota", "Africa/Lagos"] as const;
const TIME = /(?:\d{1,2} \w{3} \d{4}, )?\d\d:\d\d(?::\d\d)?(?: \(Lyon time\))?/g;
/** Comments around midnight and around the change to daylight saving time, with the time in Lyon. */
const COMMENTS = [
  ["2019-01-31T22:59:00Z", "31 Jan 2019, 23:59"],
  ["2019-01-31T23:00:00Z", "1 Feb 2019, 00:00"],
  ["2019-03-31T00:59:00Z", "31 Mar 2019, 01:59"],
  ["2019-03-31T01:00:00Z", "31 Mar 2019, 03:00"],
  ["2019-04-09T22:30:00Z", "10 Apr 2019, 00:30"],
] as const;

describeInBrowser("devices that are set to other time zones than the conference", () => {
  let environment: TestEnvironment;
  let roundTable: DelegateRoundTable;
  beforeAll(async () => {
    environment = await openEnvironment();
    roundTable = await openDelegateRoundTable(environment);
    const zambia = await environment.client("demo-delegate-zm");
    for (const [place, [postedAt]] of COMMENTS.entries()) {
      const input = { recommendationId: roundTable.textId, body: `Comment ${place + 1}` };
      const { comment } = await zambia.mutate("postComment", input, "comment { id }");
      await environment.server.sql("SET session_replication_role = replica"); // the time of a comment cannot be changed
      await environment.server.sql("UPDATE comment SET posted_at = $1 WHERE id = $2", [postedAt, comment.id]);
    }
  });
  afterAll(() => environment?.close());

  /** Opens a page on each device and returns all times that it shows. */
  const timesOn = (code: string, path: string, show: (page: Page) => Promise<unknown>): Promise<string[][]> =>
    Promise.all(
      DEVICES.map(async (timezoneId) => {
        const { page, context } = await environment.visit(code, path, { context: { timezoneId } });
        await show(page);
        const times = (await page.locator("body").innerText()).match(TIME) ?? [];
        await context.close();
        return times;
      }),
    );
  const labelled = (times: readonly string[]): string[] => times.map((time) => `${time} (Lyon time)`);

  it("show the times of comments in Lyon, and say so where their own clock differs", async () => {
    const lyon = COMMENTS.map(([, time]) => time);
    const comments = (page: Page) => page.getByText(`Comment ${COMMENTS.length}`).waitFor();
    const delegate = await timesOn("demo-delegate-ke", roundTable.path, comments);
    const chair = await timesOn("demo-facilitator-africa", roundTable.path, (page) =>
      showTab(page, "comments").then(() => comments(page)),
    );
    for (const [paris, seoul, bogota, lagos] of [delegate, chair].map((pages) =>
      pages.map((times) => times.toSorted()),
    )) {
      expect(paris).toEqual(lyon.toSorted());
      expect(seoul).toEqual(labelled(lyon.toSorted()));
      expect(bogota).toEqual(labelled(lyon.toSorted()));
      expect(lagos).toEqual([...lyon.slice(0, 3), ...labelled(lyon.slice(3))].toSorted());
    }
  });

  it("show when a vote was recorded and a ballot was closed, in Lyon", async () => {
    const ballotId = await roundTable.openBallot();
    await roundTable.castVote("zm", ballotId, "FOR");
    await roundTable.closeBallot(ballotId);
    const { data } = await roundTable.chair.send("query B($id: ID!) { ballot(id: $id) { closedAt } }", {
      id: ballotId,
    });
    const inLyon = new Intl.DateTimeFormat("en-GB", { timeZone: "Europe/Paris", timeStyle: "medium" });
    const closedAt = inLyon.format(new Date(data.ballot.closedAt as string));
    const chair = await timesOn("demo-facilitator-africa", roundTable.path, (page) =>
      page.locator(".result").getByText(`· ${closedAt}`).waitFor(),
    );
    expect(chair.map((times) => times.at(-1)!.replace(" (Lyon time)", ""))).toEqual(DEVICES.map(() => closedAt));
    const delegate = await timesOn("demo-delegate-zm", roundTable.path, (page) => page.locator(".recorded").waitFor());
    const recordedAt = delegate.map((times) => times[0]!.replace(" (Lyon time)", ""));
    expect(new Set(recordedAt).size).toBe(1);
    expect(delegate[0]![0]).toBe(recordedAt[0]);
    expect(delegate[1]![0]).toBe(`${recordedAt[0]} (Lyon time)`);
  });

  it("show the clock of the conference in the hall and the beginning of round tables to the secretariat", async () => {
    const plenaryId = await environment.roundTableId("PLEN");
    const chair = await environment.client("demo-facilitator-plenary");
    await chair.mutate("openRoundTable", { roundTableId: plenaryId });
    await chair.mutate("suspendRoundTable", { roundTableId: plenaryId });
    const hours = new Intl.DateTimeFormat("en-GB", { timeZone: "Europe/Paris", hour: "2-digit" });
    const clocks = await timesOn("demo-observer", `/hall/${plenaryId}`, (page) =>
      page.locator(".hall-fact [role=timer]").waitFor(),
    );
    // The hour may change during the test.
    const expected = [hours.format(Date.now() - 60_000), hours.format(Date.now())];
    for (const [time] of clocks) expect(expected).toContain(time!.slice(0, 2));
    const { data } = await chair.send("query T($id: ID!) { roundTable(id: $id) { conference { id } } }", {
      id: plenaryId,
    });
    const setUp = `/conference/${data.roundTable.conference.id}/set-up`;
    const begins = await timesOn("demo-secretariat", setUp, async (page) => {
      await page.locator(".structure-entry").first().click();
      await eventually("the times are shown", async () => TIME.test(await page.locator("main").innerText()));
    });
    expect(begins[0]!.length).toBeGreaterThan(0);
    expect(begins[1]).toEqual(labelled(begins[0]!));
    expect(begins[2]).toEqual(labelled(begins[0]!));
  });
});
