import type { EntityManager } from "typeorm";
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
  const id = requireId(conferenceId);
  const participation = await tx.findOneBy(Participation, { accountId: viewer.accountId, conferenceId: id });
  if (!participation) return refuse(new NotFound());
  if (!mayManage(participation)) refuseViewer("SECRETARIAT_ONLY", `${action} is only for the secretariat.`);
  return tx.findOneOrFail(Conference, { where: { id }, lock: { mode: "for_no_key_update" } });
}
