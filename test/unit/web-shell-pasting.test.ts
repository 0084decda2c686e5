import { describe, expect, it } from "@jest/globals";
import { LEFT_OUT } from "../../clients/web/src/features/pasting/left-out.js";
import { pastedText, type Place } from "../../clients/web/src/features/pasting/pasted-text.js";
import { withParagraphs } from "../../clients/web/src/features/reading/corrections.js";
import { afterStep, type Step } from "../../clients/web/src/features/text-file/matching.js";
import fc from "../support/fast-check.js";

const paste = (html: string, plain = "", place: Partial<Place> = {}) =>
  pastedText({ html, plain }, { before: "", after: "", isOneLine: false, ...place });
const textOf = (...input: Parameters<typeof paste>) => paste(...input)?.textWith([]);
const wordItem = (level: number, label: string, text: string): string =>
  `<p class=MsoListParagraph style='text-indent:-.25in;mso-list:\r\nl0 level${level} lfo1'><![if !supportLists]><span\r\nstyle='mso-list:Ignore'>${label}<span style='font:7.0pt "Times New Roman"'>&nbsp;&nbsp;\r\n</span></span><![endif]>${text}<o:p></o:p></p>\r\n\r\n`;

describe("struck words on the clipboard", () => {
  it.each([
    "<s>not</s>",
    "<STRIKE><b>n</b>ot</STRIKE>",
    '<del title="a > b">not</del>',
    '<span style="font-family:&quot;A&quot;;text-decoration: underline\nline-through;text-decoration-skip-ink:none">not</span>',
    '<span style="text-decoration-line: line-through; text-decoration-color: red">not</span>',
    "<span style='text-line-through:double'>not</span>",
    "<span class=msoDel style='display:none'><del cite='mailto:A'>not</del></span>",
    "<span class=msoMoveFrom>not</span>",
    '<span class="NormalTextRun TrackChangeTextDeletion">not</span>',
    "<span class='a Gone'>not</span><style><!-- /* { */ @list l0 {x:y} b, span.Gone\n{text-decoration:line-through} span {text-decoration:none} --></style>",
    "<style>@media screen { p > .x { text-decoration: line-through } }</style><i class=x>not</i>",
    "<b><s>n</b>ot</s>",
  ])("are left out, named, and can be put back: %s", (struck) => {
    const pasted = paste(`<p>Decides ${struck} to\r\ncreate</p>`)!;
    expect(pasted.textWith([])).toBe("Decides to create");
    expect(pasted.leftOut).toEqual([{ kind: "STRUCK", passages: ["not"] }]);
    expect(pasted.textWith(["STRUCK"])).toBe("Decides not to create");
  });

  it.each([
    ["bureaus <s>now</s>, and (<s>all</s> staff)", "bureaus, and (staff)"],
    ["to<span>\u00a0</span><s>not</s><span>\u00a0</span>act&nbsp;; x &lt; y", "to act\u00a0; x < y"],
    ["agir <s>vite</s>&nbsp;; State<del>s</del> data<del> </del>base", "agir\u00a0; State database"],
    ["يقرر <s>عدم</s> إنشاء صندوق <s>دائم</s>؛", "يقرر إنشاء صندوق؛"],
    [
      "<p>One<br>\n two</p><p><s>All</s></p><p>&nbsp;</p><p>2.<span style='mso-tab-count:1'>&nbsp; </span>Three",
      "One\ntwo\n\n2.\tThree",
    ],
    [
      "Sums:<table><tr><td><p>A</p></td> <td></td> <td><p><s>1</s>2</p><tr><td>B<td>3<td></table>End",
      "Sums:\n\nA\t\t2\nB\t3\n\nEnd",
    ],
    ["<s>not</s>", ""],
    ["Decides<s> not </s>to act", "Decides to act"],
    ["10<sup>-6</sup> in 70/1<span style='vertical-align:super'>2</span>, 5<sup>th</sup>", "10⁻⁶ in 70/1², 5th"],
    ["the plan<sup>e</sup> of M<sup>me</sup> Roux", "the plan[e] of Mme Roux"],
  ])("leave the other words as they stand: %s", (html, text) => expect(textOf(html)).toBe(text));

  it("fit into a sentence, without the number of their item", () => {
    expect(textOf("<ol><li> in <s>six</s> days </li></ol>", " in six days ", { before: "Acts" })).toBe(" in days ");
    expect(textOf("<ol><li>A <s>b</s><li>C</ol>", "", { isOneLine: true })).toBe("A C");
    expect(textOf("<ol><li>A<li>B</ol>", "A\nB\n", { before: "Noting,", after: "C" })).toBe("\n\n1. A\n\n2. B\n\n");
  });

  it("puts every word either into the text or into the note, however the tags are nested", async () => {
    const tags = ["p", "s", "del", "b", "ol", "ul", "li", "table", "tr", "td", "br", "i hidden"].flatMap((one) => [
      `<${one}>`,
      `</${one}>`,
    ]);
    const wordsIn = (text: string): string[] => text.match(/w\d+/g) ?? [];
    await fc.assert(
      fc.property(fc.array(fc.constantFrom(...tags), { maxLength: 40, size: "max" }), (some) => {
        const html = `<s>w99</s>${some.map((tag, index) => `${tag} w${index} `).join("")}`;
        const { leftOut, textWith } = paste(html)!;
        const named = wordsIn(leftOut.flatMap(({ passages }) => passages).join());
        expect(wordsIn(textWith([]))).toEqual(wordsIn(html).filter((word) => !named.includes(word)));
        expect(wordsIn(textWith(LEFT_OUT))).toEqual(wordsIn(html));
      }),
    );
  });
});

describe("lists on the clipboard", () => {
  it.each([
    [
      "attributes",
      "<ol start=3><li>A<ol type=a start=2><li>B<ol type=i><li value=4>C<li>D</ol></ol><li>E</ol>",
      "3. A|(b) B|(iv) C|(v) D|4. E",
    ],
    ["digits on all levels", "<ol><li>A<ol><li>B<ol><li>C</ol></ol><li>D</ol>", "1. A|(1) B|1) C|2. D"],
    ["bullets", "<ol><li>A<ul><li>B<ul><li>C</ul></ul><li><p>D<p>E</ol>", "1. A\n• B\n– C|2. D\nE"],
    [
      "a list that LibreOffice has divided",
      "<ol><li>A</ol><ol><ol type=a><li>B</ol><li>C</ol><ol><li>D</ol>",
      "1. A|(a) B|2. C|1. D",
    ],
    ["a struck item", "<ol><li>A<li><s>B</s><li>C</ol>", "1. A|3. C"],
    [
      "Word",
      wordItem(1, "7.", "A") + wordItem(2, "c.", "B") + wordItem(2, "(د)", "C") + wordItem(3, "o", "D"),
      "7. A|(c) B|(د) C\n• D",
    ],
    [
      "Word for the web",
      '<ol start=2><li data-aria-level="1"><p>A</p></li></ol><ol><li data-aria-level="2"><p>B</p></li></ol>',
      "2. A|(1) B",
    ],
    [
      "Google Docs",
      '<b id="docs-internal-guid-1"><ol><li style="text-decoration:line-through"><p>A</p></li><ol><li style="list-style-type:lower-alpha"><p>B</p></li></ol><li><p>C</p></li></ol></b>',
      "1. A|(a) B|2. C",
    ],
    [
      "LibreOffice",
      '<ol>\n\t<li><p>A\n\tB</p>\n\t<ol type="a">\n\t\t<li><p>C</p>\n\t</ol>\n\t<li><p>D</p>\n</ol>',
      "1. A B|(a) C|2. D",
    ],
  ])("keep their numbers and levels: %s", (_, html, text) => expect(textOf(html)).toBe(text.replaceAll("|", "\n\n")));
});

it("leaves out footnotes, comments and hidden text with their marks", () => {
  const pasted = paste(`<title>T</title><!--[if gte mso 9]><xml>X</xml><![endif]--><script>"<p>S"</script>
    <p>Notes<a style='mso-footnote-id:ftn1' href="#_ftn1">[1]</a> <span style='display:none;mso-hide:all'>secretly</span>
    <a style='mso-comment-reference:A_1'>the plan</a><a href="#_msocom_1">[A1]</a>,<a href="#sdfootnote2sym"><sup>2</sup></a></p>
    <div style='mso-element:footnote-list'><br clear=all><hr><p><a href="#_ftnref1">[1]</a> See <s>not</s> A/1.</p></div>
    <div id="sdfootnote2"><p><a href="#sdfootnote2anc">2</a> Ibid.</p></div>
    <div style='mso-element:comment-list'><p><a href="#_msoanchor_1">[A1]</a>Give way here</p></div>`)!;
  expect(pasted.textWith([])).toBe("Notes the plan,");
  expect(pasted.leftOut.map(({ kind, passages }) => [kind, ...passages].join("|"))).toEqual([
    "STRUCK|not",
    "FOOTNOTE|See not A/1.|Ibid.",
    "COMMENT|Give way here",
    "HIDDEN|secretly",
  ]);
  expect(pasted.textWith(["FOOTNOTE"])).toBe("Notes[1] the plan,[2]\n\n[1] See A/1.\n\n[2] Ibid.");
});

it.each([
  "",
  '<span style="position:absolute">1. Urges co-</span><br><span>operation</span>',
  "<style>span.msoDel, a:hover, div b {text-decoration:line-through}</style><p><b>Urges</b> <a>care</a></p><p>Acts</p>",
  '<ol style="list-style: none"><li>1. A<li>2. B</ol>',
  "<ol><li>a few words</li></ol>",
  '<p title="never closed',
])("leaves a paste to the browser if its formatting adds nothing: %s", (html) => expect(paste(html)).toBeNull());

it("moves corrections with their paragraphs when words of a file are taken in", () => {
  const field = { text: "A\n\nB\n", corrections: [{ line: 3, isOmitted: true }] };
  const added = { text: "C\u2028D", corrections: [{ line: 1 }] };
  expect(withParagraphs(field, added)).toEqual({
    text: "A\n\nB\n\nC\u2028D",
    corrections: [{ line: 3, isOmitted: true }, { line: 5 }],
  });
  expect(withParagraphs(field, added, 3)).toEqual({
    text: "A\n\nC\u2028D\n\nB\n",
    corrections: [{ line: 6, isOmitted: true }, { line: 3 }],
  });
});

it.each<[Step, number, string | undefined]>([
  ["join", 0, "a b c"],
  ["join", 1, undefined],
  ["divide", 0, "a|b|c"],
  ["divide", 1, undefined],
  ["gap", 1, "a b||c"],
  ["omit", 0, "c"],
])("mends the paragraphs of a translated file: %s at %i", (step, index, expected) => {
  const all = ["a b", "c"].map((text) => ({ label: null, text }));
  expect(
    afterStep(all, index, step, 1)
      ?.map(({ text }) => text)
      .join("|"),
  ).toBe(expected);
});
