import type { GraphQLResolveInfo } from "graphql";
import { Arg, Ctx, FieldResolver, Info, Resolver, Root } from "type-graphql";
import type { Context } from "../../../platform/graphql/context.js";
import { languageTag, Locale } from "../../../platform/graphql/locale.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { textOf, type VersionText } from "../amendments/proposing/amendment-preview.js";
import type { Amendment } from "../amendments/amendment.entity.js";
import { amendmentsOf, amendmentTextsOf } from "../amendments/amendment.loaders.js";
import { isUnsettled } from "../amendments/amendment.rules.js";
import { changesOf } from "../amendments/change.rules.js";
import { inLanguage } from "../amendments/adoption/merge-translations.js";
import { keptTranslationsOf } from "../translations/kept-translations.loaders.js";
import { Recommendation } from "../recommendation.entity.js";
import { outdatedTextsOf } from "../translations/outdated-translations.loaders.js";
import type { Option } from "./brackets.rules.js";
import { negotiatingText, type Row } from "./negotiating-text.rules.js";
import {
  type BracketedParagraph,
  BracketedParagraphKind,
  type BracketOption,
  NegotiatingText,
} from "./negotiating-text.types.js";
import type { Translation } from "./wordings.rules.js";

@Resolver(() => Recommendation)
export class NegotiatingTextResolver {
  @shareable
  @FieldResolver(() => NegotiatingText, {
    description:
      "The current version with its open amendments in brackets. Each paragraph and each open change counts as a row towards the limit of the operation.",
  })
  async negotiatingText(
    @Root() recommendation: Recommendation,
    @Arg("locale", () => Locale, { nullable: true, description: "The reader's language; the original if omitted." })
    locale: Locale | null,
    @Ctx() context: Context,
    @Info() info: GraphQLResolveInfo,
  ): Promise<NegotiatingText> {
    context.rows.charge(1, info);
    const [text, all] = await Promise.all([
      textOf(context, recommendation.id, recommendation.currentVersion),
      context.load(amendmentsOf, recommendation.id),
    ]);
    const open = all.filter(({ state }) => isUnsettled(state));
    const changes = open.flatMap(changesOf);
    context.rows.charge(text.objects.size + changes.length, info);
    const translation =
      locale && locale !== text.locale ? await readTranslation(context, recommendation, text, open, locale) : null;
    const rowsIn = (language: Translation | null): Row[] => {
      const { title, paragraphs } = negotiatingText(text.paragraphs, { locale: text.locale, changes }, language);
      return [title, ...paragraphs];
    };
    const rows = rowsIn(translation);
    const needsOriginal = (row: Row): boolean => row.locale !== text.locale && isInQuestion(row);
    const originals = new Map(rows.some(needsOriginal) ? rowsIn(null).flatMap(byKeys) : []);
    const isIncomplete = translation !== null && rows.some((row) => row.locale === text.locale);
    const earlier = isIncomplete ? await context.load(outdatedTextsOf, text.version.id) : [];
    const kept = translation ? await context.load(keptTranslationsOf, text.version.id) : [];
    const outdated = new Map(
      [...earlier, ...kept].filter((one) => one.locale === locale).map((one) => [one.paragraphId, one]),
    );
    const byNumber = new Map(open.map((one) => [one.number, one]));
    const [title, ...paragraphs] = rows.map((row) => {
      const original = needsOriginal(row) && originals.get(row.key);
      return {
        ...toParagraph(row, text, byNumber),
        original: original ? toParagraph(original, text, byNumber) : null,
        outdated: outdated.get(row.paragraphId ?? row.key) ?? null,
      };
    });
    return { title: title!, paragraphs };
  }
}

function isInQuestion({ pieces, alternatives, proposedBy, deletedBy, movedBy, untranslated }: Row): boolean {
  const lists = [alternatives, proposedBy, deletedBy, movedBy, untranslated, ...pieces.map(({ options }) => options)];
  return lists.some((list) => list.length > 0);
}

const byKeys = (row: Row): [string, Row][] => [row.key, ...row.sameKeys].map((key) => [key, row]);

async function readTranslation(
  context: Context,
  recommendation: Recommendation,
  { objects }: VersionText,
  open: readonly Amendment[],
  locale: Locale,
): Promise<Translation> {
  const texts = new Map<string, string>();
  for (const [id, paragraph] of objects)
    for (const one of paragraph.texts) if (one.locale === locale) texts.set(id, one.text);
  const title = recommendation.titleTranslations[languageTag(locale)];
  if (title) texts.set(recommendation.id, title);
  const filed = await Promise.all(open.map(({ id }) => context.load(amendmentTextsOf, id)));
  return { locale, texts, changes: inLanguage(open, filed.flat(), locale) };
}

function toParagraph(row: Row, { objects }: VersionText, byNumber: ReadonlyMap<number, Amendment>): BracketedParagraph {
  const amendments = (numbers: readonly number[]): Amendment[] => numbers.map((number) => byNumber.get(number)!);
  const toOption = ({ text, numbers }: Option): BracketOption => ({ text, amendments: amendments(numbers) });
  const { key, anchorId, level, locale, pieces } = row;
  const paragraph = row.paragraphId === null ? null : objects.get(row.paragraphId)!;
  return {
    key,
    kind: BracketedParagraphKind[row.kind],
    paragraph: paragraph && { ...paragraph, locale, text: pieces.map(({ text }) => text).join("") },
    anchorId,
    level,
    locale,
    pieces: pieces.map(({ text, options }) => ({ text, options: options.map(toOption) })),
    alternatives: row.alternatives.map(toOption),
    proposedBy: amendments(row.proposedBy),
    deletedBy: amendments(row.deletedBy),
    movedBy: amendments(row.movedBy),
    untranslated: amendments(row.untranslated),
    original: null,
    outdated: null,
  };
}
