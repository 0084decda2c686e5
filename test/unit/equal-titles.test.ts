import { expect, it } from "@jest/globals";
import { findEqualRows } from "../../src/domain/breakout/priority-table/equal-titles.rules.js";
import type { ReportedTopic } from "../../src/domain/breakout/reports/priority-report.entity.js";
import type { PriorityRow } from "../../src/domain/breakout/priority-table/priority-table.types.js";

/** The row of one topic in a table of three regions. Its id is its title and its column. */
function row(title: string, column: number, titleTranslations = {}): PriorityRow {
  const cells = [0, 1, 2].map((index) => (index === column ? ({ title, titleTranslations } as ReportedTopic) : null));
  return { id: `${title} ${column}`, title, titleTranslations, themeId: null, isArranged: false, cells, total: 0 };
}

const arranged = (title: string, of: PriorityRow): PriorityRow => ({ ...of, id: title, title, isArranged: true });
const groupsOf = (...rows: PriorityRow[]): string[][] =>
  findEqualRows(rows).map(({ first, others }) => [first, ...others].map(({ id }) => id));

it("ignores capitals, spaces, a final stop and the encoding of accents", () => {
  expect(groupsOf(row("Sea ports", 0), row("SEA  ports.", 1), row("Seaports", 2))).toEqual([
    ["Sea ports 0", "SEA  ports. 1"],
  ]);
  expect(groupsOf(row("Sécurité", 0), row("Sécurité".normalize("NFD"), 1), row("Securite", 2))[0]).toHaveLength(2);
});

it("compares the titles in all their languages", () => {
  const rows = [row("Borders", 0), row("Frontières", 1, { en: "Borders" }), row("Frontières", 2)];
  expect(groupsOf(...rows)).toEqual([["Borders 0", "Frontières 1", "Frontières 2"]]);
});

it("never puts two topics of one region into a row", () => {
  expect(groupsOf(row("Ports", 0), row("ports", 0), row("Ports", 1), row("ports", 1))).toEqual([
    ["Ports 0", "Ports 1"],
    ["ports 0", "ports 1"],
  ]);
});

it("adds to an arranged row by its own title or that of its topics, wherever it stands", () => {
  expect(groupsOf(row("Ports", 1), row("Harbours", 2), arranged("Harbours", row("Ports", 0)))).toEqual([
    ["Harbours", "Ports 1", "Harbours 2"],
  ]);
});

it("leaves arranged rows apart", () => {
  expect(groupsOf(arranged("Ports", row("Ports", 0)), arranged("ports", row("Ports", 1)))).toEqual([]);
});
