import type { EntityManager } from "typeorm";
import { Series } from "./series.entity.js";

/** Returns the codes of all series. Until the commit, no other request derives or changes one. */
export async function lockSeriesCodes(tx: EntityManager): Promise<string[]> {
  await tx.query("SELECT pg_advisory_xact_lock(hashtextextended('series codes', 0))");
  return (await tx.find(Series, { select: { code: true } })).map(({ code }) => code);
}
