import type { EntityManager } from "typeorm";
import { joinLine } from "../../platform/database/connection-shares.js";
import { requireId } from "../../platform/graphql/input.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { refuse } from "../../platform/kernel/refusal.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { refuseViewer } from "../refusals.js";
import { Conference } from "./conference.entity.js";
import { mayManage } from "./conference.policy.js";
import { Participation } from "./participation.entity.js";

/**
 * Locks a conference for a mutation of its secretariat. Throws `NotFound` for people who do not take part in it, and
 * `NotEntitled` for the other participants. `action` is the subject of the message.
 */
export async function lockConference(
  tx: EntityManager,
  viewer: Viewer,
  conferenceId: string,
  action: string,
): Promise<Conference> {
  const id = await requireSecretariat(tx, viewer, conferenceId, action);
  joinLine(tx, id);
  return tx.findOneOrFail(Conference, { where: { id }, lock: { mode: "for_no_key_update" } });
}

/** The checks of `lockConference()`. Returns the id of the conference. */
export async function requireSecretariat(
  tx: EntityManager,
  viewer: Viewer,
  conferenceId: string,
  action: string,
): Promise<string> {
  const id = requireId(conferenceId);
  const participation = await tx.findOneBy(Participation, { accountId: viewer.accountId, conferenceId: id });
  if (!participation) return refuse(new NotFound());
  if (!mayManage(participation)) refuseViewer("SECRETARIAT_ONLY", `${action} is only for the secretariat.`);
  return id;
}

/**
 * Keeps the structure of a conference as it is until the end of the transaction, for example the seats by which a
 * mutation finds its round tables. Only changes of the structure, erasures, messages of a split, a region's first item of its
 * own and the close of the conference take it exclusively. It comes before all other locks, so a mutation that holds it cannot
 * deadlock with those, in whichever order it takes the others. A mutation with the shared lock must not lock the conference after a round table.
 */
export async function holdStructure(
  tx: EntityManager,
  conferenceId: string,
  mode: "share" | "write" = "share",
): Promise<void> {
  joinLine(tx, conferenceId);
  const lock = mode === "share" ? "pg_advisory_xact_lock_shared" : "pg_advisory_xact_lock";
  await tx.query(`SELECT ${lock}(hashtextextended('structure ' || $1, 0))`, [conferenceId]);
}

/** Holds the structure of the conference in which the viewer takes part, if there is one. */
export async function holdOwnStructure(tx: EntityManager, { accountId }: Viewer): Promise<void> {
  const own = await tx.findOneBy(Participation, { accountId });
  if (own) await holdStructure(tx, own.conferenceId);
}
