import type { EntityManager, FindOptionsWhere } from "typeorm";
import type { EventClass, Payload } from "../../event-log/declared-event.js";
import { FOREIGN_KEY_VIOLATION, sqlState } from "../../platform/database/errors.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { requireId } from "../../platform/graphql/input.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { type Conference, ConferenceState } from "../conference/conference.entity.js";
import type { Participation } from "../conference/participation.entity.js";
import type { ChangeMeans } from "../domain-module.js";
import { refuseState } from "../refusals.js";
import { RoundTable } from "../round-table/round-table.entity.js";
import type { Consequences } from "./consequences.types.js";

/** A running change of the structure. The conference and all its round tables are locked. */
export interface StructureChange extends ChangeMeans {
  /** The viewer. `StructureService` takes only the secretariat. */
  readonly actor: Participation;
  /** As before the change, like `roundTables`. */
  readonly conference: Conference;
  /** In their order. */
  readonly roundTables: readonly RoundTable[];
  readonly groups: readonly FormedGroup[];
  /** The steps of the change add to it. */
  readonly consequences: Consequences;
}

/** A drafting group that a chair has formed, with the round table whose text it has. */
export interface FormedGroup {
  readonly id: string;
  readonly parentId: string;
  readonly isReturned: boolean;
}

/** Returns the change with the round tables as they are now. Those that it has created count as locked. */
export async function withPresentRoundTables(change: StructureChange): Promise<StructureChange> {
  const where = { conferenceId: change.conference.id };
  return { ...change, roundTables: await change.tx.find(RoundTable, { where, order: { position: "ASC", id: "ASC" } }) };
}

/** Returns an object of the conference. Throws `NotFound` for all others. */
export async function findOwn<Row extends { id: string; conferenceId: string }>(
  { tx, conference }: StructureChange,
  type: new () => Row,
  id: string,
  where: FindOptionsWhere<Row> = {},
): Promise<Row> {
  const own = { ...where, id: requireId(id), conferenceId: conference.id } as FindOptionsWhere<Row>;
  return (await tx.findOneBy(type, own)) ?? refuse(new NotFound());
}

/**
 * Publishes an event at all round tables. Call it last: people who have lost their admission must not receive it. The
 * rows for the audit trail go with its copy in the topic of the conference, which never ends.
 */
export function publishToAll<Own extends Payload>(
  { tx, conference, roundTables }: StructureChange,
  Class: EventClass<{ conferenceId: string } & Own>,
  payload: NoInfer<Own>,
): void {
  const topicIds = [conference.id, ...roundTables.map(({ id }) => id)];
  const whole = { ...payload, conferenceId: conference.id };
  tx.publish<Payload, Payload>(Class as unknown as EventClass<Payload>, topicIds, whole, { carriesAuditRows: true });
}

/** Names can be corrected after the close, but who takes part and the rules stay. */
export function requireConferenceNotClosed({ conference }: StructureChange): void {
  if (conference.state === ConferenceState.CLOSED)
    refuseState("CONFERENCE_STATE", conference, "The conference is CLOSED. Use reopenConference first.");
}

/** Runs deletions. If other rows still refer to what they delete, undoes them and returns false. */
export async function deleteIfUnused(tx: EntityManager, deletions: () => Promise<unknown>): Promise<boolean> {
  await tx.query("SAVEPOINT deletion");
  try {
    await deletions();
    return true;
  } catch (error) {
    if (sqlState(error) !== FOREIGN_KEY_VIOLATION) throw error;
    await tx.query("ROLLBACK TO SAVEPOINT deletion");
    return false;
  }
}
