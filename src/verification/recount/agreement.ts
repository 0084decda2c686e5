import type { Sheet } from "./findings.js";

/** What the recount reads about the amendment of a ballot, beyond its words. */
export interface AgreementRows {
  /** Null unless the chair opened, closed and declared the ballot in one step. */
  readonly agreement: { readonly opponents: readonly string[]; readonly isClosedByOpener: boolean } | null;
  readonly isAnnulledAlone: boolean;
  /** Null unless staff typed the amendment for a delegation. */
  readonly entry: { readonly by: string; readonly for: string; readonly isDisowned: boolean } | null;
}

/** SQL: these columns for the ballot `b`. */
export const AGREEMENT_COLUMNS = `
  (SELECT json_build_object('isClosedByOpener', b.closed_by_id IS NOT DISTINCT FROM b.opened_by_id, 'opponents', ARRAY(
     SELECT p.delegation_id FROM amendment_position p
     WHERE p.amendment_id = b.amendment_id AND p.wording_hash = g.wording_hash AND p.stance = 'OPPOSE'))
   FROM agreement g WHERE g.ballot_id = b.id) AS agreement,
  EXISTS (SELECT FROM annulment a WHERE a.ballot_id = b.id AND a.confirmed_by_id = a.proposed_by_id) AS "isAnnulledAlone",
  (SELECT json_build_object('by', p.display_name, 'for', coalesce(d.organisation, d.country_names ->> 'en'),
     'isDisowned', EXISTS (SELECT FROM disowned_amendment x WHERE x.amendment_id = a.id))
   FROM amendment a JOIN participation p ON p.id = a.submitted_by_id JOIN delegation d ON d.id = a.proposed_by_id
   WHERE a.id = b.amendment_id AND a.is_entered_by_staff) AS entry`;

export function checkAgreement(
  sheet: Sheet,
  { agreement, isAnnulledAlone, entry, mode, state }: AgreementRows & { readonly mode: string; readonly state: string },
): void {
  if (entry)
    sheet.note(`${entry.by} typed the amendment for ${entry.for}${entry.isDisowned ? ", which disowned it" : ""}.`);
  if (!agreement) {
    if (isAnnulledAlone) sheet.compare("DECISION", "annulled by two persons", "annulled by one person");
    return;
  }
  sheet.note("The chair declared the amendment agreed, because nobody opposed it.");
  sheet.compare("MODE", "an agreement by CONSENSUS", `an agreement by ${mode}`);
  if (!agreement.isClosedByOpener) sheet.compare("MODE", "an agreement in one step", "a close by another person");
  // After an annulment the amendment is open again, and delegations may oppose it.
  if (state !== "ANNULLED") sheet.none("MODE", "delegations that oppose the agreed amendment", agreement.opponents);
}
