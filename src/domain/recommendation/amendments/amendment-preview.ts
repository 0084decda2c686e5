import type { Context } from "../../../platform/graphql/context.js";
import { countParagraphs } from "../numbering.rules.js";
import type { Paragraph as PlainParagraph } from "../paragraphs.rules.js";
import type { Paragraph } from "../paragraph.types.js";
import type { DiffPiece } from "../word-diff.rules.js";
import type { Recommendation } from "../recommendation.entity.js";
import { paragraphsOf, versionsOf } from "../recommendation.loaders.js";
import { applyChange } from "./apply-amendment.rules.js";
import { changeOf } from "./settle-amendments.js";
import type { Amendment } from "./amendment.entity.js";
import { amendmentById, amendmentsOf } from "./amendment.loaders.js";
import { isInText, isUnsettled } from "./amendment.rules.js";
import { mayBeAlternatives } from "./alternatives.rules.js";
import type { AmendmentConsequence, AmendmentContradiction, VotingPlace } from "./amendment.types.js";
import { AmendmentEffect, AmendmentKind, AmendmentSuggestion } from "./amendment.enums.js";
import { consequences } from "./consequences.rules.js";
import { contradictionsOf, reasonFor, shouldLapse } from "./contradictions.rules.js";
import type { Contradiction } from "./rebase-edits.rules.js";
import { votingOrder } from "./voting-order.rules.js";
import { piecesOf } from "./word-edits.rules.js";

/** The paragraphs of a version in two forms: for the pure functions in the `*.rules.ts` files, and for the API. */
interface VersionText {
  readonly paragraphs: readonly PlainParagraph[];
  readonly graphqlParagraphs: readonly Paragraph[];
  readonly locale: Paragraph["texts"][number]["locale"];
}

/** Returns a paragraph as it is in the version to which the amendment applies. */
export async function paragraphIn(
  context: Context,
  amendment: Amendment,
  id: string | null,
): Promise<Paragraph | null> {
  if (id === null) return null;
  const { graphqlParagraphs } = await textOf(context, amendment.recommendationId, amendment.baseVersion);
  return graphqlParagraphs.find(({ paragraphId }) => paragraphId === id) ?? null;
}

/**
 * Returns the text as it would be after an amendment. For an amendment to an amendment, this is the text after the
 * other one with its changed text.
 */
export async function previewOf(context: Context, amendment: Amendment): Promise<Paragraph[]> {
  const { paragraphs, graphqlParagraphs, locale } = await textOf(
    context,
    amendment.recommendationId,
    amendment.baseVersion,
  );
  const parent = amendment.parentId ? await context.load(amendmentById, amendment.parentId) : null;
  const change = parent ? { ...changeOf(parent), text: changeOf(amendment).text } : changeOf(amendment);
  const after = applyChange(paragraphs, change);
  const counts = countParagraphs(after);
  return after.map(({ id, kind, level, text }, index) => {
    const unchanged = graphqlParagraphs.find((one) => one.paragraphId === id && one.text === text);
    const texts = unchanged?.texts ?? [{ locale, text }];
    return { paragraphId: id, kind, level, count: counts[index]!, number: counts[index]!.number, locale, text, texts };
  });
}

/** Returns the effects on other amendments if this one is adopted; empty once it is settled. */
export async function consequencesOf(context: Context, amendment: Amendment): Promise<AmendmentConsequence[]> {
  if (!isUnsettled(amendment.state)) return [];
  const all = await context.load(amendmentsOf, amendment.recommendationId);
  const pending = all.filter((one) => isUnsettled(one.state));
  const { paragraphs } = await textOf(context, amendment.recommendationId, amendment.baseVersion);
  const effects = consequences(paragraphs, pending.map(changeOf), changeOf(amendment));
  return pending.flatMap((one) => {
    const consequence = effects.get(one.id);
    if (!consequence) return [];
    const { effect, reason, phrasesToRead } = consequence;
    const contradictions = consequence.contradictions.map((found) => withAmendment(found, all));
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
 * Returns the text that an amendment changes, with its deleted and inserted words. After an amendment to another
 * amendment is settled, only its own text is known.
 */
export async function piecesWith(context: Context, amendment: Amendment): Promise<DiffPiece[]> {
  const { text, edits } = changeOf(amendment);
  const before = await amendedTextOf(context, amendment);
  const own: DiffPiece[] = text === null ? [] : [{ op: "INSERT", text }];
  if (!before) return own;
  if (amendment.kind === AmendmentKind.MOVE) return [{ op: "EQUAL", text: before }];
  return edits ? piecesOf(before, edits) : [{ op: "DELETE", text: before }, ...own];
}

/**
 * Returns the text with only those changes of an amendment that no adopted one contradicts, in pieces. Empty if there are
 * none, or if nothing contradicts the amendment.
 */
export async function remainingPiecesOf(context: Context, amendment: Amendment): Promise<DiffPiece[]> {
  const edits = amendment.edits ?? [];
  const rest = edits.filter(({ contested }) => !contested);
  const before = await amendedTextOf(context, amendment);
  const isContradicted = isUnsettled(amendment.state) && rest.length < edits.length;
  return before && isContradicted && rest.length > 0 ? piecesOf(before, rest) : [];
}

/** Returns the amendments that the chair can rule to be alternatives to this one. */
export async function possibleAlternativesOf(context: Context, amendment: Amendment): Promise<Amendment[]> {
  const text = isUnsettled(amendment.state) && (await amendedTextOf(context, amendment));
  if (!text) return [];
  const all = await context.load(amendmentsOf, amendment.recommendationId);
  const others = all.filter(({ id, state }) => id !== amendment.id && (isUnsettled(state) || isInText(state)));
  return others.filter((one) => mayBeAlternatives(text, changeOf(one), isInText(one.state), changeOf(amendment)));
}

/** Returns the recommended voting order of the amendments that are not settled. */
export async function votingOrderOf(context: Context, recommendation: Recommendation): Promise<VotingPlace[]> {
  const unsettled = (await context.load(amendmentsOf, recommendation.id)).filter(({ state }) => isUnsettled(state));
  if (unsettled.length === 0) return [];
  const { paragraphs } = await textOf(context, recommendation.id, recommendation.currentVersion);
  return votingOrder(paragraphs, unsettled.map(changeOf)).map(({ id, rank, distance, reason }) => ({
    amendment: unsettled.find((one) => one.id === id)!,
    rank,
    distance,
    reason,
  }));
}

/**
 * Returns the text that an amendment changes; null if it adds a paragraph, or if it is settled and changed the text of
 * another amendment.
 */
async function amendedTextOf(context: Context, amendment: Amendment): Promise<string | null> {
  if (amendment.parentId === null) return (await paragraphIn(context, amendment, amendment.paragraphId))?.text ?? null;
  const parent = await context.load(amendmentById, amendment.parentId);
  return isUnsettled(amendment.state) ? changeOf(parent!).text : null;
}

function withAmendment(contradiction: Contradiction, all: readonly Amendment[]): AmendmentContradiction {
  const { by, phrase } = contradiction;
  return { adopted: all.find(({ number }) => number === by) ?? null, phrase, reason: reasonFor([contradiction]) };
}

async function textOf(context: Context, recommendationId: string, number: number): Promise<VersionText> {
  const versions = await context.load(versionsOf, recommendationId);
  const version = versions.find((one) => one.number === number)!;
  const locale = version.originalLocale;
  const graphqlParagraphs = (await context.load(paragraphsOf, version.id)).map((one) => ({
    ...one,
    locale,
    text: one.texts.find((text) => text.locale === locale)!.text,
  }));
  const paragraphs = graphqlParagraphs.map(({ paragraphId: id, kind, level, place, text }) => ({
    id,
    kind,
    level,
    place,
    text,
  }));
  return { paragraphs, graphqlParagraphs, locale };
}
