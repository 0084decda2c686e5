import { Field, ID, ObjectType } from "type-graphql";
import { Locale } from "../../platform/graphql/locale.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { smallRows } from "../../platform/graphql/row-budget.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { PassageKind } from "./translation.enums.js";
import { bestTranslation, type Passage } from "./translation.rules.js";

@ObjectType({
  description:
    "An idea, a topic, the title of an agenda item, a question, a comment or a part of a poll in another language. Show that it is a translation, and offer the original.",
})
@guard(inherited)
@smallRows
@shareable
export class Translation {
  @Field(() => PassageKind, { description: "What was translated." })
  kind!: PassageKind;

  @Field(() => ID, { description: "The id of the object that was translated." })
  subjectId!: string;

  @Field(() => String, { description: "The number of an option of a poll, starting at 1; empty for everything else." })
  part!: string;

  @Field(() => Locale, { description: "The language of `text`." })
  locale!: Locale;

  @Field(() => String, {
    description:
      "The translation, as plain text. Positions in the original, such as those of mentions, do not apply to it.",
  })
  text!: string;

  @Field(() => Locale, { description: "The language of the original." })
  originalLocale!: Locale;

  @Field(() => String, {
    nullable: true,
    description:
      "The words that were translated; null if `isOutdated`. When a later edit differs from them, the translation is out of date.",
  })
  original!: string | null;

  @Field(() => Boolean, { description: "Whether a machine has written it. Nobody has checked it then." })
  isByMachine!: boolean;

  @Field(() => Boolean, {
    description:
      "Whether the original has changed since. If it has lost words by that, the translation is no longer returned, unless staff have typed it as a title.",
  })
  isOutdated!: boolean;
}

/** Returns what readers get of these passages, in one language or in all. */
export function translationsOf(passages: readonly Passage[], only: Locale | null | undefined): Translation[] {
  const locales = only ? [only] : Object.values(Locale).sort();
  return passages.flatMap((passage) =>
    locales.flatMap((locale) => {
      const found = bestTranslation(passage, locale);
      if (!found) return [];
      const { kind, subjectId, part, originalLocale } = passage;
      const { text, isByMachine, isOutdated } = found;
      const original = isOutdated ? null : passage.original;
      return { kind, subjectId, part, locale, text, originalLocale, original, isByMachine, isOutdated };
    }),
  );
}
