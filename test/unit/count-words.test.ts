import { describe, expect, it } from "@jest/globals";
import { countWords } from "../../src/domain/presentations/count-words.js";

/** Each word is the answer of another person. */
const count = (words: readonly string[]) => countWords(words.map((word) => [word]));

describe("the words of a poll", () => {
  it.each([
    ["trust", ["Trust.", "trust!"]],
    ["trust", ["TRUST", "“trust”", "(Trust)", "#trust", "trust 👍", "trust…", "'trust'"]],
    ["trust", ["tr\u00adust", "\u200etrust\u200b", "ｔｒｕｓｔ", "\ufefftrust\u2069"]],
    ["confianza", ["¡Confianza!", "¿confianza?", "«\u00a0CONFIANZA\u202f»"]],
    ["sécurité", ["securite", "Sécurité"]],
    ["sécurité", ["se\u0301curite\u0301", "sécurité", "sécurite", "securite", "securite"]],
    ["cooperación", ["COOPERACION", "cooperación"]],
    ["año", ["an\u0303o", "AÑO"]],
    ["français", ["francais", "Français"]],
    ["cœur", ["coeur", "Cœur"]],
    ["l’état", ["l'État", "L’état", "l´etat", "l etat"]],
    ["cybercrime", ["cyber-crime", "Cyber  crime", "cybercrime"]],
    ["border control", ["Border\u00a0control", "border–control"]],
    ["border control", ["border...control", "BORDER_control"]],
    ["الأمن", ["الأَمْنُ", "الامن؟", "«الأمـــن»،", "ٱلإمن"]],
    ["شرطة", ["شرطه", "شُرطة"]],
    ["مستوى", ["مستوي", "مستوى"]],
    ["سلام", ["ﺳﻼﻡ", "سلام"]],
    ["24/7", ["٢٤/٧", "24/7", "۲۴-۷"]],
    ["100%", ["١٠٠٪", "100 %"]],
    ["👍", ["👍", "👍\ufe0f"]],
    ["INTERPOL", ["INTERPOL", "INTERPOL!", "Interpol"]],
    // What only one person wrote does not show while two agree.
    ["trust", ["trust", "trust", "TRÚST"]],
    ["notable", ["notable", "No table"]],
    ["trust", ["trust", "t'r'u's't"]],
    ["trust", ["trust", "t-r-ú-s-t"]],
    ["l’état", ["l'état", "l etat"]],
  ])("count as %s: %j", (label, words) => {
    for (const inOrder of [words, words.toReversed()]) expect(count(inOrder)).toEqual([{ label, count: words.length }]);
  });

  it.each([
    ["año", "ano"],
    ["pêche", "péché"],
    ["1.5", "15"],
    ["C", "C++"],
    ["C#", "C++"],
    ["R&D", "RD"],
    ["👍", "👎"],
    ["?", "!"],
    ["سؤال", "سوال"],
    ["\u200b", "\u200b"],
  ])("keep %s and %s apart", (one, other) => {
    expect(count([one, other])).toEqual([]);
  });

  it("count a person once for a word, so that nobody puts a word or a spelling on the screen alone", () => {
    expect(countWords([["Liar", "liar!", "LIAR"], ["TRUST", "TRUST!"], ["trust"]])).toEqual([
      { label: "trust", count: 2 },
    ]);
  });

  it("give a spelling without accents to the more frequent word, and come most frequent first", () => {
    expect(count(["pêche", "pêche", "péché", "péché", "péché", "peche"])).toEqual([
      { label: "péché", count: 4 },
      { label: "pêche", count: 2 },
    ]);
  });
});
