import { describe, expect, it } from "@jest/globals";
import { nextStep, type Situation } from "../../clients/web/src/features/chair/next-step.js";
import { mustMove, showsWay } from "../../clients/web/src/features/moving/destination.js";
import { planOf, regionsInput } from "../../clients/web/src/pages/facilitator/regions/plan.js";
import { scheduleOf } from "../../clients/web/src/pages/facilitator/regions/schedule.js";

describe("a page", () => {
  const place = (id: string, kind: string, state: string): any => ({ id, kind, state });
  const [plenary, paused] = [place("plenary", "PLENARY", "OPEN"), place("plenary", "PLENARY", "SUSPENDED")];
  const [africa, leftAfrica] = [place("africa", "REGIONAL", "OPEN"), place("africa", "REGIONAL", "SUSPENDED")];
  const [europe, panel] = [place("europe", "REGIONAL", "OPEN"), place("panel", "PANEL", "OPEN")];

  it.each([
    ["goes to the region at a split", paused, africa, "plenary", true],
    ["takes a latecomer there", paused, africa, null, true],
    ["stays in the plenary if the user has gone back by hand", paused, africa, "africa", false],
    ["stays at a panel, where a ballot may be open", panel, africa, "plenary", false],
    ["follows a country that is moved", africa, europe, "africa", true],
    ["stays in another region to which a link has led", europe, africa, null, false],
    ["goes back at the return", leftAfrica, plenary, "africa", true],
    ["stays in a region that has a sitting of its own by now", africa, plenary, "africa", false],
    ["stays in a region of a conference that never splits", leftAfrica, plenary, null, false],
  ])("%s", (_, here, own, knownId, moves) => {
    expect(mustMove({ here, own, knownId, isShutOut: false })).toBe(moves);
  });

  it("shows the way when it stays, but not in the usual course of a conference", () => {
    expect([showsWay(panel, africa, false), showsWay(panel, plenary, true)]).toEqual([true, true]);
    expect([showsWay(panel, plenary, false), showsWay(africa, plenary, false)]).toEqual([false, false]);
  });
});

describe("the filled button", () => {
  const region: Situation = {
    sitting: "OPEN",
    split: "REGION",
    mayTakeChair: true,
    ballot: null,
    isCalling: false,
    question: null,
    mayForward: true,
    stage: "vote",
    hasCurrentItem: true,
    hasNextItem: true,
  };
  const ranking = { isOpen: false, isReported: false, canBeReported: true };
  const back = { split: undefined, mayTakeChair: false, showsPriorities: true, question: "TEXT", isTextWaiting: true };

  it.each([
    ["brings the regions back", { split: "PLENARY", sitting: "SUSPENDED" }, "bringBack"],
    ["leaves chair, text and agenda of a region to the return", {}, "awaitReturn"],
    ["keeps a region on the item of the split", { otherItem: "PENDING" }, "backToItem"],
    ["leads back to that item", { otherItem: "PENDING", isOtherItemSplit: true }, "goToItem"],
    ["leaves its priorities too", { stage: "priorities", breakout: { isOpen: true, ranking } }, "writeText"],
    [
      "leads out of a region after the return",
      { split: undefined, sitting: "SUSPENDED", isBetweenSplits: true },
      "toPlenary",
    ],
    [
      "goes from the priorities to the texts of the regions",
      { ...back, endorsement: "WAITING", showsList: true },
      "endorse",
    ],
  ])("%s", (_, situation, step) => {
    expect(nextStep({ ...region, ...situation } as Situation)).toBe(step);
  });
});

describe("the plan of a split", () => {
  const country = (code: string, regionId?: string) => ({
    id: code,
    kind: "MEMBER",
    organisation: null,
    withdrawnAt: null,
    country: { code, name: code },
    region: regionId ? { id: regionId } : null,
    delegates: [{ withdrawnAt: null, participation: { id: `head ${code}`, displayName: code } }],
  });
  const suggested: any = ["AFRICA KE", "EUROPE FR"].map((words) => {
    const [code, ...countryCodes] = words.split(" ");
    return { code, countryCodes, names: [{ locale: "EN", name: code }] };
  });

  it("creates the suggested regions, also empty ones, and new ones that have a country", () => {
    const conference: any = { regions: [], delegations: [country("KE"), country("FR"), country("GL")] };
    const plan = planOf(conference, suggested, { moves: { FR: "new North" }, newNames: ["North", "South"] }, "EN");
    expect(regionsInput(plan)!.map(({ name, delegationIds }) => [name, ...delegationIds].join(" "))).toEqual([
      "AFRICA KE",
      "EUROPE",
      "North FR",
    ]);
    expect([plan.meeting.length, plan.staying.map(({ id }) => id), plan.moved]).toEqual([2, ["GL"], []]);
  });

  it("moves countries between existing regions, and forgets choices from before they existed", () => {
    const regions = ["a", "b"].map((id) => ({ id, name: id, roundTable: null }));
    const conference: any = { regions, delegations: [country("KE", "a"), country("ZM", "a"), country("FR", "b")] };
    const plan = planOf(conference, suggested, { moves: { KE: "EUROPE", ZM: null, FR: "a" }, newNames: [] }, "EN");
    expect([regionsInput(plan), plan.moved]).toEqual([null, [{ delegationId: "FR", regionId: "a" }]]);
    expect(plan.regions.map(({ memberCount }) => memberCount)).toEqual([3, 0]);
  });

  it("seats an observer, or lets it move, only where the round table has no items of its own", () => {
    const regions = [true, false].map((meetsOnlyInSplits, index) => ({
      id: "ab"[index],
      roundTable: { meetsOnlyInSplits, agendaItems: [{}], seats: [] },
    }));
    const delegations = [country("KE", "a"), country("FR", "b")].map((one) => ({ ...one, kind: "OBSERVER" }));
    const conference: any = { regions, delegations };
    const plan = (moves = {}) => planOf(conference, suggested, { moves, newNames: [] }, "EN");
    expect(plan().regions.map(({ unseated }) => unseated.length)).toEqual([0, 1]);
    expect(plan({ KE: "b", FR: "a" }).moved).toEqual([{ delegationId: "FR", regionId: "a" }]);
  });

  it("forgets a chosen lead whose country has moved, and keeps the lead that a region has", () => {
    const appointments = [{ role: "VICE_CHAIR", participation: { id: "head FR" } }];
    const regions = [
      { id: "a", name: "a", roundTable: null },
      { id: "b", name: "b", roundTable: { appointments, agendaItems: [] } },
    ];
    const conference: any = { regions, delegations: [country("KE", "a"), country("FR", "b"), country("DE", "b")] };
    const leadsAfter = (moves: Record<string, string>) =>
      planOf(conference, suggested, { moves, newNames: [], leads: { a: "head KE", b: "head DE" } }, "EN").regions.map(
        ({ lead, newLead }) => `${lead?.name} ${newLead?.name}`,
      );
    expect(leadsAfter({})).toEqual(["undefined KE", "FR undefined"]);
    expect(leadsAfter({ KE: "b" })).toEqual(["undefined undefined", "FR undefined"]);
  });

  it.each([
    [{}, { plan: { ideaMinutes: 15, priorityMinutes: 5, textMinutes: 20 }, minutes: 45, remaining: 5 }],
    [
      { text: null, total: "20" },
      { plan: { textMinutes: null }, remaining: 0 },
    ],
    [
      { ideas: "60", total: "" },
      { fault: null, minutes: null, remaining: null },
    ],
    [{ ideas: "0" }, { fault: "step", step: "ideas" }],
    [{ priorities: "" }, { fault: "step", step: "priorities" }],
    [{ priorities: "1.5" }, { fault: "step", step: "priorities" }],
    [
      { text: "61", total: "100" },
      { fault: "step", step: "text" },
    ],
    [{ total: "1441" }, { fault: "total" }],
    [{ total: "39" }, { fault: "tooLong", sum: 40 }],
  ])("reads the minutes %j", (typed, expected) => {
    expect(scheduleOf({ total: "45", ideas: "15", priorities: "5", text: "20", ...typed })).toMatchObject(expected);
  });
});
