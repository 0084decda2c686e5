import type { Context } from "../../../../platform/graphql/context.js";
import { rowsBy } from "../../../../platform/graphql/row-loaders.js";
import type { Amendment } from "../amendment.entity.js";
import { amendmentsOf } from "../amendment.loaders.js";
import { AmendmentPosition } from "./position.entity.js";
import type { Stance } from "./position.enums.js";
import { positionsOn, sharedWordings, type Wording } from "./positions.rules.js";

const positionRowsOf = rowsBy(AmendmentPosition, "amendmentId", { orderBy: "taken_at" });

/** By the loaded amendments of a text, so that one request compares them once. */
const compared = new WeakMap<readonly Amendment[], ReturnType<typeof sharedWordings>>();

export async function loadSharedWordings(context: Context, amendment: Amendment): Promise<readonly Wording[]> {
  const all = await context.load(amendmentsOf, amendment.recommendationId);
  if (!compared.has(all)) compared.set(all, sharedWordings(all));
  return compared.get(all)!.get(amendment.id) ?? sharedWordings([amendment]).get(amendment.id)!;
}

/** By the wordings that share them, so that the cost does not grow with the square of equal amendments. */
const loaded = new WeakMap<readonly Wording[], Promise<AmendmentPosition[]>>();

export async function loadPositions(context: Context, amendment: Amendment): Promise<AmendmentPosition[]> {
  const wordings = await loadSharedWordings(context, amendment);
  if (!loaded.has(wordings)) {
    const rows = Promise.all(wordings.map(({ amendmentId }) => context.load(positionRowsOf, amendmentId)));
    loaded.set(
      wordings,
      rows.then((lists) => positionsOn(wordings, lists.flat())),
    );
  }
  // The responses of a batch share the promise. Only a load of their own makes them continue in turns.
  const [positions] = await Promise.all([loaded.get(wordings)!, context.load(positionRowsOf, amendment.id)]);
  return positions;
}

export async function loadDelegationIds(context: Context, amendment: Amendment, wanted: Stance): Promise<string[]> {
  const positions = await loadPositions(context, amendment);
  return positions.flatMap(({ stance, delegationId }) => (stance === wanted ? delegationId : []));
}
