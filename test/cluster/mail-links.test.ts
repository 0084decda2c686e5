// Covers: extensions/mail/ domain/conference/contacts/
import { afterAll, afterEach, beforeAll, expect, it } from "@jest/globals";
import { openConsultation, submitAnswer } from "../support/consultation.js";
import { faultsLogged } from "../support/faults.js";
import { MailDesk, redeem, requestLink } from "../support/mail.js";
import { expectSuccess } from "../support/presentation.js";
import { type OpenServer, openServer } from "../support/server.js";
import { TestSmtpServer } from "../support/smtp-server.js";
import { step } from "../support/step.js";
import { verifiedTrail } from "../support/verified-trail.js";

const REJECTED = { code: "ACCESS_CODE_REJECTED" };
const DAY = 86_400;
const smtp = new TestSmtpServer();
let server: OpenServer;
beforeAll(async () => {
  await smtp.start();
  server = await openServer(smtp.environment(), { pollMails: 10 });
}, 60_000);
afterEach(() => server.sql("UPDATE test_clock.state SET ahead = '0'"));
afterAll(async () => {
  await server?.close();
  await smtp.stop();
});

const isSignedIn = async ({ accessToken }: { accessToken: string }): Promise<boolean> =>
  (await server.client(accessToken).send("{ viewer { id } }")).errors === undefined;

async function trailOf({ conference }: MailDesk): Promise<string[]> {
  const rows = await server.sql("SELECT kind FROM live_event WHERE topic_id = $1 ORDER BY seq", [conference.id]);
  return rows.map(({ kind }) => kind as string).filter((kind) => /MAIL|INVITATION|REMINDER/.test(kind));
}

it("names the title in the person's language, the city and the days, and adds the secretariat's words as text", async () => {
  const desk = await MailDesk.open(server);
  const [english, french] = await desk.addressHeads("ZM", "KE");
  await desk.setContact("Head of KE", { language: "FR" });
  const conferenceId = desk.conference.id;
  await server.sql(`UPDATE conference SET title_translations = '{"fr": "Les fleuves"}' WHERE id = $1`, [conferenceId]);
  await server.sql(
    "UPDATE access_code SET revoked_at = now() WHERE account_id = (SELECT account_id FROM participation WHERE id = $1)",
    [desk.idOf("Head of ZM")],
  );
  const participationIds = [desk.idOf("Head of ZM"), desk.idOf("Head of KE")];
  const request = { participationIds, note: "Answer <b>soon</b>.\r\n\r\nBring a coat.", idempotencyKey: "first" };
  expect((await desk.invite({ ...request, note: "x".repeat(2_001) })).reason).toBe("VALUE_INVALID");
  await expectSuccess(desk.invite(request));
  expect((await desk.invite({ ...request, note: "Other words." })).reason).toBe("IDEMPOTENCY_CONFLICT");
  const [first, second] = [await smtp.waitForMail(english!), await smtp.waitForMail(french!)];
  expect(first.text).toMatch(
    /\n\nLyon, 9\s?–\s?11 April 2019\n\nAnswer <b>soon<\/b>\.\n\nBring a coat\.\n\nTo sign in/,
  );
  expect(first.html).not.toContain("<b>");
  expect(second.text).toMatch(/Les fleuves[^]*Lyon, 9\s?–\s?11 avril 2019/);
  // An invitation is no badge.
  expect(await desk.read("delegateWithoutAccessCount delegateWithoutCodeCount")).toEqual({
    delegateWithoutAccessCount: 0,
    delegateWithoutCodeCount: 1,
  });

  await desk.waitFor(2, "DELIVERED");
  await expectSuccess(desk.invite({ participationIds: [desk.idOf("Head of ZM")] }));
  expect((await smtp.waitForMail(english!, 2)).text).not.toContain("coat");

  const [refused, corrected] = await desk.addressHeads("NG", "GH");
  for (const address of [refused, corrected]) smtp.refused.set(address!, 550);
  await expectSuccess(desk.invite({ status: "NOT_INVITED", note: "Bring a hat." }));
  await desk.waitFor(2, "FAILED");
  smtp.refused.clear();
  await expectSuccess(desk.invite({ participationIds: [desk.idOf("Head of GH")], note: "" }));
  expect((await smtp.waitForMail(corrected!)).text).not.toContain("Bring a hat.");
  await expectSuccess(desk.invite({ status: "FAILED" }));
  expect((await smtp.waitForMail(refused!)).text).toContain("Bring a hat.");
});

it("invites each person once, in their language, and keeps names as text", async () => {
  const desk = await MailDesk.open(server);
  expect((await desk.invite({ participationIds: [desk.idOf("Head of ZM")] })).reason).toBe("CANNOT_BE_INVITED");
  const addresses = await desk.addressHeads("ZM", "KE", "NG", "GH");
  for (const [country, language] of Object.entries({ ZM: "AR", NG: "FR", GH: "ES" }))
    await desk.setContact(`Head of ${country}`, { language });
  const name = 'Eve" <eve@example.org>,\r\nBcc: <b>=?utf-8?q?x?=';
  await server.sql("UPDATE participation SET display_name = $2 WHERE id = $1", [desk.idOf("Head of KE"), name]);
  const title = "Rivers\r\nCc: eve@example.org <i>";
  const setTitle = (text: string) =>
    server.sql("UPDATE conference SET title = $2 WHERE id = $1", [desk.conference.id, text]);
  const [recorded] = await server.sql("SELECT title FROM conference WHERE id = $1", [desk.conference.id]);
  await setTitle(title);

  const request = { status: "NOT_INVITED", idempotencyKey: "first" };
  const counts = [await desk.invite(request), await desk.invite(request), await desk.invite()];
  expect(counts.map(({ queuedCount }) => queuedCount)).toEqual([4, 4, 0]);
  await desk.waitFor(4, "DELIVERED");
  const mails = addresses.flatMap((address) => smtp.mailsTo(address));
  expect(mails.map(({ subject }) => subject)).toEqual(
    ["دعوة:", "Invitation:", "Invitation\u00a0:", "Invitación:"].map(
      (start) => `${start} Rivers Cc: eve@example.org <i>`,
    ),
  );
  expect(mails.map(({ link }) => link.split("=")[0])).toEqual(
    ["ar", "en", "fr", "es"].map((tag) => `https://rotunda.example.org/${tag}#invitation`),
  );
  const { to, cc, bcc, recipients, html, from } = mails[1]!;
  expect({ to, cc, bcc, recipients, from }).toEqual({
    to: [{ name: 'Eve" <eve@example.org>, Bcc: <b>= ?utf-8?q?x?=', address: addresses[1] }],
    recipients: [addresses[1]],
    from: { name: "Secretariat", address: "conference@example.org" },
  });
  expect(html).not.toMatch(/<[bi]>/);

  await step("the secretariat finds people by name, address and country", async () => {
    for (const search of ["HEAD of zm", "zm.", "zambie", "Zámbia"])
      expect((await desk.recipients(`search: "${search}"`)).map(({ address }) => address)).toEqual([addresses[0]]);
  });

  await step("addresses are only in their table, and links nowhere", async () => {
    await expectSuccess(redeem(server, mails[0]!.token));
    await setTitle(recorded!.title as string); // the verifier notices the other one
    expect((await verifiedTrail(server, desk.conference.id)).findings).toEqual([]);
    const tables = await server.sql("SELECT tablename FROM pg_tables WHERE schemaname = 'public'");
    const search = tables.map(({ tablename: t }) => `SELECT '${t}' AS name FROM ${t} r WHERE r::text LIKE $1`);
    const secret = mails[0]!.token.slice("mail.".length);
    expect(await server.sql(search.join(" UNION "), [`%${addresses[0]}%`])).toEqual([{ name: "contact" }]);
    expect(await server.sql(search.join(" UNION "), [`%${secret}%`])).toEqual([]);
    expect(server.logged.filter((line) => line.includes(secret) || line.includes("@example.org"))).toEqual([]);
    expect(await trailOf(desk)).toEqual([...Array(4).fill("MAIL_ADDRESS_SET"), ...Array(4).fill("INVITATION_QUEUED")]);
  });
});

it("signs in once with a link, and sends a new one to whoever had it", async () => {
  const desk = await MailDesk.open(server);
  const [address] = await desk.addressHeads("ZM");
  await desk.invite();
  const { token } = await smtp.waitForMail(address!);

  await step("of two browsers, one signs in, and only that one can repeat it for a short time", async () => {
    const keys = ["one", "other"];
    const results = await Promise.all(keys.map((key) => redeem(server, token, key)));
    const winner = results.findIndex(({ accessToken }) => accessToken);
    expect(results[1 - winner]).toMatchObject(REJECTED);
    expect(results[winner].viewer.displayName).toBe("Head of ZM");
    expect(results[winner].newAccessCodes[0]).toEqual({ issuedBy: "Secretariat", isForMail: true });
    expect(await redeem(server, token)).toMatchObject(REJECTED);
    await expectSuccess(redeem(server, token, keys[winner]));
    await server.advanceClock(601);
    expect(await redeem(server, token, keys[winner])).toMatchObject(REJECTED);
  });

  await step("a used link gets one new link, which expires after seven days", async () => {
    for (let press = 0; press < 3; press += 1) await expectSuccess(requestLink(server, token));
    const second = await smtp.waitForMail(address!, 2);
    await server.advanceClock(7 * DAY);
    expect(await redeem(server, second.token)).toMatchObject(REJECTED);
    expect(smtp.mailsTo(address!)).toHaveLength(2);
    await expectSuccess(requestLink(server, second.token));
    await expectSuccess(redeem(server, (await smtp.waitForMail(address!, 3)).token));
    expect(await requestLink(server, "mail.unknown")).toMatchObject(REJECTED);
  });

  await step("there are at most 20 links in a day", async () => {
    for (let number = 4; number < 23; number += 1) {
      await desk.waitUntilSent(server);
      await expectSuccess(requestLink(server, token)); // at once, because the last link is used
      await expectSuccess(redeem(server, (await smtp.waitForMail(address!, number)).token));
    }
    expect((await requestLink(server, token)).reason).toBe("QUOTA_REACHED");
  });

  await step("the invitation lasts until 30 days after the conference", async () => {
    await server.sql("UPDATE conference SET ends_on = now() + interval '200 days' WHERE id = $1", [desk.conference.id]);
    const secretariat = await desk.conference.as("secretariat");
    await expectSuccess(desk.invite({ participationIds: [desk.idOf("Head of ZM")] }, secretariat));
    await desk.waitUntilSent(server);
    await server.advanceClock(228 * DAY);
    await expectSuccess(requestLink(server, token));
    await desk.waitUntilSent(server);
    await server.advanceClock(3 * DAY);
    expect(await requestLink(server, token)).toMatchObject(REJECTED);
  });
});

it("ends a person's unused links with a sign-in of any kind", async () => {
  const desk = await MailDesk.open(server);
  const addresses = await desk.addressHeads("ZM", "KE", "NG");
  await desk.invite();
  await desk.waitUntilSent(server);
  await desk.remind();
  await desk.waitUntilSent(server);
  const [zambia, kenya, nigeria] = addresses.map((address) => smtp.mailsTo(address).map(({ token }) => token));

  await expectSuccess(redeem(server, zambia![1]!));
  expect(await redeem(server, zambia![0]!)).toMatchObject(REJECTED);
  const together = await Promise.all(nigeria!.map((token) => redeem(server, token)));
  expect(together.filter(({ accessToken }) => accessToken)).toHaveLength(1);

  await requestLink(server, kenya![0]!);
  await desk.waitUntilSent(server);
  await server.signIn(desk.conference.codes.get("head-ke")!);
  for (const { token } of smtp.mailsTo(addresses[1]!)) expect(await redeem(server, token)).toMatchObject(REJECTED);
  await requestLink(server, kenya![0]!);
  await expectSuccess(redeem(server, (await smtp.waitForMail(addresses[1]!, 4)).token));
});

it("ends links and their sign-ins when codes are revoked or replaced, or the address changes", async () => {
  const desk = await MailDesk.open(server);
  const addresses = await desk.addressHeads("ZM", "KE", "NG", "GH");
  await desk.invite();
  await desk.waitFor(4, "DELIVERED");
  const sessions = await Promise.all(addresses.map((address) => redeem(server, smtp.mailsTo(address)[0]!.token)));
  await desk.remind();
  const unused = await Promise.all(addresses.map((address) => smtp.waitForMail(address, 2)));
  await desk.waitFor(4, "DELIVERED");

  await expectSuccess(desk.secretariat.mutate("revokeAccessCodes", { participationId: desk.idOf("Head of ZM") }));
  await expectSuccess(desk.secretariat.mutate("reissueAccessCode", { participationId: desk.idOf("Head of KE") }));
  expect((await desk.setContact("Head of NG", { address: "new@example.org" })).recipient.status).toBe("NOT_INVITED");
  await expectSuccess(desk.setContact("Head of GH", { address: addresses[3]!.toUpperCase(), language: "FR" }));
  expect(await Promise.all(sessions.map(isSignedIn))).toEqual([false, false, false, true]);
  for (const { token } of unused.slice(0, 3)) {
    expect(await redeem(server, token)).toMatchObject(REJECTED);
    expect(await requestLink(server, token)).toMatchObject(REJECTED);
  }
  await expectSuccess(redeem(server, unused[3]!.token));

  await step("an invitation to everybody gives no access back, but one by name does", async () => {
    await expectSuccess(desk.secretariat.mutate("revokeAccessCodes", { participationId: desk.idOf("Head of TZ") }));
    await desk.addressHeads("TZ", "UG");
    const [delegate] = await server.sql("SELECT id FROM delegate WHERE participation_id = $1", [
      desk.idOf("Head of UG"),
    ]);
    await expectSuccess(desk.secretariat.mutate("withdrawDelegate", { delegateId: delegate.id }));
    expect((await desk.invite()).queuedCount).toBe(1);
    await desk.waitFor(3, "ACCESS_ENDED");
    await expectSuccess(desk.invite({ participationIds: [desk.idOf("Head of ZM")] }));
    await expectSuccess(redeem(server, (await smtp.waitForMail(addresses[0]!, 3)).token));
    expect(await redeem(server, unused[0]!.token)).toMatchObject(REJECTED);
  });

  expect((await desk.setContact("Head of NG", { address: null })).recipient.status).toBe("NO_ADDRESS");
  expect((await trailOf(desk)).at(-1)).toBe("MAIL_ADDRESS_REMOVED");
  expect(faultsLogged(server)).toEqual([]);
});

it("shows the secretariat the same for people who have answered a consultation and for those who have not", async () => {
  const desk = await MailDesk.open(server);
  const consultationId = await openConsultation(desk.secretariat, desk.conference.id);
  const [active, idle] = await desk.addressHeads("ZM", "KE");
  await desk.invite();
  await desk.waitFor(2, "DELIVERED");
  const view = async (): Promise<unknown[]> => [
    await desk.recipients(),
    await desk.read("mailRecipientCounts { count } mailRecipients { nodes { lastAttemptAt } }"),
    await server.sql("SELECT count(*) FROM live_event WHERE topic_id = $1", [desk.conference.id]),
  ];
  const before = await view();

  const { token } = await smtp.waitForMail(active!);
  await submitAnswer(server.client((await redeem(server, token)).accessToken), consultationId);
  await requestLink(server, token);
  await desk.waitUntilSent(server);
  expect(await view()).toEqual(before);

  expect((await desk.remind()).queuedCount).toBe(2);
  await desk.waitFor(2, "DELIVERED");
  const texts = [active!, idle!].map((address) =>
    smtp
      .mailsTo(address)
      .at(-1)!
      .text!.replace(/Head of ..|mail\.\w+/g, ""),
  );
  expect(texts[0]).toBe(texts[1]);
  expect(texts[0]).not.toContain("Expectations");
  expect((await desk.remind()).queuedCount).toBe(0);
});
