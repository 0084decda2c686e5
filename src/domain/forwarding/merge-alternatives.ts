import type { Transaction } from "../../event-log/transactions.js";
import type { DomainError } from "../../platform/graphql/domain-errors.js";
import { requireDistinct } from "../../platform/graphql/input.js";
import type { Locale } from "../../platform/graphql/locale.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { Refusal } from "../../platform/kernel/refusal.js";
import { AMENDMENT_QUOTAS } from "../quotas.rules.js";
import { addAmendment } from "../recommendation/amendments/proposing/add-amendment.js";
import type { RequestedAmendment } from "../recommendation/amendments/proposing/amendment-input.js";
import { AmendmentText } from "../recommendation/amendments/amendment-text.entity.js";
import { translatedChange } from "../recommendation/amendments/amendment-translation.service.js";
import type { Amendment } from "../recommendation/amendments/amendment.entity.js";
import { AmendmentKind } from "../recommendation/amendments/amendment.enums.js";
import { changesOf } from "../recommendation/amendments/change.rules.js";
import { textColumnsFor } from "../recommendation/amendments/adoption/merge-translations.js";
import { keepTypography } from "../recommendation/amendments/word-edits.rules.js";
import { chairDelegationId } from "../recommendation/chairs-text.js";
import { paragraphName } from "../recommendation/paragraphs/paragraph-name.rules.js";
import type { Recommendation } from "../recommendation/recommendation.entity.js";
import { refuseInput } from "../refusals.js";
import {
  allParagraphs,
  type AssembledText,
  bestOf,
  groupIdentical,
  languageOf,
  type ParagraphSource,
  type Source,
} from "./assemble-text.rules.js";
import type { MergeAlternativeInput } from "./forwarding.inputs.js";

/** Each becomes an amendment of the chair. */
const MAX_ALTERNATIVES = AMENDMENT_QUOTAS.amendments.own;

/** Another wording of a paragraph of the new text. */
export interface Alternative {
  /** The place of that paragraph in the new text, from 0. */
  readonly index: number;
  /** In the original language of the new text. */
  readonly wording: string;
  /** The paragraphs that have this wording. */
  readonly origins: ParagraphSource[];
}

/**
 * Returns the distinct alternatives in the order of the new text, without those that differ from its wording only in
 * typography. Throws `InvalidInput` if a paragraph of the sources would be lost. The sources must be complete in `locale`.
 */
export function requireAlternatives(
  sources: readonly Source[],
  text: AssembledText,
  locale: Locale,
  sent: readonly MergeAlternativeInput[],
): Alternative[] {
  const sentIds = sent.map(({ paragraphId }) => paragraphId);
  requireDistinct("alternatives", sentIds, "Send each paragraph only once as an alternative.");
  const byId = new Map(allParagraphs(sources).map((one) => [one.paragraph.id, one]));
  const kept = new Map(
    text.paragraphs.flatMap(({ origins }, index) => origins.map(({ paragraph }) => [paragraph.id, index] as const)),
  );
  const distinct = new Map<string, Alternative>();
  for (const { paragraphId, insteadOfId } of sent) {
    const origin = byId.get(paragraphId) ?? refuseUnknown("An alternative is no paragraph of these recommendations.");
    const index = kept.get(insteadOfId) ?? refuseUnknown("Each insteadOfId must be one of paragraphIds.");
    const { kind, texts } = text.paragraphs[index]!;
    if (kept.has(paragraphId))
      refuseInput("VALUES_CONFLICT", "alternatives", `The new text keeps ${nameOf(origin)}, so it is no alternative.`);
    if (origin.paragraph.kind !== kind)
      refuseInput("VALUES_CONFLICT", "alternatives", `A ${kind} paragraph cannot be replaced by ${nameOf(origin)}.`);
    const wording = keepTypography(texts.get(locale)!, origin.paragraph.texts.get(locale)!);
    if (wording === texts.get(locale)) continue;
    const key = `${index} ${wording}`;
    if (!distinct.get(key)?.origins.push(origin)) distinct.set(key, { index, wording, origins: [origin] });
  }
  requireNothingLost(sources, locale, new Set(kept.keys()), new Set(sentIds));
  if (distinct.size > MAX_ALTERNATIVES) refuseTooMany(`${MAX_ALTERNATIVES} different alternatives`);
  return [...distinct.values()].sort((one, other) => one.index - other.index);
}

interface MergedText {
  readonly recommendation: Recommendation;
  readonly conferenceId: string;
  readonly text: AssembledText;
  readonly paragraphIds: readonly string[];
  readonly locale: Locale;
  /** The participation that merges. */
  readonly by: string;
}

/** Makes each alternative an amendment of the chair to the text that this transaction has created. */
export async function proposeAlternatives(
  tx: Transaction,
  merged: MergedText,
  alternatives: readonly Alternative[],
): Promise<void> {
  if (alternatives.length === 0) return;
  const proposer = {
    proposedById: await chairDelegationId(tx, merged.conferenceId),
    isEnteredByStaff: false,
    isChair: true,
  };
  for (const alternative of alternatives) {
    const amendment = await addAmendment(tx, merged.recommendation, {
      id: uuidv7(),
      requested: replacement(merged.paragraphIds[alternative.index]!, alternative.wording),
      proposer,
      submittedById: merged.by,
      refusesDuplicates: false,
    }).catch((error: unknown) => {
      const isFull =
        error instanceof Refusal && (error.reason as DomainError).errorReason === "TOO_MANY_OWN_AMENDMENTS";
      if (!isFull) throw error;
      const { characters, phrases } = AMENDMENT_QUOTAS;
      return refuseTooMany(`${characters.own} characters and ${phrases.own} changed phrases in its alternatives`);
    });
    await copyTranslations(tx, merged, amendment, alternative);
  }
}

function requireNothingLost(
  sources: readonly Source[],
  locale: Locale,
  keptIds: ReadonlySet<string>,
  alternativeIds: ReadonlySet<string>,
): void {
  const lost = [...groupIdentical(allParagraphs(sources), locale).values()]
    .filter((identical) => !identical.some(({ paragraph }) => keptIds.has(paragraph.id)))
    .flat()
    .find(({ paragraph }) => !alternativeIds.has(paragraph.id));
  if (lost)
    refuseInput(
      "VALUE_MISSING",
      "alternatives",
      `The merge would lose ${nameOf(lost)}. Send it in paragraphIds or in alternatives.`,
    );
}

/** It is literal, because the paragraph has been read once already: a "(a)" at its start is words. */
function replacement(paragraphId: string, text: string): RequestedAmendment {
  const unused = { afterParagraphId: null, paragraphKind: null, levels: null };
  const change = { ...unused, kind: AmendmentKind.REPLACE, paragraphId, text, isLiteral: true } as const;
  return { parentId: null, parentChangeId: null, changes: [change] };
}

/** An amendment has a language only if both wordings have it. Its adoption leaves that translation to be checked. */
async function copyTranslations(
  tx: Transaction,
  { text, locale: original, by }: MergedText,
  amendment: Amendment,
  { index, origins }: Alternative,
): Promise<void> {
  const change = changesOf(amendment)[0]!;
  for (const [locale, before] of text.paragraphs[index]!.texts as ReadonlyMap<Locale, string>) {
    const origin = locale === original ? null : bestOf(origins, locale);
    if (!origin) continue;
    await tx.insert(AmendmentText, {
      amendmentId: amendment.id,
      locale,
      ...textColumnsFor(amendment.id, [translatedChange(change, before, origin.paragraph.texts.get(locale)!)]),
      filedById: languageOf(origin, locale)?.filedById ?? by,
    });
  }
}

function refuseTooMany(limit: string): never {
  const message = `A merge can have ${limit}. Merge fewer texts, or keep more paragraphs in paragraphIds.`;
  return refuseInput("VALUE_OUT_OF_RANGE", "alternatives", message);
}

function refuseUnknown(message: string): never {
  return refuseInput("VALUE_UNKNOWN", "alternatives", message);
}

function nameOf({ source, paragraph }: ParagraphSource): string {
  return `${paragraphName(source.paragraphs, paragraph.id)} of ${source.symbol}`;
}
