import type { QueryRunner } from "typeorm";

/** Lets an open ballot lose a deadline that has passed. */
export class DropMissedDeadlines1799576676839 {
  name = "DropMissedDeadlines1799576676839";

  async up(runner: QueryRunner): Promise<void> {
    const [{ sql }]: [{ sql: string }] = await runner.query(
      "SELECT pg_get_functiondef('ballot_moves_forward'::regproc) AS sql",
    );
    if (!sql.includes(EXTENDED)) throw new Error("The function ballot_moves_forward is not that of release 0.6.0.");
    await runner.query(sql.replace(EXTENDED, `${EXTENDED} OR ${DROPPED}`));
  }
}

const EXTENDED = "(OLD.state = 'OPEN' AND NEW.state = 'OPEN' AND NEW.closes_at > coalesce(OLD.closes_at, '-infinity'))";
const DROPPED = "(NEW.state = 'OPEN' AND NEW.closes_at IS NULL AND OLD.closes_at <= clock_timestamp())";
