// Covers: features/delegation/ pages/delegate/
import { afterAll, afterEach, beforeAll, expect, it } from "@jest/globals";
import { optionsOf } from "../support/secret-ballots.js";
import {
  choose,
  openDelegateRoundTable,
  waitForRecordedVote,
  type DelegateRoundTable,
  send,
  voteOf,
} from "./delegate-round-table.js";
import {
  type BrowserSession,
  describeInBrowser,
  eventually,
  expectCount,
  expectText,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";

const PHONE = { width: 360, height: 640 };

describeInBrowser("the delegate page: secret ballots, consensus and roll-call votes", () => {
  let environment: TestEnvironment;
  let roundTable: DelegateRoundTable;
  let zambia: BrowserSession;
  let kenya: BrowserSession;
  let ballotId: string | null = null;
  beforeAll(async () => {
    environment = await openEnvironment();
    roundTable = await openDelegateRoundTable(environment);
    zambia = await environment.visit("demo-delegate-zm", roundTable.path, PHONE);
    kenya = await environment.visit("demo-delegate-ke", roundTable.path, PHONE);
    for (const { page } of [zambia, kenya]) await page.getByText("As soon as a vote opens, it appears here.").waitFor();
  });
  afterAll(() => environment?.close());
  afterEach(async () => {
    if (ballotId) await roundTable.cancelBallot(ballotId).catch(() => undefined);
    ballotId = null;
  });
  const openBallot = async (terms: object): Promise<string> => (ballotId = await roundTable.openBallot(terms));

  it("explains before a secret vote what will be published, and stores the choice nowhere", async () => {
    const { page } = zambia;
    const id = await openBallot({ mode: "SECRET" });
    await page.locator(".disclosed summary").click();
    await page.getByText("Nobody can find out how your delegation voted", { exact: false }).waitFor();
    await page.getByText(/The counts are announced from \d+ votes? on/).waitFor();
    const options = await optionsOf(await environment.client("demo-delegate-zm"), id);
    const lines: string[] = [];
    page.on("console", (message) => lines.push(message.text()));
    const bodies: string[] = [];
    page.on("request", (request) => bodies.push(request.postData() ?? ""));
    await choose(page, "AGAINST");
    await send(page);
    await page.locator(".recorded").filter({ hasText: "Recorded: your vote is in the ballot box" }).waitFor();
    const sent = bodies.filter((body) => body.includes("castSecretVote"));
    expect(sent.length).toBe(1);
    expect(sent[0]).toContain(options.AGAINST);
    expect(sent[0]).not.toContain("AGAINST");
    // The choice is not in the page, in storage, in the URL or in the console.
    const html = await page.content();
    const stored = (await page.evaluate(
      "JSON.stringify([{...localStorage}, {...sessionStorage}, document.cookie, location.href])",
    )) as string;
    for (const secret of Object.values(options)) {
      expect(html).not.toContain(secret);
      expect(stored).not.toContain(secret);
      expect(lines.join()).not.toContain(secret);
      expect(kenya.frames.join()).not.toContain(secret);
    }
    await expectCount(page.locator(".choice, .recorded[data-mark=AGAINST]"), 0);
    expect(stored).not.toMatch(/AGAINST|Recorded/);
    expect(await page.locator("#say-now").textContent()).not.toMatch(/\bNO\b/);
    await page.locator(".receipt summary").click();
    const receipt = await page.locator(".receipt code").innerText();
    expect(receipt.split(".").length).toBe(3);
    await page.reload();
    await page.locator(".recorded").filter({ hasText: "Recorded: your vote is in the ballot box" }).waitFor();
    await page.locator(".receipt summary").click();
    expect(await page.locator(".receipt code").innerText()).toBe(receipt);
  });

  it("says that the delegation has already voted when a colleague was faster", async () => {
    const id = await openBallot({ mode: "SECRET" });
    const { page } = kenya;
    await page.locator(".choice").first().waitFor();
    await choose(page, "FOR");
    const colleague = await environment.client("demo-alternate-ke");
    const options = await optionsOf(colleague, id);
    expect((await colleague.mutate("checkIn", { roundTableId: roundTable.id })).__typename).toBe("CheckInSuccess");
    const answer = await colleague.mutate("castSecretVote", { ballotId: id, optionId: options.ABSTAIN });
    expect(answer.__typename).toBe("CastSecretVoteSuccess");
    await send(page);
    await page.locator("[data-press=refused]").waitFor();
    await expectText(page.locator("[data-press=refused]"), "Your delegation has already voted");
    await page.locator(".recorded").filter({ hasText: "Recorded: your vote is in the ballot box" }).waitFor();
  });

  it("lets a delegation vote in a roll-call vote when it is called", async () => {
    const { page } = zambia;
    const { data } = await roundTable.chair.send(
      "query S($id: ID!) { roundTable(id: $id) { seats { delegation { id country { code } } } } }",
      { id: roundTable.id },
    );
    const first = data.roundTable.seats.find(({ delegation }: any) => delegation.country.code === "ZM").delegation.id;
    const id = await openBallot({ mode: "ROLL_CALL", firstCalledId: first });
    await page.getByText("you vote when your delegation is called", { exact: false }).waitFor();
    await expectCount(page.locator(".choice"), 0);
    const called = await roundTable.chair.mutate("callNextDelegation", { ballotId: id, lastCall: 0 });
    expect(called.__typename).toBe("CallNextDelegationSuccess");
    await page.getByText("You are being called. Vote now.").waitFor();
    await choose(page, "ABSTAIN");
    await send(page);
    await waitForRecordedVote(page, "ABSTAIN");
    expect(await voteOf(roundTable, id)).toBe("ABSTAIN");
    await expectCount(kenya.page.locator(".choice"), 0);
  });

  it("lets a delegation vote that was absent when a roll-call vote reached it, once it is called again", async () => {
    const { page } = kenya;
    const { data } = await roundTable.chair.send(
      "query S($id: ID!) { roundTable(id: $id) { seats { delegation { id country { code } } } } }",
      { id: roundTable.id },
    );
    const first = data.roundTable.seats.find(({ delegation }: any) => delegation.country.code === "KE").delegation.id;
    const delegates = await Promise.all(
      ["demo-delegate-ke", "demo-alternate-ke"].map((code) => environment.client(code)),
    );
    for (const delegate of delegates) await delegate.mutate("checkOut", { roundTableId: roundTable.id });
    const id = await openBallot({ mode: "ROLL_CALL", firstCalledId: first });
    await page.locator(".ballot").filter({ hasText: "Your delegation is not checked in." }).waitFor();
    await roundTable.chair.mutate("callNextDelegation", { ballotId: id, lastCall: 0 });
    await page.getByRole("button", { name: "Check in", exact: true }).click();
    await page.getByText("you vote when your delegation is called", { exact: false }).waitFor();
    await roundTable.chair.mutate("callNextDelegation", { ballotId: id, lastCall: 1, delegationId: first });
    await page.getByText("You are being called. Vote now.").waitFor();
  });

  it("says that voting rights are suspended, before and during a ballot", async () => {
    const { page } = zambia;
    const { data } = await roundTable.chair.send(
      "query S($id: ID!) { roundTable(id: $id) { seats { delegation { id country { code } } } } }",
      { id: roundTable.id },
    );
    const { delegation } = data.roundTable.seats.find((seat: any) => seat.delegation.country.code === "ZM");
    const office = await environment.client("demo-secretariat");
    const suspended = { delegationId: delegation.id, reason: "Contributions unpaid." };
    expect((await office.mutate("suspendVotingRights", suspended)).__typename).toBe("SuspendVotingRightsSuccess");
    const words = page.getByText("The voting rights of your delegation are suspended.", { exact: false });
    await words.first().waitFor();
    await openBallot({});
    await kenya.page.locator(".choice").first().waitFor();
    await page.locator(".ballot").filter({ hasText: "are suspended" }).waitFor();
    await expectCount(page.locator(".choice"), 0);
    const restored = { delegationId: delegation.id, reason: "Paid." };
    expect((await office.mutate("restoreVotingRights", restored)).__typename).toBe("RestoreVotingRightsSuccess");
    await eventually("the warning has disappeared", async () => (await words.count()) === 0);
    // The list of eligible delegations was fixed when this ballot opened.
    await page.getByText("Your delegation is not on the list of this vote", { exact: false }).waitFor();
  });

  it("asks for confirmation before it sends an objection to a consensus", async () => {
    const id = await openBallot({ mode: "CONSENSUS", majority: "CONSENSUS" });
    const { page } = kenya;
    await page.getByRole("button", { name: "I object" }).click();
    expect((await roundTable.ballot(id)).state).toBe("OPEN");
    await page.locator("textarea").fill("Paragraph 2 goes too far.");
    await page.getByRole("button", { name: "Object now" }).click();
    await page.getByText("Recorded: your delegation objects").waitFor();
    const { data } = await roundTable.chair.send("query O($id: ID!) { ballot(id: $id) { objections { reason } } }", {
      id,
    });
    expect(data.ballot.objections).toEqual([{ reason: "Paragraph 2 goes too far." }]);
    ballotId = null;
  });
});
