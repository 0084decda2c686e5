import { expect, it } from "@jest/globals";
import { MailDesk } from "../support/mail.js";
import { expectSuccess } from "../support/presentation.js";
import { useServer } from "../support/server.js";

/** It has no mail server. test/cluster/mail-links.test.ts and mail-faults.test.ts send mails. */
const server = useServer();

it("sends nothing until the operator has set a mail server", async () => {
  const desk = await MailDesk.open(server);
  await desk.addressHeads("ZM");
  expect(await desk.read("hasMail demoMails { link }")).toEqual({ hasMail: false, demoMails: null });
  expect([(await desk.invite()).reason, (await desk.remind()).reason]).toEqual(["MAIL_OFF", "MAIL_OFF"]);
});

it("lets only the people of the secretariat set and read addresses, and send mails", async () => {
  const desk = await MailDesk.open(server);
  const head = await desk.conference.as("head-zm");
  const refusals = [
    desk.setContact("Head of ZM", { address: "a@example.org" }, head),
    desk.invite(undefined, head),
    desk.remind(head),
  ];
  for (const refusal of await Promise.all(refusals)) expect(refusal.reason).toBe("SECRETARIAT_ONLY");
  const input = { conferenceId: desk.conference.id, name: "Lists", scopes: ["DELEGATES"] };
  const program = server.client((await expectSuccess(desk.secretariat.mutate("createApiToken", input, "token"))).token);
  await expect(desk.setContact("Head of ZM", { address: "a@example.org" }, program)).rejects.toThrow("FORBIDDEN");
  for (const client of [head, program])
    expect(await desk.read("mailRecipients { totalCount } mailRecipientCounts { count }", client)).toEqual({
      mailRecipients: null,
      mailRecipientCounts: null,
    });
  const list = { address: "a@example.org, b@example.org" };
  expect((await desk.setContact("Head of ZM", list)).reason).toBe("ADDRESS_INVALID");
  expect((await desk.setContact("Head of ZM", { address: "josé@example.org" })).message).toMatch(
    /Accents .* before the @/,
  );
  expect((await desk.invite({ status: "LEFT" })).reason).toBe("VALUE_INVALID");
});

it("marks an address that several people of one conference share", async () => {
  const [desk, other] = [await MailDesk.open(server), await MailDesk.open(server)];
  await other.setContact("Head of NG", { address: "own@example.org" });
  for (const [country, mailbox] of Object.entries({ ZM: "shared", KE: "Shared", NG: "own" }))
    await desk.setContact(`Head of ${country}`, { address: `${mailbox}@example.org` });
  const marks = (await desk.recipients()).slice(0, 4).map(({ isAddressShared }) => isAddressShared);
  expect(marks).toEqual([true, true, false, false]);
});
