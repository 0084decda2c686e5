// Covers: features/delegation/coming-day pages/delegate/coming domain/spoken-entries/ domain/speakers-list/ features/chair/entry-dialog features/breakout/board/priorities-aloud features/straw-poll/answer-aloud pages/facilitator/people/ pages/facilitator/ballot/consensus-aloud pages/facilitator/text/sponsor-aloud pages/facilitator/meeting/use-break pages/delegate/voting/reservation-form parts/round-table/ruling parts/ballot/reservations
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import { createTopic, openBreakout, openRanking } from "../support/breakout.js";
import { startRoundTable } from "../support/joining.js";
import { attendedAt, backdateCheckIns } from "../support/split.js";
import { step } from "../support/step.js";
import { change, read } from "../support/structure.js";
import { chooseAction, filledButton, findAction, named, showStep, showTab, takeStep, undo } from "./chair-page.js";
import {
  describeInBrowser,
  expectAccessible,
  expectCount,
  expectNoSidewaysScroll,
  expectText,
  expectValue,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";
import { isWhollyInSight } from "./in-sight.js";

describeInBrowser("what is said aloud", () => {
  let environment: TestEnvironment;
  beforeAll(async () => void (environment = await openEnvironment()));
  afterAll(() => environment?.close());

  it("lets Peru take part without a device, and tells Kenya's phone what is entered for it", async () => {
    const table = await startRoundTable(environment.server, { chairName: "Ada" });
    const { chair: staff, conferenceId, roundTableId, agendaItemId } = table;
    const kenya = await table.ask("KE");
    await table.admit([kenya], { checkInAt: roundTableId });
    await backdateCheckIns(environment.server, roundTableId);
    const [zambia] = await table.join("ZM");
    const { delegations } = await change(
      staff,
      "addDelegations",
      { conferenceId, delegations: [{ countryCode: "PE" }] },
      "delegations { id }",
    );
    await change(staff, "addDelegate", { delegationId: delegations[0].id, name: "Rosa", function: "HEAD" });
    const { accessCode } = await change(staff, "openHallScreen", { roundTableId }, "accessCode");
    const { page: chair } = await environment.visit(table.accessCode, `/table/${roundTableId}`, {
      width: 1366,
      height: 768,
    });
    const { page: phone } = await environment.visit(kenya.secret, `/table/${roundTableId}`, { width: 360 });
    const { page: hall } = await environment.visit(accessCode, `/hall/${roundTableId}`, { width: 1920, height: 1080 });
    const dialog = chair.getByRole("dialog");
    const press = (name: string | RegExp) => chair.getByRole("button", named(name)).first().click();
    const enter = async (country: string, fill?: () => Promise<unknown>, button = "Enter it") => {
      await dialog.getByLabel("Delegation").fill(country);
      await fill?.();
      await expectAccessible(chair, "an entry");
      await dialog.getByRole("button", { name: button }).click();
      await dialog.waitFor({ state: "hidden" });
    };

    await step("a check-in from home is cleared, and none is asked for before the day", async () => {
      await change(staff, "callAttendance", { roundTableId, entries: [] });
      await expectText(chair.locator("#delegations-title"), /^1 present/);
      const dates = await read(staff, "conference", conferenceId, "startsOn endsOn");
      await change(staff, "changeConference", { conferenceId, startsOn: "2099-04-06", endsOn: "2099-04-07" });
      await expectText(phone.locator(".coming"), /2099[^]*Nothing is asked of you yet[^]*Stolen cars/);
      await expectCount(phone.getByText(/Check in/), 0);
      await expectAccessible(phone, "before the day");
      await change(staff, "changeConference", { conferenceId, ...dates });
      await phone.getByRole("button", named("Check in")).click();
      await takeStep(chair, "Open the meeting");
      await expectText(chair.locator(".last-change"), /The meeting is open/);
    });

    await step("slips in the attendance leave it, by Undo or later", async () => {
      const peru = chair.getByRole("checkbox", { name: "Peru" });
      const expectGone = () => expectValue(() => attendedAt(staff, table), "KE ZM");
      await peru.click();
      await expectText(chair.locator(".last-change"), /Peru is present now/);
      await undo(chair);
      await expectGone();
      await expectText(chair.locator("#delegations-title"), /^2 present/);
      await chooseAction(chair, "Peru", "Add a speaker …");
      await press("Enter it");
      await expectText(chair.locator(".last-change"), /Peru/);
      await undo(chair);
      await expectGone();
      await expectText(chair.locator("#delegations-title"), /^2 present/);
      await peru.click();
      await expectText(chair.locator(".last-change"), /Peru is present now/);
      await chooseAction(chair, "Peru", "Was not here …");
      await press("Correct the attendance");
      await expectGone();
      await expectText(phone.locator(".present-delegations"), /2 of 3/);
    });

    await step("a nameplate gets a place, and a shorter time reaches it on a closed list", async () => {
      await chooseAction(chair, "Kenya", "Add a speaker …");
      await press("Enter it");
      await showTab(chair, "speakers");
      await expectText(chair.locator(".queue"), /Kenya/);
      await undo(chair);
      await expectText(phone.locator(".latest-notice"), /was taken back[^]*A request for the floor/);
      await press("Add a speaker …");
      await enter("pe", () => dialog.getByText("Adding it marks it present").waitFor());
      await chair.getByRole("button", { name: "Open the list" }).waitFor();
      await chair.getByLabel("Speaking time").selectOption("60");
      await press("Change the time");
      await expectText(chair.locator(".last-change"), /also applies to those who wait/);
      await press("Give the floor to Peru");
      await expectText(chair.locator(".speakers"), /1:00[^]*The list is closed/);
      await press("Start the clock");
    });

    await step("a ruling is on all screens, also after a reload", async () => {
      await change(zambia!, "requestFloor", { agendaItemId, kind: "POINT_OF_ORDER" });
      for (const place of [chair.locator(".speakers"), phone.locator("main")])
        await expectText(place, /Peru.? goes on after the point of order/);
      await expectText(hall.locator(".hall-next"), /Peru/);
      await press("Uphold the point of order");
      await dialog.getByRole("textbox").fill("Keep to <b>the item</b>.");
      await press("Give the ruling");
      const ruling = /Zambia.*upheld\s*Keep to <b>the item<\/b>\./;
      for (const page of [chair, phone, hall]) await expectText(page.locator(".ruling, .hall-ruling"), ruling);
      await hall.reload();
      await expectText(hall.locator(".hall-ruling"), ruling);
      await press("End the speech");
    });

    await step("a phone that has the floor can read the ruling, and says that its clock is stopped", async () => {
      await press("Add a speaker …");
      await enter("Kenya");
      await press("Give the floor to Kenya");
      await press("Start the clock");
      await expectText(chair.locator(".on-floor"), /Pause/);
      await change(zambia!, "requestFloor", { agendaItemId, kind: "POINT_OF_ORDER" });
      await press("Uphold the point of order");
      await dialog.getByRole("textbox").fill("Speak slowly.");
      await press("Give the ruling");
      await expectText(phone.locator(".floor-screen"), /Clock stopped[^]*Speak slowly/);
      await expectAccessible(phone, "a ruling beside the clock");
      await press("End the speech");
    });

    const breakoutId = await openBreakout(staff, agendaItemId, { hidesNames: true });
    await step("a break stops the timer, which then goes on", async () => {
      await change(staff, "setBreakoutTimer", { breakoutId, seconds: 1_800 });
      await chair.locator(".board-timer").waitFor();
      await findAction(chair, "Take a break");
      await press("Take a break");
      await expectValue(() => read(staff, "breakout", breakoutId, "timerEndsAt"), { timerEndsAt: null });
      await chair.reload();
      await takeStep(chair, "Resume the meeting");
      await expectText(chair.locator(".board-timer"), /\b(29|30)\b/);
    });

    await step("priorities are entered and taken back, but replace no answer", async () => {
      const [ports] = [await createTopic(staff, breakoutId, "Ports"), await createTopic(staff, breakoutId, "Data")];
      const rankingId = await openRanking(staff, breakoutId, 1);
      await change(zambia!, "namePriorities", { rankingId, topicIds: [ports] });
      await press("Enter priorities said aloud …");
      await dialog.getByLabel("Delegation").fill("Zambia");
      await dialog.getByLabel("Data").check();
      await press("Enter it");
      await expectText(dialog.getByRole("alert"), /answered on its own device/);
      await enter("Kenya");
      await expectCount(phone.locator("main input[type=checkbox]:checked"), 1);
      await expectText(phone.locator(".latest-notice"), /Please check[^]*Your priorities.*Ada/);
      await press("Enter priorities said aloud …");
      await enter("Kenya", undefined, "Take back an earlier entry");
      await expectCount(phone.locator("main input[type=checkbox]:checked"), 0);
      await press("Enter priorities said aloud …");
      await enter("Peru", () => dialog.getByLabel("Data").check());
      await expectText(chair.locator(".ranking-missing"), /^(?!.*Peru).*Kenya/);
      await change(staff, "closeRanking", { rankingId });
      await change(staff, "closeBreakout", { breakoutId });
    });

    await step("a poll is answered, but not while its options are loading", async () => {
      let load!: () => void;
      const loading = new Promise<void>((resolve) => (load = resolve));
      const answers: unknown[] = [];
      await chair.route("**/graphql", async (route) => {
        const { operationName, variables } = route.request().postDataJSON();
        if (operationName === "AloudAnswerStrawPoll") answers.push(variables.input.option);
        if (operationName === "StrawPoll") await loading;
        await route.continue();
      });
      const { strawPoll } = await change(staff, "openStrawPoll", { agendaItemId }, "strawPoll { id }");
      await findAction(chair, "Enter an answer said aloud …");
      await dialog.getByLabel("Delegation").fill("Peru");
      await press("Enter it");
      load();
      await enter("Peru", () => dialog.getByLabel("No", { exact: true }).check());
      expect(answers).toEqual([2]);
      expect(await read(staff, "strawPoll", strawPoll.id, "answers { option enteredBy }")).toEqual({
        answers: [{ option: 2, enteredBy: "Ada" }],
      });
      await change(staff, "closeStrawPoll", { strawPollId: strawPoll.id });
    });

    const propose = async (title: string): Promise<string> =>
      (
        await change(
          zambia!,
          "proposeRecommendation",
          { agendaItemId, title, text: "Urges members to check cars." },
          "recommendation { id }",
        )
      ).recommendation.id;
    const open = async (recommendationId: string, mode: string): Promise<string> =>
      (await staff.mutateAsRead("openBallot", { recommendationId, mode }, "ballot { id }")).ballot.id;

    await step("Peru sponsors, objects and votes", async () => {
      const textId = await propose("Ports");
      await filledButton(chair, /^Discuss/).waitFor();
      await showStep(chair, "Text");
      await chooseAction(chair, "Text", "Add a sponsor …");
      await dialog.getByLabel("Delegation").fill("Peru");
      await change(zambia!, "reviseRecommendation", {
        recommendationId: textId,
        expectedVersion: 1,
        title: "Sea ports",
        text: "Urges members to check no cars.",
      });
      await expectText(dialog, /Sea ports/);
      await press("Enter it");
      await expectText(dialog.getByRole("alert"), /The text has just changed/);
      await enter("Peru");
      await expectText(chair.locator(".text-panel"), /sponsors:.*Peru/);
      await open(textId, "CONSENSUS");
      await press("Enter an objection said aloud …");
      await enter("Peru");
      await expectText(chair.locator(".objections"), /Peru.*typed by .?Ada/);
      await takeStep(chair, "Announce the result");
      await expectText(hall.locator(".hall-name"), "No consensus");
      await expectText(phone.locator(".result-sentence"), /No consensus yet.*Peru/);
      await filledButton(chair, "Change the text …").waitFor();
      const ballotId = await open(textId, "RECORDED");
      await filledButton(chair, /^Close the vote/).waitFor();
      await chooseAction(chair, "Vote", "Record a spoken vote …");
      await dialog.getByRole("combobox").first().selectOption({ label: "Peru" });
      await dialog.getByRole("radio", { name: "No" }).check();
      await press("Record it");
      await dialog.waitFor({ state: "hidden" });
      await press("Add a second person …");
      await dialog.getByLabel("Name").fill("Ben");
      await press("Add the person");
      await dialog.locator("input[dir=ltr]:focus").waitFor();
      await chair.keyboard.press("Enter");
      const link = new URL(await dialog.getByLabel("Link").inputValue());
      await expectAccessible(chair, "the code of a second person");
      await chair.keyboard.press("Escape");
      expect(link.pathname).toBe(`/en/table/${roundTableId}`);
      const { page: second } = await environment.visit(link.hash.replace("#code=", ""), `/table/${roundTableId}`, {
        width: 360,
        height: 640,
      });
      const confirm = second.getByRole("button", { name: "I heard the same" });
      await expectValue(() => isWhollyInSight(confirm), true);
      await confirm.click();
      await confirm.waitFor({ state: "hidden" });
      await table.decide(ballotId);
      expect(await read(staff, "ballot", ballotId, "tally { against }")).toEqual({ tally: { against: 1 } });
      await second.goto(new URL(`/en/ballot/${ballotId}`, second.url()).href);
      await expectText(second.locator(".result-sheet"), /No \(1\)\s+.?Peru.? \(said aloud, entered by staff\)/);
    });

    await step("reservations stand below the decision", async () => {
      const ballotId = await open(await propose("Borders"), "CONSENSUS");
      await filledButton(chair, /^No objection/).waitFor();
      await change(staff, "closeBallot", { ballotId });
      await press("Enter a reservation …");
      await enter("Peru", () => dialog.getByLabel("Words of the reservation").fill("From 2030."));
      await takeStep(chair, "Announce the result");
      await phone.getByRole("button", { name: "Make a reservation" }).click();
      await phone.getByLabel("Words of the reservation").fill("Not for river ports.");
      await expectAccessible(phone, "a reservation");
      await expectNoSidewaysScroll(phone, "a reservation");
      await phone.getByRole("button", { name: "Record the reservation" }).click();
      await expectText(hall.locator(".hall-reservations"), /Peru.*Kenya/);
      await expectCount(hall.locator(".hall-ruling"), 0);
      const both = /Peru.*Ada[^]*From 2030\.[^]*Kenya[^]*Not for river ports\./;
      for (const page of [chair, phone]) await expectText(page.locator(".result"), both);
      await phone.getByRole("link", { name: "Result sheet" }).click();
      await expectText(phone.locator(".result-sheet"), both);
    });
  }, 240_000);
});
