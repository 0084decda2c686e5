import type { Reader } from "../../platform/database/database.js";
import type { Context } from "../../platform/graphql/context.js";
import { rowBy } from "../../platform/graphql/row-loaders.js";
import { isUuid } from "../../platform/kernel/ids.js";
import { ballotById, ballotByMotion } from "../ballot/ballot.loaders.js";
import { maySeeProposals } from "../ballot/ballot.policy.js";
import { readInById } from "../ballot/procedure/procedure.loaders.js";
import * as breakouts from "../breakout/breakout.loaders.js";
import { mayReadReport } from "../breakout/breakout.policy.js";
import * as conferences from "../conference/conference.loaders.js";
import { mayManage, mayRead } from "../conference/conference.policy.js";
import { CredentialDecision } from "../conference/delegations/credential-decision.entity.js";
import type { Delegate } from "../conference/delegations/delegate.entity.js";
import { delegateById, delegateByParticipation, delegationById } from "../conference/delegations/delegation.loaders.js";
import { mayReadReasons } from "../conference/delegations/delegation.policy.js";
import { VotingRightRecord } from "../conference/delegations/voting-right-record.entity.js";
import type { Conference } from "../conference/conference.entity.js";
import type { Participation } from "../conference/participation.entity.js";
import * as consultations from "../../extensions/consultation/consultation.loaders.js";
import { mayReadAnswer, mayReadConsultation } from "../../extensions/consultation/consultation.policy.js";
import { corrigendumById } from "../corrigenda/corrigendum.loaders.js";
import { maySeeCorrigendum } from "../corrigenda/corrigendum.policy.js";
import { isShownElsewhere } from "../conclusions/corrigendum-readers.js";
import { actionById } from "../../extensions/follow-up/follow-up.loaders.js";
import { mayReadAction } from "../../extensions/follow-up/follow-up.policy.js";
import { viewerOf } from "../identity/viewer.policy.js";
import { ViewerObject } from "../identity/viewer.types.js";
import { joinRequestById } from "../joining/joining.loaders.js";
import * as notices from "../notices/notice.loaders.js";
import * as presentations from "../presentations/presentation.loaders.js";
import { mayReadPoll, mayReadQuestion } from "../presentations/presentation.policy.js";
import { shownAmendmentById } from "../recommendation/amendments/amendment.loaders.js";
import { sittingById } from "../programme/programme.loaders.js";
import { commentById } from "../comments/comment.loaders.js";
import { mayReadComment } from "../comments/comment.policy.js";
import { shownRecommendationById, versionById } from "../recommendation/recommendation.loaders.js";
import { loadOwnDraft } from "../recommendation/writing/private-draft.loaders.js";
import { viewerRoleIn, type ViewerRole } from "../round-table/admission.policy.js";
import { Appointment, AppointmentRole } from "../round-table/appointment.entity.js";
import { attendanceCallById } from "../round-table/attendance-call.loaders.js";
import { agendaItemById, roundTableById, seatById } from "../round-table/round-table.loaders.js";
import { interventionById } from "../speakers-list/speakers-list.loaders.js";
import { strawPollById } from "../straw-polls/straw-poll.loaders.js";
import { type Mention, mentionsOf, type NodeTable, roundTablesUnder, tableOf } from "./node.loaders.js";
import { Motion } from "../ballot/motion.types.js";
import { shownProposalById } from "../recommendation/proposal.loaders.js";

/** Returns an object of any type; null if there is none that the viewer may read. */
export async function findNode(context: Context, id: string): Promise<object | null> {
  if (!isUuid(id)) return null;
  const key = id.toLowerCase();
  const viewer = viewerOf(context);
  if (key === viewer.accountId) return new ViewerObject(viewer);
  const table = await context.load(tableOf, key);
  return table && findIn[table](context, key);
}

type Find = (context: Context, id: string) => Promise<object | null>;

/** Creates a function that returns a row, or null if the viewer could not reach it through the other queries. */
function reachable<Row extends object>(
  load: (reader: Reader, ids: readonly string[]) => Promise<(Row | null)[]>,
  mayReach: (context: Context, row: Row) => Promise<boolean>,
): Find {
  return async (context, id) => {
    const row = await context.load(load, id);
    return row && (await mayReach(context, row)) ? row : null;
  };
}

/** For each table, the function that finds a row for `node`. */
const findIn: Readonly<Record<NodeTable, Find>> = {
  action: reachable(actionById, mayReadAction),
  agenda_item: reachable(agendaItemById, isAdmitted),
  amendment: reachable(shownAmendmentById, isAdmitted),
  announcement: reachable(notices.announcementById, notices.mayReadAnnouncement),
  answer_part: reachable(consultations.partById, async (context, { answerId }) =>
    mayReadAnswer(context, (await context.load(consultations.answerById, answerId))!),
  ),
  appointment: reachable(
    rowBy(Appointment, "id"),
    async (context, row) =>
      (row.endedAt === null || (row.isInRecord && row.role !== AppointmentRole.OBSERVER)) && isAdmitted(context, row),
  ),
  audience_question: reachable(presentations.questionById, mayReadQuestion),
  ballot: reachable(ballotById, isAdmitted),
  breakout: reachable(breakouts.breakoutById, isAdmitted),
  comment: reachable(
    commentById,
    async (context, comment) =>
      mayReadComment(await viewerRoleIn(context, comment.roundTableId), comment) && mayReadTextOf(context, comment),
  ),
  conference: reachable(conferences.conferenceById, (context, { id }) => takesPart(context, { conferenceId: id })),
  consultation: reachable(consultations.consultationById, mayReadConsultation),
  corrigendum: reachable(
    corrigendumById,
    async (context, one) =>
      maySeeCorrigendum(await viewerRoleIn(context, one.roundTableId), one) || isShownElsewhere(context, one),
  ),
  credential_decision: reachable(rowBy(CredentialDecision, "id"), mayReadReasonsOf),
  delegate: reachable(delegateById, mayReachDelegate),
  delegation: reachable(delegationById, takesPart),
  idea: reachable(breakouts.shownIdeaById, isAdmitted),
  idea_topic: reachable(breakouts.topicById, isAdmitted),
  intervention: reachable(interventionById, isAdmitted),
  join_request: reachable(joinRequestById, async (context, { conferenceId }) =>
    mayManage(await conferences.participationIn(context, conferenceId)),
  ),
  motion: async (context, id) => {
    const ballot = await context.load(ballotByMotion, id);
    return ballot && (await isAdmitted(context, ballot)) ? new Motion(ballot) : null;
  },
  notice: reachable(notices.noticeById, notices.mayReadNotice),
  participation: reachable(conferences.participationById, mayReachParticipation),
  poll: reachable(presentations.pollById, mayReadPoll),
  presentation: reachable(presentations.presentationById, isAdmitted),
  priority_report: reachable(breakouts.reportById, mayReadReport),
  private_draft: loadOwnDraft,
  proposal: reachable(shownProposalById, isAdmitted),
  ranking: reachable(breakouts.rankingById, isAdmitted),
  read_in: reachable(readInById, async (context, { ballotId }) => {
    const ballot = await context.load(ballotById, ballotId);
    return maySeeProposals(await viewerRoleIn(context, ballot!.roundTableId));
  }),
  recommendation: reachable(shownRecommendationById, isAdmitted),
  recommendation_version: reachable(versionById, mayReadTextOf),
  region: reachable(conferences.regionById, takesPart),
  reported_topic: reachable(breakouts.reportedTopicById, async (context, { reportId }) =>
    mayReadReport(context, (await context.load(breakouts.reportById, reportId))!),
  ),
  roll_call: reachable(attendanceCallById, isAdmitted),
  round_table: reachable(roundTableById, (context, { id }) => isAdmitted(context, { roundTableId: id })),
  rule_set: reachable(
    conferences.ruleSetById,
    async (context, { id }) =>
      (await conferencesOf(context)).some(({ ruleSetId }) => ruleSetId === id) || hadBallotUnder(context, id),
  ),
  seat: reachable(seatById, isAdmitted),
  series: reachable(conferences.seriesById, async (context, { id }) =>
    (await conferencesOf(context)).some(({ seriesId }) => seriesId === id),
  ),
  sitting: reachable(sittingById, (context, { conferenceId, roundTableId }) =>
    roundTableId === null ? takesPart(context, { conferenceId }) : isAdmitted(context, { roundTableId }),
  ),
  straw_poll: reachable(strawPollById, isAdmitted),
  voting_right_record: reachable(rowBy(VotingRightRecord, "id"), mayReadReasonsOf),
};

async function mayReadTextOf(context: Context, row: { readonly recommendationId: string }): Promise<boolean> {
  const text = await context.load(shownRecommendationById, row.recommendationId);
  return text !== null && isAdmitted(context, text);
}

async function isAdmitted(context: Context, { roundTableId }: { readonly roundTableId: string }): Promise<boolean> {
  return (await viewerRoleIn(context, roundTableId)) !== null;
}

async function takesPart(context: Context, { conferenceId }: { readonly conferenceId: string }): Promise<boolean> {
  return mayRead(await conferences.participationIn(context, conferenceId));
}

async function conferencesOf(context: Context): Promise<Conference[]> {
  const participations = await context.load(conferences.participationsOf, viewerOf(context).accountId);
  return Promise.all(
    participations.map(async ({ conferenceId }) => (await context.load(conferences.conferenceById, conferenceId))!),
  );
}

/** A ballot shows the rule set under which it was held, also after the rules have changed. */
async function hadBallotUnder(context: Context, ruleSetId: string): Promise<boolean> {
  const roundTableIds = await context.load(roundTablesUnder, ruleSetId);
  return (await Promise.all(roundTableIds.map((roundTableId) => isAdmitted(context, { roundTableId })))).includes(true);
}

async function mayReadReasonsOf(
  context: Context,
  { delegationId }: { readonly delegationId: string },
): Promise<boolean> {
  return mayReadReasons.check!(context, (await context.load(delegationById, delegationId))!);
}

/**
 * Everybody who takes part in the conference can see its current delegates. Former delegates are visible only to people
 * who can see something that names them, for example a speech.
 */
async function mayReachDelegate(context: Context, delegate: Delegate): Promise<boolean> {
  if (!(await takesPart(context, delegate))) return false;
  return delegate.withdrawnAt === null || isMentioned(context, delegate.id);
}

/**
 * Everybody who takes part in the conference can see its current delegates, and the secretariat can see all people. Other
 * people are visible only to those who can see something that names them, for example a comment.
 */
async function mayReachParticipation(context: Context, { id, conferenceId }: Participation): Promise<boolean> {
  const own = await conferences.participationIn(context, conferenceId);
  if (!own) return false;
  if (own.id === id || mayManage(own)) return true;
  return (await context.load(delegateByParticipation, id)) !== null || isMentioned(context, id);
}

async function isMentioned(context: Context, id: string): Promise<boolean> {
  const mentions = await context.load(mentionsOf, id);
  return (await Promise.all(mentions.map((mention) => mayReadMention(context, mention)))).includes(true);
}

async function mayReadMention(context: Context, mention: Mention): Promise<boolean> {
  if (mention.roundTableId === null) return mayReadReasonsOf(context, mention);
  const role = await viewerRoleIn(context, mention.roundTableId);
  return role !== null && ROLES.indexOf(role) >= ROLES.indexOf(mention.role);
}

const ROLES: readonly ViewerRole[] = ["OBSERVER", "DELEGATE", "STAFF"];
