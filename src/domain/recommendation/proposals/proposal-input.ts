import type { EntityManager } from "typeorm";
import { requireId, requireText } from "../../../platform/graphql/input.js";
import type { Locale } from "../../../platform/graphql/locale.js";
import { refuseInput } from "../../refusals.js";
import { readTranslations } from "../amendments/adoption/merge-translations.js";
import { withTitle } from "../amendments/title.rules.js";
import { ParagraphKind } from "../paragraphs/paragraph.enums.js";
import { outdatedTextsOf } from "../translations/outdated-translations.loaders.js";
import { MAX_TITLE_LENGTH } from "../text-input.js";
import type { CurrentText } from "../versions/text-versions.js";
import type { Proposal } from "./proposal.entity.js";
import type { ProposeInOwnLanguageInput } from "./proposal.inputs.js";
import { keptTranslationsOf } from "../translations/kept-translations.loaders.js";
import type { Reader } from "../../../platform/database/database.js";

const MAX_PROPOSAL_LENGTH = 10_000;

type Requested = Pick<Proposal, "locale" | "text" | "paragraphId" | "afterParagraphId" | "paragraphKind" | "startText">;
type Start = Pick<Proposal, "startText" | "startOriginal">;

/** Validates the input apart from the text of the recommendation. */
export function requireProposal(input: ProposeInOwnLanguageInput): Requested {
  const paragraphId = input.paragraphId == null ? null : requireId(input.paragraphId);
  for (const field of paragraphId ? (["afterParagraphId", "paragraphKind"] as const) : (["startText"] as const))
    if (input[field] != null)
      refuseInput("VALUES_CONFLICT", field, `A ${paragraphId ? "replacement" : "new paragraph"} takes no ${field}.`);
  const limit = paragraphId === requireId(input.recommendationId) ? MAX_TITLE_LENGTH : MAX_PROPOSAL_LENGTH;
  return {
    locale: input.locale,
    text: requireText("text", input.text, limit),
    paragraphId,
    afterParagraphId: input.afterParagraphId == null ? null : requireId(input.afterParagraphId),
    paragraphKind: paragraphId ? null : (input.paragraphKind ?? ParagraphKind.OPERATIVE),
    startText: input.startText == null ? null : requireText("startText", input.startText, MAX_PROPOSAL_LENGTH),
  };
}

/** Checks a proposal against the text. Returns the translation from which it starts, with the words that this translates. */
export async function requireStart(tx: EntityManager, text: CurrentText, requested: Requested): Promise<Start> {
  const { version, paragraphs } = text;
  const { paragraphId, afterParagraphId, paragraphKind, locale } = requested;
  if (paragraphId === null) {
    if (afterParagraphId !== null && paragraphs.find(({ id }) => id === afterParagraphId)?.kind !== paragraphKind)
      refuseInput(
        "VALUE_UNKNOWN",
        "afterParagraphId",
        "The current version has no paragraph of that kind with this id.",
      );
    return { startText: null, startOriginal: null };
  }
  const { text: original } =
    withTitle(paragraphs, version.recommendationId, version.title).find(({ id }) => id === paragraphId) ??
    refuseInput("VALUE_UNKNOWN", "paragraphId", "The current version has no paragraph with this id.");
  const known = await readKnownTranslations(tx, text, { id: paragraphId, original }, locale);
  const startText = requested.startText ?? known[0]?.text ?? null;
  if (requested.text === startText) refuseInput("NO_CHANGE", "text", "The proposal changes no words.");
  return { startText, startOriginal: known.find((one) => one.text === startText)?.original ?? original };
}

/** Returns the translations of a paragraph or the title in this version and earlier ones, the newest first. */
async function readKnownTranslations(
  tx: EntityManager,
  { version }: CurrentText,
  { id, original }: { readonly id: string; readonly original: string },
  locale: Locale,
): Promise<{ text: string; original: string }[]> {
  const { recommendationId, number } = version;
  const newest = await readTranslations(tx, { id: recommendationId, currentVersion: number });
  const current = newest.filter((one) => one.id === id && one.locale === locale && !one.isOutdated);
  const reader: Reader = { read: (work) => work(tx) };
  const isIt = (one: { paragraphId: string; locale: Locale }): boolean =>
    one.paragraphId === id && one.locale === locale;
  // After an editorial correction, the current translation can be that of the words before.
  const [kept] = await keptTranslationsOf(reader, [version.id]);
  // These can also come from the text out of which this one was forwarded or copied.
  const [outdated] = await outdatedTextsOf(reader, [version.id]);
  const earlier: { text: string; original: string }[] = await tx.query(EARLIER, [recommendationId, id, locale]);
  return [
    ...kept!.filter(isIt),
    ...current.map(({ text }) => ({ text, original })),
    ...outdated!.filter(isIt),
    ...earlier,
  ];
}

const EARLIER = `
  SELECT t.text, o.text AS original FROM recommendation_version v
  JOIN paragraph_text t ON t.version_id = v.id AND t.paragraph_id = $2 AND t.locale = $3
  JOIN paragraph_text o ON o.version_id = v.id AND o.paragraph_id = $2 AND o.locale = v.original_locale
  WHERE v.recommendation_id = $1 GROUP BY 1, 2 ORDER BY max(v.number) DESC`;
