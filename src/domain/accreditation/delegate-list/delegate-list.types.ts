import { Ctx, Field, ID, InputType, Int, ObjectType, registerEnumType } from "type-graphql";
import type { Context } from "../../../platform/graphql/context.js";
import { InvalidInput } from "../../../platform/graphql/domain-errors.js";
import { mutationResult } from "../../../platform/graphql/mutation.js";
import { guard, inherited } from "../../../platform/graphql/policy.js";
import { DelegateFunction } from "../../conference/delegations/delegate.entity.js";
import { Delegation } from "../../conference/delegations/delegation.entity.js";
import { delegationById } from "../../conference/delegations/delegation.loaders.js";
import type { ListColumn, ListedPerson, ListReading, UnknownTerm } from "./delegate-list.rules.js";

export enum ColumnContent {
  DELEGATION = "DELEGATION",
  NAME = "NAME",
  FIRST_NAME = "FIRST_NAME",
  LAST_NAME = "LAST_NAME",
  FUNCTION = "FUNCTION",
  OTHER = "OTHER",
}
registerEnumType(ColumnContent, {
  name: "DelegateListColumnContent",
  description: "What a column of a list of delegates contains.",
  valuesConfig: {
    DELEGATION: { description: "The country or the observer organisation." },
    NAME: { description: "The name of the person." },
    FIRST_NAME: { description: "The first name, if the family name has its own column." },
    LAST_NAME: { description: "The family name, if the first name has its own column." },
    FUNCTION: { description: "The function in the delegation." },
    OTHER: { description: "Something that is not needed." },
  },
});

@InputType({ description: "The answer to the question what a column of a list of delegates contains." })
export class ColumnAnswerInput {
  @Field(() => Int, { description: "The number of the column, from 1." })
  column!: number;

  @Field(() => ColumnContent, { description: "What the column contains." })
  content!: ColumnContent;
}

@InputType({ description: "The answer to the question which function a text in a list of delegates means." })
export class FunctionAnswerInput {
  @Field(() => String, { description: "The text in the list. An empty text stands for people without a function." })
  text!: string;

  @Field(() => DelegateFunction, { nullable: true, description: "The function. Null: leave these people out." })
  function?: DelegateFunction | null;
}

@InputType({ description: "The answer to the question which delegation a text in a list of delegates means." })
export class CountryAnswerInput {
  @Field(() => String, { description: "The text in the list." })
  text!: string;

  @Field(() => String, {
    nullable: true,
    description: "The code of the country, or the name of the observer organisation. Null: leave these people out.",
  })
  country?: string | null;
}

@InputType({
  description:
    "Input for reading a list of delegates. Send it without answers first, then again with the answers to the questions in the result.",
})
export class ReadDelegateListInput {
  @Field(() => ID, { description: "The conference." })
  conferenceId!: string;

  @Field(() => String, {
    description:
      "The text of a CSV file with at most 500 people. Commas, semicolons, tabs or vertical lines separate the columns. Titles above the headings and empty lines are ignored.",
  })
  file!: string;

  @Field(() => [ColumnAnswerInput], { defaultValue: [], description: "What the columns contain." })
  columns!: ColumnAnswerInput[];

  @Field(() => [FunctionAnswerInput], { defaultValue: [], description: "Which functions the texts mean." })
  functions!: FunctionAnswerInput[];

  @Field(() => [CountryAnswerInput], { defaultValue: [], description: "Which delegations the texts mean." })
  countries!: CountryAnswerInput[];

  @Field(() => Boolean, {
    nullable: true,
    description:
      "What a line without a country means. True: the country of the line above, as in merged cells. False: the country is missing.",
  })
  countryFromAbove?: boolean | null;
}

@ObjectType({ description: "A column of a list of delegates." })
@guard(inherited)
export class DelegateListColumn {
  @Field(() => Int, { description: "The number of the column, from 1." })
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
export class ListedDelegate {
  @Field(() => Int, { description: "The number of the line in the file." })
  line: number;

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

  constructor(person: ListedPerson) {
    this.line = person.number;
    this.name = person.name;
    this.country = person.country;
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

  constructor({ text, lines }: UnknownTerm) {
    this.text = text;
    this.lines = [...lines];
  }
}

@ObjectType({ description: "A text in a list of delegates that does not name exactly one delegation." })
@guard(inherited)
export class UnknownCountry {
  @Field(() => String, { description: "The text." })
  text: string;

  @Field(() => [Int], { description: "The lines that have the text." })
  lines: number[];

  constructor(
    { text, lines }: UnknownTerm,
    private readonly candidateIds: readonly string[],
  ) {
    this.text = text;
    this.lines = [...lines];
  }

  @Field(() => [Delegation], { description: "The delegations that the text can mean. Often there are none." })
  async candidates(@Ctx() context: Context): Promise<Delegation[]> {
    const found = await Promise.all(this.candidateIds.map((id) => context.load(delegationById, id)));
    return found.filter((delegation) => delegation !== null);
  }
}

@ObjectType({
  description:
    "A list of delegates as the server understands it. It is complete when no question is open: no column without content, and no unknown function, unknown country or line without a country.",
})
@guard(inherited)
export class DelegateList {
  @Field(() => [DelegateListColumn], { description: "The columns." })
  columns: DelegateListColumn[];

  @Field(() => [ListedDelegate], {
    description: "The people on the list. Like all lists of texts and lines, it is empty until all columns are known.",
  })
  people: ListedDelegate[];

  @Field(() => [UnknownFunction], { description: "Questions. Answer them in `functions`." })
  unknownFunctions: UnknownFunction[];

  @Field(() => [UnknownCountry], { description: "Questions. Answer them in `countries`." })
  unknownCountries: UnknownCountry[];

  @Field(() => [Int], {
    description: "Lines without a country, as below merged cells. A question: answer it in `countryFromAbove`.",
  })
  linesWithoutCountry: number[];

  @Field(() => [Int], { description: "Lines that are left out, because they name nobody." })
  linesWithoutName: number[];

  constructor({ columns, people }: ListReading<{ readonly id: string }>) {
    this.columns = columns.map((column) => new DelegateListColumn(column));
    this.people = people?.people.map((person) => new ListedDelegate(person)) ?? [];
    this.unknownFunctions = people?.unknownFunctions.map((term) => new UnknownFunction(term)) ?? [];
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
