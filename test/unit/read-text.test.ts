import { describe, expect, it } from "@jest/globals";
import { ParagraphKind, ParagraphLevel } from "../../src/domain/recommendation/paragraphs/paragraph.enums.js";
import { readParagraphs, readTranslation } from "../../src/domain/recommendation/reading/read-paragraphs.rules.js";
import { type ReadingOptions, readText, readWording } from "../../src/domain/recommendation/reading/read-text.rules.js";
import { RESOLUTIONS, typed, wrap } from "./resolutions.example.js";

const { PREAMBULAR, OPERATIVE } = ParagraphKind;
const { PARAGRAPH, SUBPARAGRAPH, UNNUMBERED, HEADING } = ParagraphLevel;

const read = (text: string, options: Partial<ReadingOptions> = {}) => readText(text, { locale: "EN", ...options });
/** "P" marks the preamble, and "-" an operative paragraph without a label. */
const shown = (text: string, options?: Partial<ReadingOptions>): string =>
  read(text, options)
    .paragraphs.map(({ kind, label, text }) => `${kind === PREAMBULAR ? `P${label ?? ""}` : (label ?? "-")}|${text}`)
    .join(" ¶ ");
const notes = (text: string): string[] => read(text).notes.map(({ kind, line, typed }) => `${kind} ${line} ${typed}`);

describe.each(["EN", "FR", "ES", "AR"] as const)("a resolution in %s", (locale) => {
  const rows = RESOLUTIONS[locale];
  const printed = (text: string) =>
    read(text, { locale }).paragraphs.map(({ kind, label, text }) => [kind[0], label, text]);
  const wrapped = (width: number): string[] => rows.flatMap((row) => wrap(typed(row), width));

  it.each([
    ["blank lines", rows.map((row) => typed(row)).join("\n\n")],
    ["the tabs and line ends of Word", rows.map((row) => typed(row, "\t")).join("\r\n")],
    ["numbers on lines of their own", rows.map((row) => typed(row, "\n")).join("\n")],
    ["indents and spaces at the ends", rows.map((row) => `\t ${typed(row, "\u00a0 ")} `).join("\n \n")],
    [
      "brackets of direction around each line",
      wrapped(70)
        .map((line) => `\u202b${line}\u202c`)
        .join("\n"),
    ],
  ])("is read with %s", (_, text) => {
    expect(printed(text)).toEqual(rows);
    expect(read(text, { locale }).notes).toEqual([]);
  });

  it("is read from a PDF of any width", () => {
    for (let width = 48; width <= 110; width += 1) {
      expect([width, printed(wrapped(width).join("\n"))]).toEqual([width, rows]);
      const spaced = rows.map((row) => wrap(typed(row), width).join("\n")).join("\n\n");
      expect([width, printed(spaced)]).toEqual([width, rows]);
    }
  });

  it("is read wherever a page ends, and the page number can be left out", () => {
    const lines = wrapped(64);
    for (let at = 1; at < lines.length; at += 1) {
      const text = [...lines.slice(0, at), "", "2/3", "\fLAKES/3/L.1", "", ...lines.slice(at)].join("\n");
      const marks = read(text).notes.filter(({ kind }) => kind === "PAGE_MARK");
      expect(marks.map((one) => one.typed)).toEqual(["2/3", "LAKES/3/L.1"]);
      const { paragraphs } = read(text, { locale, corrections: marks.map(({ line }) => ({ line, isOmitted: true })) });
      expect([at, paragraphs.map(({ kind, label, text }) => [kind[0], label, text])]).toEqual([at, rows]);
      expect(read(text, { locale }).paragraphs.flatMap(({ label }) => label ?? [])).toEqual(
        rows.flatMap(([, label]) => label ?? []),
      );
    }
  });

  it("is a translation of the English one, however it is pasted", () => {
    const { paragraphs } = read(RESOLUTIONS.EN.map((row) => typed(row)).join("\n"));
    const texts = rows.map(([, , text]) => text);
    for (const text of [texts.join("\n\n"), rows.map((row) => typed(row)).join("\n\n"), wrapped(70).join("\n")])
      expect(readTranslation(text, paragraphs)).toEqual(texts);
  });
});

describe("reading a text", () => {
  it.each([
    ["First\n\nSecond\n\nthird", "1.|First ¶ 2.|Second ¶ 3.|third"],
    ["One line\nand the next\n \t\n\nTwo", "1.|One line\nand the next ¶ 2.|Two"],
    ["One sentence.\nAnother one.\n\nTwo", "1.|One sentence.\nAnother one. ¶ 2.|Two"],
    ["A desk is set up.\nIt opens daily.", "1.|A desk is set up. ¶ 2.|It opens daily."],
    ["Recommends a desk,", "1.|Recommends a desk,"],
    ["Recommend:\n\nA desk,\n\nA phone.", "1.|Recommend: ¶ 2.|A desk, ¶ 3.|A phone."],
    ["إن الرؤساء،\nوإذ يلاحظون التكلفة؛\nيوصون بمكتب.", "P|إن الرؤساء، ¶ P|وإذ يلاحظون التكلفة؛ ¶ 1.|يوصون بمكتب."],
    [
      "Gauges\nThe Meeting,*\nNoting the cost; and\nUrges care.",
      "P|Gauges ¶ P|The Meeting,* ¶ P|Noting the cost; and ¶ 1.|Urges care.",
    ],
    ["The Meeting,\nDecides as follows:\n1) To meet.", "P|The Meeting, ¶ -|Decides as follows: ¶ 1.|To meet."],
    [
      "Noting:\n(a) the cost,\n(b) the delay,\n1. Urges care.",
      "P|Noting: ¶ P(a)|the cost, ¶ P(b)|the delay, ¶ 1.|Urges care.",
    ],
    [
      "A. whereas it rains;\nB. whereas it is cold;\n1. Urges care.",
      "P|A. whereas it rains; ¶ P|B. whereas it is cold; ¶ 1.|Urges care.",
    ],
    ["١- يحث:\nأ- الدول؛\nب- المدن؛\n٢-يقرر الاجتماع.", "1.|يحث: ¶ (a)|الدول؛ ¶ (b)|المدن؛ ¶ 2.|يقرر الاجتماع."],
    ["1. Urges:\n(1) care;\n(2) speed;\n2. Ends.", "1.|Urges: ¶ (a)|care; ¶ (b)|speed; ¶ 2.|Ends."],
    ["1. Urges:\n1.1 Care;\n1.2 Speed.", "1.|Urges: ¶ (a)|Care; ¶ (b)|Speed."],
    ["1. Urges care.\nThis is urgent.\nMoney\n2. Ends.", "1.|Urges care. ¶ -|This is urgent. ¶ I.|Money ¶ 2.|Ends."],
    ["1. 1. Urges care.", "1.|Urges care."],
    [
      "1.5 million people wait.\n\nM. Dupont agrees.\n\n10-year plans help.\n\n5 - 10 days do.",
      "1.|1.5 million people wait. ¶ 2.|M. Dupont agrees. ¶ 3.|10-year plans help. ¶ 4.|5 - 10 days do.",
    ],
    ["Annex II Parties shall report.\n\n7.", "1.|Annex II Parties shall report. ¶ 2.|7."],
    ["1. Approves:\n1.\tZambia\t12\n2.\tKenya\t7\n2. Ends.", "1.|Approves:\n1.\tZambia\t12\n2.\tKenya\t7 ¶ 2.|Ends."],
    ["Lists:\n\n- one\n\n\uf0a7\ttwo\n\nEnds.", "1.|Lists:\n- one\n•\ttwo ¶ 2.|Ends."],
    ["Urges:\v(a) care;\vThen rest.", "1.|Urges: ¶ (a)|care;\nThen rest."],
    ["(a) One;\n(i) Two.", "1.|One; ¶ (a)|Two."],
  ])("%j", (text, expected) => expect(shown(text)).toBe(expected));

  it.each([
    ["(i) x;\n(j) y.", "(i) (j)", [SUBPARAGRAPH, SUBPARAGRAPH]],
    ["(i) x;\n(ii) y;\n(i) z.", "(i) (ii) (i)", ["SUB_SUBPARAGRAPH", "SUB_SUBPARAGRAPH", SUBPARAGRAPH]],
    ["(i) x:\n(i) y;\n(ii) z.", "(i) (i) (ii)", [SUBPARAGRAPH, "SUB_SUBPARAGRAPH", "SUB_SUBPARAGRAPH"]],
    ["(i) x.", "(i)", [SUBPARAGRAPH]],
  ])("tells the letter i from the numeral in %j after (h)", (end, labels, levels) => {
    const rest = read(`1. Urges:\n${[..."abcdefgh"].map((one) => `(${one}) w;\n`).join("")}${end}`).paragraphs.slice(9);
    expect([rest.map(({ label }) => label).join(" "), rest.map(({ level }) => level)]).toEqual([labels, levels]);
  });

  it("joins divided words, keeps the hyphen of compounds, and says which it has removed", () => {
    const text = [
      "Urges the members to inform the secre-",
      "tariat of their plans for the decision-",
      "making and of all the relevant North-",
      "South projects, with short- and long-",
      "term costs, and of every single mea\u00ad",
      "sure that they have taken.",
    ].join("\n");
    expect(shown(text)).toBe(
      "1.|Urges the members to inform the secretariat of their plans for the decision-making and of all the relevant North-South projects, with short- and long-term costs, and of every single measure that they have taken.",
    );
    expect(notes(text)).toEqual(["HYPHEN_REMOVED 1 secre-tariat"]);
  });

  it("joins the second verb of an Arabic paragraph to the first", () => {
    const lines = [
      "1 - يرحب بالتقرير الذي قدمته الأمانة عن",
      "مقاييس البحيرات في جميع الدول الأعضاء،",
      "ويطلب إليها نشره.",
    ];
    expect(shown(lines.join("\n"))).toBe(`1.|${lines.join(" ").slice(4)}`);
  });

  it("says where its numbers differ from the typed ones, and which annex has no title", () => {
    expect(notes("Noting it,\n5. Urges:\n(a) x;\n(c) y;\n6. Ends.")).toEqual([
      "RENUMBERED 2 5.",
      "RENUMBERED 4 (c)",
      "RENUMBERED 5 6.",
    ]);
    expect(notes("1. Urges it;\n1 bis. Ends.\nAnnex\n1. It meets.")).toEqual([
      "RENUMBERED 2 1 bis.",
      "ANNEX_WITHOUT_TITLE 3 Annex",
    ]);
  });

  it("follows corrections, and keeps a typed number for which none is printed", () => {
    const text = "The Meeting\n\nIt rains.\n\nMoney\n\n3. Pays.";
    const corrections = [
      { line: 3, kind: PREAMBULAR },
      { line: 5, level: HEADING },
      { line: 7, level: UNNUMBERED },
    ];
    expect(shown(text, { corrections })).toBe("P|The Meeting ¶ P|It rains. ¶ I.|Money ¶ -|3. Pays.");
    expect(shown(text, { corrections: [...corrections, { line: 1, kind: OPERATIVE }] })).toMatch(
      /^1\.\|The Meeting ¶ 2\./,
    );
  });

  it("keeps the structure and the line breaks of the text that it revises", () => {
    const earlier = [
      { kind: PREAMBULAR, level: PARAGRAPH, text: "The cost is high." },
      { kind: OPERATIVE, level: PARAGRAPH, text: "Lists:\n(a) this;\nUrges that." },
      { kind: OPERATIVE, level: SUBPARAGRAPH, text: "A desk in each region." },
    ];
    const text = `The cost is very high.\n\n${earlier[1]!.text}\n\nA desk in every region.\n\nEnds.`;
    expect(shown(text, { earlier })).toBe(
      "P|The cost is very high. ¶ 1.|Lists:\n(a) this;\nUrges that. ¶ (a)|A desk in every region. ¶ 2.|Ends.",
    );
  });
});

it("reads the wording of an amendment with the levels that its numbers show", () => {
  expect(readWording("4. Urges:\n(c) care;\n\nEnds.")).toEqual([
    { level: PARAGRAPH, text: "Urges:" },
    { level: SUBPARAGRAPH, text: "care;" },
    { level: null, text: "Ends." },
  ]);
});

it("removes typed numbers from separate paragraphs, unless the server prints none", () => {
  const given = [
    { kind: PREAMBULAR, text: "1. Noting it," },
    { kind: OPERATIVE, text: "1. Urges:" },
    { kind: OPERATIVE, text: "(a) care;" },
    { kind: OPERATIVE, level: PARAGRAPH, text: "2) C. Smith agrees." },
    { kind: OPERATIVE, level: UNNUMBERED, text: "3. Stays." },
  ];
  expect(readParagraphs(given).map(({ level, text }) => `${level} ${text}`)).toEqual([
    "PARAGRAPH 1. Noting it,",
    "PARAGRAPH Urges:",
    "SUBPARAGRAPH care;",
    "PARAGRAPH C. Smith agrees.",
    "UNNUMBERED 3. Stays.",
  ]);
});

it("takes the paragraphs of a translation between its blank lines if the original has as many", () => {
  const original = [PARAGRAPH, PARAGRAPH].map((level) => ({ kind: OPERATIVE, level }));
  expect(readTranslation("1. Prie :\na) ceci ;\nb) cela ;\n\n2. Décide.", original)).toEqual([
    "Prie :\na) ceci ;\nb) cela ;",
    "Décide.",
  ]);
});
