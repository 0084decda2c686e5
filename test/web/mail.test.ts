// Covers: extensions/mail/ pages/secretariat/mail/ pages/sign-in/
// Covers: domain/conference/contacts/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import { MailDesk } from "../support/mail.js";
import { TestSmtpServer } from "../support/smtp-server.js";
import { step } from "../support/step.js";
import { openDeskPage } from "./desk-navigation.js";
import {
  describeInBrowser,
  expectAccessible,
  expectCount,
  expectNoSidewaysScroll,
  expectTexts,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";

describeInBrowser("invitations by e-mail", () => {
  let environment: TestEnvironment;
  const smtp = new TestSmtpServer();
  beforeAll(
    async () => void (environment = await openEnvironment((await smtp.start()).environment("http://localhost:4000"))),
  );
  afterAll(() => environment?.close());
  afterAll(() => smtp.stop());

  it("lets the secretariat invite and remind, and a delegate sign in with a button", async () => {
    const desk = await MailDesk.open(environment.server);
    const [refused] = await desk.addressHeads("KE");
    smtp.refused.set(refused!, 550);
    const [code, path] = [desk.conference.codes.get("secretariat")!, `/conference/${desk.conference.id}`];
    const { page, context } = await environment.visit(code, path);
    const press = (name: string, on = page) => on.getByRole("button", { name, exact: true }).click();
    const rows = page.locator(".mail-recipients > li");

    await step("the secretariat sets an address, invites everybody and sees the results", async () => {
      await openDeskPage(page, "People", "Invitations");
      await press("Add an address Head of ZM");
      await page.getByLabel("E-mail address").fill("ana@example.org; ben@example.org");
      await press("Save");
      await page.getByRole("dialog").getByText("Write exactly one e-mail address").waitFor();
      await expectAccessible(page, "the form");
      await page.getByLabel("E-mail address").fill("ana@example.org");
      await page.getByLabel("Language of the e-mails").selectOption("EN");
      await press("Save");
      await press("Send 2 invitations");
      await press("Send them now");
      await rows.filter({ hasText: "Head of ZM" }).getByText("Accepted by the mail server").waitFor();
      await page.getByText(`550 <${refused}>: mailbox unavailable`).waitFor();
      await press("Not delivered 1");
      await expectCount(rows, 1);
      await expectAccessible(page, "the list");
    });

    const mail = await smtp.waitForMail("ana@example.org");
    const delegate = await context.newPage();
    const requests: string[] = [];
    delegate.on("request", (request) =>
      requests.push(`${request.url()} ${request.headers()["referer"]} ${request.postData()}`),
    );

    await step(
      "opening the link names the person and does not use it up, and the button works after a lost response",
      async () => {
        await delegate.goto(environment.origin + mail.path);
        await delegate.getByRole("heading", { name: "Your invitation" }).waitFor();
        await expectAccessible(delegate, "the invitation");
        const { title } = await desk.read("title(locale: EN)");
        expect(await delegate.locator(".door-card").innerText()).toContain(`Head of ZM\n${title}`);
        expect([delegate.url(), ...requests].filter((text) => text.includes(mail.token))).toEqual([
          expect.stringContaining("query WebInvitation"),
        ]);
        expect(await environment.server.sql("SELECT FROM mail_link WHERE used_at IS NOT NULL")).toEqual([]);
        await delegate.route("**/graphql", (route) => route.fetch().then(() => route.abort()), { times: 1 });
        await press("Sign in", delegate);
        await delegate.getByText("The server did not answer").waitFor();
        expect(await environment.server.sql("SELECT FROM mail_link WHERE used_at IS NOT NULL")).toHaveLength(1);
        await press("Sign in", delegate);
        await delegate
          .getByRole("link", { name: /Africa/ })
          .first()
          .waitFor();
      },
    );

    await step("the used link gets a new one", async () => {
      await delegate.goto(environment.origin + mail.path);
      await press("Send me a new link", delegate);
      await delegate.getByRole("heading", { name: "A new link is on its way" }).waitFor();
      expect((await smtp.waitForMail("ana@example.org", 2)).subject).toMatch(/^Your new link/);
    });

    await step("a reminder asks first, and the page fits a phone in Arabic", async () => {
      await press("Remind 1 person …");
      await press("Send the reminders");
      expect((await smtp.waitForMail("ana@example.org", 3)).subject).toMatch(/^Reminder/);
      await desk.waitFor(1, "DELIVERED");
      await page.reload();
      await page.getByRole("button", { name: "Try the undelivered again (1)" }).waitFor();
      await expectCount(page.getByRole("button", { name: /^Remind/ }), 0);
      const { page: phone } = await environment.visit(code, `${path}/mail`, { language: "ar", width: 390 });
      await phone.getByRole("searchbox").fill("كينيا");
      await expectCount(phone.locator(".mail-recipients > li"), 1);
      await expectNoSidewaysScroll(phone, "the list");
    });

    await step("a limit of the sending account shows as a pause", async () => {
      smtp.refused.clear();
      smtp.refusal = () => "550 5.4.5 Daily user sending limit exceeded";
      await press("Try the undelivered again (1)");
      await press("Send them now");
      await page.getByText(/^Sending is paused: the sending account has reached its limit.*Next attempt/).waitFor();
      smtp.refusal = () => null;
    });

    await step("after the end of the access, a link offers no new one", async () => {
      await desk.secretariat.mutate("revokeAccessCodes", { participationId: desk.idOf("Head of ZM") });
      const tab = await context.newPage();
      await tab.goto(environment.origin + mail.path);
      await tab.getByRole("heading", { name: "This invitation does not work" }).waitFor();
      expect(await tab.locator(".door-card button").allInnerTexts()).toEqual(["Use an access code"]);
      expect(await tab.locator(".door-card").innerText()).not.toContain("Head of ZM");
    });
    expect(environment.errors).toEqual([]);
  });

  it("shows the mails of a demo conference on a page, and sends none", async () => {
    const secretariat = await environment.client("demo-secretariat");
    const { data } = await secretariat.send("{ viewer { participations { conference { id } } } }");
    const path = `/conference/${data.viewer.participations[0].conference.id}/mail`;
    const { page, context } = await environment.visit("demo-secretariat", path);
    await page.getByRole("button", { name: "Next page" }).click();
    await page.getByText(/^Page 2 of/).waitFor();
    await page.getByRole("button", { name: "Add an address" }).first().click();
    await page.getByLabel("E-mail address").fill("visitor@example.org");
    await page.getByLabel("Language of the e-mails").selectOption("AR");
    await page.getByRole("button", { name: "Save" }).click();
    await page.getByRole("button", { name: /^Invite / }).click();
    await page.getByRole("link", { name: "Read the e-mails" }).click();
    const opened = context.waitForEvent("page");
    await page.locator(".demo-mail a").click();
    const tab = await opened;
    await tab.getByRole("heading", { name: "دعوتكم" }).waitFor();
    await tab.locator(".door-card .is-main").click();
    // This person also has a code of the demo. The invitation that was just used is not listed.
    await expectTexts(tab.locator(".new-codes strong"), ["رمز دخول"]);
    expect(smtp.mailsTo("visitor@example.org")).toEqual([]);
  });
});
