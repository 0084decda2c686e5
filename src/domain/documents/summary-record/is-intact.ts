import type { Context } from "../../../platform/graphql/context.js";
import type { Locale } from "../../../platform/graphql/locale.js";
import type { Ballot } from "../../ballot/ballot.entity.js";
import { BallotState } from "../../ballot/ballot.enums.js";
import { allBallotsOf, decisionOf } from "../../ballot/ballot.loaders.js";
import { provenRoll } from "../../ballot/eligible-delegation.loaders.js";
import { proofObject } from "../../ballot/proof.js";
import { ruleSetById } from "../../conference/conference.loaders.js";
import { CorrigendumState } from "../../corrigenda/corrigendum.enums.js";
import { corrigendaOf } from "../../corrigenda/corrigendum.loaders.js";
import { joinText } from "../../recommendation/paragraphs.rules.js";
import type { Recommendation } from "../../recommendation/recommendation.entity.js";
import { paragraphsOf, recommendationsAt, textsOf, versionsOf } from "../../recommendation/recommendation.loaders.js";
import { isAdopted, versionHash } from "../../recommendation/recommendation.rules.js";

/** Whether the declared decisions, the adopted texts and the corrigenda of a round table still have their stored hashes. */
export async function isRecordIntact(context: Context, roundTableId: string): Promise<boolean> {
  const texts = await context.load(recommendationsAt, roundTableId);
  return (await Promise.all(texts.map((text) => isTextIntact(context, text)))).every(Boolean);
}

async function isTextIntact(context: Context, text: Recommendation): Promise<boolean> {
  const [ballots, corrigenda] = await Promise.all([
    context.load(allBallotsOf, text.id),
    context.load(corrigendaOf, text.id),
  ]);
  if (corrigenda.some(({ state, isIntact }) => state === CorrigendumState.ISSUED && !isIntact)) return false;
  const declared = ballots.filter(({ declaredAt }) => declaredAt !== null);
  const checks = declared.map((ballot) => isDecisionIntact(context, ballot));
  if (isAdopted(text)) checks.push(hasAdoptedWords(context, text, declared));
  return (await Promise.all(checks)).every(Boolean);
}

async function isDecisionIntact(context: Context, ballot: Ballot): Promise<boolean> {
  const [decision, ruleSet, roll] = await Promise.all([
    context.load(decisionOf, ballot.id),
    context.load(ruleSetById, ballot.ruleSetId),
    context.load(provenRoll, ballot.id),
  ]);
  return decision !== null && proofObject(ballot, decision, ruleSet!, roll).isIntact;
}

/**
 * The original must have the hash that its ballot has, or for an imported text that of its version. Translations have no hash,
 * but each is stored twice: whole, and by paragraph.
 */
async function hasAdoptedWords(context: Context, text: Recommendation, declared: readonly Ballot[]): Promise<boolean> {
  const version = (await context.load(versionsOf, text.id)).find(({ number }) => number === text.currentVersion)!;
  const [paragraphs, wholes] = await Promise.all([
    context.load(paragraphsOf, version.id),
    context.load(textsOf, version.id),
  ]);
  const wordsIn = (locale: Locale): string =>
    joinText(paragraphs.map(({ texts }) => texts.find((one) => one.locale === locale)?.text ?? ""));
  const adopting = declared.findLast(
    ({ state, amendmentId, motionId }) => state === BallotState.DECLARED && !amendmentId && !motionId,
  );
  const { originalLocale } = version;
  return (
    versionHash(text.title, originalLocale, wordsIn(originalLocale)) === (adopting?.versionHash ?? version.hash) &&
    wholes.every((whole) => whole.text === wordsIn(whole.locale))
  );
}
