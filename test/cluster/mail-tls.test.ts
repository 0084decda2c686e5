// Covers: extensions/mail/ cli/doctor/mail.ts
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "@jest/globals";
import { makeCertificate } from "../support/certificates.js";
import { runCommand } from "../support/command.js";
import { MailDesk } from "../support/mail.js";
import { openServer } from "../support/server.js";
import { TestSmtpServer } from "../support/smtp-server.js";

const folder = mkdtempSync(join(tmpdir(), "rotunda-mail-tls-"));
afterAll(() => rmSync(folder, { recursive: true }));

it("signs in and sends with ?tls=on where a mail server on this machine requires STARTTLS", async () => {
  const { cert, key, certificateFile } = makeCertificate(folder, "IP:127.0.0.1");
  const options = { cert, key, disabledCommands: [], authOptional: false, allowInsecureAuth: false };
  const smtp = await new TestSmtpServer(options).start();
  const url = `smtp://rotunda:secret@127.0.0.1:${smtp.port}`;
  const variables = { ...smtp.environment(), SMTP_URL: `${url}?tls=on`, NODE_EXTRA_CA_CERTS: certificateFile };
  const server = await openServer(variables, { pollMails: 10 });
  try {
    const doctor = async (changes: Record<string, string>): Promise<string> =>
      (await runCommand(server, "doctor", [], { ...variables, PORT: "0", ...changes })).out;
    expect(await doctor({ SMTP_URL: url })).toMatch(/^error +SMTP_URL: .*\?tls=on/m);
    expect(await doctor({ NODE_EXTRA_CA_CERTS: "" })).toMatch(/^error +SMTP_URL: .*valid for 127.0.0.1/m);
    expect(await doctor({})).toMatch(/^ok +SMTP_URL: The mail server accepts the sign-in/m);

    const desk = await MailDesk.open(server);
    const addresses = await desk.addressHeads("ZM");
    await desk.invite();
    await desk.waitFor(1, "DELIVERED");
    expect(smtp.mails.flatMap(({ recipients }) => recipients)).toEqual(addresses);
  } finally {
    await server.close();
    await smtp.stop();
  }
});
