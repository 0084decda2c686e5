import { Arg, Ctx, Field, FieldResolver, ObjectType, Resolver, Root } from "type-graphql";
import type { Context } from "../../../platform/graphql/context.js";
import { languageTag, Locale } from "../../../platform/graphql/locale.js";
import { guard, inherited } from "../../../platform/graphql/policy.js";
import { smallRowsWithLists } from "../../../platform/graphql/row-budget.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { conferenceById } from "../../conference/conference.loaders.js";
import { roundTableById } from "../../round-table/round-table.loaders.js";
import { toPieces } from "../paragraphs/paragraph.fields.js";
import { TextPiece } from "../paragraphs/paragraph.types.js";
import { recommendationById } from "../recommendation.loaders.js";
import { withDescendants } from "../structure.rules.js";
import type { DiffPiece } from "../word-diff.rules.js";
import { baseOf } from "./proposing/amendment-preview.js";
import { Amendment } from "./amendment.entity.js";
import { amendmentById, amendmentTextsOf } from "./amendment.loaders.js";
import { isUnsettled } from "./amendment.rules.js";
import { type AmendmentChange, changesOf } from "./change.rules.js";
import { inLanguage } from "./adoption/merge-translations.js";
import { joinPieces, piecesOfChange } from "./pieces.rules.js";
import { applyEdits } from "./word-edits.rules.js";

@ObjectType({ description: "An amendment as it is read in another language than that of its text." })
@guard(inherited)
@smallRowsWithLists
@shareable
class AmendmentInLanguage {
  @Field(() => Locale, { description: "The language of the text, and of `Amendment.pieces`." })
  originalLocale!: Locale;

  @Field(() => [TextPiece], {
    nullable: true,
    description:
      "Like `Amendment.pieces`. Null until the amendment and the words that it changes, deletes or moves are translated.",
  })
  pieces!: TextPiece[] | null;
}

@Resolver(() => Amendment)
export class AmendmentInLanguageResolver {
  @shareable
  @FieldResolver(() => AmendmentInLanguage, {
    nullable: true,
    description:
      "The amendment in a reader's language. Null if no translation is to be expected: in the language of the text, in one that is no working language, and if it was settled without one.",
  })
  async inLanguage(
    @Root() amendment: Amendment,
    @Arg("locale", () => Locale, { description: "The language." }) locale: Locale,
    @Ctx() context: Context,
  ): Promise<AmendmentInLanguage | null> {
    const { locale: originalLocale } = await baseOf(context, amendment);
    if (locale === originalLocale) return null;
    const pieces = await translatedPieces(context, amendment, locale);
    if (pieces) return { originalLocale, pieces: toPieces(pieces) };
    const roundTable = (await context.load(roundTableById, amendment.roundTableId))!;
    const { workingLanguages } = (await context.load(conferenceById, roundTable.conferenceId))!;
    return isUnsettled(amendment.state) && workingLanguages.includes(locale) ? { originalLocale, pieces } : null;
  }
}

async function translatedPieces(context: Context, amendment: Amendment, locale: Locale): Promise<DiffPiece[] | null> {
  const changes = await changesIn(context, amendment, locale);
  if (changes.length === 0) return null;
  const { paragraphs } = await baseOf(context, amendment);
  const textOf = await targetsIn(context, amendment, locale);
  const pieces = changes.map((change) => {
    const targetId = change.parentId ?? change.paragraphId;
    if (change.text === null) {
      const whole = withDescendants(paragraphs, targetId!).map((one) => ({ ...one, text: textOf(one.id) ?? "" }));
      return whole.every(({ text }) => text !== "") ? piecesOfChange(change, "", whole) : null;
    }
    if (targetId === null) return piecesOfChange(change, null, []);
    const before = textOf(targetId);
    if (before !== undefined && (!change.edits || applyEdits(before, change.edits) === change.text))
      return piecesOfChange(change, before, []);
    // It was translated for other words. Beside the present ones, it would seem to undo what has changed since.
    return isUnsettled(amendment.state) ? null : piecesOfChange(change, null, []);
  });
  return pieces.every((one) => one !== null) ? joinPieces(pieces) : null;
}

/** Empty if the amendment has words that are not translated. */
async function changesIn(context: Context, amendment: Amendment, locale: Locale): Promise<AmendmentChange[]> {
  const changes = changesOf(amendment);
  if (changes.every(({ text }) => text === null)) return changes;
  return inLanguage([amendment], await context.load(amendmentTextsOf, amendment.id), locale);
}

/** Returns a function that gives the translation of a paragraph, of the title, or of a change of the amended amendment. */
async function targetsIn(
  context: Context,
  amendment: Amendment,
  locale: Locale,
): Promise<(id: string) => string | undefined> {
  if (amendment.parentId !== null) {
    const changes = await changesIn(context, (await context.load(amendmentById, amendment.parentId))!, locale);
    return (id) => changes.find((one) => one.id === id)?.text ?? undefined;
  }
  const { objects, version } = await baseOf(context, amendment);
  const { title, titleTranslations } = (await context.load(recommendationById, amendment.recommendationId))!;
  const titles = title === version.title ? titleTranslations : {};
  return (id) =>
    id === amendment.recommendationId
      ? titles[languageTag(locale)]
      : objects.get(id)?.texts.find((one) => one.locale === locale)?.text;
}
