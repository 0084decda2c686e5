import { randomUUID } from "node:crypto";
import { beforeAll, describe, expect, it } from "@jest/globals";
import { asRead } from "../support/as-read.js";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { eventually } from "../support/eventually.js";
import { asViceChair, openBallot, type OpenRoundTable, openRoundTable } from "../support/open-round-table.js";
import { openPoll, openPresentation } from "../support/presentation.js";
import { Repeater } from "../support/repeater.js";
import { useServer } from "../support/server.js";
import { validInput, type Values } from "../support/valid-input.js";

const server = useServer({}, { deleteUsedKeys: 200 });

it("each step of a sitting succeeds twice at once, and again after the close without changing anything", async () => {
  const conference = await buildConference(server, { africanDelegations: 2 });
  const roundTableId = conference.roundTableIds.get("africa")!;
  const [chair, head, other] = (await Promise.all(
    ["facilitator-africa", ...conference.africanHeads].map((ref) => conference.as(ref)),
  )) as [Client, Client, Client];
  const [item] = (await chair.run("Room", { roundTableId })).data.roundTable.agendaItems;
  const ids: Values = { roundTableId, agendaItemId: item.id };
  const repeater = new Repeater();
  /** Sends the example input of each mutation. Later examples get the id of `creates`. */
  const send = async (by: Client, names: string, creates?: string, changes: object = {}): Promise<void> => {
    for (const name of names.split(" ")) {
      const input = { ...validInput(name, ids), ...changes };
      const result = await asRead(input, (sent) => repeater.mutate(by, name, sent, creates && `${creates} { id }`));
      expect([name, result.message]).toEqual([name, undefined]);
      if (creates) ids[`${creates}Id`] = result[creates].id;
    }
  };

  await send(chair, "openRoundTable undoRoundTableOpening openRoundTable takeChair suspendRoundTable resumeRoundTable");
  await send(chair, "takeUpAgendaItem suspendAgendaItem takeUpAgendaItem closeSpeakersList openSpeakersList");
  for (const delegate of [head, other]) await send(delegate, "checkIn checkOut checkIn", "seat");
  await send(head, "requestFloor withdrawRequest requestFloor", "intervention");
  await send(chair, "callSpeaker skipSpeaker restoreIntervention callSpeaker", "intervention");
  await send(chair, "startSpeaking pauseSpeaker resumeSpeaker extendTime endSpeech");

  await send(chair, "setPresentation openQuestions", "presentation");
  await send(head, "askQuestion", "question");
  await send(other, "supportQuestion withdrawQuestionSupport");
  await send(chair, "showQuestion hideQuestion setQuestionAside reopenQuestion markQuestionAnswered closeQuestions");
  await send(chair, "preparePoll openPoll", "poll");
  await send(head, "answerPoll");
  await send(chair, "closePoll preparePoll", "poll");
  await send(chair, "deletePoll");
  await send(chair, "openStrawPoll", "strawPoll");
  await send(head, "answerStrawPoll");
  await send(chair, "closeStrawPoll discardStrawPoll");

  await send(chair, "openBreakout changeBreakout setBreakoutTimer extendBreakoutTimer stopBreakoutTimer", "breakout");
  await send(head, "postIdea editIdea", "idea");
  await send(other, "supportIdea");
  await send(chair, "createIdeaTopic", "topic", { title: "Other" });
  await send(chair, "createIdeaTopic renameIdeaTopic", "topic");
  await send(chair, "moveIdea showInBreakout");
  await send(chair, "openRanking", "ranking", { priorityCount: 1 });
  await send(head, "namePriorities", "ranking", { topicIds: [ids["topicId"]] });
  await send(chair, "closeRanking reportPriorities closeBreakout");

  await send(head, "proposeRecommendation reviseRecommendation", "recommendation");
  await send(other, "sponsorRecommendation withdrawSponsorship");
  await send(head, "postComment editComment resolveComment reopenComment", "comment");
  await send(other, "supportComment");
  await send(head, "withdrawComment");
  await send(chair, "focusParagraph", "roundTable", { paragraphId: undefined });
  await send(chair, "endFocus");
  const addition = { kind: "ADD", paragraphId: undefined, expectedVersion: 2 };
  await send(other, "proposeAmendment", "amendment", addition);
  await send(head, "takePosition");
  await send(other, "withdrawAmendment");

  await send(chair, "openBallot", "ballot", { mode: "CONSENSUS" });
  await send(other, "objectToConsensus");
  await send(chair, "declareDecision openBallot cancelBallot openBallot", "ballot");
  await send(chair, "lockBallot", "ballot", { seconds: 60 });
  await send(chair, "stopCountdown");
  for (const delegate of [head, other]) await send(delegate, "castVote");
  await send(chair, "closeBallot declareDecision proposeAnnulment withdrawAnnulment");
  await send(chair, "deferAgendaItem reopenAgendaItem deferAgendaItem closeRoundTable");

  const readState = () => chair.send(`{ roundTable(id: "${roundTableId}") { state liveCursor } }`);
  await eventually(async () => (await server.sql("SELECT FROM changed_count")).length === 0);
  const before = await readState();
  expect(await repeater.repeatAll()).toEqual(["preparePoll: NOT_FOUND"]); // the deleted poll
  expect(await readState()).toEqual(before);
});

describe("an idempotency key", () => {
  let conference: TestConference;
  let roundTable: OpenRoundTable;
  let head: Client;
  let other: Client;
  beforeAll(async () => {
    conference = await buildConference(server);
    roundTable = await openRoundTable(conference);
    [head, other] = [...roundTable.heads.values()] as [Client, Client];
  });
  const withKey = (input: object = { roundTableId: roundTable.id }) => ({ ...input, idempotencyKey: randomUUID() });
  const isPresentAfter = async (client: Client, name: string, input: object): Promise<boolean> =>
    (await client.mutate(name, input, "seat { isPresent }")).seat.isPresent;

  it("keeps a late copy from undoing the reversing step, for its own account", async () => {
    const input = withKey();
    expect(await isPresentAfter(head, "checkOut", input)).toBe(false);
    expect(await isPresentAfter(head, "checkIn", withKey())).toBe(true);
    expect(await isPresentAfter(head, "checkOut", input)).toBe(true);
    expect(await isPresentAfter(other, "checkOut", input)).toBe(false);
    await other.mutate("checkIn", withKey());
  });

  it("is refused with another input or mutation, and if it is empty", async () => {
    const input = withKey();
    await head.mutate("checkIn", input);
    expect((await head.mutate("checkOut", input)).code).toBe("IDEMPOTENCY_CONFLICT");
    expect((await head.mutate("checkIn", { ...input, roundTableId: randomUUID() })).code).toBe("IDEMPOTENCY_CONFLICT");
    expect((await head.mutate("checkIn", { ...input, idempotencyKey: "" })).code).toBe("INVALID_INPUT");
  });

  it("is needed: without it, a second call is a new action", async () => {
    const input = { ballotId: await openBallot(roundTable), reason: "A slip." };
    expect((await roundTable.chair.mutate("cancelBallot", input)).code).toBeUndefined();
    expect((await roundTable.chair.mutate("cancelBallot", input)).code).toBeDefined();
  });

  it("shows nothing to somebody who is no longer admitted", async () => {
    const guest = await conference.as("facilitator-plenary");
    const input = withKey({ agendaItemId: roundTable.agendaItemId });
    const send = async (): Promise<string> => (await guest.mutate("closeSpeakersList", input)).__typename;
    expect(await send()).toBe("NotFound");
    await asViceChair(roundTable, await conference.as("secretariat"), guest, async () => {
      expect(await send()).toBe("CloseSpeakersListSuccess");
    });
    expect(await send()).toBe("NotFound");
  });

  it("stays free after a refusal in a batch, and stores neither the person nor the answer", async () => {
    const presentationId = await openPresentation(roundTable.chair, roundTable.agendaItemId);
    const pollId = await openPoll(roundTable.chair, presentationId, { kind: "WORDS", options: [] });
    const input = withKey({ pollId });
    const answer = (words: string[]) => head.mutate("answerPoll", { ...input, words }, "answer { words }");
    expect(await Promise.all([answer([]), answer([])])).toMatchObject(Array(2).fill({ code: "INVALID_INPUT" }));
    const first = await answer([" gerenuk "]);
    await roundTable.chair.mutate("closePoll", { pollId });
    expect([first, await answer([" gerenuk "])]).toMatchObject(Array(2).fill({ answer: { words: ["gerenuk"] } }));
    const hash = expect.stringMatching(/^[\w-]{43}$/);
    expect(await server.sql("SELECT * FROM used_key WHERE result ->> 'poll' = $1", [pollId])).toEqual([
      { key_hash: hash, request_hash: hash, result: { poll: pollId }, expires_at: expect.anything() },
    ]);
  });

  it("is not used by a dry run, and repeats results that `node` cannot load", async () => {
    const secretariat = await conference.as("secretariat");
    const list = withKey({ conferenceId: conference.id, rows: [{ country: "ZM", name: "Ada", function: "ADVISER" }] });
    const enrol = async (dryRun: boolean) =>
      (await secretariat.mutate("enrolDelegates", { ...list, dryRun }, "rows { delegate { id participation { id } } }"))
        .rows;
    expect(await enrol(true)).toHaveLength(1);
    const [{ delegate }] = await enrol(false);
    expect(await enrol(false)).toEqual([]);

    const repeater = new Repeater();
    const send = (name: string, input: object, fields: string) => repeater.mutate(secretariat, name, input, fields);
    const contact = { participationId: delegate.participation.id, address: "ada@example.org" };
    expect(await send("setContact", contact, "recipient { address }")).toHaveProperty(
      "recipient.address",
      contact.address,
    );
    const { participationId } = contact;
    expect(await send("revokeAccessCodes", { participationId }, "__typename")).not.toHaveProperty("code");
    expect(await send("withdrawDelegate", { delegateId: delegate.id }, "delegate { id }")).toHaveProperty("delegate");
    expect(await send("deleteCalendar", { conferenceId: conference.id }, "viewer { id }")).toHaveProperty("viewer");
  });

  it("gives one comment to many copies at once, also if the key was first refused", async () => {
    const input = withKey({ recommendationId: roundTable.recommendationId, body: "Only once." });
    expect((await head.mutate("postComment", { ...input, parentId: randomUUID() })).code).toBe("NOT_FOUND");
    const results = await Promise.all(
      Array.from({ length: 8 }, () => head.mutate("postComment", input, "comment { id }")),
    );
    const comments = await server.sql("SELECT id FROM comment WHERE body = 'Only once.'");
    expect(results.map(({ comment }) => [comment])).toEqual(Array(8).fill(comments));
  });

  it("is kept for eight days, and then deleted", async () => {
    await head.mutate("checkIn", withKey());
    const age = (hours: number) =>
      server.sql(`UPDATE used_key SET expires_at = expires_at - interval '${hours} hours'`);
    await age(8 * 24 - 0.1);
    expect(await server.sql("SELECT FROM used_key WHERE expires_at > now()")).not.toEqual([]);
    await age(1.1);
    await eventually(async () => (await server.sql("SELECT FROM used_key")).length === 0);
  });
});
