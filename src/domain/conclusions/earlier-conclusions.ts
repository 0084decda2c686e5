import type { Reader } from "../../platform/database/database.js";
import { groupByKey } from "../../platform/graphql/context.js";
import { conclusionsOf } from "./conclusions.loaders.js";
import type { Recommendation } from "../recommendation/recommendation.entity.js";

/** Returns the published conclusions of the earlier conferences of each conference's series, the newest conference first. */
export async function earlierConclusionsOf(
  reader: Reader,
  conferenceIds: readonly string[],
): Promise<Recommendation[][]> {
  const editions = await editionsUpTo(reader, conferenceIds);
  return Promise.all(
    conferenceIds.map(async (id, index) => {
      const earlier = editions[index]!.filter((one) => one !== id);
      return (await conclusionsOf(reader, earlier)).flat();
    }),
  );
}

/** The ids of the conferences of a series up to this one, the newest first. */
export async function editionsUpTo(reader: Reader, conferenceIds: readonly string[]): Promise<string[][]> {
  const rows: { newest: string; id: string }[] = await reader.read((tx) =>
    tx.query(
      `SELECT c.id AS newest, e.id FROM conference c JOIN conference e ON e.series_id = c.series_id AND e.number <= c.number
       WHERE c.id = ANY($1) ORDER BY e.number DESC`,
      [conferenceIds],
    ),
  );
  return groupByKey(conferenceIds, rows, ({ newest }) => newest).map((group) => group.map(({ id }) => id));
}
