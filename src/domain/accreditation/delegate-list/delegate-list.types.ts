import { Ctx, Field, Int, ObjectType } from "type-graphql";
import type { Context } from "../../../platform/graphql/context.js";
import { InvalidInput } from "../../../platform/graphql/domain-errors.js";
import { Locale } from "../../../platform/graphql/locale.js";
import { mutationResult } from "../../../platform/graphql/mutation.js";
import { guard, inherited } from "../../../platform/graphql/policy.js";
import { smallRows } from "../../../platform/graphql/row-budget.js";
import { DelegateFunction } from "../../conference/delegations/delegate.entity.js";
import { Delegation } from "../../conference/delegations/delegation.entity.js";
import { delegationById } from "../../conference/delegations/delegation.loaders.js";
import type { ListColumn } from "./columns.rules.js";
import { ColumnContent } from "./delegate-list.enums.js";
import type { ListReading } from "./delegate-list.rules.js";
import type { ListedPerson, UnknownTerm } from "./people.rules.js";
import type { ListSheet } from "./sheets.rules.js";

@ObjectType({ description: "A sheet of a workbook that is not empty." })
@guard(inherited)
export class DelegateListSheet {
  @Field(() => String, { description: "The name of the sheet." })
  name: string;

  @Field(() => Boolean, { description: "Whether the workbook hides the sheet." })
  isHidden: boolean;

  @Field(() => Boolean, {
    nullable: true,
    description: "Whether its people are on the list. Null is a question: answer it in `sheets`.",
  })
  isRead: boolean | null;

  @Field(() => [Int], { description: "The lines of this sheet that are left out, because they name nobody." })
  linesWithoutName: number[];

  constructor({ name, isHidden, isRead }: ListSheet, linesWithoutName: readonly number[]) {
    this.name = name;
    this.isHidden = isHidden;
    this.isRead = isRead;
    this.linesWithoutName = [...linesWithoutName];
  }
}

@ObjectType({ description: "A column of a list of delegates." })
@guard(inherited)
export class DelegateListColumn {
  @Field(() => Int, {
    description:
      "The number of the column, from 1. A sheet with other headings continues the numbers of those before it.",
  })
  number: number;

  @Field(() => String, { description: "The heading; empty if there is none." })
  heading: string;

  @Field(() => [String], { description: "Up to three different values." })
  samples: string[];

  @Field(() => ColumnContent, {
    nullable: true,
    description: "What the column contains. Null is a question: answer it in `columns`.",
  })
  content: ColumnContent | null;

  constructor({ number, heading, samples, content }: ListColumn) {
    this.number = number;
    this.heading = heading;
    this.samples = [...samples];
    this.content = content && ColumnContent[content];
  }
}

@ObjectType({ description: "A person on a list of delegates. `enrolDelegates` accepts the same fields." })
@guard(inherited)
@smallRows
export class ListedDelegate {
  @Field(() => Int, { description: "The number of the line in the file, or in its sheet." })
  line: number;

  @Field(() => String, { nullable: true, description: "The name of the sheet, if several sheets are read." })
  sheet: string | null;

  @Field(() => String, { description: "The name of the person." })
  name: string;

  @Field(() => String, {
    nullable: true,
    description:
      "The code of the country, or the name of the observer organisation; empty if the line has none. Null until a question is answered.",
  })
  country: string | null;

  @Field(() => DelegateFunction, {
    nullable: true,
    description: "The function in the delegation. Null until a question is answered.",
  })
  function: DelegateFunction | null;

  @Field(() => String, {
    nullable: true,
    description: "The e-mail address as it is written; null if the line has none.",
  })
  email: string | null;

  @Field(() => Locale, {
    nullable: true,
    description: "The language; null unless the line names one working language.",
  })
  language: Locale | null;

  constructor(person: ListedPerson) {
    this.line = person.number;
    this.sheet = person.sheet;
    this.name = person.name;
    this.country = person.country;
    this.email = person.email;
    this.language = person.language;
    this.function = person.function && DelegateFunction[person.function];
  }
}

@ObjectType({ description: "A text in a list of delegates that names no known function." })
@guard(inherited)
export class UnknownFunction {
  @Field(() => String, { description: "The text; empty for people without a function." })
  text: string;

  @Field(() => [Int], { description: "The lines that have the text." })
  lines: number[];

  @Field(() => [String], { description: "The names of up to five people in these lines." })
  names: string[];

  constructor({ text, lines, names }: UnknownTerm) {
    this.text = text;
    this.lines = [...lines];
    this.names = [...names];
  }
}

@ObjectType({ description: "A text in the column of languages that names none of the four, beside an e-mail address." })
@guard(inherited)
export class UnknownLanguage extends UnknownFunction {}

@ObjectType({ description: "A text in a list of delegates that does not name exactly one delegation." })
@guard(inherited)
export class UnknownCountry {
  @Field(() => String, { description: "The text." })
  text: string;

  @Field(() => [Int], { description: "The lines that have the text." })
  lines: number[];

  @Field(() => [String], { description: "The names of up to five people in these lines." })
  names: string[];

  constructor(
    { text, lines, names }: UnknownTerm,
    private readonly candidateIds: readonly string[],
  ) {
    this.text = text;
    this.lines = [...lines];
    this.names = [...names];
  }

  @Field(() => [Delegation], { description: "The delegations that the text can mean. Often there are none." })
  async candidates(@Ctx() context: Context): Promise<Delegation[]> {
    const found = await Promise.all(this.candidateIds.map((id) => context.load(delegationById, id)));
    return found.filter((delegation) => delegation !== null);
  }
}

@ObjectType({
  description:
    "A list of delegates as the server understands it. It is complete when no question is open: no sheet without `isRead`, no column without content, and no unknown function, unknown country or line without a country.",
})
@guard(inherited)
export class DelegateList {
  @Field(() => [DelegateListSheet], { description: "The sheets of a workbook; empty for a CSV file." })
  sheets: DelegateListSheet[];

  @Field(() => [DelegateListColumn], { description: "The columns." })
  columns: DelegateListColumn[];

  @Field(() => [ListedDelegate], {
    description:
      "The people on the list. Like all lists of texts and lines, it is empty until all sheets and columns are known.",
  })
  people: ListedDelegate[];

  @Field(() => [UnknownFunction], { description: "Questions. Answer them in `functions`." })
  unknownFunctions: UnknownFunction[];

  @Field(() => [UnknownLanguage], { description: "Questions. Answer them in `languages`." })
  unknownLanguages: UnknownLanguage[];

  @Field(() => [UnknownCountry], { description: "Questions. Answer them in `countries`." })
  unknownCountries: UnknownCountry[];

  @Field(() => [Int], {
    description: "Lines without a country, as below merged cells. A question: answer it in `countryFromAbove`.",
  })
  linesWithoutCountry: number[];

  @Field(() => [Int], { description: "Lines that are left out, because they name nobody." })
  linesWithoutName: number[];

  constructor({ sheets, columns, people }: ListReading<{ readonly id: string }>) {
    this.sheets = sheets.map(
      (sheet) => new DelegateListSheet(sheet, people?.linesWithoutNameBySheet.get(sheet.name) ?? []),
    );
    this.columns = columns.map((column) => new DelegateListColumn(column));
    this.people = people?.people.map((person) => new ListedDelegate(person)) ?? [];
    this.unknownFunctions = people?.unknownFunctions.map((term) => new UnknownFunction(term)) ?? [];
    this.unknownLanguages = people?.unknownLanguages.map((term) => new UnknownLanguage(term)) ?? [];
    this.unknownCountries =
      people?.unknownCountries.map(
        (term) =>
          new UnknownCountry(
            term,
            term.candidates.map(({ id }) => id),
          ),
      ) ?? [];
    this.linesWithoutCountry = [...(people?.linesWithoutCountry ?? [])];
    this.linesWithoutName = [...(people?.linesWithoutName ?? [])];
  }
}

export const ReadDelegateList = mutationResult(
  "readDelegateList",
  "The list was read. Nobody was enrolled.",
  { list: [DelegateList, "The list with the open questions."] },
  [InvalidInput],
);
