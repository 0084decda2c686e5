import type { Context } from "../../../platform/graphql/context.js";
import { textIn } from "../../../platform/graphql/locale.js";
import { CHAIR_POSITION } from "../../conference/delegations/delegation.entity.js";
import { delegationById } from "../../conference/delegations/delegation.loaders.js";
import { LineageRelation } from "../../forwarding/lineage.enums.js";
import { lineageOf } from "../../forwarding/lineage.loaders.js";
import { maySeeOrigin } from "../../forwarding/lineage.policy.js";
import type { Recommendation } from "../../recommendation/recommendation.entity.js";
import type { MessageKey, Wording } from "../wording.js";
import { delegationName } from "./sentence-parts.js";
import { enteredSponsors } from "./spoken-sentences.js";
import { recordedSponsorshipsOf } from "./summary-record.loaders.js";

/**
 * Says where a text comes from, who proposes it and who sponsors it. This belongs to the sentence of the text, so that a change
 * of sponsors does not change the numbers that people cite.
 */
export async function sponsorSentences(context: Context, wording: Wording, text: Recommendation): Promise<string[]> {
  const parts = [originSentences, delegationSentences, enteredSponsors].map((write) => write(context, wording, text));
  return (await Promise.all(parts)).flat();
}

async function originSentences(context: Context, wording: Wording, text: Recommendation): Promise<string[]> {
  const { ancestors } = await context.load(lineageOf, text.id);
  const origins = ancestors.filter((step) => step.depth === 1 && maySeeOrigin(step, (id) => id === text.roundTableId));
  if (!origins[0]) return [];
  const { relation, symbol, bodyTitle, bodyTitleTranslations } = origins[0];
  if (relation === LineageRelation.MERGED)
    return [wording.text("origin.MERGED", { symbols: wording.list(origins.map((origin) => origin.symbol)) })];
  return [wording.text("origin.FORWARDED", { symbol, name: textIn(wording.locale, bodyTitle, bodyTitleTranslations) })];
}

async function delegationSentences(context: Context, wording: Wording, text: Recommendation): Promise<string[]> {
  const { id, proposedById, disownedAt } = text;
  const [recorded, proposer] = await Promise.all([
    context.load(recordedSponsorshipsOf, id),
    context.load(delegationById, proposedById),
  ]);
  // The first sponsorship comes with the text, so a delegation that disowns the text has never given it.
  const sponsorships = recorded.filter(({ number }) => !disownedAt || number > 1);
  const all = [...new Set(sponsorships.map(({ delegationId }) => delegationId))];
  const current = sponsorships.flatMap(({ delegationId, withdrawnAt }) => (withdrawnAt ? [] : delegationId));
  const former = all.filter((delegationId) => !current.includes(delegationId));
  const names = await Promise.all(all.map((delegationId) => delegationName(context, wording, delegationId)));
  const nameOf = (delegationId: string): string => names[all.indexOf(delegationId)]!;
  const listed = (key: MessageKey, ids: readonly string[]): string[] =>
    ids.some((one) => one !== proposedById) ? [wording.text(key, { names: wording.list(ids.map(nameOf)) })] : [];
  const lists = [...listed("sponsors.current", current), ...listed("sponsors.former", former)];
  if (proposer!.position === CHAIR_POSITION || !all.includes(proposedById)) return lists;
  const key = all[0] === proposedById ? "sponsors.proposer" : "sponsors.successor";
  return [wording.text(key, { name: nameOf(proposedById), former: names[0]! }), ...lists];
}
