import type { Context } from "../../platform/graphql/context.js";
import { refuseViewer } from "../refusals.js";
import {
  type Admission,
  admissionOf,
  mayPreside,
  viewerRoleIn,
  type ViewerRole,
} from "../round-table/admission.policy.js";
import { type AudienceQuestion, AudienceQuestionState } from "./audience-question.entity.js";
import { type Poll, PollState } from "./poll.entity.js";
import type { Presentation, PresentationSpeaker } from "./presentation.entity.js";
import { ownQuestions, speakersOf } from "./presentation.loaders.js";

/** The chair, the secretariat and the speakers who take part in the conference may run polls and upload slides. */
export function mayRun(admission: Admission, speakers: readonly PresentationSpeaker[]): boolean {
  return mayPreside(admission) || speakers.some(({ participationId }) => participationId === admission.participationId);
}

export function requireMayRun(admission: Admission, speakers: readonly PresentationSpeaker[]): void {
  if (!mayRun(admission, speakers))
    refuseViewer(
      "PRESENTERS_ONLY",
      "Only the speakers of the presentation, the facilitator, a vice-chair and the secretariat may do this.",
    );
}

/** The same for the viewer of a query. */
export async function viewerMayRun(
  context: Context,
  { id, roundTableId }: Pick<Presentation, "id" | "roundTableId">,
): Promise<boolean> {
  const admission = await admissionOf(context, roundTableId);
  return admission !== null && mayRun(admission, await context.load(speakersOf, id));
}

/** The states of the questions that everybody with this role can see. */
export function visibleStates(role: ViewerRole | null): readonly AudienceQuestionState[] {
  const { OPEN, ANSWERED, MERGED, SET_ASIDE } = AudienceQuestionState;
  if (!role) return [];
  return role === "STAFF" ? [OPEN, ANSWERED, MERGED, SET_ASIDE] : [OPEN, ANSWERED, MERGED];
}

/** Whether the viewer's role alone shows the question. This also works in an execution that several viewers share. */
export async function isVisibleQuestion(context: Context, question: AudienceQuestion): Promise<boolean> {
  return visibleStates(await viewerRoleIn(context, question.roundTableId)).includes(question.state);
}

/** Authors can always see their own questions, and the question into which one of them was merged. */
export async function mayReadQuestion(context: Context, question: AudienceQuestion): Promise<boolean> {
  if (await isVisibleQuestion(context, question)) return true;
  const admission = await admissionOf(context, question.roundTableId);
  if (!admission) return false;
  const own = await context.load(ownQuestions, `${admission.participationId} ${question.presentationId}`);
  return own.some(({ id, mergedIntoId }) => id === question.id || mergedIntoId === question.id);
}

/** Everybody at the round table can see a poll once it was opened. */
export async function mayReadPoll(context: Context, poll: Poll): Promise<boolean> {
  if ((await viewerRoleIn(context, poll.roundTableId)) === null) return false;
  return (
    poll.state !== PollState.PREPARED ||
    viewerMayRun(context, { id: poll.presentationId, roundTableId: poll.roundTableId })
  );
}
