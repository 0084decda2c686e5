import { expect } from "@jest/globals";
import pg from "pg";
import { Client } from "./client.js";
import { runCommand } from "./command.js";
import type { RestoredRelease } from "./releases.js";
import { freePort, startServer } from "./server-process.js";
import { change } from "./structure.js";

/** Changes the structure of the conference that a release has stored. Its results stay, and its structure is then proved. */
export async function expectChangeable(release: RestoredRelease): Promise<void> {
  // Not every release has a code of its secretariat.
  await runSql(release, "UPDATE participation SET is_secretariat = true WHERE display_name = 'Chair'");
  let conferenceId: string;
  const server = await startServer({
    NODE_ENV: "production",
    DATABASE_URL: release.databaseUrl,
    KEY_DIR: release.keyDir,
    PORT: String(await freePort()),
  });
  try {
    conferenceId = await changeStructure(await new Client(server.url).signIn(release.accessCodes["Chair"]!));
    server.signal("SIGTERM");
    expect(await server.exited).toBe(0);
  } finally {
    server.signal("SIGKILL");
    await server.exited;
  }
  expect(await runCommand(release, "recount", [])).toMatchObject({
    code: 0,
    out: expect.not.stringContaining("presence was not checked"),
  });
  expect(await runCommand(release, "audit", ["verify"])).toMatchObject({ code: 0 });

  await runSql(
    release,
    `INSERT INTO delegation (id, conference_id, organisation, kind, position, credentials)
     VALUES (gen_random_uuid(), '${conferenceId}', 'Forged', 'OBSERVER', 99, 'ACCEPTED')`,
  );
  expect(await runCommand(release, "audit", ["verify"])).toMatchObject({
    code: 1,
    out: expect.stringContaining("no entry recorded them"),
  });
}

async function changeStructure(secretariat: Client): Promise<string> {
  const read = async () => {
    const { data, errors } = await secretariat.send(`{ conferences { nodes {
      id regions { id } delegations { id } conclusionsDocument { isIntact }
      roundTables { agendaItems { recommendations { ballots { id state decision { explanation } } } } } } } }`);
    expect(errors).toBeUndefined();
    return data.conferences.nodes[0];
  };
  const { id: conferenceId, regions, delegations, roundTables, conclusionsDocument } = await read();
  const ballots = roundTables.flatMap(({ agendaItems }: any) =>
    agendaItems.flatMap(({ recommendations }: any) => recommendations.flatMap((text: any) => text.ballots)),
  );
  for (const { id: ballotId, state } of ballots) {
    if (state === "OPEN") await change(secretariat, "cancelBallot", { ballotId, reason: "A country joins." });
    if (state === "CLOSED") await change(secretariat, "declareDecision", { ballotId });
  }
  const before = (await read()).roundTables;
  await change(secretariat, "changeConference", { conferenceId, title: "Corrected title", timeZone: "Europe/Sofia" });
  await change(secretariat, "addDelegations", {
    conferenceId,
    delegations: [{ countryCode: "ME", regionId: regions[0]?.id }],
  });
  await change(secretariat, "changeDelegation", {
    delegationId: delegations[0].id,
    names: [{ locale: "EN", text: "Zed" }],
  });
  await change(secretariat, "withdrawDelegation", { delegationId: delegations[1].id });
  await change(secretariat, "changeRules", { conferenceId, bodies: [{ majority: "TWO_THIRDS" }] });
  await change(secretariat, "createRoundTable", { conferenceId, title: "Floods" });
  expect(await read()).toMatchObject({ conclusionsDocument, roundTables: [...before, { agendaItems: [] }] });
  return conferenceId;
}

async function runSql({ databaseUrl }: RestoredRelease, statement: string): Promise<void> {
  const client = new pg.Client({ connectionString: databaseUrl });
  await client.connect();
  await client.query(statement).finally(() => client.end());
}
