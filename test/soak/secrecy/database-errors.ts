import pg from "pg";
import { eventually } from "../../support/eventually.js";
import type { AttackedCluster } from "./attacked-cluster.js";

/**
 * Makes votes on this ballot fail in the database, so that it logs their statements with the values: a violated constraint, a lock
 * that is not granted in time, and a deadlock. Each fault lasts until PostgreSQL has logged it. Resolves when all are over.
 */
export async function causeDatabaseErrors(cluster: AttackedCluster, ballotId: string): Promise<void> {
  const client = new pg.Client({ connectionString: cluster.url });
  await client.connect();
  const logged = (code: string): Promise<void> =>
    eventually(() => cluster.log.some((line) => line.includes(`ERROR:  ${code}`)), 30_000, `the error ${code}`);

  await client.query(`CREATE FUNCTION attack.refuse() RETURNS trigger LANGUAGE plpgsql AS
    'BEGIN RAISE EXCEPTION USING ERRCODE = ''check_violation'', MESSAGE = ''planted''; END'`);
  await client.query(
    "CREATE TRIGGER planted BEFORE INSERT ON sealed_paper FOR EACH ROW EXECUTE FUNCTION attack.refuse()",
  );
  await logged("23514");
  await client.query("DROP TRIGGER planted ON sealed_paper");

  // A vote updates the list of eligible delegations, then waits here longer than the server's lock timeout.
  await client.query("BEGIN");
  await client.query("LOCK TABLE sealed_paper IN SHARE MODE");
  await logged("55P03");
  await client.query("COMMIT");

  // A vote has locked the list of eligible delegations and waits for the papers. This transaction has locked the papers and then
  // requests the list.
  await client.query("BEGIN");
  await client.query("SET LOCAL deadlock_timeout = '10s'");
  await client.query("LOCK TABLE sealed_paper IN SHARE MODE");
  const waiting = "SELECT FROM pg_locks WHERE NOT granted AND pg_backend_pid() = ANY (pg_blocking_pids(pid))";
  await eventually(async () => (await client.query(waiting)).rowCount !== 0, 30_000, "a vote that waits");
  await client.query("SELECT FROM ballot_eligibility WHERE ballot_id = $1 FOR UPDATE", [ballotId]);
  await client.query("COMMIT");
  await logged("40P01");
  await client.end();
}
