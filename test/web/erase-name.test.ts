// Covers: domain/personal-data/names/ pages/secretariat/personal-data/ features/presentation/use-possible-speakers
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import { buildConference } from "../support/conference.js";
import { participationOf } from "../support/delegations.js";
import { step } from "../support/step.js";
import { change, read } from "../support/structure.js";
import { buildConferenceWithName, NAME, TRACE } from "../support/typed-name.js";
import { verifiedTrail } from "../support/verified-trail.js";
import {
  describeInBrowser,
  expectAccessible,
  expectCount,
  expectNoSidewaysScroll,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";

describeInBrowser("the name of a person", () => {
  let environment: TestEnvironment;
  beforeAll(async () => void (environment = await openEnvironment()));
  afterAll(() => environment?.close());

  it("is on no page after the secretariat has anonymised the person", async () => {
    const { conferenceId, codes, roundTables } = await buildConferenceWithName(environment.server, "PAGES");
    const [conference, table] = [`/conference/${conferenceId}`, roundTables[1].id];
    const { page } = await environment.visit(codes.get("secretariat")!, `${conference}/personal-data`, { width: 360 });

    await step("the page shows the fields and the texts with the name, and erases them", async () => {
      await page.getByLabel("Name of the person").fill("quarrington");
      await page.getByRole("button", { name: "Anonymise …" }).click();
      await page.getByRole("checkbox", { name: `Speaker ${NAME}`, checked: true }).waitFor();
      await expectCount(page.getByRole("checkbox", { checked: false }), 0);
      const texts = page.getByRole("button", { name: "Erase …" });
      await expectCount(texts, 2);
      await page.getByText(/surname alone .* stay.* press “Show texts” first/).waitFor();
      await expectAccessible(page, "the places of a name");
      await expectNoSidewaysScroll(page, "the places of a name");
      await texts.first().click();
      await page.getByRole("button", { name: "Erase for good" }).click();
      await expectCount(texts, 1);
      await page.getByRole("button", { name: "Anonymise for good" }).click();
      await page.getByText("Nobody has this name.").waitFor();
      await page.getByText("1 text still has the name.").waitFor();
      await page.getByRole("region", { name: "Texts" }).getByRole("button", { name: "Erase …" }).click();
      await page.getByRole("button", { name: "Erase for good" }).click();
      await page.getByText("No text that can be erased has the name.").waitFor();
      await expectCount(page.getByText(TRACE), 0);
    });

    const paths = ["", conference, `${conference}/programme`, `/table/${table}`, `/table/${table}/agenda`];
    for (const [ref, language] of [
      ["secretariat", "en"],
      ["head-zm", "ar"],
    ])
      await step(`${ref} finds it on no page`, async () => {
        const { page: reader } = await environment.visit(codes.get(ref)!, "", { language });
        for (const path of ref === "secretariat" ? paths : paths.slice(0, -1)) {
          await reader.goto(`${environment.origin}/${language}${path}`);
          await reader.getByText("[erased]").first().waitFor({ state: "attached" });
          await reader.waitForLoadState("networkidle");
          expect(`${path} ${await reader.content()}`).not.toMatch(TRACE);
        }
      });
    expect((await verifiedTrail(environment.server, conferenceId)).findings).toEqual([]);
  }, 180_000);

  it("is offered to the chair as a speaker, and that of a guest can be erased where it is ticked", async () => {
    const conference = await buildConference(environment.server, { africanDelegations: 2 });
    const [secretariat, roundTableId] = [await conference.as("secretariat"), conference.roundTableIds.get("africa")!];
    const speakers = async () =>
      (
        await read(
          secretariat,
          "roundTable",
          roundTableId,
          "agendaItems { presentation { speakers { name participation { id } } } }",
        )
      ).agendaItems[0].presentation.speakers;
    const kenya = { name: "Head of KE", participation: { id: await participationOf(await conference.as("head-ke")) } };

    const { page: chair } = await environment.visit(
      conference.codes.get("facilitator-africa")!,
      `/table/${roundTableId}/agenda`,
    );
    await chair.getByRole("button", { name: /^Speakers and slides … Africa: databases/ }).click();
    for (const name of ["Head of KE", "Rapporteur africa"])
      await chair.locator(`datalist option[value="${name}"]`).waitFor({ state: "attached" });
    await chair.getByLabel("Speaker 1: name").fill("Head of KE");
    await chair.getByLabel("Speaker 2: name").pressSequentially("Head of ZM Railways");
    await chair.getByLabel("Speaker 3: name").fill("Rapporteur africa");
    await expectCount(chair.getByText("takes part in the conference"), 2);
    await chair.getByRole("button", { name: "Somebody else with this name" }).last().click();
    await expectCount(chair.getByText("takes part in the conference"), 1);
    await expectAccessible(chair, "the speakers of a presentation");
    await chair.getByRole("button", { name: "Save the presentation" }).click();
    await chair.getByText("The presentation is saved.").waitFor();
    const namesake = { name: "Rapporteur africa", participation: null };
    expect(await speakers()).toEqual([kenya, { name: "Head of ZM Railways", participation: null }, namesake]);

    const titled = [roundTableId, conference.roundTableIds.get("plenary")!];
    for (const id of titled) await change(secretariat, "changeRoundTable", { roundTableId: id, title: "Railways" });
    const { page } = await environment.visit(
      conference.codes.get("secretariat")!,
      `/conference/${conference.id}/personal-data`,
    );
    await page.getByLabel("Name of the person").fill("Railways");
    await page.getByRole("button", { name: "Find where this name was typed" }).click();
    await page.getByRole("checkbox", { name: "Round table Railways" }).uncheck();
    await page.getByRole("button", { name: "Erase the name for good" }).click();
    await page.getByRole("region", { name: "What was done" }).getByText("A typed name was erased.").waitFor();
    await expectCount(page.getByRole("checkbox"), 1);
    expect(await speakers()).toEqual([kenya, { name: "Head of ZM [erased]", participation: null }, namesake]);
    for (const id of titled) expect((await read(secretariat, "roundTable", id, "title")).title).toBe("Railways");
  });
});
