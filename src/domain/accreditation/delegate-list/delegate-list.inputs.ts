import { Field, ID, InputType, Int } from "type-graphql";
import { Locale } from "../../../platform/graphql/locale.js";
import { DelegateFunction } from "../../conference/delegations/delegate.entity.js";
import { ColumnContent } from "./delegate-list.enums.js";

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

@InputType({ description: "The answer to the question which language a text in a list of delegates means." })
export class LanguageAnswerInput {
  @Field(() => String, { description: "The text in the list." })
  text!: string;

  @Field(() => Locale, { nullable: true, description: "The language of mails. Null: none of the four." })
  language?: Locale | null;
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
    nullable: true,
    description:
      "The text of a CSV file with at most 5,000 people. Commas, semicolons, tabs or vertical lines separate the columns. Titles above the headings and empty lines are ignored. Send either this or `workbook`.",
  })
  file?: string | null;

  @Field(() => String, { nullable: true, description: "An Excel workbook (.xlsx) in Base64, instead of `file`." })
  workbook?: string | null;

  @Field(() => [String], {
    nullable: true,
    description: "The names of the sheets to read. By default the visible sheets that look like lists of people.",
  })
  sheets?: string[] | null;

  @Field(() => [ColumnAnswerInput], { defaultValue: [], description: "What the columns contain." })
  columns!: ColumnAnswerInput[];

  @Field(() => [FunctionAnswerInput], { defaultValue: [], description: "Which functions the texts mean." })
  functions!: FunctionAnswerInput[];

  @Field(() => [LanguageAnswerInput], { defaultValue: [], description: "Which languages the texts mean." })
  languages!: LanguageAnswerInput[];

  @Field(() => [CountryAnswerInput], { defaultValue: [], description: "Which delegations the texts mean." })
  countries!: CountryAnswerInput[];

  @Field(() => Boolean, {
    nullable: true,
    description:
      "What a line without a country means. True: the country of the line above, as in merged cells. False: the country is missing.",
  })
  countryFromAbove?: boolean | null;
}
