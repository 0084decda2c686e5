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
])("erases %s in “%s”", (name, text, erased) => {
  expect(new Name(name).eraseIn(text)).toBe(erased);
});

it.each([
  ["Aya Koné", "Maya Koné; Aya Konéba; Ms Koné"],
  ["Ali", "Alignment in Mali"],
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
