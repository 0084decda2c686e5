import type { EntityManager } from "typeorm";
import { Stance } from "../../recommendation/amendments/positions/position.enums.js";
import { readSharedWordings, writePosition } from "../../recommendation/amendments/positions/stored-positions.js";

/** The positions on the amendments to one text of a demo conference. */
export interface DemoPositions {
  /** The title of the text. */
  readonly text: string;
  /** In the order of the amendments, with the codes of countries. */
  readonly amendments: readonly { readonly support: readonly string[]; readonly oppose: readonly string[] }[];
}

/** Stores the positions without events, as an import does. */
export async function insertPositions(tx: EntityManager, conferenceId: string, data: DemoPositions): Promise<void> {
  const amendments: { id: string }[] = await tx.query(
    `SELECT a.id FROM amendment a JOIN recommendation r ON r.id = a.recommendation_id JOIN round_table t ON t.id = r.round_table_id
     WHERE t.conference_id = $1 AND r.title = $2 ORDER BY a.number`,
    [conferenceId, data.text],
  );
  const delegations: { id: string; country: string }[] = await tx.query(
    "SELECT id, country_code AS country FROM delegation WHERE conference_id = $1",
    [conferenceId],
  );
  for (const [index, { support, oppose }] of data.amendments.entries()) {
    const wordings = await readSharedWordings(tx, amendments[index]!.id);
    for (const country of [...support, ...oppose]) {
      const { id: delegationId } = delegations.find((one) => one.country === country)!;
      const stance = support.includes(country) ? Stance.SUPPORT : Stance.OPPOSE;
      await writePosition(tx, wordings, { delegationId, isByStaff: false }, stance);
    }
  }
}
