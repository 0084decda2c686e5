/** Annulments and corrigenda need the chair and the secretariat: one proposes, and another person confirms in the other office. */
import type { EntityManager } from "typeorm";
import type { Reader } from "../../platform/database/database.js";
import { groupByKey } from "../../platform/graphql/context.js";
import { findIn } from "../../platform/graphql/row-loaders.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { AnnullingOffice } from "../ballot/procedure/procedure.enums.js";
import {
  type Admission,
  type AdmissionRow,
  admissionsOf,
  isChair,
  mayPreside,
  toAdmission,
} from "./admission.policy.js";
import { SecondPersonNeeded } from "./second-person.errors.js";

export interface Proposal {
  readonly proposedById: string;
  readonly proposedAs: AnnullingOffice;
}

/** Returns the office in which a person acts. A person with both offices acts as the chair. */
export function officeOf(admission: Admission): AnnullingOffice {
  return isChair(admission) ? AnnullingOffice.CHAIR : AnnullingOffice.SECRETARIAT;
}

/** A person has one participation, whatever offices they hold. API tokens cannot send the mutations that ask this. */
export function mayConfirm(admission: Admission | null, { proposedById, proposedAs }: Proposal): boolean {
  if (!admission || admission.participationId === proposedById) return false;
  return proposedAs === AnnullingOffice.CHAIR ? admission.isSecretariat : isChair(admission);
}

/** Throws `SecondPersonNeeded` unless the viewer may confirm. `subject` is what was proposed, such as "annulment". */
export function requireSecondPerson(admission: Admission, proposal: Proposal, subject: string): void {
  if (mayConfirm(admission, proposal)) return;
  const message =
    proposal.proposedById === admission.participationId
      ? `You proposed this ${subject}, so another person must confirm it: the secretariat if you are the chair, otherwise the chair. If you are alone, add one with addStaff.`
      : `The chair and the secretariat must agree on this ${subject}. A person with the other office must confirm it. If there is none, add one with addStaff.`;
  refuse(new SecondPersonNeeded(message));
}

/** Returns the participations that may confirm a proposal at a round table. */
export async function confirmersOf(tx: EntityManager, roundTableId: string, proposal: Proposal): Promise<string[]> {
  return (await findIn(tx, staffOf, roundTableId))!.flatMap((one) =>
    mayConfirm(one, proposal) ? one.participationId : [],
  );
}

/** Returns the participations of the chairs of a round table and of the secretariat. */
export async function presidingStaffOf(tx: EntityManager, roundTableId: string): Promise<string[]> {
  return (await findIn(tx, staffOf, roundTableId))!.flatMap((one) => (mayPreside(one) ? one.participationId : []));
}

/** The admissions of the people who are staff at each round table. */
export async function staffOf(reader: Reader, roundTableIds: readonly string[]): Promise<Admission[][]> {
  const sql = admissionsOf("t.id = ANY($1) AND p.api_token_id IS NULL AND (p.is_secretariat OR r.roles IS NOT NULL)");
  const rows: AdmissionRow[] = await reader.read((tx) => tx.query(sql, [roundTableIds]));
  return groupByKey(roundTableIds, rows.map(toAdmission), ({ roundTableId }) => roundTableId);
}
