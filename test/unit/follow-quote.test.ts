import { describe, expect, it } from "@jest/globals";
import { followQuote } from "../../src/domain/comments/follow-quote.rules.js";
import { diffWords } from "../../src/domain/recommendation/word-diff.rules.js";

/** Brackets mark the quoted words in both wordings. If the second has none, the words must be gone. */
function expectFollowed(before: string, after: string): void {
  const [lead, quote] = before.split(/[[\]]/) as [string, string];
  const [wording, current] = [before, after].map((one) => one.replace(/[[\]]/g, "")) as [string, string];
  const start = followQuote({ wording, quote, near: [...lead].length }, current, () => diffWords(wording, current));
  expect(start).toBe(after.includes("[") ? [...after.split("[")[0]!].length : null);
}

const LONG = "Members report. ".repeat(700);

describe("quoted words", () => {
  it.each([
    ["nothing changes", "a year or [a year]", "a year or [a year]"],
    [
      "words before them bring their twin nearer to the old place",
      "Reports every year and meets [every year].",
      "Reports to the General Assembly every year and meets [every year].",
    ],
    [
      "their twin is changed",
      "within three months in Africa and within [three months] in Asia",
      "within six months in Africa and within [three months] in Asia",
    ],
    [
      "a twin is added before them",
      "Members report [every year].",
      "Observers meet every year. Members report [every year].",
    ],
    ["both neighbours change", "within [three] months", "in [three] weeks"],
    ["new words begin like them", "Requests [a report] soon", "Requests a meeting and [a report] soon"],
    [
      "their sentence moves",
      "Members [report]. Observers are invited to attend all meetings and to report there.",
      "Observers are invited to attend all meetings and to report there. Members [report].",
    ],
    ["they are part of a word", "the [secret]ariat", "only the [secret]ariat"],
    ["characters take two code units", "𝒜 and 𝒜 or [𝒜]", "𝒜𝒜 but 𝒜 and 𝒜 or [𝒜]"],
    [
      "the text is Arabic",
      "يقدم تقريرا كل سنة ويجتمع [كل سنة]",
      "يقدم إلى الجمعية العامة تقريرا كل سنة ويجتمع [كل سنة]",
    ],
    ["the paragraph is too long for a difference", `${LONG}Observers [report].`, `Now ${LONG}Observers [report].`],
  ])("are followed when %s", (_, before, after) => expectFollowed(before, after));

  it.each([
    [
      "they are changed and their twin stays",
      "within [three months] in Africa and within three months in Asia",
      "within six months in Africa and within three months in Asia",
    ],
    [
      "their sentence is deleted and their twin takes its place",
      "Members report [every year]. Observers report every year.",
      "Observers report every year.",
    ],
    [
      "they are changed and the same word is written elsewhere",
      "within [three] months, two reports",
      "within six months, three reports",
    ],
    ["a word is put between them", "[a report] soon", "a short report soon"],
  ])("are gone when %s", (_, before, after) => expectFollowed(before, after));

  it("are those nearest to a place that is not exact", () => {
    const wording = "one year, and then one year";
    const startNear = (near: number) => followQuote({ wording, quote: "one year", near }, wording, () => []);
    expect([0, 5, 15, 2_000].map(startNear)).toEqual([0, 0, 19, 19]);
  });
});
