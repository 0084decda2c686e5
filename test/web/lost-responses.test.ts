// Covers: api/send-with-key.ts parts/forms/action.ts domain/repeating/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import { AFRICAN_COUNTRIES, DemoRoundTable } from "./demo-round-table.js";
import { describeInBrowser, openEnvironment, type TestEnvironment } from "./environment.js";

describeInBrowser("a second click after a lost response", () => {
  let environment: TestEnvironment;
  let roundTable: DemoRoundTable;
  beforeAll(async () => {
    environment = await openEnvironment();
    roundTable = await DemoRoundTable.open(environment);
    await roundTable.checkIn(AFRICAN_COUNTRIES.slice(0, 30));
  });
  afterAll(() => environment?.close());

  it.each([
    ["demo-facilitator-africa", "Open the meeting", "openRoundTable"],
    ["demo-delegate-zm", "Check in", "checkIn"],
  ])("of %s on '%s' has the same key and succeeds", async (accessCode, name, mutation) => {
    const { page, context } = await environment.visit(accessCode, `/table/${roundTable.id}`);
    const sent: object[] = [];
    let executeFirst: () => Promise<unknown>;
    await page.route("**/graphql", async (route) => {
      const request = route.request();
      if (!request.postData()?.includes(`${mutation}(`)) return route.continue();
      // The first request arrives just before the second. Otherwise its event would take the button away.
      if (sent.push(request.postDataJSON().variables.input) > 1) return executeFirst().then(() => route.continue());
      executeFirst = () => context.request.fetch(request, { failOnStatusCode: true });
      return route.abort();
    });
    const button = page.getByRole("button", { name, exact: true });
    await button.click();
    await page.getByText("No answer from the server.").waitFor();
    const answered = page.waitForResponse((response) => !!response.request().postData()?.includes(`${mutation}(`));
    await button.click();
    expect((await (await answered).json()).data[mutation]).not.toHaveProperty("code");
    expect(sent).toEqual([{ roundTableId: roundTable.id, idempotencyKey: expect.any(String) }, sent[0]]);
    await context.close();
  });
});
