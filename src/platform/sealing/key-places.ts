/**
 * Each connection of a node holds a shared advisory lock on the id of the place where the node keeps the keys of ballots.
 * So the nodes know whether they share it, and a node that has ended leaves nothing behind.
 */
import type { ClientBase } from "pg";
import type { EntityManager } from "typeorm";

/** The number is arbitrary. */
const PLACE_LOCK = 7_686_833;

/** Call it on each new connection of a server. */
export async function announceKeyPlace(client: ClientBase, placeId: number): Promise<void> {
  await client.query("SELECT pg_advisory_lock_shared($1::int, $2::int)", [PLACE_LOCK, placeId]);
}

/**
 * Returns the places of the running nodes. Each sends a query every second, whereas the connections of a machine that has
 * crashed stay silent for long. PostgreSQL hides these times for other roles.
 */
export async function keyPlacesInUse(tx: Pick<EntityManager, "query">): Promise<number[]> {
  const rows: { placeId: number }[] = await tx.query(
    `SELECT DISTINCT l.objid::int AS "placeId" FROM pg_locks l JOIN pg_stat_activity a ON a.pid = l.pid
     WHERE l.locktype = 'advisory' AND l.classid = $1 AND l.objsubid = 2 AND a.datname = current_database()
       AND coalesce(a.state_change > pg_catalog.clock_timestamp() - interval '10 seconds', true)`,
    [PLACE_LOCK],
  );
  return rows.map(({ placeId }) => placeId);
}
