import { beforeAll, beforeEach, describe, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { delegationsOf } from "../support/delegations.js";
import { eventsDuring } from "../support/events.js";
import { openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { withRoundTableLocked } from "../support/round-table-lock.js";
import { rulesWith } from "../support/rules.js";
import { useServer } from "../support/server.js";

const speaking = { seconds: 180, replySeconds: 60, repliesPerItem: 1, policy: "FIRST_COME", observersLast: true };
const COUNTRIES = ["zm", "ke", "ng", "gh"];
const INTERVENTION = "intervention { id state isPresent delegation { country { code } } }";

const server = useServer();
let conference: TestConference;
let roundTable: OpenRoundTable;
/** Each test takes up a new item, because a speakers' list belongs to an item. */
let freshItems: string[];
let itemId: string | undefined;
beforeAll(async () => {
  const rules = rulesWith({ code: "ABSENT", speaking });
  conference = await buildConference(server, {
    africanDelegations: 4,
    furtherDelegates: ["ALTERNATE"],
    furtherItems: 12,
    rules,
  });
  roundTable = await openRoundTable(conference);
  const { data } = await roundTable.chair.run("Room", { roundTableId: roundTable.id });
  freshItems = data.roundTable.agendaItems.slice(1).map((item: any) => item.id);
});
beforeEach(async () => {
  if (itemId) await roundTable.chair.mutate("closeAgendaItem", { agendaItemId: itemId });
  itemId = freshItems.shift()!;
  await roundTable.chair.execute("TakeUpAgendaItem", { agendaItemId: itemId });
  await roundTable.chair.mutate("openSpeakersList", { agendaItemId: itemId });
  for (const country of COUNTRIES) await checkIn(country);
});

const head = (country: string): Client => roundTable.heads.get(`head-${country}`)!;
const checkIn = (country: string) => head(country).mutate("checkIn", { roundTableId: roundTable.id });
const checkOut = (country: string) => head(country).mutate("checkOut", { roundTableId: roundTable.id });
const call = (more: object = {}) =>
  roundTable.chair.mutate("callSpeaker", { agendaItemId: itemId, ...more }, INTERVENTION);
const change = (mutation: string, interventionId: string) =>
  roundTable.chair.mutate(mutation, { interventionId }, INTERVENTION);
const nameOf = (answer: any): string => answer.intervention?.delegation.country.code ?? answer.code;

/** Requests the floor for these delegations, in this order. Returns the ids of the interventions by country. */
async function requestFloor(...countries: string[]): Promise<Map<string, string>> {
  const ids = new Map<string, string>();
  for (const country of countries) {
    const answer = await head(country).mutate(
      "requestFloor",
      { agendaItemId: itemId, kind: "STATEMENT" },
      INTERVENTION,
    );
    ids.set(country, answer.intervention.id);
  }
  return ids;
}

/** Calls the next speaker and ends its turn. Returns its country, or the code of the error. */
async function hearNext(): Promise<string> {
  const answer = await call();
  if (answer.intervention) {
    await change("startSpeaking", answer.intervention.id);
    await change("endSpeech", answer.intervention.id);
  }
  return nameOf(answer);
}

/** Returns the speakers' list as an observer sees it, such as "1 KE absent". */
async function readQueue(): Promise<string[]> {
  const query = `query Q($id: ID!) { roundTable(id: $id) { agendaItems { id speakersList { queue { position isPresent delegation { country { code } } } } } } }`;
  const { data } = await (await conference.as("observer-africa")).send(query, { id: roundTable.id });
  const { speakersList } = data.roundTable.agendaItems.find((item: any) => item.id === itemId);
  return speakersList.queue.map(
    (one: any) => `${one.position} ${one.delegation.country.code}${one.isPresent ? "" : " absent"}`,
  );
}

describe("an absent delegation on the speakers' list", () => {
  it("keeps its place, is passed over, and is next when it returns after its place has passed", async () => {
    await requestFloor("zm", "ke", "ng", "gh");
    await checkOut("ke");
    expect(await readQueue()).toEqual(["1 ZM", "2 KE absent", "3 NG", "4 GH"]);
    expect([await hearNext(), await hearNext()]).toEqual(["ZM", "NG"]);
    expect(await readQueue()).toEqual(["1 KE absent", "2 GH"]);
    await checkIn("ke");
    expect([await hearNext(), await hearNext()]).toEqual(["KE", "GH"]);
  });

  it("is called at its place if it returns before", async () => {
    await requestFloor("zm", "ke", "ng");
    await checkOut("ng");
    expect(await hearNext()).toBe("ZM");
    await checkIn("ng");
    expect([await hearNext(), await hearNext()]).toEqual(["KE", "NG"]);
  });

  it("is one of which no delegate is checked in, also if the chair has recorded this in an attendance call", async () => {
    await requestFloor("zm", "ke", "ng");
    const [alternate, ids] = await Promise.all([
      conference.as("alternate-zm"),
      delegationsOf(roundTable.chair, conference),
    ]);
    await alternate.mutate("checkIn", { roundTableId: roundTable.id });
    await checkOut("zm");
    const entries = [{ delegationId: ids.get("ke")!.id, isPresent: false }];
    await roundTable.chair.mutate("callAttendance", { roundTableId: roundTable.id, entries });
    expect(await readQueue()).toEqual(["1 ZM", "2 KE absent", "3 NG"]);
    expect([await hearNext(), await hearNext()]).toEqual(["ZM", "NG"]);
    await alternate.mutate("checkOut", { roundTableId: roundTable.id });
  });

  it("does not delay replies to the statements of others", async () => {
    await requestFloor("zm");
    await hearNext();
    await requestFloor("ke");
    await head("gh").mutate("requestFloor", { agendaItemId: itemId, kind: "RIGHT_OF_REPLY" });
    await checkOut("ke");
    expect(await hearNext()).toBe("GH");
    await checkIn("ke");
    expect(await hearNext()).toBe("KE");
  });

  it("is reported to subscribers when it leaves and when it returns", async () => {
    await requestFloor("ng");
    const fields = "isPresent seat { isPresent delegation { country { code } } }";
    const selection = `... on DelegateCheckedOutEvent { ${fields} } ... on DelegateCheckedInEvent { ${fields} }`;
    const leave = await eventsDuring(roundTable, () => checkOut("ng"), selection, head("ke"));
    const comeBack = await eventsDuring(roundTable, () => checkIn("ng"), selection, head("ke"));
    const seat = (isPresent: boolean) => ({ isPresent, delegation: { country: { code: "NG" } } });
    expect([...leave, ...comeBack]).toEqual([
      { __typename: "DelegateCheckedOutEvent", isPresent: false, seat: seat(false) },
      { __typename: "DelegateCheckedInEvent", isPresent: true, seat: seat(true) },
    ]);
  });
});

describe("the chair", () => {
  it("gets a clear error if all delegations on the list are absent, and can call one of them that is in the meeting room", async () => {
    const ids = await requestFloor("zm", "ke");
    for (const country of ["zm", "ke"]) await checkOut(country);
    const mutation = `mutation C($input: CallSpeakerInput!) { callSpeaker(input: $input) { ... on InvalidState { state message } } }`;
    const { data } = await roundTable.chair.send(mutation, { input: { agendaItemId: itemId } });
    expect(data.callSpeaker).toEqual({
      state: "ALL_ABSENT",
      message: expect.stringContaining("All delegations on the speakers' list are absent (2)."),
    });
    expect(await call({ interventionId: ids.get("ke") })).toMatchObject({
      intervention: { state: "CALLED", isPresent: false },
    });
    expect(await change("startSpeaking", ids.get("ke")!)).toMatchObject({ intervention: { state: "SPEAKING" } });
    expect(await change("endSpeech", ids.get("ke")!)).toMatchObject({ intervention: { state: "DONE" } });
  });

  it("skips a delegation that left after it was called, which then keeps its place", async () => {
    const ids = await requestFloor("zm", "ke");
    const zambia = ids.get("zm")!;
    await call();
    await checkOut("zm");
    expect(await call()).toMatchObject({ code: "FLOOR_TAKEN" });
    const skip = async () => {
      for (const _ of [1, 2])
        expect(await change("skipSpeaker", zambia)).toMatchObject({ intervention: { state: "QUEUED" } });
    };
    expect(await eventsDuring(roundTable, skip, "... on SpeakerSkippedEvent { intervention { state } }")).toEqual([
      { __typename: "SpeakerSkippedEvent", intervention: { state: "QUEUED" } },
    ]);
    expect(await hearNext()).toBe("KE");
    await checkIn("zm");
    expect(await hearNext()).toBe("ZM");
  });

  it("ends the turn of a speaker who leaves; leaving does not end it", async () => {
    const ids = await requestFloor("zm", "ke");
    await call();
    await change("startSpeaking", ids.get("zm")!);
    await checkOut("zm");
    expect(await call()).toMatchObject({ code: "FLOOR_TAKEN" });
    expect(await change("endSpeech", ids.get("zm")!)).toMatchObject({
      intervention: { state: "DONE", isPresent: false },
    });
    expect(await hearNext()).toBe("KE");
  });

  it("gets the same speaker again when the request is repeated, even if an earlier one has returned", async () => {
    await requestFloor("zm", "ke", "ng");
    await checkOut("zm");
    const idempotencyKey = `next-${itemId}`;
    const first = await call({ idempotencyKey });
    await change("startSpeaking", first.intervention.id);
    await change("endSpeech", first.intervention.id);
    await checkIn("zm");
    expect([nameOf(first), nameOf(await call({ idempotencyKey }))]).toEqual(["KE", "KE"]);
    expect(await readQueue()).toEqual(["1 ZM", "2 NG"]);
  });

  it.each([
    ["first", "ZM"],
    ["second", "KE"],
  ])("calls by the presence at that moment: a check-in that arrives %s", async (place, expected) => {
    await requestFloor("zm", "ke");
    await checkOut("zm");
    const answers: Promise<any>[] = [];
    await withRoundTableLocked(server, roundTable.id, async (mutationWaits) => {
      const steps = [() => checkIn("zm"), () => call()];
      if (place === "second") steps.reverse();
      for (const [index, step] of steps.entries()) {
        answers.push(step());
        await mutationWaits(index + 1);
      }
    });
    const results = await Promise.all(answers);
    expect(nameOf(results.find((one) => one.__typename === "CallSpeakerSuccess"))).toBe(expected);
  });
});
