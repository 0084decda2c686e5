import type { EntityManager } from "typeorm";
import type { Json } from "../../platform/kernel/json.js";
import { isCorrected } from "../round-table/read-check-ins.js";

/** Returns everything that is stored about an account, in the format that docs/trust/personal-data.md describes. */
export async function readOwnData(tx: EntityManager, accountId: string): Promise<Json> {
  const data: { [name: string]: Json } = {};
  for (const { name, table, column, owner, columns } of SECTIONS) {
    const rows: { row: Json }[] = await tx.query(
      `SELECT to_json(r) AS row FROM (SELECT ${columns} FROM ${table} x WHERE x.${column} = ${owner}) r`,
      [accountId],
    );
    if (rows.length > 0) data[name] = rows.map(({ row }) => row);
  }
  return { format: "rotunda-personal-data/1", createdAt: new Date().toISOString(), ...data };
}

interface Section {
  readonly name: string;
  readonly table: string;
  /** The column that refers to the person, and the SQL of its values. */
  readonly column: string;
  readonly owner: string;
  readonly columns: string;
}

type Row = readonly [name: string, reference: `${string}.${string}`, columns: string];

const sections = (owner: string, rows: readonly Row[]): Section[] =>
  rows.map(([name, reference, columns]) => {
    const [table, column] = reference.split(".") as [string, string];
    return { name, table, column, owner, columns };
  });

const ACCOUNT = "$1::uuid";
const PARTICIPATION = "(SELECT id FROM participation WHERE account_id = $1)";
const DELEGATE = `ANY (ARRAY(SELECT id FROM delegate WHERE participation_id = ${PARTICIPATION}))`;

const ROUND_TABLE = "(SELECT title FROM round_table WHERE id = x.round_table_id) AS round_table";
const QUESTION = "(SELECT question FROM ballot WHERE id = x.ballot_id) AS question";
const DELEGATION =
  "(SELECT coalesce(organisation, country_code) FROM delegation WHERE id = x.delegation_id) AS delegation";

/**
 * Each lists its columns, so that no hash of a secret and no words of other people are sent. A test fails if a foreign key to a
 * person has no section.
 */
export const SECTIONS: readonly Section[] = [
  ...sections(ACCOUNT, [
    ["account", "account.id", "id, display_name, is_admin, created_at, suspended_at"],
    [
      "participation",
      "participation.account_id",
      "id, (SELECT title FROM conference WHERE id = x.conference_id) AS conference, display_name, external_id, is_secretariat, is_credentials_officer",
    ],
    ["accessCodes", "access_code.account_id", "created_at, expires_at, revoked_at, issuer, subject, email"],
    ["signIns", "sign_in_session.account_id", "created_at, expires_at, ended_at, end_reason"],
    ["calendars", "calendar_feed.account_id", "locale"],
    ["accessCodesIssued", "access_code.created_by", "created_at"],
    ["apiTokensCreated", "api_token.creator_id", "name, created_at, expires_at, revoked_at"],
    ["webhooksCreated", "webhook.creator_id", "id, created_at"],
    ["attendanceRecorded", "presence_record.recorded_by", "at, source"],
  ]),
  ...sections(`${ACCOUNT} AND scope_id = (SELECT conference_id FROM account WHERE id = $1)`, [
    ["auditTrailEntries", "trail_entry.by", "number, kind, at"],
  ]),
  ...sections(DELEGATE, [
    [
      "attendance",
      "presence_record.delegate_id",
      `at, number % 2 = 1 AS is_check_in, source, note, ${isCorrected("x")} AS is_corrected`,
    ],
    ["admissions", "join_admission.delegate_id", "has_added_delegation, is_void AS is_left_out_of_attendance"],
    ["votes", "vote.delegate_id", `ballot_id, ${QUESTION}, choice, cast_at, source`],
    ["votesReadIn", "read_in.delegate_id", "ballot_id, choice, proposed_at, confirmed_at, rejected_at"],
    ["voteIntentions", "vote_intention.delegate_id", `ballot_id, ${QUESTION}, choice, statement, recorded_at`],
    ["reservations", "consensus_reservation.delegate_id", `ballot_id, ${QUESTION}, number, statement, recorded_at`],
    ["objections", "consensus_objection.delegate_id", `ballot_id, ${QUESTION}, reason, recorded_at`],
    [
      "requestsForTheFloor",
      "intervention.delegate_id",
      `${ROUND_TABLE}, kind, state, requested_at, started_at, ended_at`,
    ],
  ]),
  ...sections(PARTICIPATION, [
    ["emailAddress", "contact.participation_id", "address, language"],
    ["mails", "mail.participation_id", "kind, note, queued_at, state, last_attempt_at, reply"],
    ["mailLinks", "mail_link.participation_id", "created_at, expires_at, used_at"],
    ["delegations", "delegate.participation_id", `${DELEGATION}, function, withdrawn_at`],
    ["requestsToJoin", "join_request.participation_id", "country_code, organisation, asked_at, is_admitted"],
    ["appointments", "appointment.participation_id", `${ROUND_TABLE}, role, appointed_at, ended_at`],
    ["presiding", "round_table.presiding_id", "title AS round_table"],
    ["callsForTheChair", "seat.called_by_id", `${ROUND_TABLE}, call_reason`],
    ["chairTaken", "chair_record.participation_id", `${ROUND_TABLE}, at`],
    ["inRealConference", "copied_person.participation_id", "original_id"],
    ["hallScreens", "hall_screen.participation_id", ROUND_TABLE],
    ["presentations", "presentation_speaker.participation_id", "presentation_id, office"],
    [
      "comments",
      "comment.author_id",
      `id, ${ROUND_TABLE}, body, ARRAY(SELECT body FROM comment_edit WHERE comment_id = x.id ORDER BY number) AS edits, posted_at, withdrawn_at`,
    ],
    ["questions", "audience_question.author_id", `id, ${ROUND_TABLE}, text, is_named, state, asked_at`],
    ["questionsSupported", "question_support.participation_id", "question_id"],
    ["pollAnswers", "poll_answer.participation_id", "(SELECT question FROM poll WHERE id = x.poll_id), choices, words"],
    ["ideas", "idea_wording.author_id", "idea_id, number, kind, body, written_at"],
    ["textsSubmitted", "recommendation.submitted_by_id", "id, symbol, proposed_at"],
    ["versionsWritten", "recommendation_version.created_by_id", "recommendation_id, number, title, created_at"],
    ["privateDraftsSaved", "private_draft_version.saved_by_id", "draft_id, number, title, saved_at"],
    ["translationsFiled", "recommendation_text.filed_by_id", "version_id, locale"],
    ["translationsSaved", "translation.saved_by_id", "subject_id, part, locale, saved_at"],
    ["translatorAt", "translator.participation_id", ROUND_TABLE],
    ["translationsTaken", "translation_claim.participation_id", "subject_id, part, locale, ends_at"],
    ["translationsRequested", "translation_request.participation_id", "subject_id, part, locale"],
    ["readingLanguages", "reading_language.participation_id", `${ROUND_TABLE}, locale`],
    ["amendmentsSubmitted", "amendment.submitted_by_id", "id, recommendation_id, number, proposed_at"],
    ["proposals", "proposal.submitted_by_id", "id, recommendation_id, locale, text, state, proposed_at"],
    ["translationsFiledAfterAdoption", "late_translation.filed_by_id", "version_id, locale, filed_at"],
    ["amendmentsTranslated", "amendment_text.filed_by_id", "amendment_id, locale"],
    ["amendmentsWithdrawn", "amendment_withdrawal.withdrawn_by_id", "amendment_id, replacement_id"],
    ["amendmentsAccepted", "amendment_acceptance.accepted_by_id", "amendment_id, accepted_at"],
    ["textsSponsored", "sponsorship.sponsored_by_id", "recommendation_id, sponsored_at"],
    ["textsForwarded", "recommendation_origin.by_id", "recommendation_id, relation, at"],
    ["voteRecords", "vote_record.participation_id", "ballot_id, number, choice, at, source"],
    ["secretBallotsVotedIn", "ballot_eligibility.marked_by_id", `ballot_id, ${QUESTION}`],
    ["ballotsOpened", "ballot.opened_by_id", "id, opened_at"],
    ["ballotsClosed", "ballot.closed_by_id", "id, closed_at"],
    ["delegationsCalled", "ballot_call.called_by_id", "ballot_id, called_at"],
    ["lateAdmissions", "ballot_eligibility.admitted_by_id", "ballot_id, admitted_at"],
    ["entriesForDelegations", "spoken_entry.entered_by_id", `${ROUND_TABLE}, kind, state, entered_at`],
    ["readInsProposed", "read_in.proposed_by_id", "ballot_id, proposed_at"],
    ["readInsConfirmed", "read_in.confirmed_by_id", "ballot_id, confirmed_at"],
    ["annulmentsProposed", "annulment.proposed_by_id", "ballot_id, proposed_at"],
    ["annulmentsConfirmed", "annulment.confirmed_by_id", "ballot_id, confirmed_at"],
    ["corrigendaProposed", "corrigendum.proposed_by_id", "recommendation_id, locale, reason, proposed_at"],
    ["corrigendaSettled", "corrigendum_outcome.settled_by_id", "recommendation_id, state, settled_at"],
    ["attendanceCalls", "roll_call.called_by_id", `${ROUND_TABLE}, at`],
    ["chairChanges", "chair_record.recorded_by_id", `${ROUND_TABLE}, at`],
    ["credentialDecisions", "credential_decision.decided_by_id", `${DELEGATION}, decision, at`],
    ["votingRightDecisions", "voting_right_record.decided_by_id", `${DELEGATION}, at`],
    ["summaryNotes", "summary_note.saved_by_id", `${ROUND_TABLE}, locale`],
    ["conclusionsArranged", "conclusions.arranged_by_id", "arranged_at"],
    ["conclusionsPublished", "conclusions.published_by_id", "published_at"],
    ["notices", "notice.participation_id", "kind, is_read, created_at"],
    ["readMarks", "read_mark.participation_id", "subject_id, last_read_id"],
    ["correctionsOfThisPerson", "personal_data_record.subject_id", "kind, recorded_at"],
    ["correctionsAndErasuresMade", "personal_data_record.recorded_by_id", "kind, recorded_at"],
  ]),
];
