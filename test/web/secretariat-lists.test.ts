// Covers: domain/accreditation/ pages/secretariat/
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Route } from "playwright-core";
import { FILE } from "../releases/conference.mjs";
import { packageRoot } from "../../src/platform/package-root.js";
import { qrOn } from "./qr-reader.js";
import {
  describeInBrowser,
  eventually,
  expectAccessible,
  expectCount,
  expectText,
  expectValue,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";

const file = (name: string, text: string | Buffer) => ({ name, mimeType: "text/plain", buffer: Buffer.from(text) });

describeInBrowser("the secretariat page: lists, badges and conference files", () => {
  let environment: TestEnvironment;
  let conferenceId: string;
  beforeAll(async () => {
    environment = await openEnvironment();
    const { data } = await (
      await environment.client("demo-secretariat")
    ).send("{ conferences(first: 10) { edges { node { id number } } } }");
    conferenceId = data.conferences.edges.find((edge: any) => edge.node.number === 15).node.id;
  });
  afterAll(() => environment?.close());

  const namesOf = async (country: string): Promise<string[]> => {
    const { data } = await (
      await environment.client("demo-secretariat")
    ).send(
      "query ($id: ID!) { conference(id: $id) { delegations { country { code } delegates { withdrawnAt participation { displayName } } } } }",
      { id: conferenceId },
    );
    const { delegates } = data.conference.delegations.find((one: any) => one.country?.code === country);
    return delegates.filter((one: any) => !one.withdrawnAt).map((one: any) => one.participation.displayName);
  };

  it("asks what it does not know, shows the effect of each line, enrols the valid lines and undoes it", async () => {
    const { page, context } = await environment.visit("demo-secretariat", `/conference/${conferenceId}/list`);
    const list = [
      "Name;Country;Position",
      `"Mulenga; Chanda";ZM;adviser`,
      `"Said ""the"" owl";FJ;Delegate`,
      "Nobody;Atlantis;DELEGATE",
      "Somebody;FJ;Emperor",
      ";FJ;DELEGATE",
      `${"x".repeat(201)};FJ;DELEGATE`,
      "Head of NCB, Zambia;ZM;Delegate",
    ].join("\r\n");
    await page.getByLabel("List (Excel or CSV)").setInputFiles(file("list.csv", list));
    await page.getByLabel("What does the column “Position” contain?").selectOption("Function in the delegation");
    await expectAccessible(page, "a question about a list");
    await page.getByRole("button", { name: "Continue" }).click();
    await page.getByLabel("Which delegation is “Atlantis”?").selectOption("Leave these people out");
    const emperor = page.getByLabel("Which function is “Emperor”?");
    await expectValue(() => emperor.inputValue(), "");
    await emperor.selectOption("Adviser");
    await page.getByRole("button", { name: "Continue" }).click();
    await page.getByText("This list would add 3, change 0, leave 0 as they are; lines with problems: 2.").waitFor();
    await page.getByText("Left out for lack of a name: line no. 6.").waitFor();
    expect(await namesOf("ZM")).not.toContain("Mulenga; Chanda");
    await page.getByLabel("Only problems").check();
    await expectCount(page.locator("tbody tr"), 2);
    await page.getByText("This is the head of the delegation. List the new head too.").waitFor();
    await page.evaluate("scrollTo(0, 0)"); // links that are half under the header would count as too small
    await expectAccessible(page, "a list with problems");
    const href = await page.getByRole("link", { name: "Download 2 rejected lines" }).getAttribute("href");
    expect(decodeURIComponent(href!)).toMatch(/"ZM","Head of NCB, Zambia","DELEGATE","This is the head/);
    await page.getByRole("button", { name: "Carry out 3 changes" }).click();
    await page.getByText("Done: added 3, changed 0").waitFor();
    expect(await namesOf("ZM")).toContain("Mulenga; Chanda");
    expect(await namesOf("FJ")).toContain('Said "the" owl');
    await page.getByRole("button", { name: /Undo \(0?9:|Undo \(10:/ }).click();
    await page.getByText("Undone: 3. Not possible any more: 0.").waitFor();
    expect(await namesOf("ZM")).not.toContain("Mulenga; Chanda");
    await context.close();
  });

  it("says how to save a list that is not UTF-8, and names the line of a stray quote", async () => {
    const { page, context } = await environment.visit("demo-secretariat", `/conference/${conferenceId}/list`);
    const list = "sep=;\r\nPays;Nom;Fonction\r\nCôte d'Ivoire;José Núñez;Conseiller\r\n";
    const choose = (content) => page.getByLabel("List (Excel or CSV)").setInputFiles(file("list.csv", content));
    await choose(Buffer.from(list, "latin1"));
    await page.getByText("save it as a workbook (.xlsx) or as “CSV UTF-8”").waitFor();
    await choose(list.replace("José", '"José'));
    await page.getByText("In line 2, a cell begins with a quotation mark").waitFor();
    await choose(list);
    await page.getByRole("cell", { name: "José Núñez" }).waitFor();
    // Browsers ignore a corrected file with the same name, unless the input is empty.
    const chooser = page.waitForEvent("filechooser");
    await page.getByLabel("List (Excel or CSV)").click();
    await chooser;
    await expectValue(() => page.getByLabel("List (Excel or CSV)").inputValue(), "");
    await page.getByLabel("List (Excel or CSV)").setInputFiles(file("list.xlsx", "PK\u0003\u0004"));
    await page.getByText("The file is damaged or is not an Excel workbook.").waitFor();
    await context.close();
  });

  it("says on a phone that importing lists needs a wider screen", async () => {
    const { page, context } = await environment.visit("demo-secretariat", `/conference/${conferenceId}/list`, {
      width: 360,
    });
    await page.getByText("this needs a screen at least 768 pixels wide").waitFor();
    await expectCount(page.locator("input[type=file]"), 0);
    await context.close();
  });

  it("prints badges with a QR code that signs in, and invalidates the previous code", async () => {
    const { page, context } = await environment.visit("demo-secretariat", `/conference/${conferenceId}/badges`);
    await page.getByLabel("Search").fill("zambia");
    await page.getByLabel("End the earlier codes of these people").check();
    await page.getByRole("button", { name: "New badge Head of NCB, Zambia" }).click();
    await page.getByText("1 badge is ready.").waitFor();
    const badge = page.locator(".badge");
    await expectText(badge, /Head of NCB, Zambia\s+زامبيا\s+Zambia\s+Zambie\s.*\sHead of delegation\s+Chef de/s);
    const link = await qrOn(page);
    expect(link).toMatch(new RegExp(`^${environment.origin}/#code=\\S{8,}$`));
    await expectAccessible(page, "a badge");
    await page.emulateMedia({ media: "print" });
    const [width, quiet] = (await page.evaluate(`(() => {
      const svg = document.querySelector(".badge svg.qr");
      const box = svg.getBoundingClientRect();
      return [(box.width / 96) * 25.4, Number(svg.getAttribute("viewBox").split(" ")[0])];
    })()`)) as [number, number];
    expect(width).toBeGreaterThanOrEqual(25);
    expect(quiet).toBe(-4);
    await expectValue(() => page.getByRole("navigation").isVisible(), false);
    await page.emulateMedia({ media: "screen" });
    expect(await page.evaluate("JSON.stringify([{ ...sessionStorage }, { ...localStorage }])")).not.toContain(
      link.split("=")[1]!,
    );
    const phone = await (await context.browser()!.newContext()).newPage();
    await phone.goto(link);
    await phone.getByText("Regional round table: Africa").waitFor();
    await phone.context().close();
    const before = await environment.visit("demo-delegate-zm", "");
    await before.page.getByText("This code does not work").waitFor();
    await before.context.close();
    await page.getByRole("button", { name: "Done: hide the codes" }).click();
    await expectCount(page.locator(".badge"), 0);
    await context.close();
  });

  it("asks before new codes are lost, whichever way the user leaves", async () => {
    const { page, context } = await environment.visit("demo-secretariat", `/conference/${conferenceId}/delegations`);
    await page.getByRole("link", { name: "Badges" }).click();
    await page.getByLabel("Search").fill("malta");
    await page.getByRole("button", { name: "New badge Head of NCB, Malta" }).click();
    await page.getByText("1 badge is ready.").waitFor();
    const code = await page.locator(".badge-code").innerText();
    const warning = page.getByRole("dialog", { name: "The codes will be lost" });
    const leave: Record<string, () => Promise<unknown>> = {
      link: () => page.getByRole("link", { name: "Overview" }).click(),
      back: () => page.evaluate("history.back()"),
      signOut: async () => {
        await page.locator(".menu > summary").click();
        await page.getByRole("button", { name: "Sign out" }).click();
      },
    };
    for (const way of Object.values(leave)) {
      await way();
      await warning.waitFor();
      await warning.getByRole("button", { name: "Stay here" }).click();
      expect(await page.locator(".badge-code").innerText()).toBe(code);
    }
    const reload = page.waitForEvent("dialog");
    page.once("dialog", (dialog) => void dialog.dismiss());
    void page.evaluate("location.reload()").catch(() => undefined);
    expect((await reload).type()).toBe("beforeunload");
    expect(await page.locator(".badge-code").innerText()).toBe(code);
    // This link leads to the same page, which keeps the codes and asks the next time too.
    await page.evaluate("history.replaceState({ ...history.state, isOld: true }, '')");
    await page.getByRole("link", { name: "Badges" }).click();
    await warning.getByRole("button", { name: "Leave anyway" }).click();
    await eventually("the page is watched again", () =>
      page.evaluate("history.state?.isCopy === true && !history.state.isOld"),
    );
    expect(await page.locator(".badge-code").innerText()).toBe(code);
    await page.getByRole("link", { name: "Overview" }).click();
    await warning.getByRole("button", { name: "Leave anyway" }).click();
    await page.getByRole("heading", { name: "Round tables" }).waitFor();
    await context.close();
  });

  it("says when people cannot be loaded, and loads them when asked again", async () => {
    const { page, context } = await environment.visit("demo-secretariat", `/conference/${conferenceId}`);
    await page.getByRole("heading", { name: "Round tables" }).waitFor();
    const fail = (route: Route): Promise<void> =>
      route.request().postData()?.includes("SecretariatParticipants") ? route.abort() : route.continue();
    await page.route("**/graphql", fail);
    await page.getByRole("link", { name: "People" }).click();
    await page.getByRole("link", { name: "Badges" }).click();
    const retry = page.getByRole("button", { name: "Try again" });
    await retry.waitFor();
    await page.unroute("**/graphql", fail);
    await page.getByRole("checkbox").nth(1).waitFor();
    await context.close();
  });

  it("shows who has a valid code, also after a badge was printed", async () => {
    const secretariat = await environment.client("demo-secretariat");
    const people = "query ($id: ID!) { conference(id: $id) { participants { nodes { id displayName } } } }";
    const { data } = await secretariat.send(people, { id: conferenceId });
    const { id, displayName } = data.conference.participants.nodes.findLast((one: any) =>
      /Head of/.test(one.displayName),
    );
    await secretariat.mutate("revokeAccessCodes", { participationId: id });
    const { page, context } = await environment.visit("demo-secretariat", `/conference/${conferenceId}/badges`);
    await page.getByLabel("Search").fill(displayName);
    const person = page.locator(".people > li").filter({ hasText: displayName });
    await person.waitFor();
    expect(await person.innerText()).not.toContain("has a valid code");
    await person.getByRole("button").click();
    await page.getByRole("button", { name: "Done: hide the codes" }).click();
    await person.getByText("has a valid code").waitFor();
    await page.getByLabel("Show only people without a valid code").check();
    await person.waitFor({ state: "detached" });
    await context.close();
  });

  it("prints four badges on a sheet", async () => {
    const { page, context } = await environment.visit("demo-secretariat", `/conference/${conferenceId}/badges`);
    await page.getByLabel("Search").fill("al");
    await page.getByRole("checkbox").nth(1).waitFor();
    for (const place of [0, 1, 2, 3, 4]) await page.locator(".people input").nth(place).check();
    await page.getByRole("button", { name: "Issue 5 codes" }).click();
    await page.getByText("5 badges are ready.").waitFor();
    const pdf = (await page.pdf({ preferCSSPageSize: true })).toString("latin1");
    expect(pdf.match(/\/Type\s*\/Page\b/g)).toHaveLength(2);
    await context.close();
  });

  it("lists the codes from before the handover, and ends one or all", async () => {
    const importer = await environment.client("demo-admin");
    const { conference, access } = await importer.mutate(
      "importConference",
      { file: JSON.stringify(FILE) },
      "conference { id } access { accessCode }",
    );
    const administrator = await environment.server.signIn(access[0].accessCode);
    const { data } = await administrator.send(
      `{ conference(id: "${conference.id}") { participants(first: 20) { nodes { id displayName } } } }`,
    );
    const people = data.conference.participants.nodes.filter((one: any) => /Chair|AT|DE/.test(one.displayName));
    await administrator.mutate("issueAccessCodes", { participationIds: people.map(({ id }: any) => id) });

    const { page, context } = await environment.visit(access[0].accessCode, `/conference/${conference.id}/badges`);
    const press = (name: string): Promise<void> => page.getByRole("button", { name }).click();
    await page.getByLabel("End the earlier codes of these people").check();
    await press("New badge Secretariat");
    await press("Done: hide the codes");
    await page.getByText("Check the codes from before your new badge").click();
    await press("End … Chair");
    await expectAccessible(page, "the codes from before the handover");
    await press("End now");
    await expectCount(page.locator(".earlier-codes li"), 2);
    await press("End all");
    await press("End now");
    await page.getByText("All listed codes have been ended.").waitFor();
    await context.close();
  });

  it("lets an administrator check and import a conference file", async () => {
    const { page, context } = await environment.visit("demo-admin", "/conference/new/file");
    await page
      .getByLabel("Conference file (JSON)")
      .setInputFiles(file("bad.json", '{"format":"rotunda-conference/1"}'));
    await page.getByText(/\d+ problems\. Nothing can be loaded/).waitFor();
    await page.getByText("/conference", { exact: true }).waitFor();
    const example = readFileSync(join(packageRoot(), "data/example-conference.json"));
    await page.getByLabel("Conference file (JSON)").setInputFiles(file("example.json", example));
    await page.getByRole("button", { name: "Load it" }).click();
    await page.getByRole("button", { name: "Hand over" }).click();
    await page.getByText("Give this badge to the secretariat").waitFor();
    const codes = await page.locator(".badge-code").allInnerTexts();
    expect(codes).toHaveLength(1);
    const { data } = await (await environment.server.signIn(codes[0]!)).send("{ viewer { displayName } }");
    expect(data.viewer.displayName).toBe("Secretariat");
    await page.getByRole("button", { name: "Done: hide the codes" }).click();
    await page.getByRole("button", { name: "Conferences on this server" }).click();
    await page.getByRole("link", { name: "Create a conference" }).click();
    await page.getByRole("link", { name: "Upload it" }).click();
    await page.getByLabel("Conference file (JSON)").setInputFiles(file("example.json", example));
    await page.getByText(/has conference number \d+ already/).waitFor();
    await context.close();
  });
});
