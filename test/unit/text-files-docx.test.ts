import { describe, expect, it } from "@jest/globals";
import { readDocx } from "../../src/extensions/text-files/docx/read-docx.js";
import { docxOf, paragraph, run } from "../support/built-files.js";
import { read } from "./read-text-file.js";

const level = (depth, format, text, more = "") =>
  `<w:lvl w:ilvl="${depth}">${more}<w:numFmt w:val="${format}"/><w:lvlText w:val="${text}"/></w:lvl>`;
const restart = '<w:lvlOverride w:ilvl="0"><w:startOverride w:val="1"/></w:lvlOverride>';
/** List 2 continues list 1, and list 3 starts it again. */
const lists = (...levels) =>
  `<w:abstractNum w:abstractNumId="0">${levels.join("")}</w:abstractNum>` +
  [1, 2, 3]
    .map((id) => `<w:num w:numId="${id}"><w:abstractNumId w:val="0"/>${id === 3 ? restart : ""}</w:num>`)
    .join("");
const inList = (depth, id = 1) => `<w:numPr><w:ilvl w:val="${depth}"/><w:numId w:val="${id}"/></w:numPr>`;
const numbering = lists(level(0, "decimal", "%1."), level(1, "lowerLetter", "%2."));
const textsOf = (body, parts = {}) => readDocx(docxOf(body, parts)).paragraphs.map(({ text }) => text);

describe("automatic numbers", () => {
  const labelsOf = (items, parts) =>
    readDocx(docxOf(items.map((one) => paragraph("Text", one)).join(""), parts))
      .paragraphs.map(({ number }) => number?.label ?? "-")
      .join(" ");

  it("continue, restart and pause as in Word", () => {
    const items = [inList(0), inList(1), inList(1), inList(0, 0), inList(0, 2), inList(1), inList(0, 3), inList(0, 3)];
    expect(labelsOf(items, { numbering })).toBe("1. a. b. - 2. a. 1. 2.");
  });

  it("follow the start, the legal style and the restart of their level", () => {
    const numbering = lists(
      level(0, "upperRoman", "%1", '<w:start w:val="4"/>'),
      level(1, "decimal", "%1.%2", '<w:isLgl/><w:lvlRestart w:val="0"/>'),
    );
    expect(
      labelsOf(
        [0, 1, 0, 1].map((depth) => inList(depth)),
        { numbering },
      ),
    ).toBe("IV 4.1 V 5.2");
  });

  it("come from an inherited style, also if styles are based on each other", () => {
    const styles = `<w:style w:styleId="A"><w:basedOn w:val="B"/></w:style><w:style w:styleId="B"><w:basedOn w:val="A"/><w:pPr>${inList(0)}</w:pPr></w:style>`;
    expect(labelsOf(['<w:pStyle w:val="A"/>', '<w:pStyle w:val="B"/>'], { numbering, styles })).toBe("1. 2.");
  });

  it.each([
    ["decimal %1.", "decimal %2.", "decimal %3."],
    ["decimal %1", "decimal %1.%2", "decimal %1.%2.%3"],
    ["decimal %1)", "lowerRoman %2.", "lowerLetter %3."],
    ["decimal %1.", "upperLetter %2.", "decimal (%3)"],
    ["decimal %1-", "arabicAlpha %2-", "decimal (%3)"],
  ])("give their levels: %s, %s, %s", async (...forms) => {
    const numbering = lists(...forms.map((form, depth) => level(depth, form.split(" ")[0], form.split(" ")[1])));
    const body = [0, 1, 2, 2, 1, 1, 0].map((depth) => paragraph(depth ? "boats;" : "Approves:", inList(depth)));
    expect((await read(docxOf(body.join(""), { numbering }))).lines.join(" ")).toBe(
      "1. Approves: (a) boats; (i) boats; (ii) boats; (b) boats; (c) boats; 2. Approves:",
    );
  });
});

describe("tracked changes", () => {
  it("move, delete and join paragraphs, which then have no number", async () => {
    const item = (content, mark = "ins") =>
      paragraph(content, `${inList(0)}<w:rPr><w:${mark} w:author="Kenya"/></w:rPr>`);
    const body = [
      item(`<w:moveFrom>${run("Thanks the host.")}</w:moveFrom>`, "moveFrom"),
      item("<w:del><w:r><w:delText>Creates a fund;</w:delText></w:r></w:del>", "del"),
      item("Urges bureaus ", "del"),
      item(`<w:ins><w:del>${run("not ")}</w:del></w:ins>${run("to report;")}`),
      item(`<w:moveTo>${run("Thanks the host.")}</w:moveTo>`),
    ];
    const { lines, noted } = await read(docxOf(body.join(""), { numbering }));
    expect(lines).toEqual(["1. Urges bureaus to report;", "2. Thanks the host."]);
    expect(noted).toEqual(["TRACKED_CHANGES", "STRUCK_WORDS Creates a fund; · not"]);
  });

  it("delete rows, and end a former format", () => {
    const row = (text, more = "") =>
      `<w:tr>${more}<w:tc>${paragraph(text)}</w:tc><w:tc>${paragraph("12")}</w:tc></w:tr>`;
    const former = run("Kenya", "<w:rPrChange><w:rPr><w:strike/></w:rPr></w:rPrChange>");
    expect(textsOf(`<w:tbl>${row(former)}${row("Togo", "<w:trPr><w:del/></w:trPr>")}</w:tbl>`)).toEqual(["Kenya\t12"]);
  });
});

const field = (type) => `<w:r><w:fldChar w:fldCharType="${type}"/></w:r>`;
it.each([
  ["Decides to", run("Decides ") + run("not", '<w:rStyle w:val="Out"/>') + run(" to")],
  ["Decides to", run("Decides") + run(" not ", "<w:dstrike/>") + run("to")],
  ["Decides not", run("Decides ") + run("not", '<w:rStyle w:val="Out"/><w:strike w:val="0"/>')],
  ["Decides;", run("Decides ") + run("in secret", "<w:vanish/>") + run(";")],
  [
    "10⁶ ≥ 5",
    `${run("10")}${run("6 ", '<w:vertAlign w:val="superscript"/>')}<w:r><w:sym w:font="Symbol" w:char="F0B3"/></w:r>${run(" 5")}`,
  ],
  ["paragraph 2", run("paragraph ") + field("begin") + run("REF a") + field("separate") + run("2") + field("end")],
  [
    "10⁻⁶ μg",
    run("10") + run("-6 ", '<w:vertAlign w:val="superscript"/>') + run("m", '<w:rFonts w:ascii="Symbol"/>') + run("g"),
  ],
  ["a & <b>", run("a &amp; <![CDATA[<b>]]>")],
])("reads what a reader sees: %s", (text, runs) => {
  const styles = '<w:style w:styleId="Out"><w:rPr><w:strike/></w:rPr></w:style>';
  expect(textsOf(paragraph(runs), { styles })).toEqual([text]);
});

it("sets a comment apart, and a text box once", async () => {
  const box = `<w:pict><w:txbxContent>${paragraph("Draft")}</w:txbxContent></w:pict>`;
  const twice = `<w:r><mc:AlternateContent><mc:Choice>${box}</mc:Choice><mc:Fallback>${box}</mc:Fallback></mc:AlternateContent></w:r>`;
  const file = docxOf(paragraph(twice + run("Approves it.")), {
    comments: `<w:comment>${paragraph("Why?")}</w:comment>`,
  });
  expect(await read(file)).toMatchObject({ lines: ["1. Approves it."], apart: ["TEXT_BOX Draft", "COMMENT Why?"] });
});

it("takes a heading from its style, also after manual line breaks", async () => {
  const broken = paragraph(
    "<w:r><w:t>Approves the plan</w:t><w:br/><w:t>Of 2026;</w:t><w:br/><w:br/><w:t>Notes it;</w:t></w:r>",
  );
  const { lines } = await read(
    docxOf(broken + paragraph("Airports", '<w:pStyle w:val="Heading2"/>') + paragraph("Ends.")),
  );
  expect(lines).toEqual(["1. Approves the plan\nOf 2026;", "2. Notes it;", "I. Airports", "3. Ends."]);
});

it("does not repeat a long name of a style for each paragraph", () => {
  const styles = `<w:style w:styleId="A"><w:name w:val="${"n".repeat(60_000)}"/></w:style>`;
  const content = readDocx(docxOf(paragraph("Text", '<w:pStyle w:val="A"/>').repeat(10), { styles }));
  expect(JSON.stringify(content).length).toBeLessThan(2_000);
});

describe("marks and signs", () => {
  /** What stands between two "^" is raised. */
  const raised = (text: string): string =>
    text
      .split("^")
      .map((part, at) =>
        at % 2 ? [...part].map((one) => run(one, '<w:vertAlign w:val="superscript"/>')).join("") : run(part),
      )
      .join("");

  it.each([
    ["the 1^st^ and 22^nd^ of M^me^ Roux, n^o^ 4", "the 1st and 22nd of Mme Roux, no 4"],
    ["le 1^er^ mai, la 2^ème^ fois, le XXI^e^ siècle, la Sr^a^", "le 1er mai, la 2ème fois, le XXIe siècle, la Sra"],
    ["the plan^e^, the host^a,b^ and the Party^ii^", "the planᵉ, the hostᵃ,ᵇ and the Partyⁱⁱ"],
    ["the plan^A^, the list^q^ and الخطة^أ^", "the planᴬ, the list(q) and الخطة(أ)"],
    ["May 1^st2^ and 2030^b^", "May 1st² and 2030ᵇ"],
  ])("reads %s", (typed, shown) => expect(textsOf(paragraph(raised(typed)))).toEqual([shown]));

  it("raises nothing between the annotation characters of a file", () => {
    expect(textsOf(paragraph("the \ufff9plan\ufffb of \ufff9all"))).toEqual(["the plan of all"]);
  });

  const sign = (font: string, code: string): string => `<w:r><w:sym w:font="${font}" w:char="${code}"/></w:r>`;
  const box = (value: number): string =>
    `<w:r><w:fldChar w:fldCharType="begin"><w:ffData><w:checkBox><w:default w:val="${value}"/></w:checkBox></w:ffData></w:fldChar></w:r>${field("end")}`;

  it.each([
    ["®™€∞←", ["F0D2", "F0E4", "F0A0", "F0A5", "F0AC"].map((code) => sign("Symbol", code)).join("")],
    ["☒✓✗☐→", ["F0FD", "F0FC", "F0FB", "006F", "F0E0"].map((code) => sign("Wingdings", code)).join("")],
    ["☑☐", sign("Wingdings 2", "F052") + sign("Wingdings 2", "F0A3")],
    ["☑ ☐", run("þ \uf0a8", '<w:rFonts w:ascii="Wingdings"/>')],
    ["☒☐", box(1) + box(0)],
    ["planᵉ", run("plan") + run("e", '<w:position w:val="6"/>')],
  ])("shows %s", (text, runs) => expect(textsOf(paragraph(runs))).toEqual([text]));

  it("asks to check a sign that it does not know", async () => {
    const file = docxOf(paragraph(run("Approves ") + sign("Wingdings", "F04E") + sign("Own", "F041") + run(".")));
    expect(await read(file)).toMatchObject({ lines: ["1. Approves \ufffd\ufffd."], noted: ["CHECK_WORDS"] });
  });
});
