import { expect, it } from "@jest/globals";
import { AMENDMENT_QUOTAS, QUOTAS as IN_CODE } from "../../src/domain/quotas.rules.js";
import { itForAll } from "../support/for-all.js";
import { QUOTAS } from "../support/quotas.js";

/** The quotas that delegations fill together, each with the share of one delegation. A person's quota is no share. */
const SHARES: Readonly<Record<string, string>> = {
  "texts of a round table": "texts that a delegation writes at a round table, with drafts and withdrawn ones",
  "texts of the plenary, when one is forwarded or merged":
    "texts that a delegation writes at a round table, with drafts and withdrawn ones",
  "proposals to a text that wait for their wording":
    "proposals of a delegation to a text in its own language, without worded ones",
  "open amendments to a text": "amendments of a delegation to a text, without adopted ones",
  "amendments to a text, with settled ones": "amendments of a delegation to a text, without adopted ones",
  "open requests for the floor at a round table; points of order stay possible":
    "open requests for the floor of a delegation at a round table",
  "ideas on an agenda item, with withdrawn ones": "ideas of a delegation on an agenda item, with withdrawn ones",
  "delegates of a conference": "delegates of a delegation",
};

const OF_ONE_OWNER = ["versions of a text, when its proposer revises it", "progress reports of an action"];

const FILLED_BY_STAFF = [
  "editorial corrections of a text, with undone ones",
  "topics of an agenda item",
  "agenda items on which a round table reports to the plenary, without those of splits",
  "rows that the secretariat arranges in a table of priorities",
  "versions of a text with the same original, when a checked translation is replaced",
  "corrigenda to a text, with those that were not issued",
  "straw polls of a round table, with discarded ones",
  "drafting groups that chairs form at a conference",
  "ballots of a round table",
  "read-in votes of a ballot",
  "attendance calls of a round table",
  "polls of a presentation",
  "consultations of a conference (`INVALID_INPUT`)",
  "valid API tokens of a conference",
  "announcements of a conference, with withdrawn ones",
  "webhooks of a conference",
  "regions of a conference",
  "delegations of a conference, with those that have left",
  "round tables of a conference, without the drafting groups of chairs",
  "seats of a round table, with those that have ended",
  "items of an agenda, for `addAgendaItem`",
  "staff of a conference, with those who have left",
  "versions of a rule set in a series",
];

const limits = new Map(QUOTAS.map(({ what, limit }) => [what, limit]));

it("every quota has one owner, is filled by staff, or states the share of a delegation", () => {
  const others = [...limits.keys()].filter((what) => !/\b(of|that) a (delegation|person|country)\b/.test(what));
  expect(others.sort()).toEqual([...Object.keys(SHARES), ...OF_ONE_OWNER, ...FILLED_BY_STAFF].sort());
  expect([...limits.values()]).toEqual(expect.arrayContaining(Object.values(IN_CODE)));
});

it.each(Object.entries(SHARES))("two delegations leave a whole share of: %s", (total, share) => {
  expect(share).toContain("a delegation");
  expect(limits.get(total)).toBeGreaterThanOrEqual(3 * limits.get(share)!);
});

itForAll(
  "two delegations leave a whole share of each quota of a text",
  Object.entries(AMENDMENT_QUOTAS),
  ([name]) => name,
  ([, { own, open, stored }]) => {
    expect(Math.min(open, stored)).toBeGreaterThanOrEqual(3 * own);
  },
);
