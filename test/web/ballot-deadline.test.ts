// Covers: domain/ballot/ pages/hall/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import { openDelegateRoundTable } from "./delegate-round-table.js";
import { describeInBrowser, expectText, openEnvironment, type TestEnvironment } from "./environment.js";

describeInBrowser("the deadline of a ballot", () => {
  let environment: TestEnvironment;
  beforeAll(async () => void (environment = await openEnvironment()));
  afterAll(() => environment?.close());

  it("follows the chair on phones and on the hall screen: extended, counted down, and kept open", async () => {
    const roundTable = await openDelegateRoundTable(environment);
    const ballotId = await roundTable.openBallot({ closesAt: new Date(Date.now() + 10 * 60_000).toISOString() });
    const act = async (name: string, input: object, fields?: string): Promise<any> => {
      const result = await roundTable.chair.mutate(name, input, fields);
      expect(result.__typename).toMatch(/Success$/);
      return result;
    };
    const { accessCode } = await act("openHallScreen", { roundTableId: roundTable.id }, "accessCode");
    const phone = await environment.visit("demo-delegate-zm", roundTable.path, { width: 360, height: 640 });
    const hall = await environment.visit(accessCode as string, `/hall/${roundTable.id}`);
    const timers = [phone.page.locator(".ballot-time"), hall.page.locator(".hall-stage")].map((part) =>
      part.getByRole("timer"),
    );
    for (const timer of timers) await expectText(timer, /^0\d:/);
    await act("extendBallot", { ballotId, seconds: 300 });
    for (const timer of timers) await expectText(timer, /^1\d:/);
    await act("lockBallot", { ballotId, seconds: 120 });
    for (const timer of timers) await expectText(timer, /^01:/);
    await act("stopCountdown", { ballotId });
    for (const timer of timers) await expectText(timer, /^1\d:/); // The earlier deadline applies again.
    expect(environment.errors).toEqual([]);
  });
});
