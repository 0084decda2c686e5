import { describe, expect, it } from "@jest/globals";
import { hallPagesOf } from "../../clients/web/src/features/priority-table/hall-pages.js";
import { cardsOf, countTied } from "../../clients/web/src/features/report-back/cards.js";
import { layoutsOf } from "../../clients/web/src/features/report-back/fit-cards.js";
import {
  type Arrangement,
  type Choices,
  groupsOf,
  groupWith,
  joined,
  NO_CHOICES,
  parseChoices,
  takeOut,
  titleOfGroup,
  untick,
  withGroups,
} from "../../clients/web/src/features/report-back/joins.js";
import { likelyPairs, offersOf } from "../../clients/web/src/features/report-back/offers.js";
import { type RowChange, rowChanges } from "../../clients/web/src/features/report-back/row-changes.js";

/** The letter of a topic is its region, and its id is also its title. */
const TOPICS = new Map(
  "a1 a2 a3 b1 b2 b3 c1 c2 c3 d1 d2".split(" ").map((id) => [id, { regionId: id[0]!, title: id }]),
);
const serverWith = (...rows: Arrangement["rows"]): Arrangement => ({ topics: TOPICS, rows });
const ROW = { id: "row", title: "a1", topicIds: ["a1", "b1"] };

function join(server: Arrangement, choices: Choices, first: string, second: string): Choices {
  const groups = groupsOf(server, choices);
  const group = joined(server, groupWith(groups, first)!, groupWith(groups, second)!);
  return group ? withGroups(choices, group) : choices;
}

describe("the cards", () => {
  const topic = (id: string, rank: number, count: number) => ({ id, title: id, machineTitle: null, rank, count });
  const report = (id: string, topics: object[], isBySupport = false) => ({ region: { id }, topics, isBySupport });
  const cards = cardsOf({
    regionsThatMet: ["tied", "unranked", "unchosen", "silent"].map((id) => ({ id, name: id })),
    priorityTable: {
      reports: [
        report("unchosen", [topic("u", 1, 0)]),
        report("tied", [
          topic("a", 1, 3),
          topic("b", 2, 2),
          topic("c", 2, 2),
          topic("d", 2, 2),
          topic("e", 5, 1),
          topic("f", 6, 0),
        ]),
        report("unranked", [topic("i", 1, 0)], true),
      ],
    },
    recommendations: [
      { id: "merged", state: "MERGED", originRegions: [{ id: "unchosen" }] },
      { id: "withdrawn", state: "WITHDRAWN", originRegions: [{ id: "silent" }] },
      { id: "own", state: "PROPOSED", originRegions: [] },
      {
        id: "from a merge",
        state: "PROPOSED",
        isFromMerge: true,
        originRegions: [{ id: "unchosen" }, { id: "silent" }],
      },
    ],
  } as any);

  it("have the chosen or most supported topics and the texts of each region", () => {
    const ids = (all: readonly { id: string }[]): string => all.map(({ id }) => id).join();
    expect(cards.map((card) => [card.id, card.report !== undefined, ids(card.priorities), ids(card.texts)])).toEqual([
      ["tied", true, "a,b,c,d,e", ""],
      ["unranked", true, "i", ""],
      ["unchosen", false, "", "merged"],
      ["silent", false, "", ""],
    ]);
    expect(cards.map(countTied)).toEqual([1, 0, 0, 0]);
  });

  it("take as few pages of the hall as they can", () => {
    expect(layoutsOf(8).map(({ columns, rows }) => `${columns}x${rows}`)).toEqual(["4x2", "4x1", "3x1", "2x1", "1x1"]);
    expect(layoutsOf(50)[0]).toEqual({ columns: 5, rows: 2 });
  });
});

describe("joins", () => {
  it("create one row for three priorities, with the title of the first", () => {
    const server = serverWith();
    expect(rowChanges(server, join(server, join(server, NO_CHOICES, "b2", "a1"), "c3", "a1"))).toEqual([
      { kind: "create", input: { topicIds: ["c3", "b2", "a1"], titleFromId: "b2" } },
    ]);
  });

  it("add to a row that exists, and never take two priorities of a region", () => {
    const server = serverWith(ROW);
    expect(rowChanges(server, join(server, NO_CHOICES, "c1", "b1"))).toEqual([
      { kind: "place", input: { topicId: "c1", rowId: "row" } },
    ]);
    expect(join(server, NO_CHOICES, "a2", "b1")).toBe(NO_CHOICES);
  });

  it("leave alone what the secretariat has arranged, also a row with one topic", () => {
    expect(rowChanges(serverWith(ROW, { id: "own", title: "Theme", topicIds: ["c1"] }), NO_CHOICES)).toEqual([]);
  });

  it("do not keep the title of a priority that is taken out", () => {
    const server = serverWith({ ...ROW, topicIds: ["a1", "b1", "c1"] });
    const without = (id: string) => groupsOf(server, takeOut(server, NO_CHOICES, groupsOf(server, NO_CHOICES)[0]!, id));
    expect([without("a1")[0], without("c1")[0]]).toEqual([
      { topicIds: ["b1", "c1"], titleId: "b1" },
      { topicIds: ["a1", "b1"], titleId: "row" },
    ]);
  });

  it("forget topics and rows that have gone, and damaged storage", () => {
    const groups = [
      { topicIds: ["erased", "a1", "b1"], titleId: "erased" },
      { topicIds: ["c1", "old"], titleId: "deleted" },
    ];
    expect(rowChanges(serverWith(), { groups, unticked: [] })).toEqual([
      { kind: "create", input: { topicIds: ["a1", "b1"], titleFromId: "a1" } },
    ]);
    for (const text of ["", "null", "{}", '{"groups":[1],"unticked":[]}']) expect(parseChoices(text)).toBe(NO_CHOICES);
  });

  /** Does what the server does, and throws where it refuses. */
  function apply({ rows }: Arrangement, change: RowChange, newId: string): Arrangement {
    if (change.kind === "delete") return serverWith(...rows.filter(({ id }) => id !== change.input.rowId));
    const moved = change.kind === "create" ? change.input.topicIds : [change.input.topicId];
    const target = change.kind === "create" ? newId : change.input.rowId;
    const all =
      change.kind === "create" ? [...rows, { id: newId, title: change.input.titleFromId, topicIds: [] }] : rows;
    const next = all.map((row) => ({
      ...row,
      topicIds: [...row.topicIds.filter((id) => !moved.includes(id)), ...(row.id === target ? moved : [])],
    }));
    if (next.some(({ topicIds }) => new Set(topicIds.map((id) => id[0])).size < topicIds.length))
      throw new Error("ROW_HAS_REGION");
    return serverWith(...next);
  }

  it("bring the server to what the chair sees, from random presses and with a cut after every mutation", () => {
    let seed = 105;
    const pick = <Entry>(entries: readonly Entry[]): Entry =>
      entries[(seed = (seed * 48271) % 2147483647) % entries.length]!;
    const shapeOf = (title: string, topicIds: readonly string[]): string => `${title}: ${topicIds.toSorted().join()}`;
    let [server, sent] = [serverWith(ROW), 0];
    for (let round = 0; round < 300; round++) {
      let choices = NO_CHOICES;
      for (let press = 0; press < 5; press++) {
        const [first, second] = [pick([...TOPICS.keys()]), pick([...TOPICS.keys()])];
        const group = groupWith(groupsOf(server, choices), first)!;
        const how = group.topicIds.length > 1 ? pick(["join", "join", "untick", "out", "title"]) : "join";
        if (how === "join") choices = join(server, choices, first, second);
        else if (how === "untick") choices = untick(choices, group);
        else if (how === "out") choices = takeOut(server, choices, group, first);
        else choices = withGroups(choices, { ...group, titleId: first });
      }
      const seen = groupsOf(server, choices).filter(({ topicIds }) => topicIds.length > 1);
      const wanted = seen.map((group) => shapeOf(titleOfGroup(server, group), group.topicIds)).sort();
      for (let left = rowChanges(server, choices).length; left > 0 && rowChanges(server, choices).length > 0; left--)
        server = apply(server, rowChanges(server, choices)[0]!, `row${sent++}`);
      expect(rowChanges(server, choices)).toEqual([]);
      expect(server.rows.map(({ title, topicIds }) => shapeOf(title, topicIds)).sort()).toEqual(wanted);
    }
    expect(sent).toBeGreaterThan(500);
  });
});

describe("suggestions", () => {
  const lines = (...input: Parameters<typeof offersOf>): string[] =>
    offersOf(...input).map(
      ({ letter, kind, group, addedId }) => `${letter} ${kind} ${addedId ?? group.topicIds.join()}`,
    );

  it("are not ticked, stay within one priority of each region, and give a priority one letter", () => {
    const pairs = [
      ["a2", "a3"],
      ["b2", "c2"],
      ["c2", "d2"],
      ["b1", "c1"],
      ["a3", "b1"],
    ] as const;
    expect(lines(serverWith(ROW), NO_CHOICES, pairs)).toEqual([
      "A ticked a1,b1",
      "A suggested c1",
      "B suggested b2,c2",
    ]);
    expect(rowChanges(serverWith(ROW), NO_CHOICES)).toEqual([]);
  });

  it("keep their letters when a line is added before them", () => {
    const before = offersOf(serverWith(), NO_CHOICES, [["b2", "c2"]]);
    expect(lines(serverWith(ROW), NO_CHOICES, [["b2", "c2"]], before)).toEqual(["A suggested b2,c2", "B ticked a1,b1"]);
  });

  it("keep a join that was taken back, so that it can be ticked again", () => {
    const server = serverWith(ROW);
    const choices = untick(NO_CHOICES, groupsOf(server, NO_CHOICES)[0]!);
    expect(lines(server, choices, [["a1", "b1"]])).toEqual(["A unticked a1,b1"]);
    expect(rowChanges(server, choices)).toEqual([{ kind: "delete", input: { rowId: "row" } }]);
    expect(rowChanges(server, withGroups(choices, choices.unticked[0]!))).toEqual([]);
  });

  it("pair titles with common words, but not for the words of the question", () => {
    const titles = [
      "Providers take months to answer",
      "Cybercrime requests lack a legal basis",
      "Incomplete files",
      "Providers are slow to answer",
      "Nobody reads cybercrime requests at night",
      "Scam centres move across borders",
    ];
    const priorities = titles.map((title) => ({ id: title, title, ideas: [] }));
    expect(likelyPairs(priorities, "What stops you from acting on cybercrime requests?")).toEqual([
      [titles[0], titles[3]],
    ]);
  });
});

describe("the table in the hall", () => {
  const rowsOf = (count: number, letters: number, rank: number) =>
    Array.from({ length: count }, () => ({ title: "x".repeat(letters), cells: [{ rank }, null] }));
  const sizesOf = (rows: Parameters<typeof hallPagesOf>[0]): number[] => hallPagesOf(rows).map((page) => page.length);

  it("has six short rows or four long ones on a page", () => {
    expect([sizesOf(rowsOf(13, 30, 9)), sizesOf(rowsOf(9, 300, 9)), sizesOf([])]).toEqual([[6, 6, 1], [4, 4, 1], [0]]);
  });

  it("has at most four pages, with the joined rows and as many of each region", () => {
    const joinedRow = { title: "Joined", cells: [{ rank: 7 }, { rank: 8 }] };
    const first = rowsOf(3, 30, 1);
    expect(hallPagesOf([...rowsOf(40, 300, 4), joinedRow, ...first])).toEqual([[joinedRow, ...first]]);
    const ofEight = Array.from({ length: 24 }, (_, index) => ({
      title: String(Math.floor(index / 3)).repeat(300),
      cells: Array.from({ length: 8 }, (_, column) => (column === Math.floor(index / 3) ? { rank: 1 } : null)),
    }));
    const regions = hallPagesOf(ofEight).map((page) => page.map(({ title }) => title[0]).join(""));
    expect(regions).toEqual(["0011", "2233", "4455", "6677"]);
  });
});
