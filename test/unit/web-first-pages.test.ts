import { beforeAll, describe, expect, it } from "@jest/globals";
import { ConferenceTimes } from "../../clients/web/src/messages/formats.js";
import { setLanguage } from "../../clients/web/src/messages/messages.js";
import { findTask } from "../../clients/web/src/pages/lobby/find-task.js";
import { preparationSteps } from "../../clients/web/src/pages/secretariat/overview/preparation-steps.js";
import { phaseOfConference } from "../../clients/web/src/parts/round-table/conference-phase.js";
import { findNextSitting } from "../../clients/web/src/parts/time/next-sitting.js";

const times = new ConferenceTimes({ timeZone: "Europe/Paris", city: "Lyon" });

describe("the phase of a conference from 9 to 11 April", () => {
  const table = (words: string): any => {
    const [kind, state, splits] = words.split(" ");
    return { kind, state, meetsOnlyInSplits: Boolean(splits) };
  };
  it.each([
    ["before", "PLANNED", "04-08", ["PLENARY SCHEDULED", "PANEL CANCELLED"]],
    ["before", "IN_SESSION", "04-08", ["PLENARY SCHEDULED"]],
    ["during", "PLANNED", "04-09", ["PLENARY SCHEDULED"]],
    ["during", "IN_SESSION", "01-08", ["PLENARY OPEN"]],
    ["during", "IN_SESSION", "12-01", ["PLENARY SCHEDULED", "REGIONAL CLOSED"]],
    ["during", "IN_SESSION", "04-11", ["PLENARY CLOSED", "PANEL SCHEDULED"]],
    ["during", "IN_SESSION", "04-12", ["PLENARY CLOSED", "PANEL SUSPENDED"]],
    ["during", "IN_SESSION", "04-10", ["REGIONAL CLOSED"]],
    ["after", "IN_SESSION", "04-12", ["PLENARY CLOSED", "PANEL SCHEDULED"]],
    ["after", "IN_SESSION", "04-10", ["PLENARY CLOSED", "REGIONAL SUSPENDED splits"]],
    ["after", "IN_SESSION", "04-11", ["PLENARY CLOSED", "REGIONAL SCHEDULED"]],
    ["after", "IN_SESSION", "01-08", ["PLENARY CLOSED", "PANEL SCHEDULED"]],
    ["after", "CLOSED", "01-08", ["PLENARY SCHEDULED"]],
  ])("is %s while it is %s on %s with %j", (phase, state: any, day, tables) => {
    const conference = { state, startsOn: "2027-04-09", endsOn: "2027-04-11", roundTables: tables.map(table) };
    expect(phaseOfConference(conference, `2027-${day}`)).toBe(phase);
  });
});

it("the next sitting is none of a closed round table", () => {
  const sitting = { endsAt: null, isCancelled: false, isMine: true };
  const closed = { ...sitting, startsAt: "2027-04-10T09:00Z", roundTable: { id: "1", state: "CLOSED" } };
  const dinner = { ...sitting, startsAt: "2027-04-10T19:00Z", roundTable: null };
  expect(findNextSitting([closed, dinner], Date.parse("2027-04-09"))).toBe(dinner);
});

describe("the task of a delegation", () => {
  const open = { state: "OPEN", closesAt: "2027-03-15T23:00:00Z", questions: [1, 2], myAnswer: null };
  const edition = (number: number, ...myActions: object[]) => ({ number, conclusions: [{ myActions }] });
  const taskOf = (facts: object): any => {
    const none = { number: 15, isMember: true, mayReportProgress: true, consultations: [], followUp: [] };
    return findTask({ ...none, ...facts }, Date.parse("2027-01-08T12:00Z"), (at) => times.date(at));
  };

  it("is an open consultation, due on the day before the midnight at which it closes", () => {
    expect(taskOf({ consultations: [open] })).toMatchObject({ kind: "ANSWER", dueOn: "2027-03-15", questionCount: 2 });
  });

  it("is none for an observer, after the deadline and once all is submitted", () => {
    const myAnswer = { lastSubmittedAt: "2027-01-07T12:00Z", hasUnsubmittedChanges: false };
    expect(taskOf({ consultations: [open], isMember: false })).toBeNull();
    expect(taskOf({ consultations: [{ ...open, closesAt: "2027-01-08T11:00Z" }] })).toBeNull();
    expect(taskOf({ consultations: [{ ...open, myAnswer }] })).toBeNull();
    const changed = { ...open, myAnswer: { ...myAnswer, hasUnsubmittedChanges: true } };
    expect(taskOf({ consultations: [changed] })).toMatchObject({ kind: "ANSWER", isBegun: true });
  });

  it.each([
    ["2027-02-01", "PLANNED", "REPORT"],
    ["2027-02-01", "DONE", "ANSWER"],
    ["2027-04-01", "IN_PROGRESS", "ANSWER"],
    ["2026-02-01", "PLANNED", "ANSWER"],
    [null, "PLANNED", "ANSWER"],
  ])("has the nearest deadline that can be met, beside an action due on %s that is %s", (dueOn, status, kind) => {
    expect(taskOf({ consultations: [open], followUp: [edition(14, { dueOn, status })] }).kind).toBe(kind);
  });

  it("is a request to meet that waits for the delegation", () => {
    const bilateralRequests = [true, false].flatMap((isOwn) =>
      ["PENDING", "ACCEPTED"].map((state) => ({ isOwn, state })),
    );
    expect(taskOf({ bilateralRequests })).toMatchObject({ kind: "MEET", count: 1 });
  });

  it("is to plan an action for this conference, only for those who may", () => {
    expect(taskOf({ followUp: [edition(15)] }).kind).toBe("PLAN");
    expect(taskOf({ followUp: [edition(15)], mayReportProgress: false })).toBeNull();
    expect(taskOf({ followUp: [edition(14)] })).toBeNull();
    expect(taskOf({ followUp: [edition(15, { dueOn: null, status: "DONE" })] })).toBeNull();
  });
});

describe("the checklist before a conference", () => {
  beforeAll(async () => {
    Object.defineProperty(globalThis, "document", { value: { documentElement: {} }, configurable: true });
    await setLanguage("en");
  });
  const plenary = { id: "p", kind: "PLENARY", title: "Plenary", hasAgenda: true, hasSpeaker: false };
  const region = { id: "r", kind: "REGIONAL", title: "Africa", hasAgenda: false, hasSpeaker: false };
  const panel = { id: "x", kind: "PANEL", title: "Biometrics", hasAgenda: true, hasSpeaker: true };
  const sitting = (id: string, startsAt: string | null) => ({ startsAt, roundTable: { id } });
  const consultation = (state: string) => ({ state, closesAt: "2027-03-15T17:00Z", questions: [1, 2] });
  const ready = {
    conferenceId: "c",
    members: { count: 145, lackingCount: 0 },
    delegateCount: 315,
    withoutCodeCount: 0,
    regionCount: 5,
    roundTables: [plenary, region, panel],
    sittings: [sitting("p", "2027-04-09T07:00Z"), sitting("x", "2027-04-09T22:30Z")],
    consultations: [consultation("PUBLISHED")],
    recipients: { DELIVERED: 300, WAITING: 11, NO_ADDRESS: 4 },
  };
  const stepsOf = (facts: object) => preparationSteps({ ...ready, ...facts } as any, times);

  it("is done when all is prepared, although some people have no address", () => {
    expect(stepsOf({}).map(({ state, words }) => `${state}: ${words}`)).toEqual([
      "done: 145 countries, 315 people",
      "done: 5 regions · 2 sittings on 2 days",
      "done: Every panel has a speaker",
      "done: The results are published",
      "done: 311 sent · 4 people have no e-mail address",
      "done: Every delegate has an access code",
    ]);
  });

  it.each<[object, string, string]>([
    [{ members: { count: 0, lackingCount: 0 } }, "No countries yet", "set-up"],
    [{ members: { count: 145, lackingCount: 3 } }, "3 members have no delegates yet", "list"],
    [{ roundTables: [] }, "No round table yet", "set-up"],
    [{ roundTables: [{ ...plenary, hasAgenda: false }] }, "Plenary has no agenda", "/table/p/agenda?overview"],
    [{ roundTables: [region] }, "Africa has no time yet", "programme"],
    [{ sittings: [ready.sittings[0], sitting("x", null)] }, "Biometrics has no time yet", "programme"],
    [{ roundTables: [plenary, { ...panel, hasAgenda: false, hasSpeaker: false }] }, "“Biometrics”", "speakers"],
    [{ consultations: [] }, "Ask the delegations", "consultation"],
    [{ consultations: [consultation("PREPARED")] }, "A draft with 2 questions", "consultation"],
    [{ consultations: [consultation("CLOSED"), consultation("OPEN")] }, "not published yet", "consultation"],
    [{ recipients: { NOT_INVITED: 315 } }, "None sent", "mail"],
    [{ recipients: { DELIVERED: 314, FAILED: 1 } }, "1 not delivered", "mail"],
    [{ withoutCodeCount: 315 }, "None printed", "badges?missing"],
    [{ withoutCodeCount: 2 }, "2 delegates have none yet", "badges?missing"],
  ])("has one open step for %j", (facts, words, path) => {
    const open = stepsOf(facts).filter(({ state }) => state === "open");
    expect(open).toHaveLength(1);
    expect(open[0]!.words).toContain(words);
    expect(open[0]!.link!.href.endsWith(path)).toBe(true);
  });

  it("asks for no speakers without a panel, and for no invitations without a mail server", () => {
    const steps = stepsOf({ roundTables: [plenary], recipients: null });
    expect(steps.map(({ name }) => name)).not.toContain("speakers");
    expect(steps.find(({ name }) => name === "invitations")).toMatchObject({ state: "waiting", link: null });
  });
});
