import { describe, expect, it } from "@jest/globals";
import { findTasks, groupTasks, type Sitting } from "../../clients/web/src/pages/secretariat/overview/tasks.js";

const now = Date.parse("2026-04-10T09:40:00Z");
/** A sitting that should have begun ten minutes ago and is ready to. */
const ready: Sitting = {
  id: "1",
  name: "Africa",
  state: "SCHEDULED",
  startsAt: "2026-04-10T09:30:00Z",
  hasChair: true,
  hasAgenda: true,
  quorum: { isMet: true, baseCount: 49, requiredCount: 25, presentCount: 30 },
  untranslated: [],
};
const short = { ...ready.quorum, isMet: false, presentCount: 20 };
const text = { id: "text", title: "One calendar", missing: ["AR"] } as const;
const members = { count: 49, lackingCount: 0 };
const tomorrow = { id: "2", name: "Plenary", startsAt: "2026-04-11T09:30:00Z" };

describe("the tasks of the secretariat", () => {
  const kindsOf = (sittings: readonly Sitting[], more: object = {}): string[] =>
    findTasks({ conference: "IN_SESSION", sittings, pendingIds: [], members, delegates: members, now, ...more }).map(
      (task) => ("sitting" in task ? `${task.kind} ${task.sitting.name}` : task.kind),
    );

  it.each<[string, Partial<Sitting>, string[]]>([
    ["nothing for a sitting that is ready", {}, []],
    ["a quorum when the sitting should begin", { quorum: short }, ["REACH_QUORUM Africa"]],
    ["a quorum for a sitting that has lost it", { state: "OPEN", quorum: short }, ["REACH_QUORUM Africa"]],
    ["a chair before the quorum", { hasChair: false, quorum: short }, ["FIND_CHAIR Africa"]],
    [
      "an agenda, also before the planned time",
      { startsAt: tomorrow.startsAt, hasAgenda: false },
      ["WRITE_AGENDA Africa"],
    ],
    ["nothing before the planned time", { startsAt: tomorrow.startsAt, quorum: short }, []],
    ["nothing without a planned time", { startsAt: null, quorum: short }, []],
    ["nothing while the sitting is suspended", { state: "SUSPENDED", quorum: short }, []],
    ["nothing after the sitting", { state: "CLOSED", quorum: short, untranslated: [text] }, []],
  ])("are %s", (_, sitting, expected) => {
    expect(kindsOf([{ ...ready, ...sitting }])).toEqual(expected);
  });

  it("begin with what stops a sitting, then follow the time of the sittings", () => {
    const sittings = [
      { ...ready, ...tomorrow, quorum: short, untranslated: [text] },
      { ...ready, quorum: short, untranslated: [text] },
    ];
    expect(kindsOf(sittings, { conference: "PLANNED", pendingIds: ["pl"] })).toEqual([
      "OPEN_CONFERENCE",
      "REACH_QUORUM Africa",
      "TRANSLATE Africa",
      "TRANSLATE Plenary",
      "EXAMINE_CREDENTIALS",
    ]);
    expect(kindsOf(sittings, { conference: "CLOSED", pendingIds: ["pl"] })).toEqual([]);
  });

  it("include the delegates only if there are none at all", () => {
    const some = { members: { count: 12, lackingCount: 1 } };
    expect(kindsOf([], { ...some, conference: "PLANNED" })).toEqual(["OPEN_CONFERENCE"]);
    const none = { members: { count: 12, lackingCount: 12 } };
    expect(kindsOf([], { ...none, conference: "PLANNED" })).toEqual(["ENROL_DELEGATES", "OPEN_CONFERENCE"]);
  });

  it("include access for the delegates only if nobody has it", () => {
    const some = { delegates: { count: 30, lackingCount: 2 } };
    expect(kindsOf([], { ...some, conference: "PLANNED" })).toEqual(["OPEN_CONFERENCE"]);
    expect(kindsOf([], { delegates: { count: 30, lackingCount: 30 } })).toEqual(["GIVE_ACCESS"]);
  });

  it("include no agenda for a region that has no time of its own and will meet in a split", () => {
    const empty = { ...ready, hasAgenda: false };
    expect(kindsOf([{ ...empty, startsAt: null }], { regionalIds: ["1"] })).toEqual([]);
    expect(kindsOf([empty], { regionalIds: ["1"] })).toEqual(["WRITE_AGENDA Africa"]);
  });

  it("are grouped by their kind, in the order of the most urgent of each", () => {
    const sittings = [
      { ...ready, quorum: short },
      { ...ready, id: "2", hasChair: false },
      { ...ready, id: "3", quorum: short },
    ];
    const groups = groupTasks(
      findTasks({ conference: "IN_SESSION", sittings, pendingIds: ["pl"], members, delegates: members, now }),
    );
    expect(groups.map((group) => group.map(({ kind }) => kind))).toEqual([
      ["REACH_QUORUM", "REACH_QUORUM"],
      ["FIND_CHAIR"],
      ["EXAMINE_CREDENTIALS"],
    ]);
  });
});
