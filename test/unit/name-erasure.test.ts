import { expect, it } from "@jest/globals";
import { Name } from "../../src/domain/personal-data/names/name.rules.js";

it.each([
  ["Aya Koné", "AYA KONE and Aya  Kone\u0301’s team", "[erased] and [erased]’s team"],
  ["Aya Koné", "KONÉ, Aya (Mali)", "[erased] (Mali)"],
  ["H.E. Dr Aya Koné", "With Aya Koné", "With [erased]"],
  ["Jean-Luc O'Neil", "Jean Luc O’Neil", "[erased]"],
  ["He Wei", "He Wei and Wei Ling", "[erased] and Wei Ling"],
  ["أحمد علي", "كلمة لاحمد علي", "كلمة [erased]"],
  ["王伟", "王伟主任", "[erased]主任"],
  ["Will", "Will will speak", "[erased] will speak"],
  ['Robert "Bob" Smith', 'Robert "Bob" Smith, or Robert Smith', "[erased], or [erased]"],
  ["Aya Koné (Mali)", "With Aya Koné (Mali) and Mali, Aya Koné.", "With [erased] and Mali, [erased]."],
  ["Aya Koné / UNEP", "Aya Koné / UNEP; Koné Aya", "[erased]; [erased]"],
  ["M. K. Gandhi", "M. K. Gandhi, M.K. Gandhi", "[erased], [erased]"],
  ["Aya Koné", "With Koné, Aya", "With [erased]"],
  ["Koné, Aya", "Ms Koné, Aya and aya.kone", "Ms [erased] and [erased]"],
])("erases %s in “%s”", (name, text, erased) => {
  expect(new Name(name).eraseIn(text)).toBe(erased);
});

it.each([
  ["Aya Koné", "Maya Koné; Aya Konéba; Ms Koné"],
  ["Ali", "Alignment in Mali"],
  ["Paul Martin", "Anna Martin, Paul Weber; with Paul, Martin and Anna"],
  ["Grace Hope", "We hope. Grace is here."],
  ["A", "Room A"],
  ["?", "Why?"],
  ["[anonymised]", "[anonymised]"],
  ["erased", "[erased]"],
])("does not find %s in “%s”", (name, text) => {
  expect(new Name(name).wordingsIn(text)).toEqual([]);
});

it("replaces a translation in another script only if its own original has the name", () => {
  const options = [
    { text: "Aya Koné", translations: { ar: "آية كوني", fr: "La présidente" } },
    { text: "Nobody", translations: { ar: "لا أحد" } },
  ];
  expect(new Name("Aya Koné").eraseIn(options)).toEqual([
    { text: "[erased]", translations: { ar: "[erased]", fr: "La présidente" } },
    options[1],
  ]);
});

it("replaces the Arabic one of two wordings that have no original", () => {
  expect(new Name("Aya Koné").eraseIn({ en: "With Aya Koné", ar: "مع آية كوني" })).toEqual({
    en: "With [erased]",
    ar: "With [erased]",
  });
});

it.each([
  ["آية كوني", { text: "Keynote", translations: { ar: "كلمة آية كوني", fr: "Discours" } }, "آية كوني"],
  ["Aya Koné", { text: "كلمة", translations: { en: "Keynote of Aya Koné" } }, "Aya Koné"],
  ["Aya Koné", { en: "Welcome", fr: "Bienvenue à Aya Koné", ar: "أهلاً" }, "Aya Koné"],
])("changes no other wording if only one translation has %s", (name, value, written) => {
  expect(JSON.stringify(new Name(name).eraseIn(value))).toBe(JSON.stringify(value).replace(written, "[erased]"));
});
