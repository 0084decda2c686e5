import { LANGUAGES } from "../../conference/countries/country-names.rules.js";
import { orderLanguage } from "../../conference/delegations/delegation-order.rules.js";
import { LENGTHS } from "../../conference/structure.rules.js";
import type { ConferenceFile } from "../file/conference-file.rules.js";
import { toLine } from "../writing/lines.rules.js";

/**
 * Returns the file for a series of its own, whose code is not among `taken`, with titles that say what it is. That series
 * has no earlier conclusions. A closed conference is in session again, so that its round tables can be opened.
 */
export function practiceCopyOf(file: ConferenceFile, taken: ReadonlySet<string>): ConferenceFile {
  const { series, conference, roundTables, state } = file;
  const main = orderLanguage(undefined, conference.workingLanguages);
  const translated = LANGUAGES.filter((tag) => conference.titles?.[tag] !== undefined);
  return {
    ...file,
    series: { code: freeCode(series.code, taken), title: marked(series.title, main) },
    conference: {
      ...conference,
      title: marked(conference.title, main),
      titles: Object.fromEntries(translated.map((tag) => [tag, marked(conference.titles![tag]!, tag)])),
    },
    roundTables: roundTables.map((roundTable) => ({
      ...roundTable,
      agenda: roundTable.agenda.map((item) => ({ ...item, earlierConclusions: [] })),
    })),
    state: state === "CLOSED" ? "IN_SESSION" : state,
  };
}

const MARKS: Readonly<Record<string, string>> = {
  ar: "نسخة تدريبية:",
  en: "Practice copy:",
  fr: "Copie d’exercice :",
  es: "Copia de práctica:",
};

/** The mark comes first, because narrow screens cut off the end. */
function marked(title: string, language: string): string {
  const isMarked = Object.values(MARKS).some((mark) => title.startsWith(mark));
  return isMarked ? title : toLine(`${MARKS[language]} ${title}`, LENGTHS.title);
}

/** Returns for example HNCBP1 for HNCB, and then HNCBP2 … */
function freeCode(code: string, taken: ReadonlySet<string>): string {
  for (let number = 1; ; number += 1) {
    const ending = `P${number}`;
    const candidate = code.slice(0, 12 - ending.length) + ending;
    if (candidate !== code && !taken.has(candidate)) return candidate;
  }
}
