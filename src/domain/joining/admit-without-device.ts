import { type Delegate, DelegateFunction } from "../conference/delegations/delegate.entity.js";
import { LENGTHS } from "../conference/structure.rules.js";
import { insertPerson } from "../conference/write-participations.js";
import { RoundTable } from "../round-table/round-table.entity.js";
import { requireCountry, requireLine } from "../structure/require-values.js";
import { findOwn, requireConferenceNotClosed, type StructureChange } from "../structure/structure-change.js";
import type { AdmitWithoutDeviceInput } from "./joining.inputs.js";
import { checkIn, placePeople } from "./place-people.js";

/** Adds a head of delegation, who gets no access. */
export async function admitWithoutDevice(change: StructureChange, input: AdmitWithoutDeviceInput): Promise<Delegate> {
  const countryCode = requireCountry("countryCode", input.countryCode);
  const name = requireLine("name", input.name, LENGTHS.name);
  const roundTable = input.checkInAt == null ? null : await findOwn(change, RoundTable, input.checkInAt);
  requireConferenceNotClosed(change);
  const person = await insertPerson(change.tx, change.conference.id, name);
  const newcomer = { ...person, countryCode, organisation: null };
  const delegates = await placePeople(change, [newcomer], DelegateFunction.HEAD, { hasAsked: false });
  if (roundTable) await checkIn(change, roundTable, delegates);
  return delegates[0]!;
}
