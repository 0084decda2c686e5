import type { Context } from "../../platform/graphql/context.js";
import type { Policy } from "../../platform/graphql/policy.js";
import { participationIn } from "../../domain/conference/conference.loaders.js";
import { mayManage } from "../../domain/conference/conference.policy.js";
import { delegateOf } from "../../domain/conference/delegations/delegation.policy.js";
import { viewerOf } from "../../domain/identity/viewer.policy.js";
import { roundTablesChairedBy } from "../../domain/round-table/round-table.loaders.js";
import type { BureauAnswer } from "./bureau-answer.entity.js";
import { type Consultation, ConsultationState } from "./consultation.entity.js";
import * as load from "./consultation.loaders.js";
import type { Theme, ThemeGroup } from "./theme.entity.js";

const { PREPARED, CLOSED, PUBLISHED } = ConsultationState;

/** Whether the viewer may see a consultation: the secretariat always, other participants once it was opened. */
export async function mayReadConsultation(context: Context, { id, conferenceId }: Consultation): Promise<boolean> {
  const participation = await participationIn(context, conferenceId);
  if (mayManage(participation)) return true;
  return participation !== null && (await context.load(load.consultationStates, id)) !== PREPARED;
}

/**
 * Whether the secretariat may see the submitted answers. Before the close it may not, because their number alone would show who
 * has just answered.
 */
export async function mayReadAnswers(context: Context, { id, conferenceId }: Consultation): Promise<boolean> {
  if (!mayManage(await participationIn(context, conferenceId))) return false;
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

/**
 * Returns the themes that the viewer may see, with the groups that the viewer may see. Themes without such a group are shown only
 * to the secretariat.
 */
export async function visibleThemes(context: Context, consultation: Consultation): Promise<Theme[]> {
  const themes = await context.load(load.themesOf, consultation.id);
  if (mayManage(await participationIn(context, consultation.conferenceId))) return themes;
  const isVisible = await visibleGroups(context, consultation);
  return themes
    .map((theme) => ({ ...theme, groups: theme.groups.filter(isVisible) }))
    .filter(({ groups }) => groups.length > 0);
}

/**
 * Returns which groups of bureaus the viewer may see: none before the close, then those of the own region for facilitators and
 * vice-chairs and all for the secretariat, and all for everybody once the themes are published.
 */
export async function visibleGroups(
  context: Context,
  consultation: Consultation,
): Promise<(group: ThemeGroup) => boolean> {
  const state = await context.load(load.consultationStates, consultation.id);
  if (state === PUBLISHED || (await mayReadAnswers(context, consultation))) return () => true;
  if (state !== CLOSED) return () => false;
  const chaired = await context.load(roundTablesChairedBy, viewerOf(context).accountId);
  const regionIds = chaired.flatMap(({ regionId }) => regionId ?? []);
  return ({ regionId }) => regionId !== null && regionIds.includes(regionId);
}

/** Only the secretariat may see which bureaus mentioned a theme. */
export const mayReadMentions: Policy<Theme> = {
  name: "mayReadMentions",
  otherwise: "null",
  check: async (context, { consultationId }) =>
    mayReadAnswers(context, (await context.load(load.consultationById, consultationId))!),
};
