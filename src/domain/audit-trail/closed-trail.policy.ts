import type { NewEvent } from "../../event-log/journal.js";
import { refuseViewer } from "../refusals.js";

/**
 * Refuses a transaction that would change the record of a conference whose audit trail is closed. A new kind of event is
 * refused until it is listed here. The error is `NotEntitled`, because the result of every such mutation has that type.
 */
export function requireAllowedAfterTrail(events: readonly NewEvent[]): void {
  // One listed event is enough, because the others follow from it: who leaves a delegation is also checked out.
  const has = (kinds: readonly string[]): boolean => events.some(({ kind }) => kinds.includes(kind));
  if (has(PERSONAL_DATA)) return;
  const writesAuditedRows = events.some(({ record = {} }) => Object.values(record).some((rows) => rows.length > 0));
  // The name and the emblem of the organisation are no part of the record.
  const isMasthead = events.every(({ kind }) => kind === "CONFERENCE_CHANGED");
  // An idea that staff withdraw takes its topic out of rankings and reports. An erasure does so too, but is recorded.
  const removesTopic = has(["IDEA_WITHDRAWN"]) && has(["IDEA_TOPIC_DELETED", "IDEA_TOPIC_RENAMED"]);
  if (!writesAuditedRows && !removesTopic && (isMasthead || has(ACCESS) || has(ENDINGS) || has(OF_SERVER))) return;
  refuseViewer("TRAIL_CLOSED");
}

/** The verifier accepts their rows after the closing entry, and notes them. */
const PERSONAL_DATA = ["NAME_CORRECTED", "PERSON_ANONYMISED", "TEXT_ERASED"];

/** People still sign in, to read and to report on the follow-up. */
const ACCESS = [
  "ACCESS_CODE_ISSUED",
  "ACCESS_CODES_REISSUED",
  "ACCESS_CODES_REVOKED",
  "ADMISSION_ENDED",
  "ADMISSION_GRANTED",
  "API_TOKEN_CREATED",
  "API_TOKEN_REVOKED",
  "CONTINUED_AS_SECRETARIAT",
  "CREDENTIALS_OFFICER_APPOINTED",
  "CREDENTIALS_OFFICER_DISMISSED",
  "DELEGATE_ADDED",
  "DELEGATE_FUNCTION_CHANGED",
  "HEAD_HANDED_OVER",
  "IDENTITY_LINKED",
  "IDENTITY_UNLINKED",
  "INVITATION_QUEUED",
  "MAIL_ADDRESS_REMOVED",
  "MAIL_ADDRESS_SET",
  "REMINDERS_QUEUED",
  "TRANSLATOR_DISMISSED",
  "WEBHOOK_CREATED",
  "WEBHOOK_DELETED",
];

/** What was left open can be closed, for which a round table must resume. People can take back their own words. */
const ENDINGS = [
  "ANNOUNCEMENT_WITHDRAWN",
  "AUDIENCE_QUESTION_CHANGED",
  "COMMENT_WITHDRAWN",
  "CONFERENCE_CLOSED",
  "CONSULTATION_CLOSED",
  "IDEA_WITHDRAWN",
  "MACHINE_TRANSLATION_SWITCHED",
  "ROUND_TABLE_CANCELLED",
  "ROUND_TABLE_CLOSED",
  "ROUND_TABLE_RESUMED",
];

/** The operator's commands and background jobs. A job that is refused would try again forever. */
const OF_SERVER = ["EMERGENCY_CODE_ISSUED", "EVENTS_KEPT", "QUESTION_SUPPORT_CHANGED"];
