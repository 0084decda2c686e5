import type { Client } from "../../support/client.js";
import { buildConference, type TestConference } from "../../support/conference.js";
import { delegationsOf } from "../../support/delegations.js";
import { closeWithConclusion } from "../../support/follow-up.js";
import { openRoundTable } from "../../support/open-round-table.js";
import { expectSuccess } from "../../support/presentation.js";
import { rulesWith } from "../../support/rules.js";
import type { OpenServer } from "../../support/server.js";

export type Scene = Awaited<ReturnType<typeof openScene>>;

/** A plenary of 192 delegations with 100 agenda items, in session, and an earlier conference with a conclusion. */
export async function openScene(server: OpenServer, series: string) {
  const earlier = await buildConference(server, { series, africanDelegations: 2 });
  const conference = await buildConference(server, {
    series,
    africanDelegations: 190,
    furtherItems: 98,
    credentialsOfficer: true,
    rules: rulesWith({ code: "QUOTAS", languageGate: false }),
  });
  const secretariat = await conference.as("secretariat");
  const delegations = await delegationsOf(secretariat, conference);
  const plenary = await openRoundTable(conference, "plenary", ["head-zm", "head-ke", "head-ng", "head-gh"]);
  const entries = [...delegations.values()].map(({ id }) => ({ delegationId: id, isPresent: true }));
  await expectSuccess(plenary.chair.mutate("callAttendance", { roundTableId: plenary.id, entries }));
  const items = await server.sql("SELECT id FROM agenda_item WHERE round_table_id = $1 ORDER BY position", [
    plenary.id,
  ]);
  return {
    server,
    conference: conference as TestConference,
    secretariat,
    delegations,
    plenary,
    chair: plenary.chair,
    itemIds: items.map(({ id }) => id as string),
    conclusionId: await closeWithConclusion(server, earlier.id),
    head: (country: string): Client => plenary.heads.get(`head-${country}`)!,
    /** Ids that one step leaves for later ones. */
    ids: {} as Record<string, string>,
  };
}
