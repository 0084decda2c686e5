// Covers: extensions/mail/
import { afterAll, afterEach, beforeAll, expect, it } from "@jest/globals";
import { eventually } from "../support/eventually.js";
import { MailDesk, redeem, requestLink, resetQueue, waitForPause } from "../support/mail.js";
import { expectSuccess } from "../support/presentation.js";
import { type OpenServer, openServer } from "../support/server.js";
import { TestSmtpServer } from "../support/smtp-server.js";
import { step } from "../support/step.js";

const DAILY_LIMIT = "550 5.4.5 Daily user sending limit exceeded";
const PAUSE = "mailPause { reason }";

let mostConnections = 0;
const signedIn = new Set<string>();
const smtp = new TestSmtpServer({
  authOptional: false,
  onMailFrom: (_address, { id }, done) => {
    mostConnections = Math.max(mostConnections, signedIn.add(id).size);
    done();
  },
  onClose: ({ id }) => void signedIn.delete(id),
});
/** Two nodes on one database. */
let server: OpenServer;
let other: OpenServer;
beforeAll(async () => {
  await smtp.start();
  const environment = {
    ...smtp.environment(),
    SMTP_URL: `smtp://rotunda:password@127.0.0.1:${smtp.port}`,
    SMTP_REPLY_TO: "Desk <desk@example.org>",
  };
  server = await openServer(environment, { pollMails: 20 });
  other = await openServer(
    { ...environment, DATABASE_URL: server.databaseUrl, KEY_DIR: server.keyDir },
    { pollMails: 20 },
  );
}, 60_000);
afterEach(async () => {
  await resetQueue(server);
  await server.sql("UPDATE test_clock.state SET ahead = '0'");
  smtp.mails.length = 0;
});
afterAll(async () => {
  await other?.close();
  await server?.close();
  await smtp.stop();
});

async function deskWithGuests(count: number): Promise<MailDesk> {
  const desk = await MailDesk.open(server);
  await server.sql(
    `WITH a AS (INSERT INTO account (id, conference_id, display_name)
       SELECT gen_random_uuid(), $1, 'Guest ' || n FROM generate_series(1, $2) n RETURNING id, display_name),
     p AS (INSERT INTO participation (id, account_id, conference_id, display_name, is_secretariat, is_credentials_officer)
       SELECT gen_random_uuid(), id, $1, display_name, false, true FROM a RETURNING id)
     INSERT INTO contact (participation_id, address) SELECT id, id || '@example.org' FROM p`,
    [desk.conference.id, count],
  );
  return desk;
}

async function expectEachOnce(count: number): Promise<void> {
  expect(smtp.mails).toHaveLength(count);
  expect(new Set(smtp.mails.flatMap(({ recipients }) => recipients)).size).toBe(count);
  expect(await server.sql("SELECT DISTINCT state, attempt_count FROM mail")).toEqual([
    { state: "DELIVERED", attempt_count: 1 },
  ]);
}

async function waitForMetric(line: RegExp): Promise<void> {
  for (const { url } of [server, other])
    await eventually(async () => line.test(await (await fetch(new URL("/metrics", url))).text()), 10_000, line.source);
}

it("sends 600 invitations, each once and with few sign-ins, through a limit of 30 in a minute", async () => {
  const desk = await deskWithGuests(600);
  let allowed = 30;
  smtp.refusal = () => (smtp.mails.length < allowed ? null : "454 Throttling failure: Maximum sending rate exceeded.");
  await desk.invite();
  while (allowed < 600) {
    await waitForPause(server);
    expect(smtp.mails).toHaveLength(allowed);
    allowed += 30;
    await server.advanceClock(60);
  }
  await desk.waitUntilSent(server);
  await expectEachOnce(600);
  expect(smtp.signIns.length).toBeLessThanOrEqual(15);
  expect(mostConnections).toBeLessThanOrEqual(3);
  expect(smtp.signIns[0]).toBe("rotunda.example.org");
  expect(smtp.mails[0]!.replyTo).toEqual([{ name: "Desk", address: "desk@example.org" }]);
}, 120_000);

it("gives up no mail after a daily limit, and shows the pause", async () => {
  const desk = await deskWithGuests(25);
  let [allowed, tried] = [10, 0];
  smtp.refusal = () => {
    tried += 1;
    return smtp.mails.length < allowed ? null : DAILY_LIMIT;
  };
  await desk.invite();
  await waitForPause(server);
  expect(await desk.read(PAUSE)).toEqual({ mailPause: { reason: "LIMIT_REACHED" } });
  expect(await desk.read(PAUSE, await desk.conference.as("head-zm"))).toEqual({ mailPause: null });
  await waitForMetric(/^rotunda_mails_waiting 15$/m);
  await waitForMetric(/^rotunda_mail_pause_seconds [1-9]/m);
  expect([...server.logged, ...other.logged].join()).toMatch(
    /LIMIT_REACHED: [\w ]* 550 5\.4\.5\); the queue is paused/,
  );

  await step("both nodes together try one mail after each pause, for longer than attempts and links last", async () => {
    const before = tried;
    for (let probe = 0; probe < 8; probe += 1) {
      await server.advanceClock(86_400);
      await waitForPause(server);
    }
    expect(tried).toBe(before + 8);
  });

  allowed = Infinity;
  await server.advanceClock(900);
  await desk.waitUntilSent(server);
  await expectEachOnce(25);
  await expectSuccess(redeem(server, smtp.mails.at(-1)!.token));
  await waitForMetric(/^rotunda_mail_pause_seconds 0$/m);
});

it("lets other mails pass a recipient whose refusal reads like a limit", async () => {
  const desk = await deskWithGuests(5);
  const [odd] = await desk.addressHeads("ZM");
  smtp.refusal = (address) => (address === odd ? DAILY_LIMIT : null);
  await desk.invite({ participationIds: [desk.idOf("Head of ZM")] });
  await waitForPause(server);
  await server.advanceClock(3_600);
  await waitForPause(server);
  await desk.invite();
  await desk.waitFor(5, "DELIVERED");
  await waitForPause(server);
  expect(await desk.waitFor(1, "WAITING")).toMatchObject([{ address: odd, reply: DAILY_LIMIT }]);
});

it("does not show the secretariat by a pause that somebody has asked for a link", async () => {
  const desk = await deskWithGuests(1);
  smtp.refusal = () => (smtp.mails.length === 0 ? null : DAILY_LIMIT);
  await desk.invite();
  await desk.waitUntilSent(server);
  await requestLink(server, smtp.mails[0]!.token);
  await waitForPause(server);
  expect(await desk.read(PAUSE)).toEqual({ mailPause: null });
});
