import { describe, expect, it } from "@jest/globals";
import { afterObjection, isFinalTie } from "../../clients/web/src/features/chair/disagreement.js";
import { endorsingStep, rowsOf } from "../../clients/web/src/features/chair/endorsement.js";
import { inTurn } from "../../clients/web/src/features/chair/several-ballots.js";
import { usualTerms } from "../../clients/web/src/features/chair/usual-terms.js";
import { ballotsInOrder } from "../../clients/web/src/features/delegation/viewer.js";
import { sceneOf } from "../../clients/web/src/pages/hall/scenes/scene.js";
import { jointBallots } from "../../clients/web/src/parts/ballot/joint-ballots.js";

const at = (minute: number): string => new Date(minute * 60_000).toISOString();

/** A ballot that opens in one minute and, if a second one is given, is declared in that. */
function ballot(opened: number, declared?: number, more: object = {}): any {
  const state = declared === undefined ? "OPEN" : "DECLARED";
  const declaredAt = declared === undefined ? null : at(declared);
  return {
    id: `at ${opened}`,
    state,
    mode: "CONSENSUS",
    version: 1,
    amendment: null,
    openedAt: at(opened),
    declaredAt,
    ...more,
  };
}

/** An item with one text for each list of ballots. */
const itemWith = (...lists: any[][]): any => ({
  state: "UNDER_DISCUSSION",
  regionsThatMet: [],
  recommendations: lists.map((ballots, index) => ({ id: `text ${index}`, state: "UNDER_CONSIDERATION", ballots })),
});

describe("the ballots of one list", () => {
  const cancelled = { state: "CANCELLED" };
  it.each<[string, any[][], number[]]>([
    ["run at the same time, in the order of their texts", [[ballot(2)], [ballot(1)]], [2, 1]],
    ["stay after their results", [[ballot(1, 5)], [ballot(2, 6)]], [1, 2]],
    [
      "include one that was declared before the last opened",
      [[ballot(1, 9)], [ballot(2, 3)], [ballot(4, 9)]],
      [1, 2, 4],
    ],
    ["are not those that follow each other", [[ballot(1, 2)], [ballot(3)]], []],
    ["end with a later ballot", [[ballot(1, 5), ballot(7)], [ballot(2, 6)]], []],
    [
      "end with a later ballot that was cancelled",
      [[ballot(1, 5), ballot(7, undefined, cancelled)], [ballot(2, 6)]],
      [],
    ],
    ["leave out one that was cancelled", [[ballot(1)], [ballot(2, undefined, cancelled)], [ballot(3)]], [1, 3]],
    ["have only the newest of a text", [[ballot(1)], [ballot(2, 3), ballot(4)]], [1, 4]],
    ["are never secret", [[ballot(1)], [ballot(2, undefined, { mode: "SECRET" })]], []],
    ["are never on an amendment", [[ballot(1)], [ballot(2, undefined, { amendment: {} })]], []],
  ])("%s", (_, lists, opened) => {
    expect(jointBallots(itemWith(...lists)).map(({ id }) => id)).toEqual(opened.map((minute) => `at ${minute}`));
  });

  it("leave the hall two minutes after the last result", () => {
    const roundTable: any = { state: "OPEN", agendaItems: [itemWith([ballot(1, 10)], [ballot(2, 3)])] };
    expect([11, 13].map((minute) => sceneOf(roundTable, minute * 60_000).kind)).toEqual(["list", "text"]);
  });
});

it("returns to the cards when a second split has brought priorities", () => {
  const item = itemWith([ballot(2, 3)]);
  item.recommendations[0].state = "ENDORSED";
  const sceneAfterReportAt = (minute: number): string => {
    const returned = { ...item, regionsThatMet: [{}], priorityTable: { reports: [{ reportedAt: at(minute) }] } };
    return sceneOf({ state: "OPEN", agendaItems: [returned] } as any, 60 * 60_000).kind;
  };
  expect([1, 50].map(sceneAfterReportAt)).toEqual(["ballot", "cards"]);
});

it("takes the results off the phones when a second split has brought priorities", () => {
  const shownAfterReportAt = (minute: number): readonly string[] => {
    const item = {
      ...itemWith([ballot(2, 5)], [ballot(3, 6)]),
      priorityTable: { reports: [{ reportedAt: at(minute) }] },
    };
    return ballotsInOrder({ kind: "PLENARY", agendaItems: [item] } as any);
  };
  expect([1, 50].map(shownAfterReportAt)).toEqual([["at 2", "at 3"], []]);
});

const objected = ballot(1, 2, { decision: { outcome: "NO_CONSENSUS" } });
const text = (more: object = {}): any => ({
  state: "UNDER_CONSIDERATION",
  origins: [{}],
  ballots: [],
  amendments: [],
  waitingProposals: [],
  draftingGroups: [],
  sponsors: [],
  currentVersion: { number: 1, shiftedReferences: [], languages: [] },
  ...more,
});
const changed = text({ ballots: [objected], currentVersion: { number: 2, shiftedReferences: [], languages: [] } });
const untranslated = text({
  currentVersion: { number: 1, shiftedReferences: [], languages: [{ locale: "FR", conformity: "DRAFT" }] },
});

/** Returns the next step, with the places of the texts that it concerns. */
function stepFor(list: any[], intent: Record<string, number> = {}, hasLanguageGate = false): string | null {
  const texts = list.map((one, index) => ({ ...one, id: String(index) }));
  const item: any = { recommendations: texts };
  const ruleSet = {
    minimumSponsors: 0,
    quorum: { at: [] },
    bodies: [{ kind: "PLENARY", hasLanguageGate, majority: "SIMPLE", majorities: [], questions: [] }],
  };
  const roundTable: any = {
    kind: "PLENARY",
    agendaItems: [item],
    seats: [{ delegation: { mayVote: true } }],
    conference: { ruleSet },
  };
  const step = endorsingStep(rowsOf(roundTable, item, texts, []), intent);
  return step && [step.kind, ...("rows" in step ? step.rows : [step.row]).map(({ id }) => id)].join(" ");
}

describe("the step below the list", () => {
  const running = text({ ballots: [ballot(1)] });
  it("endorses what has come from the regions and is not decided", () => {
    const others = [{ origins: [] }, { state: "MERGED" }, { state: "ENDORSED" }].map(text);
    expect(stepFor([text(), ...others, text()])).toBe("open 0 4");
    expect(stepFor(others)).toBeNull();
  });

  it("settles open changes first", () => {
    expect(stepFor([text(), text({ amendments: [{ state: "PROPOSED" }] })])).toBe("settle 1");
    expect(stepFor([text(), text({ waitingProposals: [{}] })])).toBe("settle 1");
  });

  it("asks about a text that was taken out only after it has changed", () => {
    expect(stepFor([text({ ballots: [objected] }), text()])).toBe("open 1");
    expect(stepFor([text({ ballots: [objected] })])).toBe("change 0");
    expect(stepFor([changed])).toBe("open 0");
  });

  it("keeps a text out whose last vote had other terms, or that may have another round", () => {
    const after = (mode: string, name: string) =>
      text({ ballots: [ballot(1, undefined, { state: "CANCELLED", mode, majorityRule: { name } })] });
    expect(stepFor([after("SECRET", "SIMPLE"), after("RECORDED", "TWO_THIRDS"), after("RECORDED", "SIMPLE")])).toBe(
      "open 2",
    );
    const rejected = (allowsAnotherRound: boolean) =>
      text({ state: "NOT_ADOPTED", ballots: [ballot(1, 2, { allowsAnotherRound })] });
    expect(stepFor([rejected(false), rejected(true)])).toBe("alone 1");
  });

  it("does not wait for the changes of a text that a drafting group has", () => {
    const referred = text({ amendments: [{ state: "PROPOSED" }], draftingGroups: [{ returnedAt: null }] });
    expect([stepFor([referred, text()]), stepFor([referred])]).toEqual(["open 1", "wait 0"]);
  });

  it("waits for translations only behind a language gate", () => {
    expect(stepFor([untranslated, text()])).toBe("open 0 1");
    expect(stepFor([untranslated, text()], {}, true)).toBe("open 1");
    expect(stepFor([untranslated], {}, true)).toBe("wait 0");
  });

  it("opens the rest of an interrupted press, but not a text that has become ready since", () => {
    expect(stepFor([running, text(), text()], { 0: 0, 1: 0 })).toBe("open 1");
    expect(stepFor([running, text()])).toBe("end 0");
    expect(stepFor([running, text({ ballots: [ballot(2, undefined, { state: "CANCELLED" })] })], { 1: 0 })).toBe(
      "end 0",
    );
  });
});

it("asks for consensus again only on a text that has changed", () => {
  const rules: any = { mode: "CONSENSUS", modes: ["CONSENSUS", "RECORDED"], majorities: [] };
  const texts = [text({ ballots: [objected] }), changed];
  expect(texts.map(afterObjection)).toEqual(["UNCHANGED", "CHANGED"]);
  expect(texts.map((one) => usualTerms(one, null, rules).mode)).toEqual(["RECORDED", "CONSENSUS"]);
});

it("calls a tie final unless the rules allow another round", () => {
  const after = (against: number, allowsAnotherRound: boolean): boolean => {
    const decision = { outcome: "NOT_ADOPTED", tally: { for: 3, against } };
    return isFinalTie(text({ state: "NOT_ADOPTED", ballots: [ballot(1, 2, { decision, allowsAnotherRound })] }));
  };
  expect([after(3, false), after(3, true), after(4, false)]).toEqual([true, false, false]);
});

it("goes on after a refusal, and stops where a response is missing", async () => {
  const sent: string[] = [];
  const send = async (kind: string): Promise<any> => (sent.push(kind), { kind });
  expect(await inTurn(["refused", "done"], send)).toEqual({ kind: "refused" });
  expect(await inTurn(["refused", "unanswered", "done"], send)).toEqual({ kind: "unanswered" });
  expect(sent).toEqual(["refused", "done", "refused", "unanswered"]);
});
