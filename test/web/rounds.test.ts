// Covers: domain/ballot/ features/chair/ pages/facilitator/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import { buildConference } from "../support/conference.js";
import { openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { rulesWith } from "../support/rules.js";
import { openSettings, showStep, takeStep } from "./chair-page.js";
import { describeInBrowser, expectText, expectTexts, openEnvironment, type TestEnvironment } from "./environment.js";

const MAJORITY = { name: "THREE_FIFTHS", numerator: 3, denominator: 5, base: "CAST", strict: false, citation: "12" };

describeInBrowser("the facilitator page with rules of its own", () => {
  let environment: TestEnvironment;
  let roundTable: OpenRoundTable;
  let chairCode: string;
  beforeAll(async () => {
    environment = await openEnvironment();
    const rules = rulesWith({
      code: "ROUNDS",
      majorities: [MAJORITY],
      rounds: { maximum: 2, after: ["TIE"] },
    }) as any;
    rules.bodies.REGIONAL.majorities.push(MAJORITY.name);
    const conference = await buildConference(environment.server, { rules });
    chairCode = conference.codes.get("facilitator-africa")!;
    roundTable = await openRoundTable(conference);
  });
  afterAll(() => environment?.close());

  const vote = async (ballotId: string, votes: readonly string[]): Promise<void> => {
    const heads = [...roundTable.heads.values()];
    for (const [index, choice] of votes.entries()) await heads[index]!.execute("CastVote", { ballotId, choice });
  };
  const lastBallot = async (): Promise<string> => {
    const query = "query($id: ID!) { recommendation(id: $id) { ballots { id } } }";
    const { data } = await roundTable.chair.send(query, { id: roundTable.recommendationId });
    return data.recommendation.ballots.at(-1).id as string;
  };

  it("offers the majorities that the rules define, and another round after a tie", async () => {
    const { page, context } = await environment.visit(chairCode, `/table/${roundTable.id}`, { width: 1440 });
    await showStep(page, "Vote");
    const settings = await openSettings(page);
    const majority = page.getByRole("combobox", { name: "Majority required" });
    await majority.selectOption({ label: "At least 3/5 of those voting yes or no" });
    await expectText(settings, "To adopt: At least 3/5 of those voting yes or no.");
    await takeStep(page, "Vote on the text");
    await page.locator(".timing .countdown").waitFor();

    const first = await lastBallot();
    await vote(first, ["FOR", "FOR", "AGAINST", "AGAINST"]);
    await roundTable.chair.mutate("closeBallot", { ballotId: first });
    await page.getByText("3 votes in favour were needed. Rule: At least 3/5 of those voting yes or no.").waitFor();
    await page.getByRole("button", { name: "Announce the result" }).click();

    await takeStep(page, "Vote again …");
    const dialog = page.getByRole("dialog");
    await dialog.getByRole("button", { name: "Decide in another way …" }).click();
    await expectText(dialog, "Round 2: another vote on the same question, with the same majority.");
    await expectTexts(majority.locator("option"), ["At least 3/5 of those voting yes or no"]);
    await dialog.getByRole("button", { name: "Open the vote", exact: true }).click();
    await page.locator(".timing .countdown").waitFor();

    const second = await lastBallot();
    expect(second).not.toBe(first);
    await vote(second, ["FOR", "FOR", "FOR", "AGAINST"]);
    await roundTable.chair.mutate("closeBallot", { ballotId: second });
    await page.getByText("is adopted by 3 votes to 1").waitFor();
    expect(environment.errors).toEqual([]);
    await context.close();
  });
});
