import { beforeAll, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference } from "../support/conference.js";
import { adoptWithSlip, issueCorrigendum, MONTHS, proposeCorrigendum } from "../support/corrigenda.js";
import { LOG_STATEMENTS } from "../support/log-statements.mjs";
import { openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { forward } from "../support/plenary.js";
import { expectSuccess } from "../support/presentation.js";
import { useServer } from "../support/server.js";
import { recommendationOf } from "../support/texts.js";

const server = useServer({ NODE_OPTIONS: LOG_STATEMENTS });
let africa: OpenRoundTable, secretariat: Client;
let id: string, copyId: string;
beforeAll(async () => {
  const conference = await buildConference(server, { africanDelegations: 3 });
  africa = await openRoundTable(conference);
  const plenary = await openRoundTable(conference, "plenary", [...conference.africanHeads, "head-ca"]);
  secretariat = await conference.as("secretariat");
  id = await adoptWithSlip(conference, africa);
  copyId = await forward({ plenaryId: plenary.id, plenaryChair: plenary.chair }, africa, id);
  await openBallot({ ...plenary, recommendationId: copyId });
  await issueCorrigendum(secretariat, africa.chair, id, MONTHS);
  await proposeCorrigendum(secretariat, id);
});

/** Reads a field under ten aliases. Returns its value, and how many statements of that request match `pattern`. */
async function readTenTimes(textId: string, field: string, pattern: RegExp) {
  const from = server.logged.length;
  const aliases = Array.from({ length: 10 }, (_, index) => `a${index}: ${field}`);
  const { a9: value } = await recommendationOf(secretariat, textId, aliases.join(" "));
  return { value, statements: server.logged.slice(from).filter((line) => pattern.test(line)).length };
}

it("looks only once for the corrigenda that are missing in a copy, however often a query asks", async () => {
  expect(await readTenTimes(copyId, "originCorrigenda { isMissing }", /FROM paragraph_origin/)).toEqual({
    value: [{ isMissing: true }],
    statements: 1,
  });
});

it("says when nobody can confirm a corrigendum, and reads the staff only once", async () => {
  const read = () =>
    readTenTimes(id, "proposedCorrigenda { lacksSecondPerson }", /p\.api_token_id IS NULL AND \(p\.is_secretariat/);
  expect((await read()).value).toEqual([{ lacksSecondPerson: false }]);
  const chairs = "SELECT id FROM appointment WHERE round_table_id = $1 AND role IN ('FACILITATOR', 'VICE_CHAIR')";
  for (const { id: appointmentId } of await server.sql(chairs, [africa.id]))
    await expectSuccess(secretariat.mutate("endAppointment", { appointmentId }));
  expect(await read()).toEqual({ value: [{ lacksSecondPerson: true }], statements: 1 });
});
