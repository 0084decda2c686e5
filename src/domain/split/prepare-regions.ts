import { In } from "typeorm";
import { InvalidInput } from "../../platform/graphql/domain-errors.js";
import { requireDistinct } from "../../platform/graphql/input.js";
import { languageTag } from "../../platform/graphql/locale.js";
import { Refusal } from "../../platform/kernel/refusal.js";
import { orderLanguage } from "../conference/delegations/delegation-order.rules.js";
import { DELEGATION_CONTENT, MEMBERSHIP_CONTENT } from "../conference/delegations/delegation.audit.js";
import { Delegation, DelegationKind, TAKING_PART } from "../conference/delegations/delegation.entity.js";
import { Region } from "../conference/regions/region.entity.js";
import { MOST } from "../conference/structure.rules.js";
import { SUGGESTED_REGIONS, suggestedRegionCode } from "../conference/regions/suggested-regions.rules.js";
import { refuseInput, refuseState } from "../refusals.js";
import { isOver } from "../round-table/access.js";
import type { RoundTable } from "../round-table/round-table.entity.js";
import { Seat } from "../round-table/seats/seat.entity.js";
import { addRegion, translationInputs } from "../structure/regions/change-regions.js";
import { addRoundTable, requireDelegations } from "../structure/round-tables/change-round-tables.js";
import { requireLength } from "../structure/require-values.js";
import { publishToAll, type StructureChange, withPresentRoundTables } from "../structure/structure-change.js";
import { DelegationChangedEvent, RoundTablesChangedEvent } from "../structure/structure.events.js";
import { copyDesk } from "../translation-desk/translators.js";
import { seatObservers } from "./observer-seats.js";
import { shareConsensus } from "./share-consensus.js";
import type { SplitRegionInput } from "./split.inputs.js";

/** Creates the regions and round tables that are missing. Returns the round tables that can begin: those with a member that do not meet yet. */
export async function prepareRegions(
  change: StructureChange,
  plenary: RoundTable,
  requested: readonly SplitRegionInput[] | null | undefined,
): Promise<RoundTable[]> {
  const { tx, conference } = change;
  const own = await tx.find(Region, { where: { conferenceId: conference.id }, order: { code: "ASC" } });
  if (requested && own.length > 0)
    refuseInput(
      "VALUES_CONFLICT",
      "regions",
      "The conference has its regions. Omit `regions`, and move delegations with changeDelegation.",
      own,
    );
  const regions = own.length > 0 ? own : await addRegions(change, requested ?? (await suggestRegions(change)));
  await shareConsensus(change);
  const present = await addRoundTables(change, plenary, regions);
  const regional = present.roundTables.filter(({ regionId }) => regionId !== null);
  const where = { roundTableId: In(regional.map(({ id }) => id)), delegationKind: DelegationKind.MEMBER };
  const withMembers = new Set((await tx.findBy(Seat, where)).map(({ roundTableId }) => roundTableId));
  const meeting = regional.filter((roundTable) => !isOver(roundTable) && withMembers.has(roundTable.id));
  if (meeting.length === 0)
    refuseState(
      "ROUND_TABLE_STATE",
      plenary,
      "No region can meet. Give a member a region with changeDelegation, or use reopenRoundTable for a region that is closed.",
      regional,
    );
  const starting = meeting.filter(({ splitItemId }) => splitItemId === null);
  await seatObservers(present, plenary, starting);
  return starting;
}

async function suggestRegions({ tx, conference }: StructureChange): Promise<SplitRegionInput[]> {
  const delegations = await tx.findBy(Delegation, { conferenceId: conference.id, ...TAKING_PART });
  return SUGGESTED_REGIONS.map(({ code, names }) => ({
    code,
    name: names.en,
    nameTranslations: translationInputs(names),
    delegationIds: delegations.flatMap(({ id, countryCode }) => (suggestedRegionCode(countryCode) === code ? id : [])),
  }));
}

/** The conference has no regional round table yet, so no seat moves. */
async function addRegions(change: StructureChange, inputs: readonly SplitRegionInput[]): Promise<Region[]> {
  const { tx, conference } = change;
  requireLength("regions", inputs, MOST.regions);
  const named = inputs.flatMap(({ delegationIds }) => delegationIds.map((id) => id.toLowerCase()));
  requireDistinct("regions", named, "A delegation can belong to only one region.");
  await requireDelegations(change, "regions", named);
  await change.hooks.onDelegationsChange(tx, conference.id);
  for (const content of [DELEGATION_CONTENT, MEMBERSHIP_CONTENT]) await tx.auditChange(content, named);
  const regions: Region[] = [];
  for (const [index, input] of inputs.entries()) {
    const region = await addRegion(change, input).catch((error: unknown) => inField(`regions.${index}`, error));
    regions.push(region);
    const delegationIds = input.delegationIds.map((id) => id.toLowerCase());
    if (delegationIds.length === 0) continue;
    await tx.update(Delegation, { id: In(delegationIds) }, { regionId: region.id });
    publishToAll(change, DelegationChangedEvent, { delegationIds, regionId: region.id });
  }
  return regions;
}

/** Throws the error again. An invalid field gets the path that it has in the whole input. */
function inField(path: string, error: unknown): never {
  if (error instanceof Refusal && error.reason instanceof InvalidInput)
    error.reason.field = `${path}.${error.reason.field}`;
  throw error;
}

/** Returns the change with the new round tables. */
async function addRoundTables(
  change: StructureChange,
  plenary: RoundTable,
  regions: readonly Region[],
): Promise<StructureChange> {
  const { tx, conference } = change;
  const where = { conferenceId: conference.id, kind: DelegationKind.MEMBER, ...TAKING_PART };
  const inhabited = new Set((await tx.findBy(Delegation, where)).map(({ regionId }) => regionId));
  const main = orderLanguage(undefined, conference.workingLanguages.map(languageTag));
  let present = change;
  for (const { id: regionId, names, code } of regions) {
    if (!inhabited.has(regionId) || change.roundTables.some((roundTable) => roundTable.regionId === regionId)) continue;
    const title = names[main] ?? Object.values(names)[0] ?? code;
    const { id } = await addRoundTable(present, { regionId, title, titleTranslations: translationInputs(names) });
    await tx.update(Seat, { roundTableId: id, delegationKind: DelegationKind.OBSERVER }, { isFromSplit: true });
    await copyDesk(tx, plenary, id);
    present = await withPresentRoundTables(change);
  }
  if (present !== change) publishToAll(change, RoundTablesChangedEvent, {});
  return present;
}
