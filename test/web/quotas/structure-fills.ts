import { copiedId, copyRows } from "../../support/quotas.js";
import { change } from "../../support/structure.js";
import type { Fill } from "./fills.js";
import type { Scene } from "./scene.js";

const count = async ({ server, conference }: Scene, rows: string): Promise<number> =>
  (await server.sql(`SELECT FROM ${rows}`, [conference.id])).length;

/** Sends a mutation until `limit` has room for one more, and returns the next attempt. */
async function repeat(scene: Scene, missing: number, mutation: string, inputOf: (n: number) => object) {
  let n = 0;
  const input = () => ({ conferenceId: scene.conference.id, ...inputOf((n += 1)) });
  while (n < missing - 1) await change(scene.secretariat, mutation, input());
  return () => scene.secretariat.mutate(mutation, input());
}

export const STRUCTURE_FILLS: Readonly<Record<string, Fill>> = {
  "regions of a conference": {
    pages: [],
    fill: (scene, limit) => repeat(scene, limit - 2, "createRegion", (n) => ({ name: `Region ${n}` })),
  },
  "delegations of a conference, with those that have left": {
    pages: [],
    async fill(scene, limit) {
      const observer = (name: string) => ({ organisation: name, roundTableIds: [] });
      const length = limit - 1 - (await count(scene, "delegation WHERE conference_id = $1 AND position > 0"));
      const delegations = Array.from({ length }, (_, n) => observer(`Observer ${n}`));
      await change(scene.secretariat, "addDelegations", { conferenceId: scene.conference.id, delegations });
      return repeat(scene, 1, "addDelegations", (n) => ({ delegations: [observer(`Late ${n}`)] }));
    },
  },
  "round tables of a conference, without the drafting groups of chairs": {
    pages: [],
    async fill(scene, limit) {
      const own = "round_table WHERE conference_id = $1 AND id NOT IN (SELECT round_table_id FROM drafting_group)";
      return repeat(scene, limit - (await count(scene, own)), "createRoundTable", (n) => ({ title: `Panel ${n}` }));
    },
  },
  "seats of a round table, with those that have ended": {
    pages: [],
    async fill({ server, conference, secretariat }, limit) {
      const [{ id: roundTableId }] = await server.sql(
        "SELECT id FROM round_table WHERE conference_id = $1 AND code = 'RT'",
        [conference.id],
      );
      const seats = await server.sql("SELECT id FROM seat WHERE round_table_id = $1", [roundTableId]);
      await copyRows(server, "seat", `r.id = '${seats[0].id}'`, [seats.length + 1, limit - 1], {
        id: copiedId("r.id"),
        ended_at: "now()",
      });
      const observers = await server.sql(
        "SELECT id FROM delegation WHERE conference_id = $1 AND organisation LIKE 'Observer%'",
        [conference.id],
      );
      return () => secretariat.mutate("changeSeats", { roundTableId, seatDelegationIds: [observers.pop().id] });
    },
  },
  "items of an agenda, for `addAgendaItem`": {
    pages: [],
    async fill({ server, conference, secretariat }, limit) {
      const [{ id: roundTableId }] = await server.sql(
        "SELECT id FROM round_table WHERE conference_id = $1 AND code = 'RT'",
        [conference.id],
      );
      const items = Array.from({ length: limit - 1 }, (_, n) => ({ title: `Item ${n}`, kind: "DECISION" }));
      await change(secretariat, "changeAgenda", { roundTableId, expectedVersion: 1, items });
      return () => secretariat.mutate("addAgendaItem", { roundTableId, title: "One more" });
    },
  },
  "staff of a conference, with those who have left": {
    pages: ["set-up"],
    async fill(scene, limit) {
      const staff = `participation p WHERE conference_id = $1 AND api_token_id IS NULL
        AND id NOT IN (SELECT participation_id FROM delegate UNION SELECT participation_id FROM hall_screen)`;
      const existing = await count(scene, staff);
      const [{ id, account_id }] = await scene.server.sql(
        "SELECT * FROM participation WHERE conference_id = $1 AND is_credentials_officer LIMIT 1",
        [scene.conference.id],
      );
      const copies = [existing + 1, limit - 1] as const;
      await copyRows(scene.server, "account", `r.id = '${account_id}'`, copies, { id: copiedId("r.id") });
      await copyRows(scene.server, "participation", `r.id = '${id}'`, copies, {
        id: copiedId("r.id"),
        account_id: copiedId("r.account_id"),
      });
      return repeat(scene, 1, "addStaff", (n) => ({ name: `Officer ${n}`, isCredentialsOfficer: true }));
    },
  },
  "versions of a rule set in a series": {
    pages: [],
    async fill({ server }, limit) {
      // In a conference of its own, because the plenary of the scene has undeclared ballots.
      const created = await change(
        await server.administrator(),
        "createConference",
        { title: "Rules" },
        "accessCode conference { id ruleSet { id } }",
      );
      const { id: conferenceId, ruleSet } = created.conference;
      await copyRows(server, "rule_set", `r.id = '${ruleSet.id}'`, [limit - 1, limit - 1], {
        id: copiedId("r.id"),
        version: "n",
      });
      const secretariat = await server.signIn(created.accessCode);
      let lockSeconds = 20;
      return () => secretariat.mutate("changeRules", { conferenceId, lockSeconds: (lockSeconds += 1) });
    },
  },
};
