import { expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference } from "../support/conference.js";
import { planAction, report } from "../support/follow-up.js";
import { openRoundTable } from "../support/open-round-table.js";
import { adopt } from "../support/plenary.js";
import { useServer } from "../support/server.js";
import { buildStructure, change, idsByCode, read } from "../support/structure.js";
import { verifiedTrail } from "../support/verified-trail.js";

const server = useServer();

/** Returns "acting countries/countries" for Africa and the Americas. */
async function progressFor(client: Client, conferenceId: string): Promise<string[]> {
  const counts = "progress { actingCountryCount countryCount }";
  const [edition] = (await read(client, "conference", conferenceId, `followUp { ${counts} conclusions { ${counts} } }`))
    .followUp;
  expect(edition.conclusions[0].progress).toEqual(edition.progress);
  return edition.progress.map((one: any) => `${one.actingCountryCount}/${one.countryCount}`);
}

async function reportsFor(client: Client, conferenceId: string): Promise<string[]> {
  const fields = "followUp { conclusions { actions { nodes { reports { text } } } } }";
  const [{ conclusions }] = (await read(client, "conference", conferenceId, fields)).followUp;
  return conclusions[0].actions.nodes.flatMap(({ reports }: any) => reports.map(({ text }: any) => text));
}

it("the follow-up keeps the regions of the conclusions and of each report, also at the next edition", async () => {
  const options = { series: "MOVED", africanDelegations: 3 };
  const { conference, conferenceId, secretariat, regions, idOf } = await buildStructure(server, {
    ...options,
    number: 1,
  });
  await change(secretariat, "changeConference", { conferenceId, workingLanguages: ["EN"] });
  const plenary = await openRoundTable(conference, "plenary");
  await adopt(plenary);
  const recommendationIds = [plenary.recommendationId];
  await change(secretariat, "arrangeConclusions", {
    conferenceId,
    expectedVersion: 0,
    preamble: [],
    recommendationIds,
  });
  await change(secretariat, "publishConclusions", { conferenceId });
  const [kenya, zambia, canada] = [
    await conference.as("head-ke"),
    await conference.as("head-zm"),
    await conference.as("head-ca"),
  ];
  const actionId = await planAction(kenya, plenary.recommendationId, "Train officers.");
  await report(kenya, actionId, "REGION", "For Africa");
  const progress = await progressFor(secretariat, conferenceId);
  expect(progress).toEqual(["1/3", expect.stringMatching(/^0\//)]);

  await change(secretariat, "changeDelegation", { delegationId: idOf("ke"), regionId: regions.americas });
  expect(await progressFor(secretariat, conferenceId)).toEqual(progress);
  expect([await reportsFor(zambia, conferenceId), await reportsFor(canada, conferenceId)]).toEqual([
    ["For Africa"],
    [],
  ]);
  await report(kenya, actionId, "REGION", "For the Americas");
  expect([await reportsFor(zambia, conferenceId), await reportsFor(canada, conferenceId)]).toEqual([
    [],
    ["For the Americas"],
  ]);
  expect((await verifiedTrail(server, conferenceId)).findings).toEqual([]);

  const next = await buildConference(server, { ...options, number: 2 });
  const [desk, idAtNext] = [await next.as("secretariat"), await idsByCode(server, next.id)];
  await change(desk, "changeDelegation", { delegationId: idAtNext("NG"), regionId: idAtNext("AMERICAS") });
  expect(await progressFor(desk, next.id)).toEqual(progress);
  expect(await reportsFor(await next.as("head-ca"), next.id)).toEqual(["For the Americas"]);

  await server.sql("UPDATE progress_report SET region_id = NULL WHERE action_id = $1", [actionId]);
  await server.sql("UPDATE action SET region_id = NULL WHERE id = $1", [actionId]);
  expect(await reportsFor(canada, conferenceId)).toEqual(["For the Americas", "For Africa"]);
});
