import { describe, expect, it } from "@jest/globals";
import { adoptAll, compare, fileOf, propose, textOf } from "./amended-file.js";
import { requestFor } from "../../src/domain/drafting/request-for.rules.js";
import { outcomesOfRevision } from "../../src/domain/recommendation/amendments/adoption/outcomes.rules.js";
import type { FileChange } from "../../src/extensions/text-files/amendments/comparison.js";
import { changesFor } from "../../src/extensions/text-files/amendments/steps.js";

const operative = (text: string, level = "PARAGRAPH") => ({ kind: "OPERATIVE", level, text });
const TEXT = textOf([
  { kind: "PREAMBULAR", level: "PARAGRAPH", text: "Recalling the “Lyon” plan," },
  operative("Urges bureaus to connect their busiest posts, and asks donors for kits within six months;"),
  operative("Requests a report on:"),
  operative("costs of equipment;", "SUBPARAGRAPH"),
  operative("training for officers;", "SUBPARAGRAPH"),
  operative("Thanks our host;"),
  operative("Decides to review paragraph 2 next year."),
]);

type Edits = Record<string, string>;
const written = (text: readonly (typeof TEXT)[number][]): string =>
  fileOf(text, "EN")
    .map((one) => one.text)
    .join("¶");
const edited = (edits: Edits) =>
  Object.entries(edits)
    .reduce((text, [before, after]) => text.replace(before, after), written(TEXT))
    .split("¶")
    .map((text) => ({ text }));
const summary = (changes: readonly FileChange[]): string =>
  changes.map(({ state, parts }) => `${state} ${parts.map(({ kind }) => kind).join("+")}`).join(", ");

const NO_THANKS = { "¶3.\tThanks our host;": "" };
const SPLIT = { ", and asks": ";¶Asks" };
const THANKS_FIRST = { ...NO_THANKS, "¶1.": "¶3.\tThanks our host;¶1." };
const ADDED = { "host;": "host;¶Welcomes guests;" };

describe("an edited clean text", () => {
  it.each<[string, Edits, string, string]>([
    ["a title", { "Border posts": "Remote posts" }, "READY TITLE", "Remote posts¶"],
    ["a deleted title", { "Border posts¶": "" }, "NOT_POSSIBLE TITLE", "Border posts¶Recalling"],
    ["a line above the title", { Border: "From Kenya¶Border" }, "", "Border posts¶Recalling"],
    ["shifted and deleted numbers", { "3.\t": "7) ", "4.\t": "" }, "", "3.\tThanks our host;¶4.\tDecides"],
    ["a number without its words", { "Thanks our host;": "" }, "READY DELETE", "3.\tDecides"],
    ["a further bullet", { "our host;": "our host\n• here¶• there" }, "READY REPLACE", "host\n• here\n• there¶"],
    ["a new reason", { "plan,": "plan,¶Aware of risks," }, "READY ADD", "¶Aware of risks,¶1."],
    ["an item without a letter", { "officers;": "officers;¶delays;" }, "READY ADD", "(c)\tdelays;"],
    ["an inserted letter", { "¶(b)": "¶(a bis) delays;¶(b)" }, "READY ADD", "(b)\tdelays;"],
    ["an annex", { "year.": "year.¶Annex¶List of sites¶1. Moyale" }, "READY ADD", "Annex\nList of sites¶1.\tMoyale"],
    ["a reason that becomes an item", { Recalling: "1. Endorses:¶(a)" }, "READY DELETE+ADD", "¶1.\tEndorses:¶(a)"],
    ["a heading", { "¶1.": "¶I. Measures¶1." }, "READY ADD", "¶I.\tMeasures¶1."],
    ["a split", SPLIT, "READY REPLACE", "2.\tAsks donors"],
    ["a join that leaves a number", { "host;¶": "host;" }, "READY REPLACE+DELETE", "host; Decides"],
    ["a move", THANKS_FIRST, "READY MOVE", "1.\tThanks"],
    ["another level", { "3.\t": "(c)\t" }, "READY ADD+DELETE", "(c)\tThanks"],
    ["lines with tabs", { "host;": "host:\n1. Lyon\t20" }, "READY REPLACE", "host:\n1. Lyon\t20¶4."],
    ["other quotation marks", { "“Lyon”": '"Lyon"' }, "TYPOGRAPHY REPLACE", "“Lyon”"],
    ["a forbidden character", { our: "\u202emy", six: "ten" }, "READY REPLACE, NOT_POSSIBLE REPLACE", "our host"],
    [
      "a renumbered reference",
      { "¶2.": "¶2. Notes delays;¶3.", "paragraph 2": "paragraph 3", ...NO_THANKS },
      "READY ADD+REPLACE, READY DELETE",
      "3.\tRequests",
    ],
  ])("reads %s", (_, edits, expected, words) => {
    const changes = compare(TEXT, edited(edits));
    expect(summary(changes)).toBe(expected);
    expect(written(adoptAll(TEXT, changes))).toContain(words);
  });

  it.each(["3 bis", "3bis.", "3. bis", "OP3 ter:", "٣ مكرراً -"])("takes %s for a number", (number) => {
    const changes = compare(TEXT, edited({ "host;": `host;¶${number} Welcomes guests;` }));
    expect(written(adoptAll(TEXT, changes))).toContain("¶4.\tWelcomes guests;");
  });

  it.each([
    "1. Fees",
    "(a)\tone\n(b)\ttwo",
    "Old\n\ntext",
    "Annex",
    "5.",
    "Sign \ue000 and \ufb01",
    "PP1 stays",
    "2 bis stays",
  ])("keeps the stored words %j on every level", (words) => {
    for (const level of ["PARAGRAPH", "UNNUMBERED", "HEADING", "ANNEX"]) {
      const text = textOf([operative("Thanks our host;"), operative(words, level)]);
      expect(compare(text, fileOf(text, "EN"))).toEqual([]);
    }
  });

  it.each(["I. Petrov is appointed;", "V. Rao reports.", "A. Smith is appointed;"])(
    "keeps the initial of %j",
    (text) => {
      for (const line of [{ text }, { text, number: { label: "5.", depth: 0 } }])
        expect(compare(TEXT, [...edited({}), line])).toMatchObject([
          { input: { changes: [{ text, levels: ["PARAGRAPH"] }] } },
        ]);
    },
  );

  it("names the limit that a change is past", () => {
    const rows = Array.from({ length: 52 }, (_, index) => operative(`Thanks host ${index};`));
    const changes = compare(textOf(rows), fileOf(textOf(rows.toReversed()), "EN"));
    const error = { reason: "VALUE_OUT_OF_RANGE", message: "An amendment can have at most 50 changes." };
    expect(changes).toMatchObject([{ state: "NOT_POSSIBLE", error }]);
  });

  it("keeps both parts of a change of level through a revision and on the way to a drafting group", () => {
    const pending = propose(TEXT, compare(TEXT, edited({ "3.\t": "(c)\t" })));
    expect(outcomesOfRevision(TEXT, TEXT, pending, "KEPT").size).toBe(0);
    expect(
      changesFor(
        TEXT,
        pending.map((one) => requestFor(one, TEXT)),
      ),
    ).toHaveLength(2);
  });

  it("offers only the new one of two paragraphs if the other is proposed already", () => {
    const proposed = propose(TEXT, compare(TEXT, edited(ADDED)));
    const changes = compare(TEXT, edited({ ...ADDED, "guests;": "guests;¶Notes delays;" }), { proposed });
    expect(changes).toMatchObject([{ state: "PROPOSED" }, { input: { changes: [{ text: "Notes delays;" }] } }]);
  });
});

describe("a text that has changed since the download", () => {
  const after = (agreed: Edits) => adoptAll(TEXT, compare(TEXT, edited(agreed)));

  it.each<[string, Edits, Edits, string, string]>([
    ["other words", { six: "ten" }, { donors: "States" }, "READY REPLACE", "States for kits within ten"],
    ["the same change", { six: "ten" }, { six: "ten" }, "IN_TEXT REPLACE", "within ten"],
    [
      "the same words and others",
      { six: "ten" },
      { six: "two", donors: "States" },
      "OVERTAKEN REPLACE, READY REPLACE",
      "States for kits within ten",
    ],
    ["a deletion around agreed words", { six: "ten" }, { " within six months": "" }, "OVERTAKEN REPLACE", "ten"],
    ["the deletion of a changed paragraph", { our: "the" }, NO_THANKS, "OVERTAKEN DELETE", "the host"],
    ["words in a deleted paragraph", NO_THANKS, { our: "the" }, "OVERTAKEN REPLACE", "3.\tDecides"],
    [
      "a join with a deleted paragraph",
      NO_THANKS,
      { "¶3.\t": " " },
      "OVERTAKEN REPLACE+DELETE",
      "officers;¶3.\tDecides",
    ],
    [
      "words in a part that was split off",
      SPLIT,
      { six: "ten" },
      "READY REPLACE",
      "2.\tAsks donors for kits within ten",
    ],
    ["the same deletion", { ...NO_THANKS, officers: "our officers" }, NO_THANKS, "IN_TEXT DELETE", "3.\tDecides"],
    ["another addition at one place", ADDED, { "host;": "host;¶Notes delays;" }, "READY ADD", "Notes delays"],
    [
      "a second, similar addition",
      ADDED,
      { ...ADDED, "guests;": "guests;¶Welcomes aid;" },
      "READY ADD",
      "5.\tWelcomes aid",
    ],
    ...[
      ["train customs officers", "READY ADD", "train customs"],
      ["publish a list of stolen cars", "OVERTAKEN ADD", "boats;¶5.\tDecides"],
    ].map(([words, state, result]): [string, Edits, Edits, string, string] => [
      `an addition with the same opening, to ${words}`,
      { "host;": "host;¶Requests the General Secretariat to publish a list of stolen boats;" },
      { "host;": `host;¶Requests the General Secretariat to ${words};` },
      state!,
      result!,
    ]),
    ["an addition after a deleted paragraph", NO_THANKS, ADDED, "READY ADD", "3.\tWelcomes"],
    ["an addition after a moved paragraph", THANKS_FIRST, ADDED, "READY ADD", "4.\tWelcomes"],
    ["an item for a deleted paragraph", NO_THANKS, { "host;": "host;¶(a) warmly;" }, "OVERTAKEN ADD", "officers;¶3."],
    [
      "another place for a moved paragraph",
      THANKS_FIRST,
      { ...NO_THANKS, "¶2.": "¶3.\tThanks our host;¶2." },
      "OVERTAKEN MOVE",
      "1.\tThanks",
    ],
  ])("keeps what was agreed against %s", (_, agreed, own, expected, words) => {
    const current = after(agreed);
    const changes = compare(TEXT, edited(own), { current });
    expect(summary(changes)).toBe(expected);
    expect(written(adoptAll(current, changes))).toContain(words);
  });

  const NATIONAL = { bureaus: "national bureaus" };

  it.each<[string, Edits, Edits]>([
    ["an insertion", NATIONAL, { kits: "tools" }],
    ["a deletion", { "busiest ": "" }, { Urges: "Calls on" }],
    ["a word in a part that was split off", { six: "ten" }, SPLIT],
    ["a split", SPLIT, { six: "ten" }],
    ["a title", { posts: "posts in Africa" }, { Border: "Remote" }],
  ])("does not offer %s again after the meeting has rejected or undone it", (_, own, agreed) => {
    const proposed = propose(TEXT, compare(TEXT, edited(own)));
    expect(compare(TEXT, edited(own), { current: after(agreed), proposed })).toMatchObject([{ state: "PROPOSED" }]);
  });

  it("offers only the further edit of a paragraph, also if it has the same words", () => {
    const [current, proposed] = [after({ six: "ten" }), propose(TEXT, compare(TEXT, edited(NATIONAL)))];
    const changes = compare(TEXT, edited({ ...NATIONAL, donors: "national donors" }), { current, proposed });
    expect(summary(changes)).toBe("PROPOSED REPLACE, READY REPLACE");
    expect(written(adoptAll(current, changes))).toMatch(/Urges bureaus .* national donors .* ten/);
  });

  it.each<[string, Edits, Edits, string]>([
    ["a variant of a new paragraph", ADDED, { ...ADDED, guests: "all guests" }, "Welcomes guests;"],
    [
      "the deletion of a joined paragraph",
      { ";¶3.\tThanks": " and thanks" },
      NO_THANKS,
      "training for officers and thanks our host;",
    ],
    ["the deletion of a paragraph with another level", { "3.\tThanks": "(c)\tthanks" }, NO_THANKS, "thanks our host;"],
  ])("shows the present wording for %s", (_, agreed, own, present) => {
    expect(compare(TEXT, edited(own), { current: after(agreed) })).toMatchObject([
      { state: "OVERTAKEN", parts: [{ present }] },
    ]);
  });

  it("warns of a new reference whose paragraph has another number now", () => {
    const [change] = compare(TEXT, edited({ "host;": "host for paragraph 2;" }), { current: after(SPLIT) });
    expect(change!.parts[0]!.hasShiftedReference).toBe(true);
  });
});
