import { beforeAll, describe, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { useServer } from "../support/server.js";

const ROWS = "rows { action field message contactBefore { email language } delegate { id } }";
const person = (name: string, contact: object = {}) => ({ country: "ZM", name, function: "ADVISER", ...contact });

describe("e-mail addresses in a list of delegates", () => {
  const server = useServer();
  let conference: TestConference;
  let secretariat: Client;
  beforeAll(async () => {
    conference = await buildConference(server);
    secretariat = await conference.as("secretariat");
  });

  const enrol = (rows: readonly object[], dryRun = false, by = secretariat): Promise<any> =>
    by.mutate("enrolDelegates", { conferenceId: conference.id, rows, dryRun }, ROWS);
  const contactOf = (name: string) =>
    server.sql(
      `SELECT address, c.language FROM contact c JOIN participation p ON p.id = c.participation_id
       WHERE p.conference_id = $1 AND p.display_name = $2`,
      [conference.id, name],
    );

  it("are stored, kept by a list without them, changed and removed", async () => {
    const ada = person("Ada", { email: " Ada <ada@Example.org>", language: "FR" });
    await enrol([ada], true);
    expect(await contactOf("Ada")).toEqual([]);
    await enrol([ada]);
    for (const again of [ada, person("Ada")])
      expect((await enrol([again])).rows).toMatchObject([{ action: "UNCHANGED", contactBefore: null }]);
    expect((await enrol([person("Ada", { email: "new@example.org" })])).rows).toMatchObject([
      { action: "CHANGE_CONTACT", contactBefore: { email: "ada@example.org", language: "FR" } },
    ]);
    expect(await contactOf("Ada")).toEqual([{ address: "new@example.org", language: "FR" }]);
    await enrol([person("Ada", { email: "" })]);
    expect(await contactOf("Ada")).toEqual([]);
  });

  it("are a problem of their line if they are bad or belong to somebody else who takes part", async () => {
    const {
      rows: [owner],
    } = await enrol([person("Owner", { email: "taken@example.org" })]);
    const emails = ["one@example.org", "ONE@example.org", "Taken@example.org", "a@example.org; b@example.org", "a@b"];
    const { rows } = await enrol(
      emails.map((email, index) => person(`Person ${index}`, { email, sheet: "A" })),
      true,
    );
    expect(rows).toMatchObject([
      { action: "ADD" },
      { field: "email", message: expect.stringContaining("in line 1 (A) already") },
      { field: "email", message: expect.stringContaining("the address of Owner") },
      { field: "email", message: expect.stringContaining("not one e-mail address") },
      { field: "email", message: expect.stringContaining("not one e-mail address") },
    ]);
    await secretariat.mutate("withdrawDelegate", { delegateId: owner.delegate.id });
    expect((await enrol([person("Heir", { email: "taken@example.org" })])).rows).toMatchObject([{ action: "ADD" }]);
  });

  it("cannot be set by a head, or by an API token that may enrol", async () => {
    const input = { conferenceId: conference.id, name: "Registration", scopes: ["DELEGATES"] };
    const { token } = await secretariat.mutate("createApiToken", input, "token");
    const program = server.client(token);
    expect((await enrol([person("Eve")], false, program)).rows).toMatchObject([{ action: "ADD" }]);
    for (const sender of [program, await conference.as("head-zm")])
      for (const dryRun of [true, false])
        expect(await enrol([person("Eve", { email: "eve@example.org" })], dryRun, sender)).toMatchObject({
          code: "NOT_ENTITLED",
        });
    expect(await contactOf("Eve")).toEqual([]);
    // The problem of the line would tell the program whose address this is.
    await enrol([person("Urs", { email: "urs@example.org" })]);
    const asked = await enrol([person("Eve", { email: "urs@example.org" })], true, program);
    expect(asked).toMatchObject({ code: "NOT_ENTITLED" });
  });
});
