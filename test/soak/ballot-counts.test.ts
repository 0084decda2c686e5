// Covers: domain/ballot/
import { beforeAll, expect, it } from "@jest/globals";
import { DataSource } from "typeorm";
import { countBallot } from "../../src/domain/ballot/ballot-counts.js";
import { poolOptions } from "../../src/platform/database/pool-options.js";
import { buildConference } from "../support/conference.js";
import { openBallot, openRoundTable } from "../support/open-round-table.js";
import { useServer } from "../support/server.js";

const DELEGATIONS = 40;
/** Its database is new, so PostgreSQL has no statistics about the tables. */
const server = useServer({});

// Autovacuum would add statistics at a random moment.
beforeAll(async () => {
  for (const { name } of await server.sql("SELECT relid::regclass::text AS name FROM pg_stat_user_tables"))
    await server.sql(`ALTER TABLE ${name} SET (autovacuum_enabled = false)`);
});

it("reads each seat only once to count the turnout, also directly after an import", async () => {
  const roundTable = await openRoundTable(await buildConference(server, { africanDelegations: DELEGATIONS }));
  const ballotId = await openBallot(roundTable);
  const source = await new DataSource({
    type: "postgres",
    url: server.databaseUrl,
    extra: poolOptions(1),
  }).initialize();
  try {
    await source.transaction(async (tx) => {
      expect((await countBallot(tx, ballotId)).turnout.present).toBe(DELEGATIONS);
      const [{ rows }] = await tx.query(
        "SELECT sum(seq_tup_read + idx_tup_fetch)::int AS rows FROM pg_stat_xact_user_tables",
      );
      // A seat, its delegation, its presence record and its entry in the list of eligible delegations.
      expect(rows).toBeLessThan(5 * DELEGATIONS);
    });
  } finally {
    await source.destroy();
  }
});
