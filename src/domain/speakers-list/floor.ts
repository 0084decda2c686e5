import { type EntityManager, In } from "typeorm";
import { refuse } from "../../platform/kernel/refusal.js";
import { Conference } from "../conference/conference.entity.js";
import { RuleSet } from "../conference/rule-sets/rule-set.entity.js";
import type { SpeakingRules } from "../conference/rule-sets/rule-set.rules.js";
import { type AgendaItem, AgendaItemState } from "../round-table/agenda-items/agenda-item.entity.js";
import { AgendaItemNotUnderDiscussion } from "../round-table/round-table.errors.js";
import type { RoundTable } from "../round-table/round-table.entity.js";
import { Intervention } from "./intervention.entity.js";
import { PointOfOrderPending } from "./speakers-list.errors.js";
import { InterventionKind, InterventionState } from "./speakers-list.enums.js";
import type { InterventionPayload } from "./speakers-list.events.js";

export function requireUnderDiscussion(item: AgendaItem): void {
  if (item.state !== AgendaItemState.UNDER_DISCUSSION) refuse(new AgendaItemNotUnderDiscussion(item.state), [item]);
}

/** The intervention that has the floor, or null. Points of order do not count, because they only interrupt a turn. */
export async function floorHolderIn(tx: EntityManager, roundTableId: string): Promise<Intervention | null> {
  const [row]: { id: string }[] = await tx.query(
    `SELECT id FROM intervention WHERE round_table_id = $1 AND ended_at IS NULL
     AND state IN ('CALLED', 'SPEAKING', 'PAUSED') AND kind <> 'POINT_OF_ORDER'`,
    [roundTableId],
  );
  return row ? tx.findOneByOrFail(Intervention, { id: row.id }) : null;
}

/** Throws `PointOfOrderPending` while a point of order waits for the chair's ruling. */
export async function requireNoPointOfOrder(tx: EntityManager, roundTableId: string): Promise<void> {
  const { POINT_OF_ORDER: kind } = InterventionKind;
  const { SPEAKING: state } = InterventionState;
  const pending = await tx.findOneBy(Intervention, { roundTableId, kind, state });
  if (pending) refuse(new PointOfOrderPending(), [pending]);
}

/** The ids of the open ballots at a round table. */
export async function openBallotsIn(tx: EntityManager, roundTableId: string): Promise<string[]> {
  const rows: { id: string }[] = await tx.query(
    "SELECT id FROM ballot WHERE round_table_id = $1 AND closed_at IS NULL",
    [roundTableId],
  );
  return rows.map((row) => row.id);
}

export async function speakingRules(tx: EntityManager, roundTable: RoundTable): Promise<SpeakingRules> {
  const conference = await tx.findOneByOrFail(Conference, { id: roundTable.conferenceId });
  return (await tx.findOneByOrFail(RuleSet, { id: conference.ruleSetId })).rules.speaking;
}

// Times come from the database's clock. The time since `running_since` is added whenever the intervention leaves SPEAKING.
const SET_STATE = `
  UPDATE intervention SET state = $2::text,
    used_ms = used_ms + coalesce(greatest(0, round(extract(epoch FROM clock_timestamp() - running_since) * 1000)), 0)::int,
    running_since = CASE WHEN $2::text = 'SPEAKING' THEN clock_timestamp() END,
    called_at = CASE WHEN $2::text = 'CALLED' THEN clock_timestamp() ELSE called_at END,
    started_at = CASE WHEN $2::text = 'SPEAKING' THEN coalesce(started_at, clock_timestamp()) ELSE started_at END,
    ended_at = CASE WHEN $2::text IN ('DONE', 'WITHDRAWN', 'SKIPPED') THEN clock_timestamp() END
  WHERE id = ANY($1)`;

/** Changes the state of an intervention, updates its speaking time and returns it. */
export async function setInterventionState(
  tx: EntityManager,
  id: string,
  state: InterventionState,
): Promise<Intervention> {
  return (await setInterventionStates(tx, [id], state))[0]!;
}

/** The same for several interventions, which it returns in any order. */
export async function setInterventionStates(
  tx: EntityManager,
  ids: readonly string[],
  state: InterventionState,
): Promise<Intervention[]> {
  await tx.query(SET_STATE, [ids, state]);
  return tx.findBy(Intervention, { id: In(ids) });
}

/** The payload that all events about an intervention have in common. */
export function interventionPayload(intervention: Intervention): InterventionPayload {
  const { id: interventionId, agendaItemId, delegationId, usedMs } = intervention;
  return { interventionId, agendaItemId, delegationId, secondsUsed: Math.floor(usedMs / 1000) };
}
