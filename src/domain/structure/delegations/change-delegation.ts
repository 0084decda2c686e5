import { In, Not } from "typeorm";
import { isSameJson } from "../../../platform/kernel/json.js";
import { Delegate } from "../../conference/delegations/delegate.entity.js";
import { DELEGATION_CONTENT, MEMBERSHIP_CONTENT } from "../../conference/delegations/delegation.audit.js";
import { CHAIR_POSITION, Delegation, DelegationKind } from "../../conference/delegations/delegation.entity.js";
import { reorderDelegations } from "../../conference/delegations/insert-delegations.js";
import { Region } from "../../conference/regions/region.entity.js";
import { LENGTHS, organisationKey } from "../../conference/structure.rules.js";
import { refuseInput } from "../../refusals.js";
import type { RoundTable } from "../../round-table/round-table.entity.js";
import { checkedInAt, checkInDelegates } from "../../round-table/attendance/set-presence.js";
import { requireCountryValues } from "./add-delegations.js";
import { beginAndEndSeats, type SeatRequest } from "../round-tables/change-seats.js";
import type { ChangeDelegationInput } from "./delegations.inputs.js";
import { keepRegions } from "./keep-regions.js";
import { requireRegion } from "../round-tables/require-seatable.js";
import { roundTableDuringSplit } from "../round-tables/round-table-during-split.js";
import { requireLine } from "../require-values.js";
import { findOwn, publishToAll, requireConferenceNotClosed, type StructureChange } from "../structure-change.js";
import { DelegationChangedEvent } from "../structure.events.js";

/** Changes the region or the names of a delegation, and returns it as it is then. Names can be corrected after it has left. */
export async function changeDelegation(change: StructureChange, input: ChangeDelegationInput): Promise<Delegation> {
  const { tx, conference } = change;
  const before = await findOwn(change, Delegation, input.delegationId, { position: Not(CHAIR_POSITION) });
  const { id, kind } = before;
  const isMoved = input.regionId !== undefined && (input.regionId?.toLowerCase() ?? null) !== before.regionId;
  const regions = await tx.findBy(Region, { conferenceId: conference.id });
  const values = {
    ...requireCountryValues(before, input),
    organisation: await requireOrganisation(change, before, input.organisation),
    regionId: isMoved
      ? requireRegion(change, regions, "regionId", { kind, regionId: input.regionId })
      : before.regionId,
  };
  const delegation = { ...before, ...values };
  if (isSameJson(delegation, before)) return before;
  if (isMoved) {
    requireConferenceNotClosed(change);
    if (before.withdrawnAt)
      refuseInput("VALUES_CONFLICT", "regionId", "The delegation has left. Add it again with its new region.");
    await change.hooks.onDelegationsChange(tx, conference.id);
    await keepRegions(tx, [id]);
  }
  for (const content of [DELEGATION_CONTENT, MEMBERSHIP_CONTENT]) await tx.auditChange(content, id);
  await tx.update(Delegation, { id }, values);
  await reorderDelegations(tx, conference.id);
  if (isMoved) await moveSeat(change, delegation, before.regionId);
  publishToAll(change, DelegationChangedEvent, { delegationIds: [id], regionId: values.regionId });
  return delegation;
}

async function requireOrganisation(
  { tx, conference }: StructureChange,
  { id, organisation }: Delegation,
  requested: string | null | undefined,
): Promise<string | null> {
  if (requested == null) return organisation;
  if (organisation === null)
    refuseInput("VALUES_CONFLICT", "organisation", "The delegation represents a country. Send `names`.");
  const name = requireLine("organisation", requested, LENGTHS.name);
  const others = await tx.findBy(Delegation, {
    conferenceId: conference.id,
    id: Not(id),
    position: Not(CHAIR_POSITION),
  });
  const same = others.find(
    (one) => one.organisation !== null && organisationKey(one.organisation) === organisationKey(name),
  );
  return same
    ? refuseInput("COUNTRY_HAS_DELEGATION", "organisation", `${name} already has a delegation.`, [same])
    : name;
}

/** An observer keeps its seats at the round tables of other regions. During a split, people stay checked in. */
async function moveSeat(change: StructureChange, delegation: Delegation, formerRegionId: string | null): Promise<void> {
  const regional = change.roundTables.filter(({ regionId }) => regionId !== null);
  const isLeft = ({ regionId }: RoundTable): boolean =>
    delegation.kind === DelegationKind.MEMBER ? regionId !== delegation.regionId : regionId === formerRegionId;
  const isJoined = ({ regionId }: RoundTable): boolean => regionId === delegation.regionId;
  const toRequest = ({ id }: RoundTable): SeatRequest => ({ roundTableId: id, delegation });
  const from = roundTableDuringSplit(change, formerRegionId);
  const people = from ? await checkedInAt(change.tx, [from.id]) : [];
  await beginAndEndSeats(change, {
    begin: regional.filter(isJoined).map(toRequest),
    end: regional.filter(isLeft).map(toRequest),
  });
  const to = roundTableDuringSplit(change, delegation.regionId);
  if (!to) return;
  const own = await change.tx.findBy(Delegate, { id: In(people), delegationId: delegation.id });
  const delegateIds = own.map(({ id }) => id);
  await checkInDelegates(change.tx, to.id, delegateIds);
}
