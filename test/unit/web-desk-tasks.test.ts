import { expect, it } from "@jest/globals";
import { LISTED_TASKS, unreadTasks } from "../../clients/web/src/pages/translation-desk/tasks.js";

const into = (locale: string, more: object = {}) => ({
  kind: "IDEA",
  originalLocale: "FR",
  locale,
  requestCount: 0,
  ...more,
});
const unreadOf = (open: object[], readerCount = 1, done: object[] = []): string[] =>
  unreadTasks({ languages: [{ locale: "AR", readerCount }], open, done } as any).map(({ locale }) => locale);

it("sets aside the languages that no delegation reads, unless the chair writes in them", () => {
  const open = [into("AR"), into("EN"), into("ES")];
  expect(unreadOf(open)).toEqual(["EN", "ES"]);
  expect(unreadOf(open, 1, [into("AR", { originalLocale: "EN" })])).toEqual(["ES"]);
  expect(unreadOf(open, 1, [into("AR", { originalLocale: "EN", delegation: {} })])).toEqual(["EN", "ES"]);
});

it("keeps a proposal, and what somebody has asked for", () => {
  expect(unreadOf([into("ES", { kind: "PROPOSAL" }), into("ES", { requestCount: 1 })])).toEqual([]);
});

it("sets nothing aside before the room has arrived, or if other tasks may stand behind the list", () => {
  expect(unreadOf([into("ES")], 0)).toEqual([]);
  expect(unreadOf(Array.from({ length: LISTED_TASKS }, () => into("ES")))).toEqual([]);
});
