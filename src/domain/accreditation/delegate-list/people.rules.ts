import type { Locale } from "../../../platform/graphql/locale.js";
import type { Nameable } from "../find-delegations.rules.js";
import { isPlaceholder } from "../person-names.rules.js";
import { cellsWith, type ListColumn } from "./columns.rules.js";
import { countriesInTitles, countryLineIn, type DelegationSearch, isCount, wordsIn } from "./country-lines.rules.js";
import { foldTerm, type FunctionName, functionOf, languageOf } from "./list-terms.rules.js";
import { oneLine, type TableRow } from "./table.rules.js";

/** What the user has answered about texts in the list. Null: leave these people out. */
export interface TermAnswers {
  readonly functions: ReadonlyMap<string, FunctionName | null>;
  /** Codes or names of organisations. */
  readonly countries: ReadonlyMap<string, string | null>;
  /** Null: mails are in the usual language. */
  readonly languages: ReadonlyMap<string, Locale | null>;
  /** Whether an empty country means the country of the line above, as in merged cells. Null: not answered. */
  readonly countryFromAbove: boolean | null;
}

/** The lines of a CSV file or of one sheet, with known columns. */
export interface Section {
  readonly sheet: string | null;
  readonly titles: readonly TableRow[];
  readonly rows: readonly TableRow[];
  readonly columns: readonly ListColumn[];
  readonly hasCountryColumn: boolean;
  readonly hasCountryLines: boolean;
}

/** A person on the list. */
export interface ListedPerson {
  /** The number of the line. */
  readonly number: number;
  /** Null unless several sheets are read. */
  readonly sheet: string | null;
  readonly name: string;
  /** A code, or the name of an organisation; empty if the line has none. Null if the user must explain it. */
  readonly country: string | null;
  /** Null if the user must explain it. */
  readonly function: FunctionName | null;
  /** As the list has it; the enrolment checks it. */
  readonly email: string | null;
  readonly language: Locale | null;
}

/** A text that the user must explain, with the numbers of the lines that have it and the first names in them. */
export interface UnknownTerm {
  readonly text: string;
  readonly lines: readonly number[];
  readonly names: readonly string[];
}

export interface ListedPeople<Delegation> {
  readonly people: readonly ListedPerson[];
  /** People without a function have the text "". */
  readonly unknownFunctions: readonly UnknownTerm[];
  readonly unknownLanguages: readonly UnknownTerm[];
  /** `candidates`: the delegations that the text can mean; none if it can be any. */
  readonly unknownCountries: readonly (UnknownTerm & { readonly candidates: readonly Delegation[] })[];
  /** Lines without a country, if the user must say what that means. */
  readonly linesWithoutCountry: readonly number[];
  /** Lines that name nobody, such as headings between delegations. They are left out. */
  readonly linesWithoutName: readonly number[];
  readonly linesWithoutNameBySheet: ReadonlyMap<string | null, readonly number[]>;
}

/** Reads the people on a list. Whatever is not certain is a question, until `answers` has the answer. */
export function readPeople<Delegation extends Nameable>(
  sections: readonly Section[],
  answers: TermAnswers,
  search: DelegationSearch<Delegation>,
): ListedPeople<Delegation> {
  const reader = new PeopleReader(answers, search);
  const withoutName = new Map(
    sections.map((section) => [section.sheet, reader.read(section, sections.length > 1 ? section.sheet : null)]),
  );
  return {
    people: reader.people,
    unknownFunctions: reader.functions.unknown(),
    unknownLanguages: reader.languages.unknown(),
    unknownCountries: reader.countries
      .unknown()
      .map((term) => ({ ...term, candidates: reader.doubtful.has(term.text) ? [] : search.find(term.text).found })),
    linesWithoutCountry: reader.linesWithoutCountry,
    linesWithoutName: [...withoutName.values()].flat(),
    linesWithoutNameBySheet: withoutName,
  };
}

/** The texts that name the country of a line. `isDoubtful`: they may be something else, so the user must explain them. */
interface CountryTexts {
  readonly texts: readonly string[];
  readonly isDoubtful?: boolean;
}

class PeopleReader {
  readonly people: ListedPerson[] = [];
  readonly linesWithoutCountry: number[] = [];
  /** Texts that may be no country at all, so that any delegation can be the answer. */
  readonly doubtful = new Set<string>();
  readonly functions: UnknownTerms<FunctionName | null>;
  readonly countries: UnknownTerms<string | null>;
  readonly languages: UnknownTerms<Locale | null>;

  constructor(
    private readonly answers: TermAnswers,
    private readonly search: DelegationSearch<Nameable>,
  ) {
    this.functions = new UnknownTerms(answers.functions);
    this.countries = new UnknownTerms(answers.countries);
    this.languages = new UnknownTerms(answers.languages);
  }

  /** Adds the people of a section, and returns the numbers of its lines that name nobody. */
  read(section: Section, sheet: string | null): number[] {
    const { columns, rows } = section;
    const linesWithoutName: number[] = [];
    const hasOnlyNames = rows.every((row) => isOnlyName(row, columns));
    const hasFunctions = rows.some((row) => cellsWith("FUNCTION", columns, row).length > 0);
    const hasCountry = (row: TableRow): boolean => cellsWith("DELEGATION", columns, row).length > 0;
    const hasCountries = rows.some(hasCountry);
    const looksLikeCountry = countryLookTest(section, this.search);
    let ofSheet = this.countryOfSheet(section);
    let above: CountryTexts | null = null;
    let hasLinesAmongNames = false;
    for (const [index, row] of rows.entries()) {
      const { number } = row;
      const name = nameIn(row, columns);
      const cells = cellsWith("DELEGATION", columns, row).map(oneLine);
      // Within a merged cell of the column of countries, “Jordan” can be a person.
      const mayBePerson = name !== "" && hasCountries && !rows.slice(index, index + 2).some(hasCountry);
      const countryLine = mayBePerson ? null : countryLineIn(row, columns, this.search);
      if (name === "" || countryLine !== null) {
        linesWithoutName.push(number);
        const heading = countryLine === null ? headingIn(row, cells) : { texts: [countryLine] };
        above = heading ?? above;
        ofSheet &&= heading ?? ofSheet;
        hasLinesAmongNames ||= countryLine !== null && cells.length === 0;
        continue;
      }
      const text = oneLine(cellsWith("FUNCTION", columns, row).join());
      // A dash is no function either.
      const place = functionOf(text) ?? this.functions.answerFor(foldTerm(text) && text, number, name);
      const inherited: CountryTexts | null = cells.length === 0 && ofSheet === null ? above : null;
      if (inherited && this.answers.countryFromAbove === null) this.linesWithoutCountry.push(number);
      const own = cells.length > 0 ? { texts: cells } : ofSheet;
      const country = this.countryIn(own ?? (this.answers.countryFromAbove ? inherited : null), number, name);
      if (own) above = own;
      // A line without a country and a function may itself be a country: one that is misspelt, or one with an address.
      const mayBeCountry =
        cells.length === 0 &&
        functionOf(text) === null &&
        (this.search.isCountry(name) ||
          (isOnlyName(row, columns) && (hasLinesAmongNames || !hasOnlyNames)) ||
          (hasLinesAmongNames && hasFunctions && foldTerm(text) === "") ||
          (hasLinesAmongNames && looksLikeCountry(row, name)) ||
          (place === null && (hasLinesAmongNames || foldTerm(text) === "")));
      if (mayBeCountry) {
        above = { texts: [name], isDoubtful: true };
        ofSheet &&= above;
        if (this.countries.isAnsweredOtherwise(name, country)) {
          hasLinesAmongNames = true;
          linesWithoutName.push(number);
          continue;
        }
      }
      if (country === null || place === null) continue;
      const contact = this.contactIn(row, columns, name);
      this.people.push({ number, sheet, name, country: country ?? null, function: place ?? null, ...contact });
    }
    return linesWithoutName;
  }

  /** Only a person with an address gets mails, and so needs a language. */
  private contactIn(
    row: TableRow,
    columns: readonly ListColumn[],
    name: string,
  ): Pick<ListedPerson, "email" | "language"> {
    const [[address], [text]] = [cellsWith("EMAIL", columns, row), cellsWith("LANGUAGE", columns, row)];
    const email = address && (address.includes("@") || !isPlaceholder(address)) ? address : null;
    const known = text ? languageOf(text) : null;
    if (known || !email || !text || isPlaceholder(text)) return { email, language: known };
    return { email, language: this.languages.answerFor(oneLine(text), row.number, name) ?? null };
  }

  /** The name of a sheet is the country of its people if no line names one. A title with another country is a question. */
  private countryOfSheet({ sheet, titles, rows, columns, hasCountryLines }: Section): CountryTexts | null {
    if (sheet === null || hasCountryLines) return null;
    if (rows.some((row) => cellsWith("DELEGATION", columns, row).length > 0)) return null;
    if (!this.search.isCountry(sheet)) return { texts: [sheet], isDoubtful: true };
    const own = this.search.findClearly(sheet);
    const others = countriesInTitles(titles, this.search).filter((text) => this.search.findClearly(text) !== own);
    return { texts: [sheet, ...others] };
  }

  /** Returns "" without a country, undefined for an open question, and null if the user leaves these people out. */
  private countryIn(country: CountryTexts | null, line: number, name: string): string | null | undefined {
    if (country === null) return "";
    const [found, ...others] = new Set(country.texts.map(this.search.findClearly));
    if (found && others.length === 0 && !country.isDoubtful) return found.country ?? found.names[0]!;
    const text = country.texts.join(" / ");
    if (country.isDoubtful) this.doubtful.add(text);
    return this.countries.answerFor(text, line, name);
  }
}

/** A line looks like a country if its name is nearly that of one, or if it has a form that most people in the list lack. */
function countryLookTest(
  { rows, columns }: Section,
  search: DelegationSearch<Nameable>,
): (row: TableRow, name: string) => boolean {
  const forms: ((row: TableRow, name: string) => boolean)[] = [
    (_, name) => !name.includes(" "),
    (_, name) => name === name.toUpperCase() && name !== name.toLowerCase(),
    (row) => wordsIn(row).some(isCount),
  ];
  const people = rows.filter((row) => !isOnlyName(row, columns)).map((row) => [row, nameIn(row, columns)] as const);
  const rare = forms.filter((hasForm) => 2 * people.filter((one) => hasForm(...one)).length < people.length);
  return (row, name) => rare.some((hasForm) => hasForm(row, name)) || search.resemblesCountry(name);
}

/** Returns what may be the country in a line without a name. Headings such as “Advisers:” are none. */
function headingIn(row: TableRow, countryCells: readonly string[]): CountryTexts | null {
  if (countryCells.length > 0) return { texts: countryCells };
  const [text] = wordsIn(row);
  if (text === undefined || functionOf(text) || functionOf(text.replace(/s ?:?$/i, ""))) return null;
  return { texts: [text], isDoubtful: true };
}

/** Whether a line has no words but a name and a country. */
function isOnlyName(row: TableRow, columns: readonly ListColumn[]): boolean {
  return wordsIn(row).length - cellsWith("DELEGATION", columns, row).length <= 1;
}

/** A column called “Name” has the first name if there is a column for the family name, and the other way round. */
function nameIn(row: TableRow, columns: readonly ListColumn[]): string {
  const [name, first, last] = (["NAME", "FIRST_NAME", "LAST_NAME"] as const).map(
    (one) => cellsWith(one, columns, row)[0],
  );
  const parts = first && last ? [first, last] : [first ?? name, last ?? (first ? name : undefined)];
  // A line break stays, because it can separate two people. The enrolment refuses such a name.
  return parts.filter(Boolean).join(" ");
}

const SAMPLE_NAMES = 5;

/** Collects the texts that have no answer yet. Spellings of one text are one question. */
class UnknownTerms<Answer> {
  private readonly answers: ReadonlyMap<string, Answer>;
  private readonly terms = new Map<string, { text: string; lines: number[]; names: string[] }>();

  constructor(answers: ReadonlyMap<string, Answer>) {
    this.answers = new Map([...answers].map(([text, answer]) => [foldTerm(text), answer]));
  }

  /** Returns undefined if there is no answer. */
  answerFor(text: string, line: number, name: string): Answer | undefined {
    const key = foldTerm(text);
    if (this.answers.has(key)) return this.answers.get(key);
    const term = this.terms.get(key) ?? { text, lines: [], names: [] };
    this.terms.set(key, term);
    term.lines.push(line);
    if (term.names.length < SAMPLE_NAMES) term.names.push(name);
    return undefined;
  }

  isAnsweredOtherwise(text: string, answer: Answer | undefined): boolean {
    const key = foldTerm(text);
    return this.answers.has(key) && this.answers.get(key) !== answer;
  }

  unknown(): UnknownTerm[] {
    return [...this.terms.values()];
  }
}
