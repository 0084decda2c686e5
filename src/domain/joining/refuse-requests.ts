import { In } from "typeorm";
import type { StructureChange } from "../structure/structure-change.js";
import { JoinRequest } from "./join-request.entity.js";
import type { RefuseJoinRequestsInput } from "./joining.inputs.js";
import { lockRequests } from "./lock-requests.js";

/** Deletes those of the requests that still wait, and returns how many they were. */
export async function refuseRequests(
  { tx, conference }: StructureChange,
  input: RefuseJoinRequestsInput,
): Promise<number> {
  const ids = (await lockRequests(tx, conference.id, input)).map(({ id }) => id);
  const { affected } = await tx.delete(JoinRequest, { id: In(ids), isAdmitted: false });
  return affected ?? 0;
}
