import { describe, expect, it } from "@jest/globals";
import { type Problem, readConferenceFile } from "../../src/domain/conference-import/file/conference-file.rules.js";
import { conferenceFile } from "../../src/domain/conference-import/file/format.rules.js";
import { sentenceOf } from "../../src/domain/conference/checks/issues.rules.js";
import { GENERIC_RULE_SET } from "../../src/domain/conference/checks/shipped-rule-sets.rules.js";
import { VALUE } from "../../src/domain/conference/checks/value-sentences.rules.js";
import type { Sentence } from "../../src/platform/kernel/sentence.js";
import { type Change, exampleWith } from "./conference-file.example.js";

function problemsIn(text: string): Problem[] {
  const reading = readConferenceFile(text);
  return reading.ok ? [] : reading.problems;
}

const RULES: Change = ["/ruleSet", GENERIC_RULE_SET];
const withChange = (change: Change): string => exampleWith(structuredClone(RULES), change);
const isTranslated = ({ ar, en, fr, es }: Sentence): boolean =>
  /\p{Script=Arabic}/u.test(ar) &&
  new Set([en, fr, es]).size === 3 &&
  (fr !== VALUE.noForm.fr || en === VALUE.noForm.en);

describe("a problem of a conference file", () => {
  it.each<[Change, string[]]>([
    [["/conference/number", 0], ["1"]],
    [
      ["/state", "OPEN"],
      ['"PLANNED"', '"IN_SESSION"', '"CLOSED"'],
    ],
    [["/conference/title", "a".repeat(301)], ["300"]],
    [
      ["/conference/city", "Ly\ton"],
      ["U+0009", "1", "3"],
    ],
    [
      ["/conference/city", "Ly\u202eon"],
      ["U+202E", "1", "3"],
    ],
    [["/ruleSet/bodies/PLENARY/majorities/6", "FOUR_FIFTHS"], ["FOUR_FIFTHS"]],
  ])("has its details in all languages, isolated in Arabic (case %#)", (change, details) => {
    const { ar, en, fr, es } = problemsIn(withChange(change))[0]!.sentence;
    for (const detail of details) {
      for (const sentence of [en, fr, es]) expect(sentence).toContain(detail);
      expect(ar).toContain(`\u2068${detail}\u2069`);
    }
  });

  it("isolates a character of the file in every language but English", () => {
    expect(problemsIn('{\n"a": ع}')[0]!.sentence).toEqual({
      en: 'This is not JSON: line 2, column 6: expected a value, found "ع".',
      fr: 'Ce n’est pas du JSON\u00a0: ligne 2, colonne 6\u00a0: il faut une valeur, mais on trouve \u2068"ع"\u2069.',
      es: 'Esto no es JSON: línea 2, columna 6: se esperaba un valor, pero se encontró \u2068"ع"\u2069.',
      ar: 'الملف ليس بصيغة JSON. السطر \u20682\u2069، العمود \u20686\u2069: المتوقع قيمة، والموجود \u2068"ع"\u2069.',
    });
  });

  it("keeps a value as text that looks like a name or a replacement pattern", () => {
    expect(VALUE.mustBe({ what: "{what} $&" }).fr).toBe("Cette valeur doit être {what} $&.");
  });

  it("is translated, whatever stands at any key of the example", () => {
    const pointers = pointersIn(JSON.parse(withChange(["/ruleSet/citations", { quorum: "Rule 1" }])));
    const found = pointers.flatMap((pointer) =>
      [undefined, "?\t?", 1.5, [], { unknown: 1 }].flatMap((value) =>
        problemsIn(
          exampleWith(["/ruleSet", { ...structuredClone(GENERIC_RULE_SET), citations: {} }], [pointer, value]),
        ),
      ),
    );
    expect(new Set(found.map(({ sentence }) => sentence.en)).size).toBeGreaterThan(30);
    expect(found.filter(({ sentence }) => !isTranslated(sentence))).toEqual([]);
  });

  it("is translated if the format defines its message", () => {
    const messages = messagesIn(conferenceFile);
    expect(new Set(messages).size).toBeGreaterThanOrEqual(10);
    expect(messages.filter((message) => !isTranslated(sentenceOf({ message })))).toEqual([]);
  });
});

/** Returns the pointers to all values. Of a list, only the first entry counts. */
function pointersIn(value: unknown, at = ""): string[] {
  if (typeof value !== "object" || value === null) return [];
  const entries = Object.entries(Array.isArray(value) ? value.slice(0, 1) : value);
  return entries.flatMap(([key, inner]) => [`${at}/${key}`, ...pointersIn(inner, `${at}/${key}`)]);
}

/** Returns the messages that a zod schema and all schemas and checks in it define. */
function messagesIn(value: unknown): string[] {
  if (typeof value !== "object" || value === null) return [];
  const { def } = (value as { _zod?: { def: { error?: () => string } } })._zod ?? {};
  return [...(def?.error ? [def.error()] : []), ...Object.values(def ?? value).flatMap(messagesIn)];
}
