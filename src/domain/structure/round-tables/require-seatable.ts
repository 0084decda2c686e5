import { type Delegation, DelegationKind } from "../../conference/delegations/delegation.entity.js";
import type { Region } from "../../conference/regions/region.entity.js";
import { isFromOtherRegion } from "../../conference/structure.rules.js";
import { refuseInput, refuseState } from "../../refusals.js";
import { RoundTableState } from "../../round-table/round-table.entity.js";
import { Seat } from "../../round-table/seats/seat.entity.js";
import { type SeatRequest } from "./change-seats.js";
import type { StructureChange } from "../structure-change.js";

/** Throws unless the delegations may get seats at these round tables. `field` names them in the input. */
export async function requireSeatable(
  change: StructureChange,
  field: string,
  requests: readonly SeatRequest[],
): Promise<void> {
  const { tx, roundTables, groups } = change;
  for (const [id, own] of Map.groupBy(requests, ({ roundTableId }) => roundTableId)) {
    const roundTable =
      roundTables.find((one) => one.id === id) ??
      refuseInput("VALUE_UNKNOWN", field, "This is not a round table of the conference.");
    const group = groups.find((one) => one.id === id);
    if (roundTable.state === RoundTableState.CANCELLED || group?.isReturned)
      refuseState(
        "ROUND_TABLE_STATE",
        roundTable,
        `“${roundTable.title}” is ${roundTable.state} and gets no new seats.`,
      );
    const delegations = own.map(({ delegation }) => delegation);
    requireOwnRegion(field, delegations, roundTable.regionId);
    if (!group) continue;
    const seats = await tx.findBy(Seat, { roundTableId: group.parentId, delegationKind: DelegationKind.MEMBER });
    const outsiders = delegations.filter((one) => !seats.some(({ delegationId }) => delegationId === one.id));
    const message = "Only members with a seat at the round table that has formed the drafting group can join it.";
    if (outsiders.length > 0) refuseInput("VALUE_UNKNOWN", field, message, outsiders);
  }
}

/** Throws `InvalidInput` if a member would sit at the round table of a region that is not its own. */
export function requireOwnRegion(field: string, delegations: readonly Delegation[], regionId: string | null): void {
  const others = delegations.filter(({ kind, regionId: own }) => isFromOtherRegion({ kind, region: own }, regionId));
  if (others[0])
    refuseInput(
      "OTHER_REGION",
      field,
      `${nameOfDelegation(others[0])} does not belong to this region. Move it with changeDelegation.`,
      others,
    );
}

/** Returns the id of a region of the conference, or null. A member needs one as soon as regions have round tables. */
export function requireRegion(
  { roundTables }: StructureChange,
  regions: readonly Region[],
  field: string,
  { kind, regionId }: { readonly kind: DelegationKind; readonly regionId: string | null | undefined },
): string | null {
  if (regionId != null)
    return (
      regions.find(({ id }) => id === regionId.toLowerCase())?.id ??
      refuseInput("VALUE_UNKNOWN", field, "This is not a region of the conference.")
    );
  if (kind === DelegationKind.MEMBER && roundTables.some((roundTable) => roundTable.regionId !== null))
    refuseInput("VALUE_MISSING", field, "A member needs a region, because the conference has regional round tables.");
  return null;
}

/** The English name, for messages. */
export function nameOfDelegation({
  countryNames,
  organisation,
}: Pick<Delegation, "countryNames" | "organisation">): string {
  return countryNames?.["en"] ?? organisation!;
}
