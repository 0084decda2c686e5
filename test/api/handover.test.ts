import { expect, it } from "@jest/globals";
import { FILE } from "../releases/conference.mjs";
import type { Client } from "../support/client.js";
import { seriesCode } from "../support/conference.js";
import { mutateTwice } from "../support/repeater.js";
import { useServer } from "../support/server.js";
import { verifiedTrail } from "../support/verified-trail.js";

const server = useServer();
let count = 0;

/** Imports a conference with two members of the secretariat. The administrator goes on as the first. */
async function create() {
  const importer = await server.administrator();
  const file = JSON.stringify({
    ...FILE,
    series: { code: seriesCode(`HAND${(count += 1)}`), title: "Handover" },
    staff: [...FILE.staff, { ref: "second", name: "Second", roles: [{ role: "SECRETARIAT" }] }],
  });
  const { conference, access } = await importer.mutate(
    "importConference",
    { file },
    "conference { id } access { accessCode }",
  );
  const conferenceId: string = conference.id;
  const { accessCode } = await importer.mutate("continueAsSecretariat", { conferenceId }, "accessCode");
  const secretariat = await server.signIn(access[0].accessCode);
  const read = async (by: Client, fields: string): Promise<any> =>
    (await by.send(`{ conference(id: "${conferenceId}") { ${fields} } }`)).data.conference;
  const { participants } = await read(secretariat, "participants(first: 20) { nodes { id displayName } }");
  const idOf = (name: string): string => participants.nodes.find((one: any) => one.displayName === name).id;
  const issue = async (by: Client, names: string[], replace = false): Promise<string[]> => {
    const { codes } = await by.mutate(
      "issueAccessCodes",
      { participationIds: names.map(idOf), replace },
      "codes { accessCode }",
    );
    return codes.map((code: any) => code.accessCode);
  };
  const list = async (by = secretariat): Promise<any[] | null> =>
    (await read(by, "earlierAccessCodes { nodes { accessCodeId participation { displayName } } }")).earlierAccessCodes
      ?.nodes ?? null;
  const names = async (): Promise<string[]> => (await list())!.map((code) => code.participation.displayName);
  const revoke = (accessCodeIds?: string[], by = secretariat): Promise<any> =>
    mutateTwice(by, "revokeEarlierAccessCodes", { conferenceId, accessCodeIds }, "revokedCount");
  const works = async (code?: string): Promise<boolean> =>
    !(await importer.mutate("signIn", { accessCode: code })).code;
  return {
    conferenceId,
    administrator: await server.signIn(accessCode),
    secretariat,
    issue,
    list,
    names,
    revoke,
    works,
  };
}

it("lists and ends the codes that the administrator issued, and keeps those of the secretariat", async () => {
  const { conferenceId, administrator, secretariat, issue, names, revoke, works } = await create();
  const [, second] = await issue(administrator, ["Head of AT", "Second", "Secretariat"]);
  expect(await names()).toEqual([]);
  const own = await issue(secretariat, ["Chair", "Secretariat"], true);
  own.push(...(await issue(secretariat, ["Second"])));
  expect(await names()).toEqual(["Second", "Head of AT"]);
  const kept = await server.signIn(second!);

  expect(await revoke()).toMatchObject({ revokedCount: 2 });
  expect(await revoke()).toMatchObject({ revokedCount: 0 });
  expect((await kept.send("{ viewer { id } }")).status).toBe(401);
  expect(await Promise.all([second, ...own].map(works))).toEqual([false, true, true, true]);
  expect(await verifiedTrail(server, conferenceId)).toMatchObject({ findings: [] });
});

it("follows codes that were issued with such a code, also after it was replaced or ended", async () => {
  const { administrator, secretariat, issue, list, names, revoke } = await create();
  const kept = await server.signIn((await issue(administrator, ["Second"]))[0]!);
  await issue(secretariat, ["Secretariat"], true);
  await issue(kept, ["Second"], true);
  await issue(kept, ["Head of AT"]);
  expect(await names()).toEqual(["Second", "Head of AT"]);
  expect(await revoke([(await list())![0].accessCodeId])).toMatchObject({ revokedCount: 1 });
  await issue(await server.signIn((await issue(secretariat, ["Second"]))[0]!), ["Chair"]);
  expect(await names()).toEqual(["Head of AT"]);
});

it("is not misled by codes that expired before the handover", async () => {
  const { conferenceId, administrator, secretariat, issue, names } = await create();
  const [{ since }] = await server.sql("SELECT clock_timestamp()::text AS since");
  await issue(administrator, ["Secretariat", "Second", "Chair"]);
  await server.sql(
    "UPDATE access_code SET expires_at = now() WHERE created_at > $2 AND account_id IN (SELECT id FROM account WHERE conference_id = $1)",
    [conferenceId, since],
  );
  await issue(administrator, ["Head of AT"]);
  await issue(secretariat, ["Secretariat"], true);
  expect((await names()).sort()).toEqual(["Head of AT", "Second"]);
});

it("is only for the secretariat of the conference", async () => {
  const { secretariat, issue, list, revoke } = await create();
  const chair = await server.signIn((await issue(secretariat, ["Chair"]))[0]!);
  expect(await list(chair)).toBeNull();
  expect(await revoke(undefined, chair)).toMatchObject({ reason: "SECRETARIAT_ONLY" });
  expect(await revoke(undefined, await server.administrator())).toMatchObject({ code: "NOT_FOUND" });
});
