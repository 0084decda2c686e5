import type { Reader } from "../../platform/database/database.js";
import { conclusionsOf } from "../../domain/conclusions/conclusions.loaders.js";
import type { Recommendation } from "../../domain/recommendation/recommendation.entity.js";
import { editionsUpTo } from "./follow-up.loaders.js";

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
