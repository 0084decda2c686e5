import { In, IsNull } from "typeorm";
import type { Transaction } from "../../../event-log/transactions.js";
import { uuidv7 } from "../../../platform/kernel/ids.js";
import { Delegate } from "../../conference/delegations/delegate.entity.js";
import { DelegationKind } from "../../conference/delegations/delegation.entity.js";
import { QUOTAS } from "../../quotas.rules.js";
import type { Recommendation } from "../../recommendation/recommendation.entity.js";
import { refuseInput, requireRoom } from "../../refusals.js";
import { AgendaItem, AgendaItemKind, AgendaItemState } from "../../round-table/agenda-items/agenda-item.entity.js";
import { Appointment, AppointmentRole } from "../../round-table/chair/appointment.entity.js";
import { presidingOfficerOf } from "../../round-table/chair/chair.service.js";
import { insertRoundTables, newSeat } from "../../round-table/insert-round-tables.js";
import { ROUND_TABLE_CONTENT } from "../../round-table/round-table.audit.js";
import { RoundTable, RoundTableKind, RoundTableState } from "../../round-table/round-table.entity.js";
import { Seat } from "../../round-table/seats/seat.entity.js";
import { Translator } from "../../translation-desk/desk.entity.js";
import { DraftingGroup } from "./drafting-group.entity.js";

interface NewGroup {
  readonly id: string;
  readonly text: Recommendation;
  readonly delegationIds: readonly string[];
  readonly chairId: string | null;
}

/** Creates the round table of a drafting group with its seats, officers, translators and one agenda item. `parent` must be locked. */
export async function createGroupTable(
  tx: Transaction,
  parent: RoundTable,
  group: NewGroup,
): Promise<{ roundTable: RoundTable; agendaItemId: string }> {
  const { id: roundTableId, text, delegationIds } = group;
  const { conferenceId } = parent;
  const where = {
    roundTableId: parent.id,
    delegationId: In([...delegationIds]),
    delegationKind: DelegationKind.MEMBER,
  };
  const seats = await tx.findBy(Seat, where);
  if (seats.length < delegationIds.length)
    refuseInput("VALUE_UNKNOWN", "delegationIds", "Only member delegations with a seat at this round table can join.");
  const officers = await officersOf(tx, parent, group);
  const { code, position } = await reserveCode(tx, conferenceId);
  const kind = RoundTableKind.DRAFTING_GROUP;
  const state = RoundTableState.SCHEDULED;
  const row = { id: roundTableId, conferenceId, kind, code, position, state, ...titlesFor(text) };
  await insertRoundTables(tx, [{ path: [], row }]);
  await tx.insert(
    Seat,
    seats.map((seat) => newSeat(row, { id: seat.delegationId, kind: seat.delegationKind })),
  );
  tx.auditNew(ROUND_TABLE_CONTENT, roundTableId);
  for (const officer of officers)
    await tx.insert(Appointment, { id: uuidv7(), roundTableId, conferenceId, ...officer });
  for (const { participationId } of await tx.findBy(Translator, { roundTableId: parent.id }))
    await tx.insert(Translator, { roundTableId, participationId });
  const agendaItemId = uuidv7();
  await tx.insert(AgendaItem, {
    id: agendaItemId,
    roundTableId,
    position: 1,
    title: text.title,
    titleTranslations: text.titleTranslations,
    kind: AgendaItemKind.DECISION,
    state: AgendaItemState.PENDING,
  });
  return { roundTable: await tx.findOneByOrFail(RoundTable, { id: roundTableId }), agendaItemId };
}

type Officer = Pick<Appointment, "participationId" | "role">;

/** The chairs of the round table become vice-chairs, so that they can help and end the group. Its rapporteurs stay rapporteurs. */
async function officersOf(tx: Transaction, parent: RoundTable, group: NewGroup): Promise<Officer[]> {
  const { FACILITATOR, VICE_CHAIR, RAPPORTEUR } = AppointmentRole;
  const members = { delegationId: In([...group.delegationIds]), withdrawnAt: IsNull() };
  if (group.chairId !== null && !(await tx.existsBy(Delegate, { ...members, participationId: group.chairId })))
    refuseInput("VALUE_UNKNOWN", "chairId", "The chair must be a delegate of a member of the group.");
  const chairId = group.chairId ?? (await presidingOfficerOf(tx, parent));
  const appointed = await tx.findBy(Appointment, { roundTableId: parent.id, endedAt: IsNull() });
  const holders = (...roles: AppointmentRole[]): string[] => [
    ...new Set(appointed.flatMap(({ role, participationId }) => (roles.includes(role) ? participationId : []))),
  ];
  return [
    ...(chairId === null ? [] : [{ participationId: chairId, role: FACILITATOR }]),
    ...holders(FACILITATOR, VICE_CHAIR).flatMap((id) =>
      id === chairId ? [] : { participationId: id, role: VICE_CHAIR },
    ),
    ...holders(RAPPORTEUR).map((participationId) => ({ participationId, role: RAPPORTEUR })),
  ];
}

/** Returns the first free one of DGA … DGZ, DGAA …, and the last position. Chairs of other round tables wait until the commit. */
async function reserveCode(tx: Transaction, conferenceId: string): Promise<{ code: string; position: number }> {
  await tx.query("SELECT pg_advisory_xact_lock(hashtextextended($1, 0))", [`drafting groups of ${conferenceId}`]);
  const all = await tx.findBy(RoundTable, { conferenceId });
  const count = await tx.countBy(DraftingGroup, { roundTableId: In(all.map(({ id }) => id)) });
  requireRoom(
    "QUOTA_REACHED",
    count,
    QUOTAS.draftingGroups,
    "Chairs can form {quota} drafting groups at a conference.",
  );
  const letters = [..."ABCDEFGHIJKLMNOPQRSTUVWXYZ"];
  const codes = ["", ...letters].flatMap((first) => letters.map((second) => `DG${first}${second}`));
  return {
    code: codes.find((code) => !all.some((one) => one.code === code))!,
    position: Math.max(...all.map(({ position }) => position)) + 1,
  };
}

function titlesFor({ symbol }: Recommendation): Pick<RoundTable, "title" | "titleTranslations"> {
  return {
    title: `Drafting group on ${symbol}`,
    titleTranslations: {
      fr: `Groupe de rédaction sur ${symbol}`,
      es: `Grupo de redacción sobre ${symbol}`,
      ar: `فريق الصياغة المعني بالوثيقة ${symbol}`,
    },
  };
}
