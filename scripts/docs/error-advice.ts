/** What docs/reference/errors.md says about each error, beside what the code and the schema say. */
import type { ErrorCode } from "../../src/platform/graphql/errors.js";
import type { CLOSE } from "../../src/platform/http/limits.js";

export const REQUEST_ERRORS: Record<ErrorCode, readonly [when: string, remedy: string, fields?: string]> = {
  UNAUTHENTICATED: [
    "There is no token, its session has ended, or it has expired (an open WebSocket ignores this). Over HTTP the status is 401.",
    "Call `refreshSession`, or sign in again.",
  ],
  FORBIDDEN: [
    "Your account may not read this field, or your [API token](../api/api-tokens.md) may not send this mutation.",
    "Do not repeat it.",
    "`requiredScope`, if a scope would allow it",
  ],
  BAD_USER_INPUT: [
    "A variable or an argument has an invalid value, or a live query selects a field that cannot be live.",
    "Correct the input.",
  ],
  BAD_REQUEST: [
    "The HTTP request is not a valid GraphQL request: no JSON, no `query`, a batch, a mutation with GET, a subscription over HTTP without `Accept: text/event-stream`, a form, or a GET with neither `Authorization` nor `Apollo-Require-Preflight`.",
    "Correct the client.",
  ],
  GRAPHQL_PARSE_FAILED: ["The document has a syntax error.", "Correct the document."],
  GRAPHQL_VALIDATION_FAILED: [
    "The document does not match the schema, or introspection is disabled.",
    "Correct the document.",
  ],
  OPERATION_RESOLUTION_FAILURE: ["`operationName` does not select exactly one operation.", "Send the correct name."],
  LIMIT_EXCEEDED: [
    "The request exceeds a [limit](limits.md).",
    "Request less, or split the request into several operations.",
    "`limit`",
  ],
  NOT_FOUND: [
    "The subscription names something that does not exist or to which you are not admitted; the response is the same. Also: a live text was removed, or the server has nothing at this address (status 404).",
    "Check the id and your account.",
  ],
  REVOKED: [
    "Your admission has ended, and with it the subscription.",
    "Load the round table again. If another role admits you, subscribe from its `liveCursor`.",
  ],
  CURSOR_EXPIRED: [
    "The events after this cursor were deleted after `EVENT_RETENTION_DAYS`.",
    "Load the data again and subscribe from its `liveCursor`.",
    "`earliest`, `head`",
  ],
  CURSOR_AHEAD: ["The cursor is newer than the newest event.", "As for `CURSOR_EXPIRED`."],
  EPOCH_CHANGED: ["The database was restored, or a cancelled round table was reopened.", "As for `CURSOR_EXPIRED`."],
  UNAVAILABLE: [
    "The database is temporarily not available, a disk is full ([faults.md](../operating/faults.md)), or the server stopped before it had a response. Nothing was changed, unless the server stopped or the connection failed during the commit.",
    "Send the request again after `retryAfterSeconds`. For a mutation, use [the same `idempotencyKey`](../api/repeating.md).",
    "`errorId`, `retryAfterSeconds`",
  ],
  INTERNAL_SERVER_ERROR: [
    "The server has a defect.",
    "Report `errorId`, which finds the cause in the log.",
    "`errorId`",
  ],
};

/** By the name of the type. */
export const DOMAIN_ERRORS: Readonly<Record<string, string>> = {
  AccessCodeRejected: "Check it letter by letter, or ask the secretariat for a new one.",
  AgendaItemNotUnderDiscussion:
    "A ballot on a text needs this. Take up the item first, or reopen it if it is closed or deferred.",
  AlreadyVoted:
    "Show `myVote`. Offer `changeVote` if `RuleSet.allowsVoteChange` is true. `castAt` is null for a secret ballot.",
  BallotAlreadyOpen: "Close or cancel it first.",
  BallotClosed: "The vote was not recorded. Load the ballot again.",
  BallotSealFaulty:
    "Its key is missing, or its papers were changed. Give all servers the same keys, or cancel the ballot and open a new one.",
  ConcurrentEdit: "Show both wordings, then send the edit again with `resolutions`.",
  ConferenceFileRejected: "Correct each place in the [file](conference-file.md) that `problems` names.",
  EditionExists: "Change `conference.number` in the file.",
  EnrolmentHasProblems: "Correct them and send the [list](../using/delegate-lists.md) again.",
  FloorTaken: "End or skip its intervention first.",
  HeadMissing: "Name a head first, or accept the credentials provisionally.",
  IdempotencyConflict: "Keep a key only to [repeat a request](../api/repeating.md).",
  InvalidInput: "Correct the field that `field` names.",
  InvalidState:
    "Load the object again. If `state` is `FULL`, a [quota or rate](limits.md#quotas) is used up; after `TOO_FREQUENT`, wait up to ten minutes.",
  JoiningRefused:
    "The code is unknown, joining is closed, or too many codes or requests came from this network address. Follow `reason`: check the code, scan the QR code, or wait `retryAfterSeconds`.",
  LanguageGateClosed: "File the missing translations with `fileTranslation`.",
  ModeMismatch:
    "It differs from `expectedMode`; or `castVote` was used for a secret ballot, or `castSecretVote` for another one. Load the ballot, show its mode, and ask the voter again. Never repeat the vote automatically.",
  ModeNotAvailable:
    "[Secret ballots](../trust/secrecy.md) are refused without a proxy or a certificate that phones trust (`NO_CERTIFICATE`), if the sealing key is missing, the servers do not share their keys, or the database could log or lose votes.",
  NotCalled:
    "Offer `castVote` and `changeVote` only during its turn. Delegations that were absent or did not vote are called once more after all others. After that they can vote only if the chair calls them by name.",
  NotEntitled: "Show the message, which says who.",
  NotFound: "Check the id and your account.",
  NotPresent: "Call `checkIn`, then try again with a new `idempotencyKey`.",
  PointOfOrderPending: "Call `ruleOnPointOfOrder` first.",
  QuorumNotMet:
    "Wait until `requiredCount` delegations that may vote are present, or accept pending credentials. With `isQuorumOfFirstRound`, annulling the earlier rounds lets the present rules apply.",
  RefreshTokenRejected:
    "Sign in again with the access code, or ask the secretariat if `endReason` says that it has ended.",
  RehearsalUnavailable: "Use a demo server.",
  RoundTableNotOpen: "Wait until its state is `OPEN`.",
  RuleSetForbids: "Choose an allowed value: see `Conference.ruleSet`.",
  SecondPersonNeeded: "Ask the other person.",
  SittingsClash: "Move one of them, or send `acceptClashes` for those with `canBeAccepted`.",
  SpeakersListClosed: "Ask the chair to open it.",
  StaleVersion:
    "Somebody has changed [what you read](../api/procedures.md#what-the-sender-saw). Read it again, and send the field that the message names.",
  TooFewSponsors: "Ask other delegations to join with `sponsorRecommendation`.",
  TooManyAttempts: "Wait `retryAfterSeconds`, or use a correct code.",
  VotesNotTaken: "Call `objectToConsensus` to object, or do nothing.",
};

export const CLOSE_CODES: Record<keyof typeof CLOSE, string> = {
  restart: "Use the last cursor.",
  tooSlow: "The client read nothing or missed a ping. No event is lost.",
  unavailable: "The database is not available.",
  badRequest: "Send no binary messages.",
  full: "`MAX_SOCKETS` is reached. Send the token at once.",
  notSignedIn: "It had none for 30 seconds.",
  sessionEnded: "The person signed out, on any device, or the session was revoked, suspended or expired.",
  badToken: "It is unknown, expired or malformed. Call `refreshSession`.",
  tooManyMessages: "Connect again and keep to the [limits](limits.md#websockets).",
  tooManyLargeMessages: "Connect again and send one at a time.",
  tooManySockets: "Close unused sockets.",
  tooManyStreams: "End unused streams.",
};
