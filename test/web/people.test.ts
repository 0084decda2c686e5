// Covers: domain/joining/ domain/identity/starter features/joining/ pages/facilitator/people/ pages/facilitator/meeting/rename
// Covers: pages/join/ pages/sign-in/ pages/start/ parts/frame/started-meetings parts/frame/use-sign-out api/session
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Browser, Locator, Page } from "playwright-core";
import { Client } from "../support/client.js";
import { newSecret } from "../support/joining.js";
import { endMeetings, runForMeeting } from "../support/meeting.js";
import { declare, presentAt } from "../support/split.js";
import { step } from "../support/step.js";
import { change, outcomeOf, read } from "../support/structure.js";
import { chooseAction, named, takeStep } from "./chair-page.js";
import { choose, send, waitForRecordedVote } from "./delegate-round-table.js";
import {
  describeInBrowser,
  expectAccessible,
  expectCount,
  expectNoSidewaysScroll,
  expectText,
  launchBrowser,
} from "./environment.js";
import { Room } from "./four-steps/room.js";

const PHONE = { width: 360, height: 740 };

const press = (within: Page | Locator, name: string): Promise<void> => within.getByRole("button", named(name)).click();
const header = (page: Page): Locator => page.locator("header.strip");

async function inspect(page: Page, where: string): Promise<void> {
  await expectAccessible(page, where);
  await expectNoSidewaysScroll(page, where);
}

async function newTab(page: Page, url = page.url()): Promise<Page> {
  const tab = await page.context().newPage();
  await tab.goto(url);
  return tab;
}

describeInBrowser("people are remembered, from an empty meeting", () => {
  let browser: Browser;
  beforeAll(async () => void (browser = await launchBrowser()));
  afterAll(async () => {
    await browser?.close();
    await endMeetings();
  });

  it.each(["en", "ar"] as const)(
    "mends each mishap in at most three clicks, and the records are right (%s)",
    async (language) => {
      const room = new Room(browser, { language, viewport: { width: 1366, height: 768 }, isByKeyboard: false });
      const { t } = room;
      const nameOf = (code: string): string => new Intl.DisplayNames(language, { type: "region" }).of(code)!;
      let chair = await room.start();
      const staff = new Client(room.meeting.url);
      const address = (path: string): string => new URL(path, room.meeting.link).href;
      const act = (subject: string, action: string): Promise<void> =>
        chooseAction(chair, new RegExp(subject), t(`action.${action}`));
      const expectClicks = async (count: number): Promise<void> => {
        expect(await chair.evaluate("counts.clicks")).toBe(count);
        await chair.evaluate("counts.clicks = 0");
      };
      const continueAs = t("join.continueAs", { name: "Ada Banda" });
      let [roundTableId, conferenceId, starterSecret, joinPath, ballotId] = ["", "", "", "", ""];
      const ask = async (choice: string, name: string, organisation?: string): Promise<Page> => {
        const phone = await room.open(address(joinPath), PHONE);
        await phone.locator("main select").selectOption(choice);
        if (organisation) await phone.getByLabel(t("join.organisation")).fill(organisation);
        await phone.locator("input[autocomplete=name]").fill(name);
        if (organisation) await inspect(phone, "the form of an organisation");
        await phone.keyboard.press("Enter");
        return phone;
      };
      let hall!: Page;

      await step("a meeting starts with a typo and a wrong country", async () => {
        await chair.getByLabel(t("start.name")).first().fill("Stolen cras");
        await chair.getByLabel(t("start.chairName")).fill("Ada Banda");
        await press(chair, t("start.send"));
        for (const country of ["KE", "GM", "AT", "JP"]) await room.join(country);
        [hall] = await Promise.all([chair.context().waitForEvent("page"), press(chair, t("joining.hall"))]);
        await expectText(hall.locator("main"), "Stolen cras");
        await takeStep(chair, t("joining.admit", { count: 4 }));
        await takeStep(chair, t("action.openMeeting"));
        await chair.locator(".new-question").waitFor();
        starterSecret = await chair.evaluate<string>(`localStorage.getItem("rotunda.started")`);
        const { data } = await staff.send(
          `{ startedMeetings(secret: "${starterSecret}") { conferenceId roundTableId } }`,
        );
        ({ conferenceId, roundTableId } = data.startedMeetings[0]);
        const input = { accessCode: starterSecret, startedConferenceId: conferenceId };
        staff.token = (await change(staff, "signIn", input, "accessToken")).accessToken;
        joinPath = (await read(staff, "conference", conferenceId, "joining { path }")).joining.path;
      });
      const [kenya, zambia, australia, japan] = room.phones as [Page, Page, Page, Page];

      await step("a closed tab: one click", async () => {
        await chair.close();
        chair = await newTab(hall, address("/"));
        await chair.getByRole("button", named(continueAs)).waitFor();
        expect(await chair.evaluate(`sessionStorage.getItem("rotunda.tokens")`)).toBeNull();
        await inspect(chair, "continuing");
        await press(chair, continueAs);
        await chair.locator(".new-question").waitFor();
        await expectClicks(1);
      });

      await step("a typo in the title: three clicks", async () => {
        await act(t("menu.meeting"), "renameMeeting");
        await chair.locator("dialog input:focus").fill("Stolen cars");
        await inspect(chair, "renaming");
        await press(chair, t("structure.save"));
        for (const page of [chair, kenya, hall]) await expectText(page.locator("body"), /^(?![^]*cras)[^]*Stolen cars/);
        await expectClicks(3);
      });

      await step("a hall screen that has lost its sign-in is not offered the chair's, at any address", async () => {
        await hall.evaluate(`sessionStorage.removeItem("rotunda.tokens")`);
        const second = await newTab(hall);
        await hall.goto(address("/"));
        for (const screen of [hall, second]) {
          // The form is the next step only once it is known that nothing else is offered.
          await screen.locator("form.code-form .is-main").waitFor();
          await expectCount(screen.locator(".started-meeting"), 0);
          await screen.close();
        }
      });

      const findCountry = async (wrong: string, typed: string): Promise<void> => {
        await act(nameOf(wrong), "changeCountry");
        await chair.locator("dialog input:focus").fill(typed);
        await chair.locator(".country-matches button").first().waitFor();
        await inspect(chair, "changing a country");
      };
      await step("a wrong country: three clicks, and the phone follows", async () => {
        await findCountry("GM", nameOf("ZM").slice(0, 3));
        await press(chair, t("mend.changeTo", { country: nameOf("ZM") }));
        await expectText(header(zambia), nameOf("ZM"));
        await expectClicks(3);
      });

      await step("a country without a phone: three clicks", async () => {
        await act(t("panel.people"), "addWithoutDevice");
        await chair.locator("dialog input:focus").fill("Awa Exemple");
        await chair.keyboard.press("Tab");
        await chair.keyboard.type("seneg");
        await inspect(chair, "a country without a phone");
        await press(chair, t("mend.add", { country: nameOf("SN") }));
        await expectText(chair.locator(".seat:has(:checked)", { hasText: nameOf("SN") }), "Awa Exemple");
        await expectClicks(3);
      });

      await step("a translator and an organisation: one click each", async () => {
        const [translator, observer] = [
          await ask("translator", "Tala"),
          await ask("organisation", "Olu", "Ports Union"),
        ];
        await expectCount(chair.locator(".waiting-question"), 2);
        await inspect(chair, "people without a country");
        await press(chair, t("joining.admitAs.translator"));
        await translator.locator(`a[href$="/desk/${roundTableId}"]`).waitFor();
        await press(chair, t("joining.admitAs.observer"));
        await expectText(observer.locator("main.hall"), "Stolen cars");
        await observer.getByRole("link", named(t("page.toLobby"))).click();
        await expectText(header(observer), "Olu");
        await expectClicks(2);
        for (const page of [translator, observer]) await page.close();
      });

      const agendaItemId: string = (await read(staff, "roundTable", roundTableId, "agendaItems { id }")).agendaItems[0]
        .id;
      await step(
        "during a split, a phone follows its new country to another region, and a head gets a first phone",
        async () => {
          await change(staff, "splitByRegion", { agendaItemId });
          await japan.waitForURL((url) => !url.pathname.includes(roundTableId));
          await press(chair, `${t("panel.people")} …`);
          await inspect(chair, "the people during a split");
          await findCountry("AT", nameOf("AU"));
          await chair.keyboard.press("Enter");
          await australia.waitForURL(japan.url());
          await expectText(header(australia), nameOf("AU"));
          await expectClicks(3);
          const phone = await ask("SN", "A. Exemple");
          await press(chair, `${t("joining.waiting", { count: 1 })} …`);
          await chair.locator(".waiting-question").waitFor();
          await inspect(chair, "another spelling");
          await press(chair, t("joining.newPhoneOf", { name: "Awa Exemple" }));
          await phone.waitForURL(kenya.url());
          await chair.keyboard.press("Escape");
          await expectClicks(2);
          await change(staff, "returnToPlenary", { agendaItemId });
          for (const page of [phone, australia]) await page.close();
        },
      );

      const openVote = async (title: string): Promise<void> => {
        const text = { agendaItemId, title, text: "Urges members to check cars.", isChairsText: true };
        const { recommendation } = await change(staff, "proposeRecommendation", text, "recommendation { id }");
        const terms = { recommendationId: recommendation.id, mode: "RECORDED", majority: "SIMPLE" };
        ballotId = (await change(staff, "openBallot", terms, "ballot { id }")).ballot.id;
      };
      await step("a new phone during a vote: one click, and the old one is told why", async () => {
        await openVote("Ports");
        const phone = await ask("KE", "delegate of ke");
        const question = chair.locator(".waiting-question");
        await expectText(question, await phone.locator(".join-number").innerText());
        await expectText(question.getByRole("button").first(), t("joining.samePerson"));
        await expectCount(chair.getByRole("button", named(t("joining.admit", { count: 1 }))), 0);
        await expectText(header(kenya), nameOf("KE"));
        await inspect(chair, "the same name");
        await press(question, t("joining.samePerson"));
        await expectText(kenya.locator("main [role=alert]"), t("signedOut.NEW_DEVICE"));
        await inspect(kenya, "the old phone");
        for (const page of [phone, zambia]) {
          await choose(page, "FOR");
          await send(page);
          await waitForRecordedVote(page, "FOR");
        }
        await expectClicks(1);
      });

      await step("a phone that was flat meanwhile is told why too", async () => {
        await japan.close();
        const phone = await ask("JP", "Delegate of JP");
        await press(chair, t("joining.samePerson"));
        await expectText(header(phone), nameOf("JP"));
        await expectText((await newTab(japan)).locator("main [role=alert]"), t("signedOut.NEW_DEVICE"));
        await expectClicks(1);
        await declare(staff, ballotId);
      });

      await step("attendance, record and trail are right", async () => {
        expect(await presentAt(staff, { roundTableId })).toBe("AU JP KE SN ZM org");
        const fields = `title conference { title } summaryRecord { sections { sentences { text } } }
        attendanceRecord { seats { delegation { country { name } delegates { function } } } }`;
        const records = JSON.stringify(await read(staff, "roundTable", roundTableId, fields));
        expect(records).toContain("5 of 5 member delegations attended");
        expect(records).not.toMatch(/Gambia|Austria|cras|ADVISER|ALTERNATE/);
        expect(await runForMeeting(room.meeting.dataDir, ["audit", "verify"])).toMatchObject({ code: 0 });
      });

      await step("a country that is left with an adviser gets a head: one click", async () => {
        const head = { conferenceId, countryCode: "NE", name: "Wrong" };
        const { delegate } = await change(
          staff,
          "admitWithoutDevice",
          head,
          "delegate { participation { id } delegation { id } }",
        );
        await change(staff, "addDelegate", { delegationId: delegate.delegation.id, name: "Issa", function: "ADVISER" });
        await change(staff, "changeCountry", { participationId: delegate.participation.id, countryCode: "NG" });
        await chair.locator(".seat-headless").scrollIntoViewIfNeeded();
        await inspect(chair, "a country without a head");
        await press(chair, t("mend.makeHead", { name: "Issa" }));
        await expectCount(chair.locator(".seat-headless"), 0);
        await expectClicks(1);
      });

      await step("an adviser with a misspelt name is made head, and the phone can vote without a reload", async () => {
        const phone = await ask("ZM", "Mutlae");
        await press(chair, t("joining.admitAs.ADVISER"));
        await expectText(header(phone), nameOf("ZM"));
        const edit = async (person: string, fill: (dialog: Locator) => Promise<unknown>): Promise<void> => {
          await act(nameOf("ZM"), "changePerson");
          const dialog = chair.getByRole("dialog");
          await dialog.getByRole("combobox").first().selectOption({ label: person });
          await fill(dialog);
          await inspect(chair, "a name or function");
          await press(dialog, t("structure.save"));
          await dialog.waitFor({ state: "hidden" });
        };
        await edit("Mutlae", (dialog) => dialog.getByRole("combobox").last().selectOption("HEAD"));
        await openVote("Rivers");
        await choose(phone, "AGAINST");
        await send(phone);
        await waitForRecordedVote(phone, "AGAINST");
        await declare(staff, ballotId);
        // Afterwards, because a new name makes the phone load its page again.
        await edit("Mutlae", (dialog) => dialog.getByRole("textbox").fill("Mutale"));
        await expectText(chair.locator(".seat", { hasText: nameOf("ZM") }), "Mutale");
        await phone.close();
        await chair.evaluate("counts.clicks = 0");
      });

      await step("a delegation that has gone home is removed, after a question", async () => {
        await act(nameOf("SN"), "removeDelegation");
        await press(chair, t("mend.remove", { name: nameOf("SN") }));
        await expectCount(chair.locator(".seat", { hasText: nameOf("SN") }), 0);
        await expectClicks(3);
      });

      await step(
        "the next meeting needs the chair and the secret, although everybody here has the laptop's address",
        async () => {
          for (const [client, secret] of [
            [staff, null],
            [staff, newSecret()],
            [room.delegates[1]!, starterSecret],
          ] as const)
            expect(await outcomeOf(client, "startRoundTable", { title: "Next", starterSecret: secret })).toBe(
              "ADMINISTRATOR_ONLY",
            );
          expect(
            (await staff.send(`{ readCountryList(text: "Kenya") { isClear } }`)).data.readCountryList,
          ).toHaveLength(1);
        },
      );

      await step("the next meeting: three clicks, and a phone knows its name and country", async () => {
        await act(t("menu.meeting"), "newMeeting");
        await chair.locator("main input:focus").fill("Forged papers");
        await inspect(chair, "the next meeting");
        await press(chair, t("start.send"));
        await expectText(header(chair), "Forged papers");
        await expectClicks(3);
        await zambia.goto(
          address(`/join/${(await chair.locator(".joining-code").first().innerText()).replace(" ", "")}`),
        );
        await zambia.locator("option[value=ZM]:checked").waitFor({ state: "attached" });
        await press(zambia, t("join.ask"));
        await takeStep(chair, t("joining.admit", { count: 1 }));
        await expectText(header(zambia), "Forged papers");
      });

      await step("signing out warns, and ends continuing, also in a tab that has offered it", async () => {
        const tab = await newTab(chair);
        await expectCount(tab.locator(".started-meeting"), 2);
        for (const [page, kind] of [
          [zambia, "admission"],
          [chair, "starter"],
        ] as const) {
          for (const answer of ["signOut.stay", "page.signOut"]) {
            await header(page).locator(".menu > summary").last().click();
            await press(page, t("page.signOut"));
            await expectText(page.getByRole("dialog"), t(`signOut.${kind}`));
            await inspect(page, `signing out (${kind})`);
            await press(page.getByRole("dialog"), t(answer));
          }
          await page.locator("form.code-form").waitFor();
        }
        await expectText(chair.locator("main"), "--new-link");
        await press(tab.getByRole("group", { name: "Forged papers" }), continueAs);
        await expectText(tab.locator("main [role=alert]"), t("signIn.notRemembered"));
        expect(
          (await staff.send(`{ startedMeetings(secret: "${starterSecret}") { title } }`)).data.startedMeetings,
        ).toEqual([]);
      });
      expect(room.errors).toEqual([]);
    },
    420_000,
  );
});
