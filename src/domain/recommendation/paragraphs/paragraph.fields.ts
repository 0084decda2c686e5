import type { GraphQLResolveInfo } from "graphql";
import { Arg, Ctx, FieldResolver, ID, Info, Int, Resolver, Root } from "type-graphql";
import type { Context } from "../../../platform/graphql/context.js";
import { rejectArgument } from "../../../platform/graphql/input.js";
import { languageTag, Locale } from "../../../platform/graphql/locale.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { derivedId } from "../../../platform/kernel/ids.js";
import { conferenceById } from "../../conference/conference.loaders.js";
import { Delegation } from "../../conference/delegations/delegation.entity.js";
import { delegationById } from "../../conference/delegations/delegation.loaders.js";
import { viewerRoleIn } from "../../round-table/admission.policy.js";
import { roundTableById } from "../../round-table/round-table.loaders.js";
import { ENTERED_BY, loadEnteredBy } from "../../spoken-entries/spoken-entry.loaders.js";
import { labelOf } from "../numbering.rules.js";
import { allOutdatedTextsOf } from "../translations/outdated-translations.loaders.js";
import { printedLabel } from "../reading/printed-label.rules.js";
import { compareVersionsCached } from "../versions/version-diff.js";
import { OutdatedTranslation, Paragraph, ParagraphChange, TextPiece, VersionLanguage } from "./paragraph.types.js";
import { ParagraphChangeKind, ParagraphLevel, PieceOperation } from "./paragraph.enums.js";
import { paragraphsHash } from "../paragraphs.rules.js";
import { readOriginal } from "../versions/read-original.js";
import { Recommendation } from "../recommendation.entity.js";
import {
  paragraphsOf,
  recommendationById,
  sponsorshipsOf,
  textsOf,
  versionById,
  versionsOf,
} from "../recommendation.loaders.js";
import { RecommendationVersion } from "../versions/recommendation-version.entity.js";
import { Sponsorship } from "../sponsorship.entity.js";
import { type DiffPiece, diffWords } from "../word-diff.rules.js";

/** A comparison counts as this many rows, in addition to the paragraphs that it returns. */
const COMPARISON_ROWS = 50;
/** The comparison of one paragraph counts by its length, so that a long text can be outdated in all its paragraphs. */
const CHARACTERS_IN_ROW = 300;

@Resolver(() => Paragraph)
export class ParagraphResolver {
  @shareable
  @FieldResolver(() => ID, {
    description:
      "Identifies the paragraph with this number, language and wording, so that client caches do not mix up different versions.",
  })
  id(@Root() { paragraphId, kind, level, number, count, locale, text, texts }: Paragraph): string {
    const wording = texts.flatMap((one) => [one.locale, one.text]);
    // The number and the wording of an ordinary paragraph already decide its label.
    const label = level === ParagraphLevel.PARAGRAPH && text !== null ? [] : [level, labelOf(count, locale)];
    return derivedId(paragraphId, kind, number, text, ...wording, ...label);
  }

  @shareable
  @FieldResolver(() => String, {
    nullable: true,
    description:
      'What is printed before the paragraph, in the style of a language: "2.", "(a)", "a)", "(أ)", "II." or "Annex I". Null if nothing is, also if the words of a heading or an annex are only its typed number.',
  })
  label(
    @Root() paragraph: Paragraph,
    @Arg("locale", () => Locale, { nullable: true, description: "The language; that of `text` if omitted." })
    locale: Locale | null,
  ): string | null {
    const language = locale ?? paragraph.locale;
    const words = paragraph.texts.find((text) => text.locale === language)?.text ?? paragraph.text;
    return printedLabel(paragraph.count, language, words);
  }
}

/** Fields of a version that deal with its paragraphs. */
@Resolver(() => RecommendationVersion)
export class VersionParagraphsResolver {
  @shareable
  @FieldResolver(() => [Paragraph], { description: "The paragraphs, in order." })
  async paragraphs(
    @Root() version: RecommendationVersion,
    @Arg("locale", () => Locale, {
      nullable: true,
      description: "The language of `text` in each paragraph; the original language if omitted.",
    })
    locale: Locale | null,
    @Ctx() context: Context,
  ): Promise<Paragraph[]> {
    return readParagraphs(context, version.id, locale ?? version.originalLocale);
  }

  @shareable
  @FieldResolver(() => String, {
    description:
      "Hexadecimal SHA-256 hash of [{kind, level, text}] in canonical JSON (sorted keys, NFC). It covers all paragraphs in order, in the original language. The level PARAGRAPH is left out.",
  })
  async paragraphsHash(@Root() version: RecommendationVersion, @Ctx() context: Context): Promise<string> {
    return paragraphsHash(await readOriginal(context, version));
  }

  @shareable
  @FieldResolver(() => [VersionLanguage], {
    description:
      "The state of the translations into all working languages. While required translations are missing, no ballot can be opened.",
  })
  async languages(@Root() version: RecommendationVersion, @Ctx() context: Context): Promise<VersionLanguage[]> {
    const recommendation = (await context.load(recommendationById, version.recommendationId))!;
    const roundTable = (await context.load(roundTableById, recommendation.roundTableId))!;
    const [conference, texts, paragraphs] = await Promise.all([
      context.load(conferenceById, roundTable.conferenceId),
      context.load(textsOf, version.id),
      readParagraphs(context, version.id, version.originalLocale),
    ]);
    // A new title has no translations yet, and those of an earlier title are not stored.
    const titles = version.title === recommendation.title ? recommendation.titleTranslations : {};
    return conference!.workingLanguages.map((locale) => ({
      locale,
      title: locale === version.originalLocale ? version.title : (titles[languageTag(locale)] ?? null),
      conformity: texts.find((text) => text.locale === locale)?.conformity ?? null,
      missingParagraphs: paragraphs.filter((one) => !one.texts.some((text) => text.locale === locale)),
      versionId: version.id,
    }));
  }

  @shareable
  @FieldResolver(() => [ParagraphChange], {
    description:
      "The differences from an earlier version, paragraph by paragraph, in the order of this version. Each comparison counts as 50 rows towards the limit of the operation.",
  })
  async diff(
    @Root() version: RecommendationVersion,
    @Arg("since", () => Int, {
      nullable: true,
      description:
        "The number of the earlier version; the previous version if omitted. With 0, all paragraphs are ADDED.",
    })
    since: number | null,
    @Ctx() context: Context,
    @Info() info: GraphQLResolveInfo,
  ): Promise<ParagraphChange[]> {
    const number = since ?? version.number - 1;
    const earlier = (await context.load(versionsOf, version.recommendationId)).find((one) => one.number === number);
    if (number >= version.number || (!earlier && number !== 0))
      rejectArgument("since", "this is not the number of an earlier version.");
    context.rows.charge(COMPARISON_ROWS, info);
    const [before, after] = await Promise.all([
      earlier ? readOriginal(context, earlier) : [],
      readOriginal(context, version),
    ]);
    const texts = [version, ...(earlier ? [earlier] : [])];
    const paragraphs = await Promise.all(texts.map((one) => readParagraphs(context, one.id, one.originalLocale)));
    const byId = new Map(paragraphs.toReversed().flatMap((rows) => rows.map((row) => [row.paragraphId, row])));
    const differences = await compareVersionsCached(`${version.id} ${earlier?.id ?? ""}`, before, after);
    return differences.map((one) => ({
      change: ParagraphChangeKind[one.change],
      isMoved: one.isMoved,
      formerNumber: one.formerNumber,
      paragraph: { ...byId.get(one.paragraph.id)!, number: one.number },
      pieces: toPieces(one.pieces),
    }));
  }
}

@Resolver(() => VersionLanguage)
export class VersionLanguageResolver {
  @FieldResolver(() => [OutdatedTranslation], {
    description:
      "Like `outdated` and `outdatedTitle`, for the wordings of the round table that has forwarded the text, or of a drafting group that has given it back. Only those from round tables to which the viewer is admitted.",
  })
  async outdatedElsewhere(
    @Root() { versionId, locale }: VersionLanguage,
    @Ctx() context: Context,
  ): Promise<OutdatedTranslation[]> {
    const all = await context.load(allOutdatedTextsOf, versionId);
    const found = all.filter((one) => one.locale === locale && one.isElsewhere);
    const roles = await Promise.all(found.map(({ roundTableId }) => viewerRoleIn(context, roundTableId)));
    return found.filter((_, index) => roles[index] !== null);
  }
}

@Resolver(() => OutdatedTranslation)
export class OutdatedTranslationResolver {
  @shareable
  @FieldResolver(() => [TextPiece], {
    description:
      "What has changed in the original since, in pieces. Every 300 compared characters count as a row towards the limit of the operation, up to 50 rows for a paragraph.",
  })
  async pieces(
    @Root() outdated: OutdatedTranslation,
    @Ctx() context: Context,
    @Info() info: GraphQLResolveInfo,
  ): Promise<TextPiece[]> {
    if (outdated.index === null) {
      context.rows.charge(1, info);
      const title = outdated.presentOriginal ?? (await context.load(versionById, outdated.versionId))!.title;
      return toPieces(diffWords(outdated.original, title));
    }
    const paragraphs = await context.load(paragraphsOf, outdated.versionId);
    const { texts } = paragraphs[outdated.index]!;
    const known = comparisons.get(texts) ?? new Map<string, TextPiece[]>();
    const text = outdated.presentOriginal ?? texts.find(({ locale }) => locale === outdated.originalLocale)!.text;
    const key = `${outdated.original}\n\n${text}`;
    if (!known.has(key)) {
      const rows = Math.ceil((text.length + outdated.original.length) / CHARACTERS_IN_ROW);
      context.rows.charge(Math.min(rows, COMPARISON_ROWS), info);
      comparisons.set(texts, known.set(key, toPieces(diffWords(outdated.original, text))));
    }
    return known.get(key)!;
  }
}

/** By the loaded paragraph and the two wordings. Its translations usually share one comparison. */
const comparisons = new WeakMap<object, Map<string, TextPiece[]>>();

@Resolver(() => Sponsorship)
export class SponsorshipResolver {
  @shareable
  @FieldResolver(() => Delegation, { description: "The delegation." })
  async delegation(@Root() sponsorship: Sponsorship, @Ctx() context: Context): Promise<Delegation> {
    return (await context.load(delegationById, sponsorship.delegationId))!;
  }

  @shareable
  @FieldResolver(() => String, {
    ...ENTERED_BY,
    description: `${ENTERED_BY.description} For the delegation that proposed the text, see \`Recommendation.enteredBy\`.`,
  })
  enteredBy(@Root() { recommendationId, delegationId }: Sponsorship, @Ctx() context: Context): Promise<string | null> {
    return loadEnteredBy(context, recommendationId, delegationId);
  }
}

@Resolver(() => Recommendation)
export class RecommendationSponsorsResolver {
  @shareable
  @FieldResolver(() => [Sponsorship], {
    description: "The sponsors, the earliest first. The delegation that proposed the recommendation is one of them.",
  })
  sponsors(@Root() recommendation: Recommendation, @Ctx() context: Context): Promise<Sponsorship[]> {
    return context.load(sponsorshipsOf, recommendation.id);
  }
}

/** Returns pieces of a text with the operations of the API. */
export function toPieces(pieces: readonly DiffPiece[]): TextPiece[] {
  return pieces.map(({ op, text }) => ({ op: PieceOperation[op], text }));
}

async function readParagraphs(context: Context, versionId: string, locale: Locale): Promise<Paragraph[]> {
  return (await context.load(paragraphsOf, versionId)).map((one) => ({
    ...one,
    locale,
    text: one.texts.find((text) => text.locale === locale)?.text ?? null,
  }));
}
