/** Who can reach the objects that many modules show. */
import type { Context } from "../../platform/graphql/context.js";
import type { Conference } from "../conference/conference.entity.js";
import { conferenceById, participationIn, participationsOf } from "../conference/conference.loaders.js";
import { mayManage, takesPart } from "../conference/conference.policy.js";
import type { Delegate } from "../conference/delegations/delegate.entity.js";
import { delegateByParticipation } from "../conference/delegations/delegation.loaders.js";
import { mayReadReasonsOf } from "../conference/delegations/delegation.policy.js";
import type { Participation } from "../conference/participation.entity.js";
import type { RuleSet } from "../conference/rule-sets/rule-set.entity.js";
import type { Series } from "../conference/series.entity.js";
import { viewerOf } from "../identity/viewer.policy.js";
import { isAdmitted, viewerRoleIn, type ViewerRole } from "../round-table/admission.policy.js";
import { type Mention, mentionsOf, roundTablesUnder } from "./node.loaders.js";

export async function mayReachSeries(context: Context, { id }: Series): Promise<boolean> {
  return (await conferencesOf(context)).some(({ seriesId }) => seriesId === id);
}

/** A ballot shows the rule set under which it was held, also after the rules have changed. */
export async function mayReachRuleSet(context: Context, { id }: RuleSet): Promise<boolean> {
  if ((await conferencesOf(context)).some(({ ruleSetId }) => ruleSetId === id)) return true;
  const roundTableIds = await context.load(roundTablesUnder, id);
  return (await Promise.all(roundTableIds.map((roundTableId) => isAdmitted(context, { roundTableId })))).includes(true);
}

async function conferencesOf(context: Context): Promise<Conference[]> {
  const participations = await context.load(participationsOf, viewerOf(context).accountId);
  return Promise.all(
    participations.map(async ({ conferenceId }) => (await context.load(conferenceById, conferenceId))!),
  );
}

/**
 * Everybody who takes part in the conference can see its current delegates. Former delegates are visible only to people
 * who can see something that names them, for example a speech.
 */
export async function mayReachDelegate(context: Context, delegate: Delegate): Promise<boolean> {
  if (!(await takesPart(context, delegate))) return false;
  return delegate.withdrawnAt === null || isMentioned(context, delegate.id);
}

/**
 * Everybody who takes part in the conference can see its current delegates, and the secretariat can see all people. Other
 * people are visible only to those who can see something that names them, for example a comment.
 */
export async function mayReachParticipation(context: Context, { id, conferenceId }: Participation): Promise<boolean> {
  const own = await participationIn(context, conferenceId);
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
