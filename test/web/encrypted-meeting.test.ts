// Covers: server/meeting/ server/entrance.ts server/http-server.ts clients/web/early.js pages/facilitator/unencrypted-bar
import { createHash, X509Certificate } from "node:crypto";
import { afterAll, afterEach, expect, it } from "@jest/globals";
import type { Browser, Page } from "playwright-core";
import { makeCertificate } from "../support/certificates.js";
import { endMeetings, type Meeting, roundTableOf, startMeeting, temporaryFolder } from "../support/meeting.js";
import { readBallot } from "../support/secret-ballots.js";
import { freePort } from "../support/server-process.js";
import { step } from "../support/step.js";
import { read } from "../support/structure.js";
import { choose, send, waitForRecordedVote } from "./delegate-round-table.js";
import {
  describeInBrowser,
  eventually,
  expectAccessible,
  expectNoSidewaysScroll,
  expectText,
  FULL_CHROMIUM,
  launchBrowser,
} from "./environment.js";
import { openNetwork } from "./network.js";
import { describeIn, WEBKIT } from "./webdriver.js";

const PHONE = { viewport: { width: 360, height: 700 }, hasTouch: true, isMobile: true };

afterAll(endMeetings);

type RoundTable = Awaited<ReturnType<typeof roundTableOf>>;

async function qrLinkOf({ chair, conferenceId }: RoundTable): Promise<string> {
  const { origin, path } = (await read(chair, "conference", conferenceId, "joining { origin path }")).joining;
  return origin + path;
}

async function admitOne(table: RoundTable): Promise<void> {
  await eventually("a request waits", async () => (await table.waiting()).length === 1);
  await table.admit(await table.waiting(), { checkInAt: table.roundTableId });
}

describeInBrowser("a phone with Chromium", () => {
  const cleanUps: (() => unknown)[] = [];
  afterEach(async () => {
    for (const cleanUp of cleanUps.splice(0)) await cleanUp();
  });

  /** Returns a browser whose Wi-Fi somebody listens to, and what this person has heard from it. */
  async function inWifi({ port }: Meeting, flags: string[] = []): Promise<{ browser: Browser; heard: string[] }> {
    const [wifi, heard] = [await openNetwork(port), [] as string[]];
    wifi.loseAnswers((sent) => heard.push(sent) < 0);
    const route = `--host-resolver-rules=MAP laptop.test ${new URL(wifi.origin).host}, MAP * ~NOTFOUND, EXCLUDE 127.0.0.1`;
    const browser = await launchBrowser([route, ...flags], FULL_CHROMIUM); // the headless shell has no warning page
    cleanUps.push(() => browser.close(), wifi.close);
    return { browser, heard };
  }

  async function join(page: Page, table: RoundTable): Promise<void> {
    await page.locator("main select").selectOption("ZM");
    await page.locator("input[autocomplete=name]").fill("Ada Banda");
    await page.keyboard.press("Enter");
    await admitOne(table);
    await page.waitForURL(/\/table\//);
  }

  async function vote(page: Page, table: RoundTable, choice: "FOR" | "AGAINST"): Promise<void> {
    const ballotId = await table.openBallot();
    await choose(page, choice);
    await send(page);
    await waitForRecordedVote(page, choice);
    await table.decide(ballotId);
    expect((await readBallot(table.chair, ballotId)).votes).toEqual([{ choice }]);
  }

  it.each(["with", "without"])(
    "goes from the QR code through the warning to a vote, also after a restart, %s WebSockets",
    async (how) => {
      const environment = { PORT: String(await freePort()) };
      const meeting = await startMeeting({ environment });
      const table = await roundTableOf(meeting);
      const { browser, heard } = await inWifi(meeting);
      const page = await browser.newPage({ ...PHONE, locale: how === "with" ? "en" : "ar" });
      page.setDefaultTimeout(60_000);
      const transports = new Set<string>();
      page.on("websocket", (socket) =>
        socket.once("framereceived", () => transports.add(new URL(socket.url()).protocol)),
      );
      page.on(
        "request",
        (request) => request.headers()["accept"]?.includes("event-stream") && transports.add("stream"),
      );
      if (how === "without") await page.routeWebSocket(/./, (socket) => socket.close());

      await step("a page says in the phone's language what the browser will ask", async () => {
        await page.goto(await qrLinkOf(table));
        await expectText(page.locator("h1").first(), how === "with" ? /warn you once/ : /مرة واحدة/);
        await expectAccessible(page, "the page before the warning");
        await expectNoSidewaysScroll(page, "the page before the warning");
        await page.getByRole("link").first().tap();
      });

      await step("two taps pass the warning, and the code is still there", async () => {
        await page.locator("#details-button").click();
        await page.locator("#proceed-link").click();
        await join(page, table);
        expect(await page.evaluate("[location.protocol, isSecureContext]")).toEqual(["https:", true]);
      });

      await step("it votes", () => vote(page, table, "FOR"));

      await step("after a restart it votes again, and loads the page without a warning", async () => {
        await meeting.stop();
        await startMeeting({ dataDir: meeting.dataDir, environment });
        await vote(page, table, "AGAINST");
        await page.reload();
        await page.locator(".connection[data-phase=live]").waitFor();
      });

      expect([...transports]).toContain(how === "with" ? "wss:" : "stream");
      const inPlain = heard.filter((sent) => /HTTP\/1|Bearer|Ada Banda/.test(sent) || sent.includes(table.code));
      expect(inPlain.map((sent) => sent.split("\r\n")[0])).toEqual(["GET /join/ HTTP/1.1"]);
      expect(inPlain.join()).not.toContain(table.code);
    },
    300_000,
  );

  it("gets no warning with a certificate that the operator brings, and casts a secret vote", async () => {
    const { cert, certificateFile, keyFile } = makeCertificate(temporaryFolder(), "DNS:laptop.test");
    const environment = { PORT: String(await freePort()) };
    const meeting = await startMeeting({ args: ["--certificate", certificateFile, "--key", keyFile], environment });
    const table = await roundTableOf(meeting);
    const publicKey = new X509Certificate(cert).publicKey.export({ type: "spki", format: "der" });
    const trusted = `--ignore-certificate-errors-spki-list=${createHash("sha256").update(publicKey).digest("base64")}`;
    const { browser, heard } = await inWifi(meeting, [trusted]);
    const page = await browser.newPage(PHONE);
    page.setDefaultTimeout(60_000);
    await page.goto(await qrLinkOf(table));
    await join(page, table);
    const ballotId = await table.openBallot({ mode: "SECRET" });
    await choose(page, "FOR");
    await send(page);
    await page.locator(".recorded").waitFor();
    await table.decide(ballotId);
    expect((await readBallot(table.chair, ballotId)).decision).toMatchObject({ paperCount: 1, outcome: "ADOPTED" });
    expect(heard.filter((sent) => sent.includes("HTTP/1"))).toEqual([]);

    await page.goto(`http://laptop.test:${meeting.port}/join`); // as a browser takes the typed address
    await page.waitForURL(`https://laptop.test:${meeting.port}/en/join`);
  }, 300_000);

  it("joins a meeting with --unencrypted at once, and the chair's page shows the risk", async () => {
    const meeting = await startMeeting({ args: ["--address", "laptop.test", "--unencrypted"] });
    const table = await roundTableOf(meeting);
    const { browser } = await inWifi(meeting);
    const [page, chair] = [await browser.newPage(PHONE), await browser.newPage()];
    await page.goto(await qrLinkOf(table));
    await join(page, table);
    await chair.goto(`http://127.0.0.1:${meeting.port}/en/table/${table.roundTableId}#code=${table.accessCode}`);
    await expectText(chair.getByRole("note"), /Not encrypted.*vote in somebody’s name/);
    await expectAccessible(chair, "the chair's page");
    await vote(page, table, "FOR");
  }, 300_000);
});

describeIn(WEBKIT, "a phone", { acceptInsecureCerts: true }, (browser) => {
  it("goes from the QR code to a vote", async () => {
    // WebKit takes no rule for names, but knows that this one is on loopback.
    const table = await roundTableOf(await startMeeting({ args: ["--address", "laptop.localhost"] }));
    await browser().visit(await qrLinkOf(table));
    await browser().click("section a[href^=https]");
    await browser().click("main select option[value=ZM]");
    await browser().type("input[autocomplete=name]", "Ada Banda");
    await browser().click(".join-bottom button");
    await admitOne(table);
    await browser().find(".connection[data-phase=live]");
    const ballotId = await table.openBallot();
    await browser().click(".choice[data-mark=AGAINST]:has(input:enabled)");
    await browser().click(".slip-send button[type=submit]:enabled");
    await browser().find(".recorded[data-mark=AGAINST]");
    await table.decide(ballotId);
    expect((await readBallot(table.chair, ballotId)).votes).toEqual([{ choice: "AGAINST" }]);
    expect(await browser().evaluate("location.protocol")).toBe("https:");
  }, 300_000);
});
