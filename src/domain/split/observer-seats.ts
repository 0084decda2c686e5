/** A split lets observers follow their region. It lets none read what a region does on items of its own. */
import { type EntityManager, In, IsNull } from "typeorm";
import { Delegation, DelegationKind } from "../conference/delegations/delegation.entity.js";
import { holdStructure } from "../conference/lock-conference.js";
import type { ChangeMeans } from "../domain-module.js";
import { findAdmission } from "../round-table/access.js";
import { mayPreside } from "../round-table/admission.policy.js";
import { AgendaItem } from "../round-table/agenda-items/agenda-item.entity.js";
import { RoundTable, RoundTableKind } from "../round-table/round-table.entity.js";
import { Seat } from "../round-table/seats/seat.entity.js";
import { beginAndEndSeats } from "../structure/round-tables/change-seats.js";
import { publishToAll, type StructureChange } from "../structure/structure-change.js";
import { RoundTablesChangedEvent } from "../structure/structure.events.js";
import { beginChange } from "../structure/structure.service.js";

/** A conference file seats only the members of a region. A member without a seat gets none, because it would get a vote. */
export async function seatObservers(
  change: StructureChange,
  plenary: RoundTable,
  meeting: readonly RoundTable[],
): Promise<void> {
  const { tx } = change;
  const seats = await tx.findBy(Seat, { roundTableId: plenary.id, delegationKind: DelegationKind.OBSERVER });
  const observers = await tx.findBy(Delegation, { id: In(seats.map(({ delegationId }) => delegationId)) });
  const begin = (await withoutOwnItems(tx, meeting)).flatMap(({ id: roundTableId, regionId }) =>
    observers.flatMap((delegation) =>
      delegation.regionId === regionId ? { roundTableId, delegation, isFromSplit: true } : [],
    ),
  );
  await beginAndEndSeats(change, { begin });
}

/** Ends the seats that splits have given at a round table that is about to get its first item of its own. */
export async function unseatObservers(means: ChangeMeans, roundTableId: string): Promise<void> {
  const { tx, viewer } = means;
  const regional = await tx.findBy(RoundTable, { id: roundTableId, kind: RoundTableKind.REGIONAL });
  const [roundTable] = await withoutOwnItems(tx, regional);
  const admission = roundTable && (await findAdmission(tx, viewer, roundTableId));
  if (!admission || !mayPreside(admission)) return;
  await holdStructure(tx, roundTable.conferenceId, "write"); // also without such seats, because a split may be giving them
  const seats = await tx.findBy(Seat, { roundTableId, isFromSplit: true });
  if (seats.length === 0) return;
  const change = await beginChange(means, roundTable.conferenceId);
  const observers = await tx.findBy(Delegation, { id: In(seats.map(({ delegationId }) => delegationId)) });
  await beginAndEndSeats(change, { end: observers.map((delegation) => ({ roundTableId, delegation })) });
  publishToAll(change, RoundTablesChangedEvent, {});
}

async function withoutOwnItems(tx: EntityManager, roundTables: readonly RoundTable[]): Promise<RoundTable[]> {
  if (roundTables.length === 0) return [];
  const where = { roundTableId: In(roundTables.map(({ id }) => id)), plenaryItemId: IsNull() };
  const withOwnItems = new Set((await tx.findBy(AgendaItem, where)).map(({ roundTableId }) => roundTableId));
  return roundTables.filter(({ id }) => !withOwnItems.has(id));
}
