import { registerEnumType } from "type-graphql";

/** Why a mutation is refused, with the text that the schema shows. `objects` of the error lists what stands in the way. */
export const REASONS = {
  // Who may do it
  ADMINISTRATOR_ONLY: "Only an administrator of the server may do this.",
  AUTHOR_ONLY: "Only the author, the facilitator, a vice-chair or the secretariat may do this.",
  CHAIR_ONLY: "Only the facilitator, a vice-chair or the secretariat may do this.",
  CREDENTIALS_INSUFFICIENT: "The credentials or the voting rights of the delegation do not allow it to vote.",
  DEMO_ONLY: "Only an administrator or the secretariat of a demo conference may do this.",
  DELEGATION_OFFICE: "This needs an office in the delegation or the conference that the viewer does not hold.",
  DELEGATIONS_ONLY: "Only delegations with a seat at this round table may do this.",
  FIELD_NOT_IN_SCOPE: "An API token may send this mutation, but not this field of its input.",
  HEAD_VOTED: "The head of the delegation cast this vote, and only the head can change it.",
  MAY_NOT_REQUEST_FLOOR: "The viewer may not request the floor here, or not for this kind of intervention.",
  MAY_NOT_VOTE: "The vote of a delegation can be cast only by its delegates who may vote and do not preside now.",
  NOT_A_CHAIR: "Only the facilitator or a vice-chair can have the chair.",
  NOT_ON_BALLOT_LIST:
    "The delegation is not on the list of eligible delegations, which was fixed when the ballot was opened.",
  OBSERVERS_EXCLUDED: "Observers may not do this.",
  OWN_CREDENTIALS: "Nobody may decide on the credentials of their own delegation.",
  OWN_QUESTIONS_ONLY: "Only the author may withdraw a question.",
  PRESENTERS_ONLY:
    "Only the speakers of the presentation, the facilitator, a vice-chair or the secretariat may do this.",
  PROPOSER_ONLY: "Only the delegation that proposed or requested this may do it.",
  RAPPORTEUR_ONLY: "Only the rapporteur or the secretariat may do this.",
  SECOND_PERSON_NEEDED: "A second person must take this step.",
  OPERATOR_ONLY: "Only a command on the server can do this.",
  SECRETARIAT_ONLY: "Only the secretariat may do this.",
  SPEAKER_ONLY: "Only the chair and the delegation that was called may do this.",
  SPONSORS_EXCLUDED: "Sponsors cannot explain their vote on their own text.",
  SPONSORS_ONLY: "Only sponsors of the text may do this.",
  STAFF_ONLY: "Only the facilitator, a vice-chair, a rapporteur or the secretariat may do this.",
  TRANSLATORS_ONLY: "Only the translators and the staff of the round table may do this.",
  WOULD_ADMIT_PEOPLE: "An API token cannot make a change that admits existing people somewhere new.",

  // What the rules of the conference allow
  LATE_ADMISSION_NOT_ALLOWED: "The rules do not allow late admissions to an open ballot.",
  MAJORITY_NOT_ALLOWED: "The rules do not allow this majority here.",
  MODE_NOT_ALLOWED: "The rules do not allow ballots of this mode here.",
  NO_CERTIFICATE:
    "The server has no certificate that phones trust and no proxy, so others on the network could get the votes.",
  SUB_AMENDMENTS_NOT_ALLOWED: "This amendment cannot be amended.",
  TOO_MANY_VOTE_CHANGES: "The viewer has changed this vote the maximum number of times.",
  VOTE_CHANGE_NOT_ALLOWED: "The rules do not allow delegations to change their vote, or not any more.",

  // The state of an object, which `state` or the objects show
  AGENDA_ITEM_IN_USE: "The agenda item was discussed, or a text or a speaker belongs to it, so it cannot be removed.",
  AGENDA_ITEM_NOT_UNDER_DISCUSSION: "The agenda item must be taken up or reopened first.",
  AGENDA_ITEM_STATE: "The agenda item is in a state that does not allow this.",
  AMENDMENT_STATE: "The amendment is in a state that does not allow this.",
  BALLOT_MODE: "This is not possible in ballots of this mode.",
  BALLOT_STATE: "The ballot is in a state that does not allow this.",
  CHAIRS_TEXT: "Delegations cannot sponsor a chair's text, or accept amendments to it as sponsors.",
  TRAIL_CLOSED: "The audit trail of the conference is closed, so nobody can change its record any more.",
  CONFERENCE_STATE: "The conference is in a state that does not allow this.",
  CREDENTIALS_STATE: "This decision cannot follow the current state of the credentials.",
  DRAFT_EMPTY: "The private draft has no text yet.",
  DRAFT_ENDED: "The private draft was proposed or discarded.",
  INTERVENTION_STATE: "The intervention is in a state that does not allow this.",
  RECOMMENDATION_STATE: "The recommendation is in a state that does not allow this.",
  REHEARSAL_STATE: "The simulated conference is in a state that does not allow this.",
  REHEARSAL_UNAVAILABLE: "This server has no demo data, so it cannot run simulated conferences.",
  ROUND_TABLE_NOT_OPEN: "The round table must be open.",
  ROUND_TABLE_STATE: "The round table is in a state that does not allow this.",

  // What must be settled first
  AMENDMENT_CONTRADICTED:
    "An adopted amendment contradicts this one. The chair can let it lapse or put it to the vote.",
  AMENDMENT_IN_RECORD: "The words of the amendment are part of a ballot or of a text, so they cannot be erased.",
  AMENDMENT_PUT_TO_VOTE: "An amendment is being put to the vote.",
  AMENDMENTS_PENDING: "These amendments must be decided first, or these proposals worded or declined.",
  BALLOT_ALREADY_OPEN: "A ballot on this recommendation is open.",
  BALLOT_OPEN: "A ballot is open. It must be closed or cancelled first.",
  DECISION_NOT_DECLARED: "The decision of a closed ballot must be declared first.",
  EARLIER_SPEAKERS_WAIT: "Other speakers come first.",
  EXPLANATIONS_PENDING: "A delegation has asked to explain its vote on the text, and must be heard or skipped first.",
  FLOOR_TAKEN: "Another delegation has the floor.",
  LANGUAGE_GATE_CLOSED: "The text must first be conformed in all working languages.",
  NO_ELIGIBLE_DELEGATION:
    "No delegation may vote at this round table. The objects are the delegations whose credentials are pending.",
  POINT_OF_ORDER_PENDING: "A point of order waits for the ruling of the chair.",
  POINTS_OF_ORDER_ONLY: "While a ballot is open, only points of order about the vote are possible.",
  QUORUM_NOT_MET: "Too few delegations are present.",
  RECOMMENDATION_UNSETTLED: "The recommendation has open amendments or a ballot that is not declared.",
  REFERENCES_PENDING: "Changes have shifted or broken references in the text. The chair must correct or keep each.",
  ROUND_TABLES_OPEN: "Round tables of the conference are still open.",
  TEXT_PUT_TO_VOTE: "Voting on the recommendation has begun.",
  TEXTS_LEFT_OUT: "The conclusions would lack these texts of the regions, and the request does not name them.",
  TOO_FEW_SPONSORS: "The recommendation needs more sponsors.",
  TRANSLATION_MISSING: "The text that this one refers to must be translated first.",
  VOTE_WAITS_FOR_CONFIRMATION: "A vote of this delegation waits for its confirmation.",

  // Ballots and votes
  ALL_DELEGATIONS_CALLED: "All delegations that are present have voted or were called twice.",
  ALREADY_VOTED: "The delegation has already voted.",
  ANNULMENT_NOT_PROPOSED: "Nobody has proposed to annul this ballot.",
  ANNULMENT_PROPOSED: "The annulment of this ballot is already proposed.",
  BALLOT_CLOSED: "The ballot accepts no more votes.",
  BALLOT_CLOSES_EARLIER: "The ballot closes before the countdown would end.",
  BALLOT_LIST_EMPTY: "The ballot has no eligible delegation. It must be cancelled or, after its close, annulled.",
  BALLOT_SEAL_FAULTY: "The secret ballot cannot accept votes on this server or cannot be counted.",
  COUNTDOWN_RUNNING: "The countdown is already running.",
  NO_CONSENSUS: "Nothing was adopted by consensus in this ballot, so it takes no reservation.",
  RESERVATION_RECORDED: "The delegation has already recorded its reservation.",
  ANSWER_CHANGED: "The delegation has another vote, answer or position than the one that the request replaces.",
  ANSWERED_BY_DELEGATION: "The delegation has answered itself, and staff cannot change that.",
  DELEGATION_TOOK_PART:
    "Since its check-in, the delegation has acted itself or was eligible in a ballot at this round table.",
  NOBODY_SPEAKS_FOR_DELEGATION: "The delegation has no person to whom staff can attribute this.",
  INTENTION_RECORDED: "The delegation has already recorded its intention.",
  MODE_MISMATCH: "The ballot has another mode than the voter was shown.",
  MODE_NOT_AVAILABLE: "The server cannot open ballots of this mode at present.",
  NOT_CALLED: "It is not the turn of this delegation in the roll-call vote.",
  NOT_PRESENT: "The person must check in first.",
  NOT_VOTED_YET: "The delegation has no vote that it could change.",
  READ_IN_SETTLED: "The read-in vote is already confirmed or rejected.",
  VOTES_NOT_TAKEN: "Delegations do not vote in a consensus.",

  // Texts and conclusions
  AGREEMENT_NOT_LAST: "The text has changed since the agreement, so the chair alone cannot undo it.",
  ALREADY_PROPOSED: "These open amendments change the same words as the editorial correction.",
  AMENDMENT_HAD_BALLOT: "There was a decision on the words of the amendment, so it cannot be corrected.",
  CORRECTION_NOT_LAST: "The text has changed since the editorial correction, so it cannot be undone.",
  LEVEL_DOES_NOT_FIT:
    "With this level, a sub-paragraph would have no paragraph before it, or an annex be in the preamble.",
  NEW_VERSION: "The text has another version than the one that the viewer saw.",
  NO_CORRECTION: "The correction would change nothing.",
  NOT_EDITORIAL: "The change adds a paragraph or is too long for an editorial correction.",
  SENT_BY_DELEGATION: "The delegation sent the amendment itself, so staff cannot give it another proposer.",
  AMENDMENT_OPPOSED: "These delegations oppose the amendment, so it needs a ballot.",
  TEXT_WITH_GROUP: "A drafting group has the text, and must give it back first.",
  TEXT_OF_GROUP: "A drafting group gives its text back to its round table, and cannot pass it on.",
  WITHDRAWN_AT_ORIGIN: "The amendment came to the drafting group from a round table, and was withdrawn there.",
  NO_DRAFTING_GROUP: "No drafting group has this text.",
  NOT_AN_AGREEMENT: "The ballot was held in the usual way, so only two officers together can annul it.",
  NOT_ENTERED_BY_STAFF: "The delegation sent this itself, so it cannot disown it.",
  WORDING_CHANGED: "The wording of the amendment has changed since the viewer saw it.",
  AMENDMENT_HAS_NO_TEXT: "This kind of amendment has no text.",
  AMENDMENT_NOT_CONTRADICTED: "No adopted amendment contradicts this one.",
  AMENDMENTS_COMPATIBLE: "The two amendments do not insert words at the same place.",
  CONCLUSIONS_INCOMPLETE: "The conclusions must be arranged, or arranged again.",
  CONCLUSIONS_PUBLISHED: "The conclusions are published and can no longer change.",
  HAS_OTHER_SPONSORS: "Other delegations also sponsor the recommendation.",
  AMENDMENT_NOT_APPLICABLE: "After other decisions, the amendment would leave an empty text or too long a title.",
  LATER_DECISIONS: "The ballot cannot be annulled, because later decisions rest on its result.",
  REFERENCE_NEEDS_WORDS: "Another number alone cannot make the reference lead to this paragraph.",
  NO_CHANGE: "The amendment would change nothing.",
  NO_OPERATIVE_PARAGRAPH: "The text has no operative paragraph, so it cannot be put to the vote.",
  NO_OTHER_SPONSOR: "No other delegation sponsors the recommendation.",
  NO_PLENARY: "The conference has no plenary, or this is the plenary.",
  NOT_CONFORMED: "A text has no conformed version in this language.",
  CORRIGENDUM_PROPOSED: "A corrigendum to this language of the text is already proposed.",
  CORRIGENDUM_STATE: "The corrigendum no longer waits for a second person.",
  NOT_WORKING_LANGUAGE: "The conference does not use this language for its texts.",
  PARAGRAPH_ORDER: "Preambular paragraphs must come before the operative ones.",
  PARAGRAPHS_DIFFER: "The translation must have the same paragraphs as the original.",
  PLENARY_ONLY: "This is possible only in the plenary.",
  PLENARY_SPLIT: "The regions are meeting. Bring them back with returnToPlenary first.",
  TEXT_CHANGED: "The text that the amendment would change no longer exists.",
  TEXT_FROM_OTHER_ROUND_TABLES: "The text comes from other recommendations and changes only by amendments.",
  TOO_MANY_AMENDMENTS: "The recommendation has the maximum number of amendments.",
  TOO_MANY_OWN_AMENDMENTS:
    "The delegation has proposed the maximum number or length of amendments to this recommendation.",
  TOO_MANY_PRIVATE_DRAFTS: "The delegation or the staff has reached its quota of private drafts.",
  TOO_MANY_OWN_TEXTS: "The delegation has written the maximum number of texts at this round table.",
  TOO_MANY_TEXTS: "The round table has the maximum number of texts.",
  TOO_MANY_VERSIONS: "The recommendation has the maximum number of versions.",
  TRANSLATION_CONFORMED: "The original cannot be replaced, and a conformed translation only with `replacesConformed`.",

  // The translation desk
  NO_TRANSLATION_ENGINE: "The operator has connected no translation engine to this server.",
  ORIGINAL_CHANGED: "The original has changed since the translator read it.",
  OTHER_TRANSLATION_ENGINE: "The translation engine is at another address than the one that was agreed to.",
  PROPOSAL_ENDED: "The proposal no longer waits for its wording.",
  PROPOSAL_WORDED: "The proposal has another wording already, and is an amendment.",
  TRANSLATED_MEANWHILE: "A colleague has saved another translation meanwhile.",

  // Comments
  COMMENT_EDITED: "The comment was edited since the viewer saw it.",
  COMMENT_WITHDRAWN: "The comment was withdrawn.",
  OWN_COMMENT: "A delegation cannot support its own comment.",
  OWN_COMMENTS_ONLY: "Only the author may edit a comment.",
  QUOTE_NOT_FOUND: "The paragraph does not have the quoted words.",

  // Breakouts
  BREAKOUT_CLOSED: "The breakout is closed.",
  IDEA_MOVED: "Somebody has moved the idea meanwhile.",
  IDEAS_POSTED: "After the first idea, names can no longer be hidden or shown.",
  NAMES_SETTING_CHANGED: "The chair has hidden or shown the names since the author saw the form.",
  NO_TIMER: "The breakout has no timer.",
  OWN_IDEA: "A delegation cannot support its own idea.",
  COUNTED_IN_OTHER_REGION: "The delegation counts in the closed ranking of another region on the same item.",
  RANKING_CLOSED: "The ranking is closed.",
  RANKING_OPEN: "A ranking is open. It must be closed first.",
  ROW_HAS_REGION: "The row has another topic of the same report.",
  TOO_FEW_TOPICS: "A ranking needs at least two topics.",
  TOPIC_REMOVED: "The topic was deleted or merged.",

  // Speakers
  TOO_MANY_FLOOR_REQUESTS: "The delegation or the round table has the maximum number of open requests for the floor.",
  FLOOR_ALREADY_REQUESTED: "The delegation has already requested the floor for this.",
  REPLY_NOT_POSSIBLE: "The delegation has no right of reply now.",
  SPEAKERS_ABSENT: "All delegations on the speakers' list are absent.",
  SPEAKERS_LIST_CLOSED: "The speakers' list is closed.",
  SPEAKERS_LIST_EMPTY: "The speakers' list is empty.",

  // Presentations
  POLL_STATE: "The poll is in a state that does not allow this.",
  SPELLING_ONLY: "A closed straw poll keeps its answers, so only its spelling can be corrected.",
  QUESTION_STATE: "The question is in a state that does not allow this.",
  QUESTIONS_CLOSED: "The list of questions is closed.",
  TOO_FEW_ANSWERS: "Too few people answered the poll, so its results could reveal single answers.",
  TOO_MANY_POLLS: "The presentation has the maximum number of polls.",
  TOO_MANY_QUESTIONS: "The viewer has asked the maximum number of questions.",

  // Consultations
  ANSWER_EMPTY: "The bureau has answered no question yet.",
  ANSWER_SUBMITTED: "The answer was submitted and must be made a draft again first.",
  CONSULTATION_STATE: "The consultation is in a state that does not allow this.",

  // Bilateral meetings
  ARRANGEMENT_OUTDATED: "The programme has changed while the meetings were being arranged.",
  ARRANGEMENT_RUNNING: "The bilateral meetings are being arranged.",
  BILATERAL_REQUEST_STATE: "The other delegation has declined the bilateral meeting.",
  TOO_MANY_ANNOUNCEMENTS: "The conference has the maximum number of announcements.",
  TOO_MANY_BILATERAL_MUSTS: "The delegation has the maximum number of requests with the priority MUST.",
  TOO_MANY_BILATERAL_REQUESTS: "The delegation has asked the maximum number of others for a bilateral meeting.",

  // Follow-up of conclusions
  NEWER_EDITION: "The country has people at a newer conference of the series, who act for it now.",
  TOO_MANY_ACTIONS: "The country has the maximum number of actions for this conclusion.",
  TOO_MANY_REPORTS: "The action has the maximum number of progress reports.",

  // Webhooks
  TOO_MANY_WEBHOOKS: "The conference has the maximum number of webhooks.",
  WEBHOOK_URL_INVALID: "The text is not an HTTP or HTTPS URL, or it contains a user name or password.",
  WEBHOOK_URL_REFUSED: "The URL has a private address or no HTTPS, and the operator has not allowed its network.",
  WEBHOOKS_OFF: "The operator of the server has not switched webhooks on.",

  // The structure of a conference
  CODE_IN_USE: "Another region, round table or series already has this code.",
  CONCLUSIONS_FOLLOWED_UP: "A country or a later conference has taken up the conclusions.",
  COUNTRY_HAS_DELEGATION: "The country or organisation already has a delegation.",
  DISCLOSURE_ONLY_STRICTER: "After a secret ballot, the rules for publishing its tally can only become stricter.",
  HAS_ROUND_TABLE: "The region already has a round table, or the conference a plenary.",
  LANGUAGE_IN_USE: "A text is written in this language, so it must stay a working language.",
  NAME_OF_OTHER_COUNTRY: "The name belongs to another country than that of the delegation.",
  OTHER_REGION: "A member can sit only at the regional round table of its own region.",
  REGION_IN_USE: "A delegation, a round table or a consultation belongs to the region, so it cannot be removed.",
  ROUND_TABLE_IN_USE: "The round table was used, so it cannot be removed. It can be cancelled or closed.",
  SYMBOLS_FIXED: "The code is part of the symbol of a text, or other editions share it, so it cannot change.",

  // People
  ACCESS_CODE_REJECTED: "The access code is unknown, expired or revoked.",
  CREDENTIALS_CHANGED: "The credentials have changed since the viewer read them.",
  DELEGATE_IS_HEAD: "The delegate is the head of the delegation, who must hand over first.",
  DELEGATION_EMPTY: "A delegation without delegates cannot be present.",
  DELEGATION_FULL: "The delegation has the maximum number of delegates.",
  DELEGATION_HAS_HEAD: "The delegation already has a head.",
  EXTERNAL_ID_IN_USE: "Another person of the conference has this external id.",
  HAS_FACILITATOR: "The round table already has a facilitator.",
  HEAD_MISSING: "The delegation has no head.",
  IDENTITY_IN_USE: "Two people of the conference would have the same identity for single sign-on.",
  IS_HALL_SCREEN: "This account belongs to a hall screen.",
  OBSERVERS_CANNOT_VOTE: "Observers have no voting rights.",
  PERSON_ANONYMISED: "The person was anonymised.",
  PERSON_HAS_DELEGATION: "The person already belongs to a delegation.",
  PERSON_IS_STAFF: "The person belongs to the secretariat, is a credentials officer or has an appointment.",
  REFRESH_TOKEN_REJECTED: "The sign-in has ended.",
  MAIL_OFF: "E-mail is not set up on this server.",
  ADDRESS_INVALID: "The text is not exactly one e-mail address, or has other than ASCII before the @.",
  CANNOT_BE_INVITED: "The person has no e-mail address, or has left the conference.",
  SINGLE_SIGN_ON_OFF: "Single sign-on is not set up on this server.",
  TOO_MANY_API_TOKENS: "The conference has the maximum number of valid API tokens.",
  QUOTA_REACHED: "No more of these can be created. The message names the quota.",
  TOO_FREQUENT: "This was done too often in the last ten minutes. Try again later.",
  TOO_MANY_ATTEMPTS: "Too many invalid access codes came from this network.",

  // Values of the input; `field` names the input field
  VALUE_INVALID: "The value is not valid.",
  VALUE_MISSING: "A value is required.",
  VALUE_OUT_OF_RANGE: "The value is too small or too large, or the list too short or too long.",
  VALUE_REPEATED: "A list names something twice.",
  VALUE_TOO_LONG: "The text is too long.",
  VALUE_UNKNOWN: "The value does not belong to this object.",
  VALUES_CONFLICT: "These fields cannot be used together.",

  // Joining
  COUNTRY_NOT_LISTED: "The country has no delegation, and joining adds none. Add the delegation first.",
  FUNCTION_NEEDED: "The country has people, or somebody else asks for it. Admit one request alone, with a function.",
  JOIN_REQUEST_GONE: "The request was changed or refused, has expired, or was admitted more than ten minutes ago.",
  JOINING_CLOSED: "Joining is closed, or its code has expired. Ask the secretariat to open it.",
  JOINING_CODE_UNKNOWN: "This joining code does not exist. Check it letter by letter, or scan the QR code.",
  JOINING_FULL: "Too many people are waiting. Try again when the secretariat has admitted or refused some.",
  NEW_COUNTRY_WAITS: "A new country must wait until the result of the ballot is declared.",
  NOT_SAME_PERSON: "The person is not there for what the request names, or belongs to the secretariat.",
  TOO_MANY_JOINING_CODES: "Too many wrong joining codes came from this network. Scan the QR code, or wait a minute.",

  // Word and PDF files
  TEXT_FILE_DAMAGED: "The file is damaged or incomplete. Open it and save it again.",
  TEXT_FILE_EMPTY: "The file is empty: it has no text.",
  TEXT_FILE_HAS_COLUMNS:
    "The PDF has columns, so the order of its words cannot be trusted. Use the Word file, or paste each column.",
  TEXT_FILE_IS_DOC: "This file has the format of Word 97–2003 (.doc). Save it as .docx.",
  TEXT_FILE_IS_SCAN: "The file is a scan or a picture, without text. Use the original file, or type the text.",
  TEXT_FILE_LACKS_PARAGRAPH: "The file does not have the paragraph that was chosen as the first or the last.",
  TEXT_FILE_OTHER_FORMAT: "This is neither a Word file (.docx) nor a PDF. Save it as .docx, or paste its text.",
  TEXT_FILE_PROTECTED: "The file is protected by a password. Save a copy without one.",
  TEXT_FILE_TOO_COMPLEX:
    "Reading the file took too much time or memory. The server may have been busy, so try again. If that fails too, copy its text into a new file.",
  TEXT_FILE_TOO_LARGE: "The file is larger than 20 MB. Save a copy without its pictures.",
  TEXT_FILE_TOO_MANY_PAGES: "The file has more than 200 pages. Save only the pages that you need.",
  TEXT_FILE_TOO_MUCH_TEXT:
    "The file has more than 2 million characters or 20,000 paragraphs. Save only the pages that you need.",
  TEXT_FILE_UNKNOWN_LETTERS: "The fonts of this PDF do not say which letters they show. Use the Word file.",
  TEXT_FILE_WORD_ORDER: "The Arabic letters of this PDF, or their order, cannot be trusted. Use the Word file.",
  WRITERS_ONLY: "Only people who may write or translate a text may do this.",

  // Workbooks
  WORKBOOK_IS_ODS: "This is an OpenDocument spreadsheet (.ods). Save it as .xlsx.",
  WORKBOOK_IS_XLS: "This file has the format of Office 97–2003 (.xls). Save it as .xlsx.",
  WORKBOOK_PROTECTED: "The workbook is protected by a password. Save a copy without one.",
  WORKBOOK_TOO_LARGE: "The workbook is too large, or has a value far outside of the list.",
  WORKBOOK_UNREADABLE: "The file is damaged or is no .xlsx workbook. Open it in a spreadsheet and save it as .xlsx.",

  // Amendments from Word
  AMENDED_FILE_IS_NEGOTIATING_TEXT:
    "This is the negotiating text, which holds everybody’s changes. Download the clean text and make your changes there.",
  AMENDED_FILE_IS_PDF: "Changes cannot be read from a PDF. Upload the Word file (.docx) that you have edited.",
  AMENDED_FILE_OF_OTHER_TEXT: "This file was downloaded from another text. Upload it there, or download this text.",
  AMENDED_FILE_OF_SEVERAL_VERSIONS:
    "This file names more than one version of the text. Download the clean text and make your changes there.",
  AMENDED_FILE_WITHOUT_VERSION:
    "This file names no version of the text. Download the clean text and make your changes there.",
  CHANGE_ALREADY_PROPOSED: "The delegation has already proposed one of these changes.",

  // Everything else
  CONFERENCE_FILE_REJECTED: "The conference file has problems.",
  EDITION_EXISTS: "The series already has a conference with this number.",
  ENROLMENT_HAS_PROBLEMS: "The list of delegates has problems.",
  IDEMPOTENCY_CONFLICT: "The idempotency key was already used with other input.",
  NOT_FOUND: "The object does not exist, or the viewer may not see it.",
  SITTINGS_CLASH: "Sittings need the same meeting room, round table or people at the same time.",
  CONCURRENT_EDIT: "Somebody else has changed the same paragraphs in another way.",
  STALE_VERSION: "The object is not as the sender saw it.",
} as const;

export type ErrorReason = keyof typeof REASONS;

const entries = Object.entries(REASONS);
export const ErrorReason = Object.fromEntries(entries.map(([name]) => [name, name])) as {
  readonly [Name in ErrorReason]: Name;
};
registerEnumType(ErrorReason, {
  name: "ErrorReason",
  description: "Why a mutation was refused. New versions of the server can add values.",
  valuesConfig: Object.fromEntries(entries.map(([name, description]) => [name, { description }])),
});
