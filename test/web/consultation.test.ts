// Covers: extensions/consultation/ domain/conference/checks/consultation
// Covers: features/consultation/ pages/consultation/ pages/secretariat/consultation/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Page } from "playwright-core";
import { step } from "../support/step.js";
import { DemoProgramme } from "./demo-programme.js";
import {
  describeInBrowser,
  expectAccessible,
  expectNoSidewaysScroll,
  expectValue,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";

describeInBrowser("the consultation page", () => {
  let environment: TestEnvironment;
  let path: string;
  beforeAll(async () => {
    environment = await openEnvironment();
    path = (await DemoProgramme.open(environment)).path.replace("programme", "consultation");
  });
  afterAll(() => environment?.close());

  const press = (page: Page, name: string): Promise<void> => page.getByRole("button", { name, exact: true }).click();
  /** Presses a button that asks first, and confirms. */
  const confirm = async (page: Page, name: string): Promise<void> => {
    await press(page, `${name} …`);
    await press(page, name);
  };

  it("takes the expectations of a bureau from the first question to the published themes", async () => {
    const { page: desk } = await environment.visit("demo-secretariat", path);

    await step("the secretariat prepares and opens a consultation", async () => {
      await press(desk, "Prepare a consultation");
      await desk.getByLabel("Title in English").fill("The next conference");
      await desk.getByLabel("Closes on").fill("2099-12-31");
      await desk.getByLabel("Question 1 in English").fill("What do you expect?");
      await press(desk, "Add a question");
      await desk.getByLabel("Question 2 in English").fill("What matters most?");
      await desk.getByLabel("How bureaus answer").last().selectOption("RANK");
      await desk.getByLabel("Options in English, one per line").fill("Speed\nTrust");
      await expectAccessible(desk, "the form of the secretariat");
      await press(desk, "Save the consultation");
      await press(desk, "Change the questions");
      await expectValue(() => desk.getByLabel("Options in English, one per line").inputValue(), "Speed\nTrust");
      await press(desk, "Back");
      await confirm(desk, "Open the consultation");
      await desk.getByText("The bureaus are answering.", { exact: false }).waitFor();
      await press(desk, "Give more time");
      await press(desk, "Give more time");
      await desk.getByText("Choose a later time than before.", { exact: false }).waitFor();
      await desk.getByLabel("Closes on").fill("2100-12-31");
      await press(desk, "Give more time");
      await desk.getByText("31 Dec 2100", { exact: false }).waitFor();
    });

    const { page: phone } = await environment.visit("demo-delegate-zm", "/", { width: 360 });
    const { page: laptop } = await environment.visit("demo-alternate-zm", path);
    const textOn = (page: Page) => page.getByRole("textbox", { name: "What do you expect?" });

    await step("two colleagues write the same answer, and no word is lost", async () => {
      await phone.getByRole("link", { name: "Consultation" }).click();
      await textOn(phone).fill("Training for officers.");
      await textOn(laptop).fill("Better databases.");
      await press(laptop, "Save this answer 1");
      await laptop.getByText("Saved", { exact: true }).waitFor();
      await press(phone, "Save this answer 1");
      const notice = phone.getByRole("alert").filter({ hasText: "A colleague has changed this answer" });
      await notice.getByText("Better databases.").waitFor();
      await expectValue(() => textOn(phone).inputValue(), "Training for officers.");
      await expectAccessible(phone, "the notice about a colleague");
      await expectNoSidewaysScroll(phone, "the phone");
      await textOn(phone).fill("Better databases. Training for officers.");
      await press(phone, "Continue with my version");
      await press(phone, "Save this answer 1");
      await phone.getByText("Saved", { exact: true }).waitFor();
    });

    await step("the head submits the answer", async () => {
      await press(phone, "Trust");
      await press(phone, "Submit the answer");
      await phone.getByText("Save or undo your changes first.").waitFor();
      await press(phone, "Save this answer 2");
      await phone.getByText("Not saved", { exact: false }).waitFor({ state: "detached" });
      await textOn(laptop).fill("A late idea.");
      await press(phone, "Submit the answer");
      await phone.getByRole("button", { name: "Change the answer" }).waitFor();
      await laptop.reload();
      await laptop.getByText("You had not saved these words", { exact: false }).waitFor();
      await laptop.getByText("A late idea.").waitFor();
      await press(laptop, "Delete these words");
      await laptop.getByText("A late idea.").waitFor({ state: "detached" });
    });

    await step("the head changes the answer without submitting it again", async () => {
      await press(phone, "Change the answer");
      await phone.getByText("still counts", { exact: false }).waitFor();
      await textOn(phone).fill("Second thoughts.");
      await press(phone, "Save this answer 1");
      await phone.getByText("Not saved", { exact: false }).waitFor({ state: "detached" });
    });

    await step("the secretariat reads it after the close and files a theme", async () => {
      await confirm(desk, "Close the consultation");
      await press(desk, "Add a theme");
      await desk.getByLabel("Title in English").fill("Training");
      await desk.getByText("Zambia").click();
      await desk.getByText("Better databases. Training for officers.").waitFor();
      await desk.getByText("1. Trust").waitFor();
      await desk.getByLabel("Training", { exact: true }).check();
      await desk.getByText("How many bureaus put each option first").waitFor();
      await expectAccessible(desk, "the answers");
      await laptop.reload();
      await laptop.getByText("Its later changes were not submitted", { exact: false }).waitFor();
      await laptop.getByText("Better databases. Training for officers.").waitFor();
    });

    await step("two colleagues file themes at the same time, and no theme is lost", async () => {
      const colleague = await environment.client("demo-secretariat");
      const { data } = await colleague.send("{ conferences { edges { node { consultations { id version } } } } }");
      const { id: consultationId, version } = data.conferences.edges[0].node.consultations[0];
      const themes = [{ title: "Databases", delegationIds: [] }];
      await colleague.mutate("fileThemes", { consultationId, expectedVersion: version, themes });
      await press(desk, "Save the themes");
      await desk.getByText("A colleague has saved themes since you began.", { exact: false }).waitFor();
      await press(desk, "Save the themes");
      await desk.getByRole("button", { name: "Publish the themes …" }).waitFor();
      const titles = desk.getByLabel("Title in English");
      expect([await titles.nth(0).inputValue(), await titles.nth(1).inputValue()]).toEqual(["Training", "Databases"]);
      await confirm(desk, "Publish the themes");
      await desk.getByText("Themes published").waitFor();
    });
    expect(environment.errors).toEqual([]);
  }, 60_000);
});
