import { AgendaItem } from "./round-table/agenda-item.entity.js";
import { CalendarFeed } from "./programme/calendar-feed.entity.js";
import { ApiToken } from "./identity/api-token.entity.js";
import { Sitting } from "./programme/sitting.entity.js";
import { HallScreen } from "./round-table/hall-screen.entity.js";
import { Appointment } from "./round-table/appointment.entity.js";
import { ChairRecord } from "./round-table/chair-record.entity.js";
import { PresenceRecord } from "./round-table/presence-record.entity.js";
import { AttendanceCall, AttendanceEntry } from "./round-table/attendance-call.entity.js";
import { RoundTable } from "./round-table/round-table.entity.js";
import { Seat } from "./round-table/seat.entity.js";
import { Amendment, AmendmentAcceptance } from "./recommendation/amendments/amendment.entity.js";
import { AmendmentText } from "./recommendation/amendments/amendment-text.entity.js";
import { BilateralArrangement } from "./bilaterals/bilateral-arrangement.entity.js";
import { BilateralAttendee, BilateralRequest } from "./bilaterals/bilateral-request.entity.js";
import { Ballot } from "./ballot/ballot.entity.js";
import {
  Annulment,
  BallotCall,
  ConsensusObjection,
  ReadIn,
  VoteIntention,
} from "./ballot/procedure/procedure.entity.js";
import { Decision } from "./ballot/decision.entity.js";
import { BallotEligibility, Vote, VoteRecord } from "./ballot/vote.entity.js";
import { ConclusionItem, ConclusionPreamble, Conclusions } from "./recommendation/conclusions/conclusions.entity.js";
import { Comment } from "./recommendation/comments/comment.entity.js";
import { BallotSeal, SealedPaper } from "./ballot/secret/secret.entity.js";
import { Conference } from "./conference/conference.entity.js";
import { Participation } from "./conference/participation.entity.js";
import { Region } from "./conference/region.entity.js";
import { AnswerPart, BureauAnswer } from "./consultation/bureau-answer.entity.js";
import { Consultation, ConsultationQuestion } from "./consultation/consultation.entity.js";
import { AgendaSource, Theme, ThemeMention } from "./consultation/theme.entity.js";
import { RuleSet } from "./conference/rule-set.entity.js";
import { Series } from "./conference/series.entity.js";
import { CredentialDecision } from "./conference/delegations/credential-decision.entity.js";
import { Delegate } from "./conference/delegations/delegate.entity.js";
import { Delegation } from "./conference/delegations/delegation.entity.js";
import { VotingRightRecord } from "./conference/delegations/voting-right-record.entity.js";
import { SummaryNote } from "./documents/summary-record/summary-note.entity.js";
import { AgendaConclusion } from "./follow-up/agenda-conclusion.entity.js";
import { Action, ProgressReport } from "./follow-up/action.entity.js";
import { AudienceQuestion, QuestionSupport } from "./presentations/audience-question.entity.js";
import { Poll, PollAnswer } from "./presentations/poll.entity.js";
import { Presentation, PresentationSpeaker, Slides } from "./presentations/presentation.entity.js";
import { AccessCode } from "./identity/access-code.entity.js";
import { Account } from "./identity/account.entity.js";
import { ClientMutation } from "./identity/client-mutation.entity.js";
import { OneTimeCode } from "./identity/one-time-code.entity.js";
import { RefreshToken, SignInSession } from "./identity/sign-in-session.entity.js";
import { ParagraphOrigin, RecommendationOrigin } from "./recommendation/forwarding/lineage.entity.js";
import { ParagraphText, RecommendationParagraph } from "./recommendation/paragraph.entity.js";
import { RecommendationText, RecommendationVersion } from "./recommendation/recommendation-version.entity.js";
import { Recommendation } from "./recommendation/recommendation.entity.js";
import { Sponsorship } from "./recommendation/sponsorship.entity.js";
import { Intervention } from "./speakers-list/intervention.entity.js";
import { SpeakersList } from "./speakers-list/speakers-list.entity.js";
import { Webhook, WebhookDelivery } from "./webhooks/webhook.entity.js";

/**
 * All entities, parents first. The tables of the event log and of the audit trail are plain SQL and have no entities.
 */
export const ENTITIES = [
  Account,
  ApiToken,
  AccessCode,
  OneTimeCode,
  SignInSession,
  RefreshToken,
  ClientMutation,
  Series,
  RuleSet,
  Conference,
  Region,
  Participation,
  Delegation,
  Delegate,
  CredentialDecision,
  VotingRightRecord,
  RoundTable,
  Seat,
  Appointment,
  HallScreen,
  PresenceRecord,
  ChairRecord,
  AttendanceCall,
  AttendanceEntry,
  Sitting,
  CalendarFeed,
  AgendaItem,
  Presentation,
  PresentationSpeaker,
  Slides,
  AudienceQuestion,
  QuestionSupport,
  Poll,
  PollAnswer,
  Consultation,
  ConsultationQuestion,
  BureauAnswer,
  AnswerPart,
  Theme,
  ThemeMention,
  AgendaSource,
  BilateralRequest,
  BilateralAttendee,
  BilateralArrangement,
  Recommendation,
  RecommendationVersion,
  RecommendationText,
  RecommendationParagraph,
  ParagraphText,
  Sponsorship,
  Amendment,
  AmendmentAcceptance,
  AmendmentText,
  Ballot,
  BallotEligibility,
  BallotSeal,
  SealedPaper,
  Vote,
  VoteRecord,
  Decision,
  BallotCall,
  ConsensusObjection,
  ReadIn,
  VoteIntention,
  Annulment,
  RecommendationOrigin,
  ParagraphOrigin,
  Conclusions,
  ConclusionPreamble,
  ConclusionItem,
  Action,
  AgendaConclusion,
  SummaryNote,
  ProgressReport,
  Comment,
  SpeakersList,
  Intervention,
  Webhook,
  WebhookDelivery,
];
