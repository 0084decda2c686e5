import { describe, expect, it } from "@jest/globals";
import { readText, readWording } from "../../src/domain/recommendation/reading/read-text.rules.js";

describe.each(["\n", "\n\n"])("with %j between paragraphs", (gap) => {
  const read = (lines: string) => readText(lines.replaceAll("|", gap), { locale: "EN" });
  const printed = (lines: string): string =>
    read(lines)
      .paragraphs.map(({ label, text }) => (label ? `${label} ${text}` : text).replaceAll("\n", "|"))
      .join("|");

  it.each([
    "1. Elects as Chair:|A. Smith (Kenya);|2. Thanks the host.",
    "1. Elects:|A. Smith;|M. Jones;|2. Thanks the host.",
    "1. Elects:|A. Smith;|B. Lee;|M. Jones;|2. Thanks the host.",
    "1. Elects:|A. Smith (Kenya);|B. Lee (Peru);|2. Thanks the host.",
    "1. Elects:|A. Smith;|2. Also elects:|B. Lee.",
    "1. Elects:|I. Petrov;|V. Lee;|2. Thanks the host.",
    "1. Thanks the host.|A. Smith|Chair",
    "1. Élit :|M. Roux|A. Dupont|2. Remercie l’hôte.",
    "1. Elige a:|A. García, de Chile;|2. Agradece la ayuda.",
    "1. ينتخب:|أ. منصور (مصر)؛|2. يشكر المضيف.",
    "1. Allocates:|1.1 tonnes of rice;|1.5 tonnes of oil;|2. Thanks the host.",
    "1. Decides to replace the title with:|Chapter I General provisions|2. Thanks.",
    "1. Approves:|Section 1 Staff costs|Section 2 Travel|2. Thanks.",
    "1. Approuve :|Chapitre premier Personnel|Chapitre 2 Voyages|2. Remercie.",
    "1. Aprueba:|Sección 1 Personal|Sección 2 Viajes|2. Agradece.",
    "1. يعتمد:|الجزء الأول الموظفون|الجزء الثاني السفر|2. يشكر المضيف.",
    "1. Approves:|In euros|Part I Policy|Section 1 Staff|Part II Law|Section 2 Courts|2. Thanks.",
    "1. Elects:|A. Smith, Kenya;|B. Lee, Peru;|2. Thanks.",
    "1. Elects:|A. Smith;|B. Lee;|2. Thanks.",
    "1. Decides to appoint as auditors:|A. Smith, and|B. Lee.",
    "1. Élit :|A. Dupont ;|B. Le Roux ;|C. Morel ;|2. Remercie.",
    "1. Nombra a:|A. García López;|B. Ruiz;|2. Agradece.",
    "1. Approves the grades:|A|B|2. Thanks.",
  ])("keeps the words of %s", (lines) => expect(printed(lines)).toBe(lines));

  it.each(["1. Funds:|A. Training;|B. Boats.", "1. Appoints:|A. Two auditors;|B. One clerk."])(
    "finds the list in %s",
    (lines) => {
      expect(printed(lines)).toBe(lines.replace("A.", "(a)").replace("B.", "(b)"));
    },
  );

  it("tells cited sections from those of the text", () => {
    const cited = "1. Approves:|Section 1 Staff|Section 2 Travel";
    expect(printed(`The Assembly:|Section 1 Costs|${cited}|Section 2 Thanks|2. Ends.`)).toBe(
      `The Assembly:|I. Costs|${cited}|II. Thanks|2. Ends.`,
    );
  });

  it.each([
    ["1. Urges action.|Annex|Parts|Part A Forms|The forms apply.", ["Part A"]],
    ["Chapitre I Ports|1. Prie le bureau.", ["Chapitre I"]],
    ["Sección 1 Puertos|1. Insta a todos.", ["Sección 1"]],
    ["الجزء الأول الموانئ|1. يحث الدول.", ["الجزء الأول"]],
    ["القسم 1 - الموانئ|1. يحث الدول.", ["القسم 1 -"]],
    ["A. Harbours|1. Urges it;|B. Airports|2. Ends.", ["A.", "B."]],
    ["The Meeting,|A. Harbours|1. Urges it.", ["A."]],
    ["Decides as follows:|Part I Ports|1. Urges it;|Part II Air|2. Ends.", ["Part I", "Part II"]],
    ["I Harbours|1. Urges it;|II. Airports|2. Ends.", []],
  ])("notes the replaced words and styles of %s", (lines, expected) => {
    expect(read(lines).notes.flatMap(({ kind, typed }) => (kind === "RENUMBERED" ? typed : []))).toEqual(expected);
  });
});

it("counts paragraphs for an early refusal, without those that are joined or left out", () => {
  const counts: number[] = [];
  const corrections = [{ line: 5, isOmitted: true }];
  readText("1. Urges:\n(a) x;\nOn land\n(b) y;\n2. Ends.", {
    locale: "EN",
    corrections,
    checkCount: (count) => counts.push(count),
  });
  expect(counts).toEqual([3]);
});

it("keeps an initial in the wording of an amendment", () => {
  expect(readWording("A. Smith;")).toEqual([{ text: "A. Smith;", level: null }]);
});
