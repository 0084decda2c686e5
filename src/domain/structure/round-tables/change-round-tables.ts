import { type EntityManager, IsNull } from "typeorm";
import { insertInBatches } from "../../../platform/database/batch-insert.js";
import { requireDistinct } from "../../../platform/graphql/input.js";
import { uuidv7 } from "../../../platform/kernel/ids.js";
import { isSameJson } from "../../../platform/kernel/json.js";
import { Conference } from "../../conference/conference.entity.js";
import { Delegation, DelegationKind, TAKING_PART } from "../../conference/delegations/delegation.entity.js";
import { Region } from "../../conference/regions/region.entity.js";
import { LENGTHS, MOST, ROUND_TABLE_CODE } from "../../conference/structure.rules.js";
import { removeItems } from "../../programme/remove-items.js";
import { Sitting } from "../../programme/sitting.entity.js";
import { refuseInput, refuseState, requireRoom } from "../../refusals.js";
import { AgendaItem } from "../../round-table/agenda-items/agenda-item.entity.js";
import { Appointment } from "../../round-table/chair/appointment.entity.js";
import { insertRoundTables, newSeat } from "../../round-table/insert-round-tables.js";
import { RateCounter } from "../../round-table/rate-counter.entity.js";
import { ROUND_TABLE_CONTENT } from "../../round-table/round-table.audit.js";
import { RoundTable, RoundTableState } from "../../round-table/round-table.entity.js";
import { RoundTableKind } from "../../round-table/round-table.enums.js";
import { Seat } from "../../round-table/seats/seat.entity.js";
import { admittedAt } from "../affected-round-tables.js";
import { beginAndEndSeats, type SeatRequest } from "./change-seats.js";
import { roundTableCodeFor } from "../derive-codes.rules.js";
import { requireOwnRegion, requireRegion, requireSeatable } from "./require-seatable.js";
import { requireCode, requireLine, requireLines } from "../require-values.js";
import type {
  ChangeRoundTableInput,
  ChangeSeatsInput,
  CreateRoundTableInput,
  RemoveRoundTableInput,
} from "./round-tables.inputs.js";
import {
  deleteIfUnused,
  findOwn,
  publishToAll,
  requireConferenceNotClosed,
  type StructureChange,
} from "../structure-change.js";
import {
  RoundTableChangedEvent,
  RoundTableCreatedEvent,
  RoundTableRemovedEvent,
  RoundTablesChangedEvent,
} from "../structure.events.js";

export async function createRoundTable(change: StructureChange, input: CreateRoundTableInput): Promise<RoundTable> {
  requireConferenceNotClosed(change);
  const roundTable = await addRoundTable(change, input);
  publishToAll(change, RoundTablesChangedEvent, {});
  return roundTable;
}

type NewRoundTable = Omit<CreateRoundTableInput, "conferenceId">;

/** The caller tells the other round tables. */
export async function addRoundTable(change: StructureChange, input: NewRoundTable): Promise<RoundTable> {
  const { tx, conference, roundTables } = change;
  const id = uuidv7();
  const count = roundTables.length - change.groups.length;
  requireRoom("QUOTA_REACHED", count, MOST.roundTables, "A conference can have {quota} round tables.");
  const title = requireLine("title", input.title, LENGTHS.title);
  const { kind, region } = await requireKind(change, input);
  const taken = roundTables.map(({ code }) => code);
  const derived =
    kind === RoundTableKind.PLENARY
      ? roundTableCodeFor("Plenary", new Set(taken), 4)
      : roundTableCodeFor(region?.names["en"] ?? title, new Set(taken));
  const row = {
    id,
    conferenceId: conference.id,
    kind,
    regionId: region?.id ?? null,
    code: input.code == null ? derived : requireCode("code", input.code, ROUND_TABLE_CODE, taken),
    title,
    titleTranslations: requireLines("titleTranslations", input.titleTranslations, LENGTHS.title),
    position: Math.max(0, ...roundTables.map(({ position }) => position)) + 1,
    state: RoundTableState.SCHEDULED,
  };
  const seated = await firstSeats(change, row, input.delegationIds);
  await insertRoundTables(tx, [{ path: [], row }]);
  await insertInBatches(
    tx,
    Seat,
    seated.map((delegation) => ({ path: [], row: newSeat(row, delegation) })),
  );
  tx.auditNew(ROUND_TABLE_CONTENT, id);
  tx.publish(RoundTableCreatedEvent, id, {}, { rechecks: [...(await admittedAt(tx, [id])).get(id)!.keys()] });
  return tx.findOneByOrFail(RoundTable, { id });
}

async function requireKind(
  change: StructureChange,
  input: NewRoundTable,
): Promise<{ kind: RoundTableKind; region: Region | null }> {
  const { tx, conference, roundTables } = change;
  const { REGIONAL, PLENARY, PANEL } = RoundTableKind;
  const regions = await tx.findBy(Region, { conferenceId: conference.id });
  const regionId = requireRegion(change, regions, "regionId", {
    kind: DelegationKind.OBSERVER,
    regionId: input.regionId,
  });
  const kind = input.kind ?? (regionId ? REGIONAL : PANEL);
  if (kind === REGIONAL && !regionId)
    refuseInput("VALUE_MISSING", "regionId", "A REGIONAL round table needs a region.");
  if (kind !== REGIONAL && regionId)
    refuseInput("VALUES_CONFLICT", "regionId", "Only a REGIONAL round table has a region.");
  const same = roundTables.find((one) =>
    regionId ? one.regionId === regionId : kind === PLENARY && one.kind === kind,
  );
  if (same && regionId) refuseInput("HAS_ROUND_TABLE", "regionId", `The region already has “${same.title}”.`, [same]);
  if (same) refuseInput("HAS_ROUND_TABLE", "kind", "The conference already has a plenary.", [same]);
  return { kind, region: regions.find(({ id }) => id === regionId) ?? null };
}

async function firstSeats(
  change: StructureChange,
  { kind, regionId }: Pick<RoundTable, "kind" | "regionId">,
  delegationIds: readonly string[] | null | undefined,
): Promise<Delegation[]> {
  if (delegationIds != null) {
    const delegations = await requireDelegations(change, "delegationIds", delegationIds);
    requireOwnRegion("delegationIds", delegations, regionId);
    return delegations;
  }
  const all = await change.tx.findBy(Delegation, { conferenceId: change.conference.id, ...TAKING_PART });
  if (kind === RoundTableKind.PLENARY) return all;
  return all.filter((one) => (regionId ? one.regionId === regionId : one.kind === DelegationKind.MEMBER));
}

export async function changeRoundTable(change: StructureChange, input: ChangeRoundTableInput): Promise<RoundTable> {
  const { tx, conference, roundTables } = change;
  const before = await findOwn(change, RoundTable, input.roundTableId);
  const { id } = before;
  const taken = roundTables.flatMap((one) => (one.id === id ? [] : one.code));
  const values = {
    title: input.title == null ? before.title : requireLine("title", input.title, LENGTHS.title),
    titleTranslations: input.titleTranslations
      ? requireLines("titleTranslations", input.titleTranslations, LENGTHS.title)
      : before.titleTranslations,
    code: input.code == null ? before.code : requireCode("code", input.code, ROUND_TABLE_CODE, taken),
  };
  const roundTable = { ...before, ...values };
  if (isSameJson(roundTable, before)) return before;
  if (values.code !== before.code && before.lastRecommendation > 0)
    refuseInput("SYMBOLS_FIXED", "code", `The code stays ${before.code}, because a text has it in its symbol.`);
  await tx.auditChange(ROUND_TABLE_CONTENT, id);
  await tx.update(RoundTable, { id }, values);
  // Calendar programs take the new title of a sitting only with a higher number.
  await tx.increment(Sitting, { roundTableId: id, title: IsNull() }, "changes", 1);
  // The topic of a cancelled round table has ended, but the audit trail needs the event.
  const topicId = before.state === RoundTableState.CANCELLED ? conference.id : id;
  tx.publish(RoundTableChangedEvent, topicId, {}, { carriesAuditRows: true });
  return roundTable;
}

/** Deletes a round table with its seats, agenda, sittings and appointments. Its topic stays in the audit trail. */
export async function removeRoundTable(change: StructureChange, input: RemoveRoundTableInput): Promise<void> {
  const { tx, conference } = change;
  const roundTable = await findOwn(change, RoundTable, input.roundTableId);
  const { id, state } = roundTable;
  requireConferenceNotClosed(change);
  const revokes = [...(await admittedAt(tx, [id])).get(id)!.keys()];
  await tx.auditChange(ROUND_TABLE_CONTENT, id);
  const isUnopened = state === RoundTableState.SCHEDULED || state === RoundTableState.CANCELLED;
  if (!isUnopened || roundTable.lastRecommendation > 0 || !(await deleteIfUnused(tx, () => deleteRoundTable(tx, id))))
    refuseState(
      "ROUND_TABLE_IN_USE",
      roundTable,
      "The round table was used and cannot be removed. It can be closed or cancelled, and reopened later.",
    );
  await tx.increment(Conference, { id: conference.id }, "programmeVersion", 1);
  tx.publish(RoundTableRemovedEvent, id, {}, { revokes, ends: true });
  const others = change.roundTables.filter((one) => one.id !== id);
  publishToAll({ ...change, roundTables: others }, RoundTablesChangedEvent, {});
}

async function deleteRoundTable(tx: EntityManager, roundTableId: string): Promise<void> {
  await removeItems(tx, await tx.findBy(AgendaItem, { roundTableId }));
  for (const part of [Sitting, Seat, Appointment, RateCounter]) await tx.delete(part, { roundTableId });
  await tx.delete(RoundTable, { id: roundTableId });
}

export async function changeSeats(change: StructureChange, input: ChangeSeatsInput): Promise<RoundTable> {
  const roundTable = await findOwn(change, RoundTable, input.roundTableId);
  requireConferenceNotClosed(change);
  const requestsIn = async (field: "seatDelegationIds" | "unseatDelegationIds"): Promise<SeatRequest[]> =>
    (await requireDelegations(change, field, input[field])).map((delegation) => ({
      roundTableId: roundTable.id,
      delegation,
    }));
  const [begin, end] = [await requestsIn("seatDelegationIds"), await requestsIn("unseatDelegationIds")];
  const ids = [...begin, ...end].map(({ delegation }) => delegation.id);
  requireDistinct("unseatDelegationIds", ids, "A delegation cannot both get and lose its seat.");
  await requireSeatable(change, "seatDelegationIds", begin);
  if (await beginAndEndSeats(change, { begin, end })) publishToAll(change, RoundTablesChangedEvent, {});
  return roundTable;
}

/** Returns delegations that take part in the conference, in their order. */
export async function requireDelegations(
  { tx, conference }: StructureChange,
  field: string,
  given: readonly string[],
): Promise<Delegation[]> {
  const ids = new Set(given.map((id) => id.toLowerCase()));
  const all = await tx.find(Delegation, {
    where: { conferenceId: conference.id, ...TAKING_PART },
    order: { position: "ASC" },
  });
  const found = all.filter(({ id }) => ids.has(id));
  if (found.length < ids.size)
    refuseInput("VALUE_UNKNOWN", field, "One of these is not a delegation that takes part in the conference.");
  return found;
}
