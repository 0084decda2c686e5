import type { DelegateFunction, DelegateListColumnContent, Locale } from "../../../api/generated/types.js";
import { enumLabel } from "../../../parts/forms/action.js";
import { nameOf, sortNames } from "../../../parts/names.js";
import { list as listOf } from "../../../messages/formats.js";
import { LOCALES, t } from "../../../messages/messages.js";
import { FUNCTIONS } from "../../../parts/delegate-functions.js";
import type { DelegateList, DelegationNames, ListAnswers } from "../parts/types.js";

/** A question about a list of delegates, with the values and labels of the possible answers. */
export interface Question {
  readonly id: string;
  readonly text: string;
  /** Values or people that the question is about. */
  readonly examples: string;
  /** What the list calls a country or an organisation that may have no delegation yet. */
  readonly listed?: string;
  readonly options: readonly (readonly [value: string, label: string])[];
}

const CONTENTS: readonly DelegateListColumnContent[] = [
  "DELEGATION",
  "NAME",
  "FIRST_NAME",
  "LAST_NAME",
  "FUNCTION",
  "EMAIL",
  "LANGUAGE",
  "OTHER",
];
/** The value that leaves people out. No function and no delegation is called so. */
const NOBODY = "-";

/** Returns a question for everything that the server does not know for certain. */
export function questionsAbout(list: DelegateList, delegations: DelegationNames): Question[] {
  const lines = new Set(list.linesWithoutCountry);
  const withoutCountry = list.people.filter(({ line, country }) => country === "" && lines.has(line));
  const nobody = [NOBODY, t("list.leaveOut")] as const;
  const options = delegationOptions(delegations);
  return [
    ...unknownColumns(list).map(({ number, heading, samples }) => ({
      id: `column ${number}`,
      text: heading ? t("list.column", { name: heading }) : t("list.columnNumber", { number }),
      examples: samples.join(" · "),
      options: CONTENTS.map((one) => [one, enumLabel("content", one)] as const),
    })),
    ...list.unknownFunctions.map(({ text, names }) => ({
      id: `function ${text}`,
      text: text ? t("list.whichFunction", { text }) : t("list.noFunction"),
      examples: listOf(names),
      options: [nobody, ...FUNCTIONS.map((one) => [one, enumLabel("function", one)] as const)],
    })),
    ...list.unknownCountries.map(({ text, names, candidates }) => ({
      id: `country ${text}`,
      text: t("list.whichCountry", { text }),
      listed: text,
      examples: listOf(names),
      options: [nobody, ...(candidates.length > 0 ? delegationOptions(candidates) : options)],
    })),
    ...list.unknownLanguages.map(({ text, names }) => ({
      id: `language ${text}`,
      text: t("list.whichLanguage", { text }),
      examples: listOf(names),
      options: [...LOCALES.map((one) => [one, t(`language.${one}`)] as const), [NOBODY, t("list.noLanguage")] as const],
    })),
    ...(list.linesWithoutCountry.length > 0
      ? [
          {
            id: "above",
            text: t("list.noCountry"),
            examples: listOf(withoutCountry.slice(0, 5).map(({ name }) => name)),
            options: [["true", t("list.fromAbove")] as const, ["false", t("list.missing")] as const],
          },
        ]
      : []),
  ];
}

/** Returns the chosen values, by the id of their question, as the API expects them. */
export function answersFrom(list: DelegateList, chosen: Readonly<Record<string, string>>): ListAnswers {
  const meaning = (id: string): string | null => (chosen[id] === NOBODY ? null : chosen[id]!);
  return {
    columns: unknownColumns(list).map(({ number }) => ({
      column: number,
      content: chosen[`column ${number}`] as DelegateListColumnContent,
    })),
    functions: list.unknownFunctions.map(({ text }) => ({
      text,
      function: meaning(`function ${text}`) as DelegateFunction | null,
    })),
    languages: list.unknownLanguages.map(({ text }) => ({
      text,
      language: meaning(`language ${text}`) as Locale | null,
    })),
    countries: list.unknownCountries.map(({ text }) => ({ text, country: meaning(`country ${text}`) })),
    ...(list.linesWithoutCountry.length > 0 ? { countryFromAbove: chosen["above"] === "true" } : {}),
  };
}

const unknownColumns = ({ columns }: DelegateList): DelegateList["columns"] =>
  columns.filter(({ content }) => content === null);

/** What lists call a delegation for the server: the code of its country, or the name of its organisation. */
export const valueOf = ({ country, organisation }: DelegationNames[number]): string => country?.code ?? organisation!;

function delegationOptions(delegations: DelegationNames): (readonly [string, string])[] {
  const values = new Map(delegations.map((one) => [nameOf(one), valueOf(one)]));
  return sortNames([...values.keys()]).map((name) => [values.get(name)!, name] as const);
}
