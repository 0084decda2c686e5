import type { Context } from "../../../../platform/graphql/context.js";
import type { Locale } from "../../../../platform/graphql/locale.js";
import { countParagraphs } from "../../numbering.rules.js";
import type { Paragraph as PlainParagraph } from "../../paragraphs.rules.js";
import type { Paragraph } from "../../paragraphs/paragraph.types.js";
import { readOriginal } from "../../versions/read-original.js";
import type { RecommendationVersion } from "../../versions/recommendation-version.entity.js";
import type { Recommendation } from "../../recommendation.entity.js";
import { paragraphsOf, versionsOf } from "../../recommendation.loaders.js";
import type { ShiftedReferenceObject } from "../../references/reference.types.js";
import { shiftedBy } from "../../references/shifted-references.js";
import type { DiffPiece } from "../../word-diff.rules.js";
import { mayBeAlternatives } from "../alternatives.rules.js";
import type { Amendment } from "../amendment.entity.js";
import { AmendmentEffect, AmendmentSuggestion } from "../amendment.enums.js";
import { amendmentById, amendmentsOf } from "../amendment.loaders.js";
import { isInText, isUnsettled } from "../amendment.rules.js";
import type { AmendmentConsequence, AmendmentContradiction, VotingPlace } from "../amendment.types.js";
import { applyChanges } from "../adoption/apply-amendment.rules.js";
import { allChangesOf, type AmendmentChange, changesOf } from "../change.rules.js";
import { contradictionsOf, reasonFor, restOf, shouldLapse } from "../contradictions.rules.js";
import { outcomesOfAdoption } from "../adoption/outcomes.rules.js";
import { joinPieces, piecesOfChange } from "../pieces.rules.js";
import type { Contradiction } from "../adoption/rebase-edits.rules.js";
import { withoutTitle, withTitle } from "../title.rules.js";
import { votingOrder } from "../voting-order.rules.js";

/** The paragraphs of a version in two forms: with the title for the pure functions, and by id for the API. */
export interface VersionText {
  readonly version: RecommendationVersion;
  readonly paragraphs: readonly PlainParagraph[];
  readonly objects: ReadonlyMap<string, Paragraph>;
  readonly locale: Locale;
}

/** Returns a paragraph as it is in the version to which the amendment applies. */
export async function paragraphIn(
  context: Context,
  amendment: Amendment,
  id: string | null,
): Promise<Paragraph | null> {
  return id === null ? null : ((await baseOf(context, amendment)).objects.get(id) ?? null);
}

/**
 * Returns the text as it would be after an amendment. For an amendment to an amendment, this is the text after the
 * other one with its changed text.
 */
export async function previewOf(context: Context, amendment: Amendment): Promise<Paragraph[]> {
  const { paragraphs, objects, locale } = await baseOf(context, amendment);
  const after = withoutTitle(applyChanges(paragraphs, await changesToText(context, amendment)));
  const counts = countParagraphs(after);
  return after.map(({ id, kind, level, text }, index) => {
    const [old, count] = [objects.get(id), counts[index]!];
    const texts = old?.text === text ? old.texts : [{ locale, text }];
    return { paragraphId: id, kind, level, count, number: count.number, locale, text, texts };
  });
}

/** Returns the references that adopting an amendment would shift or break; empty if that would not change the text. */
export async function shiftedByAdoption(context: Context, amendment: Amendment): Promise<ShiftedReferenceObject[]> {
  if (!isUnsettled(amendment.state) || amendment.parentId !== null) return [];
  const { version } = await baseOf(context, amendment);
  return shiftedBy(context, version, (paragraphs) => applyChanges(paragraphs, changesOf(amendment)), amendment.cited);
}

/** Returns the effects on other amendments if this one is adopted; empty once it is settled. */
export async function consequencesOf(context: Context, amendment: Amendment): Promise<AmendmentConsequence[]> {
  if (!isUnsettled(amendment.state)) return [];
  const all = await context.load(amendmentsOf, amendment.recommendationId);
  const pending = all.filter((one) => isUnsettled(one.state));
  const { paragraphs } = await baseOf(context, amendment);
  const outcomes = outcomesOfAdoption(paragraphs, pending.flatMap(allChangesOf), changesOf(amendment));
  return pending.flatMap((one) => {
    const outcome = outcomes.get(one.number);
    if (!outcome) return [];
    const { effect, reason, phrasesToRead } = outcome;
    const contradictions = outcome.contradictions.map((found) => withAmendment(found, all));
    return { amendment: one, effect: AmendmentEffect[effect], reason, contradictions, phrasesToRead };
  });
}

/** Returns what the chair has to decide about an amendment because adopted ones contradict it. */
export async function openContradictionsOf(context: Context, amendment: Amendment): Promise<AmendmentContradiction[]> {
  const all = await context.load(amendmentsOf, amendment.recommendationId);
  return contradictionsOf(amendment, all).map((found) => withAmendment(found, all));
}

/** Returns what the chair should do with a contradicted amendment; null if nothing contradicts it. */
export async function suggestionOf(context: Context, amendment: Amendment): Promise<AmendmentSuggestion | null> {
  const all = await context.load(amendmentsOf, amendment.recommendationId);
  const contradictions = contradictionsOf(amendment, all);
  if (contradictions.length === 0) return null;
  return shouldLapse(contradictions, all) ? AmendmentSuggestion.LAPSE : AmendmentSuggestion.VOTE;
}

/**
 * Returns the texts that some changes of an amendment concern, with their deleted and inserted words. After an amendment
 * to another amendment is settled, only its own text is known.
 */
export async function piecesWith(
  context: Context,
  amendment: Amendment,
  changes: readonly AmendmentChange[] = changesOf(amendment),
): Promise<DiffPiece[]> {
  const targetOf = await targetsOf(context, amendment);
  const { paragraphs } = await baseOf(context, amendment);
  return joinPieces(changes.map((change) => piecesOfChange(change, targetOf(change), paragraphs)));
}

/**
 * Returns the texts with only those changes of an amendment that no adopted one contradicts, in pieces. Empty if there are
 * none, or if nothing contradicts the amendment.
 */
export async function remainingPiecesOf(context: Context, amendment: Amendment): Promise<DiffPiece[]> {
  const all = await context.load(amendmentsOf, amendment.recommendationId);
  if (contradictionsOf(amendment, all).length === 0) return [];
  const targetOf = await targetsOf(context, amendment);
  const rest = changesOf(amendment).flatMap((change) => restOf(amendment, change, targetOf(change) ?? "", all) ?? []);
  return piecesWith(context, amendment, rest);
}

/** Returns the amendments that the chair can rule to be alternatives to this one. */
export async function possibleAlternativesOf(context: Context, amendment: Amendment): Promise<Amendment[]> {
  if (!isUnsettled(amendment.state)) return [];
  const targetOf = await targetsOf(context, amendment);
  const own = changesOf(amendment).flatMap((change) => (change.edits ? { change, text: targetOf(change)! } : []));
  const all = await context.load(amendmentsOf, amendment.recommendationId);
  const others = all.filter(({ id, state }) => id !== amendment.id && (isUnsettled(state) || isInText(state)));
  return others.filter((one) =>
    changesOf(one).some((other) =>
      own.some(({ change, text }) => mayBeAlternatives(text, other, isInText(one.state), change)),
    ),
  );
}

/** By the loaded amendments of a text, so that the languages and roles that share a read compare the words once. */
const votingOrders = new WeakMap<readonly Amendment[], { readonly version: number; readonly places: VotingPlace[] }>();

/** Returns the recommended voting order of the amendments that are not settled. */
export async function votingOrderOf(context: Context, recommendation: Recommendation): Promise<VotingPlace[]> {
  const all = await context.load(amendmentsOf, recommendation.id);
  const last = votingOrders.get(all);
  if (last?.version === recommendation.currentVersion) return last.places;
  const unsettled = all.filter(({ state }) => isUnsettled(state));
  if (unsettled.length === 0) return [];
  const { paragraphs } = await textOf(context, recommendation.id, recommendation.currentVersion);
  const byNumber = new Map(unsettled.map((one) => [one.number, one]));
  const places = votingOrder(paragraphs, unsettled.flatMap(changesOf)).map(({ number, rank, distance, reason }) => ({
    amendment: byNumber.get(number)!,
    rank,
    distance,
    reason,
  }));
  votingOrders.set(all, { version: recommendation.currentVersion, places });
  return places;
}

/** Returns the changes to the text. For an amendment to an amendment, those of the other one with the new words. */
async function changesToText(context: Context, amendment: Amendment): Promise<AmendmentChange[]> {
  const own = changesOf(amendment);
  if (amendment.parentId === null) return own;
  const { parentId, text, levels } = own[0]!;
  const parent = (await context.load(amendmentById, amendment.parentId))!;
  return changesOf(parent).map((one) => (one.id === parentId ? { ...one, text, ...(levels && { levels }) } : one));
}

/**
 * Returns a function that gives the text that a change of this amendment changes. That is null if it adds a paragraph, or
 * if it is settled and changed the text of another amendment.
 */
async function targetsOf(context: Context, amendment: Amendment): Promise<(change: AmendmentChange) => string | null> {
  if (amendment.parentId === null) {
    const { objects, version } = await baseOf(context, amendment);
    return ({ paragraphId: id }) =>
      id === version.recommendationId ? version.title : (objects.get(id!)?.text ?? null);
  }
  const parent = isUnsettled(amendment.state)
    ? changesOf((await context.load(amendmentById, amendment.parentId))!)
    : [];
  return ({ parentId }) => parent.find(({ id }) => id === parentId)?.text ?? null;
}

function withAmendment(contradiction: Contradiction, all: readonly Amendment[]): AmendmentContradiction {
  const { by, phrase } = contradiction;
  return { adopted: all.find(({ number }) => number === by) ?? null, phrase, reason: reasonFor([contradiction]) };
}

export function baseOf(context: Context, { recommendationId, baseVersion }: Amendment): Promise<VersionText> {
  return textOf(context, recommendationId, baseVersion);
}

const known = new WeakMap<object, VersionText>();

export async function textOf(context: Context, recommendationId: string, number: number): Promise<VersionText> {
  const version = (await context.load(versionsOf, recommendationId)).find((one) => one.number === number)!;
  const [rows, plain] = await Promise.all([context.load(paragraphsOf, version.id), readOriginal(context, version)]);
  if (known.has(rows)) return known.get(rows)!;
  const locale = version.originalLocale;
  const objects = new Map(rows.map((one, index) => [one.paragraphId, { ...one, locale, text: plain[index]!.text }]));
  const text = { version, paragraphs: withTitle(plain, recommendationId, version.title), objects, locale };
  known.set(rows, text);
  return text;
}
