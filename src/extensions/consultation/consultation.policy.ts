import type { Context } from "../../platform/graphql/context.js";
import type { Policy } from "../../platform/graphql/policy.js";
import { participationIn } from "../../domain/conference/conference.loaders.js";
import { mayManage } from "../../domain/conference/conference.policy.js";
import { delegateOf } from "../../domain/conference/delegations/delegation.policy.js";
import type { BureauAnswer } from "./bureau-answer.entity.js";
import { type Consultation, ConsultationState, PublishedFigures } from "./consultation.entity.js";
import * as load from "./consultation.loaders.js";
import { answerCountsOf } from "./count-answers.js";
import { optionGroups } from "./theme-groups.rules.js";
import type { Theme } from "./theme.entity.js";

const { PREPARED, CLOSED, PUBLISHED } = ConsultationState;

/** Whether the viewer may see a consultation: the secretariat always, other participants once it was opened. */
export async function mayReadConsultation(context: Context, { id, conferenceId }: Consultation): Promise<boolean> {
  const participation = await participationIn(context, conferenceId);
  if (mayManage(participation)) return true;
  return participation !== null && (await context.load(load.consultationStates, id)) !== PREPARED;
}

/**
 * Whether the viewer may see the submitted answers: the people of the secretariat, and no API token. Before the close nobody may,
 * because their number alone would show who has just answered.
 */
export async function mayReadAnswers(context: Context, { id, conferenceId }: Consultation): Promise<boolean> {
  const participation = await participationIn(context, conferenceId);
  if (!mayManage(participation) || participation.apiTokenId !== null) return false;
  const state = await context.load(load.consultationStates, id);
  return state === CLOSED || state === PUBLISHED;
}

/** Whether the viewer may see an answer: the own delegation always, and the secretariat if it was submitted. */
export async function mayReadAnswer(context: Context, answer: BureauAnswer): Promise<boolean> {
  const consultation = (await context.load(load.consultationById, answer.consultationId))!;
  const own = await delegateOf(context, consultation.conferenceId);
  if (own?.delegationId === answer.delegationId) return true;
  return answer.submittedAt !== null && mayReadAnswers(context, consultation);
}

/** Which figures a viewer gets. */
export type FigureAccess = PublishedFigures | "EXACT";

/**
 * Returns which figures the viewer gets; null if none. Who may read the answers has exact ones, or on request those of other
 * readers. Everybody else has the published ones.
 */
export async function figureAccess(
  context: Context,
  consultation: Consultation,
  publishedAs?: PublishedFigures | null,
): Promise<FigureAccess | null> {
  if (await mayReadAnswers(context, consultation)) return publishedAs ?? "EXACT";
  // The row decides, and not the state, which is read later: a publication in between would meet the default of `figures`.
  return consultation.publishedAt === null ? null : consultation.figures;
}

/** Returns the themes that the viewer may see. Those without a group are shown only to the secretariat. */
export async function visibleThemes(context: Context, consultation: Consultation): Promise<Theme[]> {
  const access = await figureAccess(context, consultation);
  if (access === null) return [];
  const themes = await context.load(load.themesOf, consultation.id);
  if (access !== "EXACT") return themes.filter(({ groups }) => groups.length > 0);
  if (consultation.figures === PublishedFigures.REGIONS) return themes;
  // The totals have replaced the stored groups, and the secretariat keeps its regions.
  const counts = await context.load(answerCountsOf, consultation.id);
  return themes.map((theme) => ({ ...theme, groups: optionGroups(counts.ofTheme(theme.id))[0] ?? [] }));
}

/** Only the secretariat may see which bureaus mentioned a theme. */
export const mayReadMentions: Policy<Theme> = {
  name: "mayReadMentions",
  otherwise: "null",
  check: async (context, { consultationId }) =>
    mayReadAnswers(context, (await context.load(load.consultationById, consultationId))!),
};
