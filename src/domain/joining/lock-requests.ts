import { type EntityManager, In, Raw } from "typeorm";
import { requireId } from "../../platform/graphql/input.js";
import { requireLength } from "../structure/require-values.js";
import { JoinRequest } from "./join-request.entity.js";
import type { JoinRequestsInput } from "./joining.inputs.js";
import { JOINING_LIMITS } from "./joining.rules.js";

/**
 * Keeps everybody else from writing the code and the requests of a conference. People who ask take no other lock, so they
 * never keep a round table waiting.
 */
export async function lockJoining(tx: EntityManager, conferenceId: string): Promise<void> {
  await tx.query("SELECT FROM joining WHERE conference_id = $1 FOR UPDATE", [conferenceId]);
}

/** Locks joining, and returns those of the named requests that still exist, the oldest first. */
export async function lockRequests(
  tx: EntityManager,
  conferenceId: string,
  { joinRequestIds }: JoinRequestsInput,
): Promise<JoinRequest[]> {
  requireLength("joinRequestIds", joinRequestIds, JOINING_LIMITS.requests);
  const id = In(joinRequestIds.map(requireId));
  await lockJoining(tx, conferenceId);
  return tx.find(JoinRequest, {
    where: { id, conferenceId, expiresAt: Raw((column) => `${column} > now()`) },
    order: { askedAt: "ASC", id: "ASC" },
    lock: { mode: "pessimistic_write" }, // against the job that deletes expired ones
  });
}
