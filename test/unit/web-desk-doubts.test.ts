import { expect, it } from "@jest/globals";
import { doubtsAbout } from "../../clients/web/src/pages/translation-desk/doubts.js";

const doubts = (original: string, from: string, text: string, locale: string, more: object = {}) =>
  doubtsAbout(
    { kind: "PARAGRAPH", original, originalLocale: from, locale, earlierText: null, missedPieces: [], ...more } as any,
    text,
  ).map((doubt) => Object.values(doubt).join(" "));

it.each([
  ["كل ثلاثة أشهر", "AR", "every three weeks", "EN", ["figures أشهر weeks"]],
  ["within two years", "EN", "dans un délai de deux mois", "FR", ["figures years mois"]],
  ["cada 10 días", "ES", "كل 10 ساعات", "AR", ["figures días ساعات"]],
  ["every three months", "EN", "كل ثلاثة أشهر", "AR", []],
  ["a yearly report", "EN", "un informe cada año", "ES", []],
  ["mettre à jour la liste", "FR", "update the list", "EN", []],
])("compares the units of time in %s", (original, from, text, into, expected) => {
  expect(doubts(original, from, text, into)).toEqual(expected);
});

it("notices another language, but not in a name", () => {
  expect(doubts("We need a laboratory", "EN", "Nous avons besoin d’un laboratoire", "AR")).toEqual(["language FR"]);
  expect(doubts("We need a laboratory", "EN", "Nous avons besoin d’un laboratoire", "FR")).toEqual([]);
  expect(doubts("INTERPOL", "EN", "INTERPOL", "AR")).toEqual([]);
});

it("notices that a change was not made, and asks before a proposal becomes an amendment", () => {
  const earlierText = "Exhorte les États";
  expect(doubts("Invites States", "EN", earlierText, "FR", { kind: "AMENDMENT", earlierText })).toEqual(["unchanged"]);
  expect(doubts("Invites States", "EN", earlierText, "FR", { earlierText })).toEqual([]);
  expect(doubts("Invites States", "EN", "Invite les États", "FR", { kind: "PROPOSAL" })).toEqual(["final"]);
});

it("expects the figures that were agreed since a delegation began its proposal", () => {
  const missedPieces = [
    { op: "DELETE", text: "six" },
    { op: "INSERT", text: "nine" },
  ];
  const check = (text: string) => doubts("Invite sous six mois 20 bureaux", "FR", text, "EN", { missedPieces });
  expect(check("Invites 20 bureaus within nine months")).toEqual([]);
  expect(check("Invites 20 bureaus within six months")).toEqual(["figures nine "]);
  expect(check("Invites 30 bureaus within nine months")).toEqual(["figures 20 30"]);
});
