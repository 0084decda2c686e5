import type { EntityManager } from "typeorm";
import { findIn } from "../../platform/graphql/row-loaders.js";
import { expiryOrDefault } from "../conference/access/access-codes.service.js";
import { publishToAll, requireConferenceNotClosed, type StructureChange } from "../structure/structure-change.js";
import { JoinRequest } from "./join-request.entity.js";
import { Joining } from "./joining.entity.js";
import { JoiningClosedEvent, JoiningOpenedEvent } from "./joining.events.js";
import type { OpenJoiningInput } from "./joining.inputs.js";
import { joiningOf } from "./joining.loaders.js";
import { type JoiningCode, newJoiningCode } from "./joining.rules.js";
import { lockJoining } from "./lock-requests.js";

/** Opens joining, or changes it while it is open. */
export async function openJoining(change: StructureChange, input: OpenJoiningInput): Promise<void> {
  const { tx } = change;
  const conferenceId = change.conference.id;
  requireConferenceNotClosed(change);
  await lockJoining(tx, conferenceId);
  const earlier = await findIn(tx, joiningOf, conferenceId);
  const keepsCode = earlier && !earlier.hasExpired && !input.replacesCode;
  if (!keepsCode) await tx.delete(JoinRequest, { conferenceId, isAdmitted: false });
  const allowsNewCountries = input.allowsNewCountries ?? earlier?.allowsNewCountries ?? false;
  await storeJoining(tx, conferenceId, allowsNewCountries, input.expiresAt, keepsCode ? earlier : undefined);
  publishToAll(change, JoiningOpenedEvent, { allowsNewCountries });
}

/** Stops new requests. Those that wait can still be admitted. */
export async function closeJoining(change: StructureChange): Promise<void> {
  const conferenceId = change.conference.id;
  const { affected } = await change.tx.update(Joining, { conferenceId, isOpen: true }, { isOpen: false });
  if (affected) publishToAll(change, JoiningClosedEvent, {});
}

/** Stores joining as open, with this code or a new one. */
export async function storeJoining(
  tx: EntityManager,
  conferenceId: string,
  allowsNewCountries: boolean,
  requestedExpiry?: Date | null,
  kept?: JoiningCode,
): Promise<void> {
  const expiresAt = requestedExpiry ? expiryOrDefault(requestedExpiry) : (): string => "now() + interval '24 hours'";
  const { code, linkKey } = kept ?? (await unusedCode(tx));
  const joining = { conferenceId, code, linkKey, isOpen: true, expiresAt, allowsNewCountries };
  await tx.upsert(Joining, joining, ["conferenceId"]);
}

async function unusedCode(tx: EntityManager): Promise<JoiningCode> {
  for (;;) {
    const candidate = newJoiningCode();
    if (!(await tx.existsBy(Joining, { code: candidate.code }))) return candidate;
  }
}
