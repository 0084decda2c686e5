import { Field, ID, Int, ObjectType, registerEnumType } from "type-graphql";
import { Locale } from "../../platform/graphql/locale.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { smallRows } from "../../platform/graphql/row-budget.js";

/** Results come in this order. */
export enum SearchKind {
  TEXT = "TEXT",
  AMENDMENT = "AMENDMENT",
  IDEA = "IDEA",
  COMMENT = "COMMENT",
  CONCLUSION = "CONCLUSION",
  TOPIC = "TOPIC",
}
registerEnumType(SearchKind, {
  name: "SearchKind",
  description: "What a search has found.",
  valuesConfig: {
    TEXT: { description: "A recommendation, by its symbol, its title and its current version in all languages." },
    AMENDMENT: { description: "An amendment, by its symbol and its text in all languages." },
    IDEA: { description: "An idea, by its current wording and the translations of that." },
    COMMENT: { description: "A comment, by its current wording and the translations of that." },
    CONCLUSION: {
      description:
        "A published conclusion of an earlier conference of the series, or of this one if the viewer is not admitted to its plenary.",
    },
    TOPIC: {
      description: "A topic of a breakout, by its title in all languages.",
    },
  },
});

@ObjectType({ description: "A piece of an excerpt. It is plain text, never markup." })
@guard(inherited)
@smallRows
export class SearchPiece {
  @Field(() => String, { description: "The characters." })
  text!: string;

  @Field(() => Boolean, { description: "Whether the piece is a word that matches the search." })
  isMatch!: boolean;
}

@ObjectType({ description: "Something that a search has found. Of the fields for the kinds, one is not null." })
@guard(inherited)
export class SearchHit {
  /** The id of what was found. */
  id!: string;

  @Field(() => SearchKind, { description: "What was found." })
  kind!: SearchKind;

  @Field(() => [SearchPiece], {
    description: "About 240 characters around the matches. It begins or ends with … where the text goes on.",
  })
  excerpt!: SearchPiece[];

  @Field(() => Locale, { nullable: true, description: "The language of the excerpt; null if it is not known." })
  locale!: Locale | null;

  @Field(() => Boolean, { description: "Whether the excerpt is from a machine translation." })
  isByMachine!: boolean;

  @Field(() => ID, {
    nullable: true,
    description: "For a text or conclusion, the paragraph of the excerpt; null if no paragraph matches.",
  })
  paragraphId!: string | null;
}

@ObjectType({ description: "The number of results of one kind." })
@guard(inherited)
export class SearchCount {
  @Field(() => SearchKind, { description: "The kind." })
  kind!: SearchKind;

  @Field(() => Int, { description: "The number of results that the viewer may read." })
  count!: number;
}

/** A word of a search. */
export interface Term {
  /** A `tsquery`. */
  readonly query: string;
  readonly stems: readonly string[];
  /** As in `SearchWord`. */
  readonly symbol: string | null;
  readonly proposerId: string | null;
}

/** The place in which something was found. */
export interface Match {
  readonly kind: SearchKind;
  readonly id: string;
  /** The language of the paragraph or translation; null for the original of anything else, and for a title. */
  readonly locale: Locale | null;
  readonly paragraphId: string | null;
  /** The number of all matches of this kind. */
  readonly total: number;
}

@ObjectType({ description: "The results of a search." })
@guard(inherited)
export class Search {
  terms!: readonly Term[];
  matches!: readonly Match[];
}
