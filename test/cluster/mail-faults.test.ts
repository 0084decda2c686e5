// Covers: extensions/mail/ cli/doctor/mail.ts
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { afterEach, beforeEach, expect, it } from "@jest/globals";
import { runCommand } from "../support/command.js";
import { eventually } from "../support/eventually.js";
import { MailDesk, redeem, resetQueue, waitForPause } from "../support/mail.js";
import { expectMetrics } from "../support/metrics.js";
import { expectSuccess } from "../support/presentation.js";
import { freePort, startServer } from "../support/server-process.js";
import { type OpenServer, openServer, useServer } from "../support/server.js";
import { TestSmtpServer } from "../support/smtp-server.js";
import { step } from "../support/step.js";

const COUNTRIES = ["ZM", "KE", "NG", "GH", "TZ", "UG", "CA", "US"];
const NEVER = 3_600_000;

/** This server only queues mails. The tests start other nodes on its database, which send them. */
const server = useServer(new TestSmtpServer().environment(), { pollMails: NEVER });
const nodes: OpenServer[] = [];
let smtp: TestSmtpServer;
let desk: MailDesk;
let addresses: string[];
beforeEach(async () => {
  await server.sql("UPDATE test_clock.state SET ahead = '0'");
  smtp = await new TestSmtpServer().start();
  desk = await MailDesk.open(server);
  addresses = await desk.addressHeads(...COUNTRIES);
});
afterEach(async () => {
  await killNodes();
  await resetQueue(server);
  await smtp.stop();
});

const environment = () => ({ ...smtp.environment(), DATABASE_URL: server.databaseUrl, KEY_DIR: server.keyDir });
const received = (): number[] => addresses.map((address) => smtp.mailsTo(address).length);

async function startNode(mailTimeout = NEVER, variables = {}): Promise<OpenServer> {
  nodes.push(await openServer({ ...environment(), ...variables }, { pollMails: 10, mailTimeout }));
  return nodes.at(-1)!;
}

async function killNodes(): Promise<void> {
  for (const node of nodes.splice(0)) await node.close();
}

async function waitForTakeover(): Promise<void> {
  await eventually(async () => (await server.sql("SELECT FROM mail_queue WHERE leased_until > now()")).length > 0);
}

async function expectWorkingLinks(): Promise<void> {
  for (const address of addresses) await expectSuccess(redeem(server, smtp.mailsTo(address).at(-1)!.token));
}

it("loses no invitation while the mail server is down and Rotunda restarts", async () => {
  await smtp.stop();
  const node = await startNode();
  await desk.invite();
  await waitForPause(server);
  expect(await desk.read("mailPause { reason }")).toEqual({ mailPause: { reason: "SERVER_UNAVAILABLE" } });
  await eventually(() => node.logged.some((line) => line.includes("the queue is paused")));
  expect(node.logged.filter((line) => line.includes("the mail server cannot be used"))).toHaveLength(1);
  await killNodes();

  await step("a person whose codes are revoked meanwhile gets no mail", async () => {
    await expectSuccess(desk.secretariat.mutate("revokeAccessCodes", { participationId: desk.idOf("Head of US") }));
  });
  await smtp.start();
  await server.advanceClock(3_600);
  await startNode();
  await desk.waitUntilSent(server);
  expect(received()).toEqual([1, 1, 1, 1, 1, 1, 1, 0]);
  addresses.pop();
  await expectWorkingLinks();
});

it("delivers the others if one address is refused, one deferred and one slow", async () => {
  const [refused, deferred, slow] = addresses as [string, string, string];
  smtp.refused.set(refused, 550).set(deferred, 450);
  smtp.slow.add(slow);
  const node = await startNode();
  await desk.invite();
  await desk.waitFor(5, "DELIVERED");
  expect(await desk.waitFor(1, "FAILED")).toMatchObject([
    { failure: "REFUSED", reply: `550 <${refused}>: mailbox unavailable`, nextAttemptAt: null },
  ]);
  expect(await desk.waitFor(1, "WAITING", "DEFERRED")).toMatchObject([{ address: deferred }]);
  expect(node.logged.filter((line) => line.includes("@example.org"))).toEqual([]);

  smtp.refused.clear();
  smtp.release();
  await eventually(async () => (await desk.recipients("status: DELIVERED")).some(({ address }) => address === slow));
  await server.advanceClock(3_600);
  await desk.waitFor(7, "DELIVERED");
  expect((await desk.invite({ status: "FAILED" })).queuedCount).toBe(1);
  await desk.waitFor(8, "DELIVERED");
  expect(received()).toEqual([1, 1, 1, 1, 1, 1, 1, 1]);
  await expectWorkingLinks();
});

it("shows mails that fail without a pause, until one is accepted", async () => {
  for (const address of addresses) smtp.refused.set(address, 550);
  const node = await startNode();
  await desk.invite();
  await expectMetrics(node, { mails_rejected: 8, mails_unanswered: 0, mails_waiting: 0, mail_pause_seconds: 0 });
  smtp.refused.clear();
  await desk.invite({ participationIds: [desk.idOf("Head of ZM")] });
  await desk.waitFor(1, "DELIVERED");
  await expectMetrics(node, { mails_rejected: 0 });
});

it("repeats a mail whose attempt timed out, or ended with a crash or a stop", async () => {
  smtp.slow.add(addresses[0]!);
  await desk.invite({ participationIds: [desk.idOf("Head of ZM")] });

  await step("the node crashes, and its lease expires", async () => {
    await startNode();
    await eventually(() => smtp.held.length === 1);
    await killNodes();
    await server.advanceClock(91);
  });

  await step("the next node stops in order, and leaves the mail due", async () => {
    const port = String(await freePort());
    const node = await startServer({ ...environment(), NODE_ENV: "test", PORT: port, DRAIN_SECONDS: "0" });
    try {
      await waitForTakeover();
      await server.advanceClock(31);
      await eventually(() => smtp.held.length === 2);
    } finally {
      node.signal("SIGTERM");
    }
    expect(await node.exited).toBe(0);
    expect(await server.sql("SELECT attempt_count, lease_id FROM mail")).toEqual([
      { attempt_count: 0, lease_id: null },
    ]);
  });

  await step("the next one gives up waiting, and tries for three days", async () => {
    await server.sql("UPDATE mail SET attempt_count = 10");
    await startNode(500);
    // A timeout before the greeting does not count, and pauses the queue.
    await eventually(async () => {
      await server.sql(
        "UPDATE mail_queue SET resumes_at = paused_at; UPDATE mail SET next_attempt_at = now() WHERE state = 'PENDING'",
      );
      return (await server.sql("SELECT FROM mail WHERE state = 'FAILED' AND attempt_count = 12")).length > 0;
    }, 30_000);
    await desk.waitFor(1, "FAILED", "TIMED_OUT");
    await expectMetrics(server, { mails_unanswered: 1, mails_rejected: 0 });
    await killNodes();
    await server.advanceClock(91);
  });

  // The mail server may still pass on a mail that it did not confirm.
  await expectSuccess(redeem(server, smtp.held[0]!.mail.token));
  smtp.slow.clear();
  await startNode();
  await desk.invite({ status: "FAILED" });
  await desk.invite();
  await desk.waitFor(8, "DELIVERED");
  await expectMetrics(server, { mails_unanswered: 0 });
  await expectWorkingLinks();
});

it("sends each mail once from two nodes, and none that was rolled back", async () => {
  await Promise.all([startNode(), startNode()]);
  await server.sql(`CREATE CONSTRAINT TRIGGER fail_commit AFTER INSERT ON live_event INITIALLY DEFERRED
                    FOR EACH ROW EXECUTE FUNCTION refuse_change()`);
  await expect(desk.invite()).rejects.toThrow("INTERNAL");
  await server.sql("DROP TRIGGER fail_commit ON live_event");
  expect(await server.sql("SELECT FROM mail")).toEqual([]);

  for (const address of addresses) smtp.slow.add(address);
  const results = await Promise.all(nodes.map((node) => desk.invite(undefined, node.client(desk.secretariat.token))));
  expect(results.map(({ queuedCount }) => queuedCount as number).toSorted()).toEqual([0, 8]);
  await eventually(() => smtp.held.length >= 3);
  smtp.release();
  await desk.waitFor(8, "DELIVERED");
  expect(received()).toEqual([1, 1, 1, 1, 1, 1, 1, 1]);
});

it("does not send a mail again whose result the database takes only after the end of its lease", async () => {
  const isRetrying = ({ logged }: OpenServer) => logged.some((line) => line.includes("recording the result"));
  await server.sql(`CREATE TRIGGER fail_result BEFORE UPDATE ON mail
                    FOR EACH ROW WHEN (NEW.state = 'DELIVERED') EXECUTE FUNCTION refuse_change()`);
  const node = await startNode();
  await desk.invite({ participationIds: [desk.idOf("Head of ZM")] });
  await eventually(() => isRetrying(node));

  await step("its own node sends a later mail instead", async () => {
    await server.advanceClock(91);
    await desk.invite({ participationIds: [desk.idOf("Head of KE")] });
    await smtp.waitForMail(addresses[1]!);
  });

  await step("another node takes over the queue, and waits for the results", async () => {
    await server.advanceClock(91);
    await startNode();
    await waitForTakeover();
  });
  await server.sql("DROP TRIGGER fail_result ON mail");
  await desk.waitFor(2, "DELIVERED");
  expect(received()).toEqual([1, 1, 0, 0, 0, 0, 0, 0]);
});

it("keeps to SMTP_RATE with two nodes", async () => {
  await Promise.all([startNode(NEVER, { SMTP_RATE: "1" }), startNode(NEVER, { SMTP_RATE: "1" })]);
  await desk.invite();
  // After ten minutes the lease is free, and no slots have been saved up.
  for (const [index, seconds] of [0, 61, 600, 600].entries()) {
    await server.advanceClock(seconds);
    await desk.waitFor(index + 1, "DELIVERED");
    expect(smtp.mails).toHaveLength(index + 1);
  }
});

it.each([
  [{ SMTP_OAUTH_SCOPE: "mail/.default" }, { grant_type: "client_credentials", scope: "mail/.default" }],
  [{ SMTP_OAUTH_REFRESH_TOKEN: "hidden-1//0" }, { grant_type: "refresh_token", refresh_token: "hidden-1//0" }],
])("signs in with OAuth 2 and %j, and pauses while it gets no token", async (variables, grant) => {
  let isGranting = false;
  const forms: object[] = [];
  const endpoint = createServer((request, response) => {
    void text(request).then((body) => {
      forms.push(Object.fromEntries(new URLSearchParams(body)));
      const answer = isGranting
        ? { access_token: "hidden-token" }
        : { error: "invalid_client", error_description: body };
      response.writeHead(isGranting ? 200 : 401).end(JSON.stringify(answer));
    });
  });
  await once(endpoint.listen(0, "127.0.0.1"), "listening");
  try {
    await smtp.stop();
    smtp = await new TestSmtpServer({
      authOptional: false,
      authMethods: ["LOGIN", "XOAUTH2"],
      onAuth: ({ username: user, accessToken }, _session, done) =>
        user === "sender@example.org" && accessToken === "hidden-token" ? done(null, { user }) : done(new Error("No")),
    }).start();
    const oauth = {
      ...variables,
      SMTP_URL: `smtp://sender%40example.org@127.0.0.1:${smtp.port}`,
      SMTP_OAUTH_TOKEN_URL: `http://127.0.0.1:${(endpoint.address() as AddressInfo).port}/token`,
      SMTP_OAUTH_CLIENT_ID: "rotunda",
      SMTP_OAUTH_CLIENT_SECRET: "hidden+&",
    };
    const node = await startNode(NEVER, oauth);
    const { out } = await runCommand(server, "doctor", [], { ...environment(), ...oauth, PORT: "0" });
    expect(out).toMatch(/error +SMTP_OAUTH_TOKEN_URL: .*invalid_client/);
    await desk.invite();
    await waitForPause(server);

    isGranting = true;
    await server.advanceClock(61);
    await desk.waitFor(8, "DELIVERED");
    const again = await runCommand(server, "doctor", [], { ...environment(), ...oauth, PORT: "0" });
    expect(again.out).toMatch(/ok +SMTP_URL: The mail server accepts the sign-in/);
    expect(forms.at(-1)).toEqual({ ...grant, client_id: "rotunda", client_secret: "hidden+&" });
    expect(node.logged.join()).toMatch(/SIGN_IN_FAILED: [^)]*invalid_client/);
    expect(JSON.stringify([node.logged, out])).not.toContain("hidden");
  } finally {
    endpoint.close();
  }
});

it("keeps mails while the password is wrong, and shows the password nowhere", async () => {
  await smtp.stop();
  smtp = await new TestSmtpServer({
    authOptional: false,
    allowInsecureAuth: true,
    onAuth: ({ password }, _session, done) =>
      password === "r:ght/" ? done(null, { user: "rotunda" }) : done(new Error(`${password} is not the password`)),
  }).start();
  const urlWith = (password: string) => ({ SMTP_URL: `smtp://rotunda:${password}@127.0.0.1:${smtp.port}` });
  const node = await startNode(NEVER, urlWith("hidden"));
  await desk.invite();
  await waitForPause(server);
  expect(await desk.read("mailPause { reason }")).toEqual({ mailPause: { reason: "SIGN_IN_FAILED" } });
  const waiting = await desk.waitFor(8, "WAITING");
  expect(waiting.filter(({ failure }) => failure).length).toBeLessThanOrEqual(3);
  expect(await server.sql("SELECT FROM mail WHERE attempt_count > 0")).toEqual([]);
  const { out } = await runCommand(server, "doctor", [], { ...environment(), ...urlWith("hidden"), PORT: "0" });
  expect(out).toMatch(/error +SMTP_URL: .*refuses the user or the password/);
  expect(JSON.stringify([waiting, node.logged, out])).not.toContain("hidden");
  await killNodes();

  // A node with new settings does not wait for the end of a long pause.
  await server.advanceClock(91);
  await server.sql("UPDATE mail_queue SET resumes_at = now() + interval '14 minutes'");
  await startNode(NEVER, urlWith("r%3Aght%2F"));
  await desk.waitFor(8, "DELIVERED");
});
