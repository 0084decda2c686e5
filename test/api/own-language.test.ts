import { afterEach, beforeEach, describe, expect, it } from "@jest/globals";
import { readNode } from "../support/breakout.js";
import type { Client } from "../support/client.js";
import { agree, amendmentOf, correctWords, delegationIdOf, recordOf, replaceWords } from "../support/drafting.js";
import { openBallot, openRoundTable } from "../support/open-round-table.js";
import { propose as proposeText } from "../support/plenary.js";
import { expectSuccess } from "../support/presentation.js";
import { useServer } from "../support/server.js";
import { tablesWith } from "../support/stored-words.js";
import { recommendationOf } from "../support/texts.js";
import * as desk from "../support/translation-desk.js";
import { verifiedTrail } from "../support/verified-trail.js";

const server = useServer();

const URGES = "Urges States to reply within six months;";
const EXHORTE = "Exhorte les États à répondre sous six mois ;";
const TROIS = EXHORTE.replace("six", "trois");
const THREE = URGES.replace("six", "three");

let room: desk.DeskRoundTable;
let recommendationId: string;
let paragraphIds: string[];

beforeEach(async () => {
  room = await desk.openDesk(server);
  const text = `${URGES}\n\nRequests a report;\n\nDecides to meet again.`;
  const input = { agendaItemId: room.agendaItemId, title: "Quick replies", text, locale: "EN" };
  const fields = "recommendation { id currentVersion { paragraphs { paragraphId } } }";
  const { recommendation } = await expectSuccess(room.zambia.mutate("proposeRecommendation", input, fields));
  recommendationId = recommendation.id;
  paragraphIds = recommendation.currentVersion.paragraphs.map(({ paragraphId }: any) => paragraphId);
  await desk.translateAt(room, URGES, EXHORTE);
});
afterEach(async () => expect((await verifiedTrail(server, room.conference.id)).findings).toEqual([]));

function send(more: object = {}, client = room.kenya): Promise<any> {
  const input = { recommendationId, expectedVersion: 1, locale: "FR", paragraphId: paragraphIds[0], text: TROIS };
  return client.mutate("proposeInOwnLanguage", { ...input, ...more }, "proposal { id }");
}
const propose = async (more: object = {}): Promise<string> => (await expectSuccess(send(more))).proposal.id;
const tasks = async (filter = "OPEN"): Promise<any[]> =>
  (await desk.tasksOf(room.translator, room.id, null, filter)).filter(({ kind }) => kind === "PROPOSAL");
const read = (id: string, fields = "state"): Promise<any> => readNode(room.zambia, id, "Proposal", fields);
const changed = (pieces: any[]): string[] => pieces.flatMap(({ op, text }) => (op === "EQUAL" ? [] : text.trim()));
const textOf = (fields: string): Promise<any> => recommendationOf(room.chair, recommendationId, fields);

async function word(id: string, text: string): Promise<string> {
  const task = (await tasks()).find(({ subjectId }) => subjectId === id);
  await expectSuccess(desk.saveTask(room.translator, task, text));
  return (await read(id, "amendment { id }")).amendment.id;
}

async function noticesOf(client: Client): Promise<any[]> {
  const query =
    "{ viewer { notices(first: 20) { nodes { kind amendment { id } proposal { state lapseCause reason } } } } }";
  return (await client.send(query)).data.viewer.notices.nodes;
}

async function deleteParagraph(paragraphId: string): Promise<void> {
  const input = { recommendationId, expectedVersion: 1, kind: "DELETE", paragraphId };
  const { amendment } = await expectSuccess(room.zambia.mutate("proposeAmendment", input, "amendment { id }"));
  await agree(room.chair, amendment.id);
}

describe("a proposal in a delegation's own language", () => {
  it("waits at the desk, and becomes its amendment with its own words as the translation", async () => {
    const live = room.zambia.subscribe(
      `subscription { liveRecommendation(id: "${recommendationId}") { waitingProposals { text } amendments { text } } }`,
    );
    await live.until(1);
    const id = await propose({ idempotencyKey: "the-first-proposal" });
    expect(await propose({ idempotencyKey: "the-first-proposal" })).toBe(id);
    await live.until(2);
    live.stop();
    expect(JSON.stringify(live.messages[1])).toContain(TROIS);
    expect((await textOf("amendments { id }")).amendments).toEqual([]);
    expect(await room.chair.mutate("agreeAmendment", { amendmentId: id })).toMatchObject({ code: "NOT_FOUND" });

    const [task, ...others] = await tasks();
    expect(others).toEqual([]);
    expect(task).toMatchObject({ locale: "EN", original: TROIS, earlierText: URGES, urgency: "ON_SCREEN" });
    expect(task).toMatchObject({ state: "MISSING", paragraphNumber: "1", delegation: { country: { code: "KE" } } });
    expect([changed(task.pieces), task.missedPieces]).toEqual([["six", "trois"], []]);

    const amendmentId = await word(id, THREE);
    const fields = "text enteredBy canChangeProposer supporterIds proposal { text }";
    expect(await amendmentOf(room.chair, amendmentId, fields)).toEqual({
      text: THREE,
      enteredBy: "Camille",
      canChangeProposer: false,
      supporterIds: [await delegationIdOf(room.kenya)],
      proposal: { text: TROIS },
    });
    expect(await tasks()).toEqual([]);
    expect(await noticesOf(room.kenya)).toMatchObject([{ kind: "ENTERED_BY_STAFF", amendment: { id: amendmentId } }]);
    expect(await room.translator.mutate("withdrawAmendment", { amendmentId })).toMatchObject({ code: "NOT_FOUND" });
    expect(await readNode(room.translator, id, "Proposal", "state")).toBeNull();
    await agree(room.chair, amendmentId);
    expect((await textOf("currentVersion { paragraphs(locale: FR) { text } }")).currentVersion.paragraphs[0].text).toBe(
      TROIS,
    );
    expect((await recordOf(room.chair, room.id)).join(" ")).toContain("translated by Camille");
  });

  it("is no oral amendment in the record after a correction, or in a drafting group", async () => {
    const amendmentId = await word(await propose(), THREE.replace("three", "tree"));
    const [change] = (await amendmentOf(room.chair, amendmentId, "changes { changeId }")).changes;
    const wordings = [{ changeId: change.changeId, text: THREE }];
    await expectSuccess(room.chair.mutate("correctAmendment", { amendmentId, expectedVersion: 1, wordings }));
    const delegationIds = [await delegationIdOf(room.zambia), await delegationIdOf(room.kenya)];
    const fields = "draftingGroup { roundTable { id } }";
    const formed = await expectSuccess(
      room.chair.mutate("formDraftingGroup", { recommendationId, delegationIds }, fields),
    );
    for (const id of [room.id, formed.draftingGroup.roundTable.id]) {
      const record = (await recordOf(room.chair, id)).join(" ");
      expect(record).toMatch(/Kenya[^.]+three[^]+translated by/);
      expect(record).not.toContain("orally");
    }
  });

  it("can change the title or add a paragraph, and be disowned", async () => {
    const title = await word(await propose({ paragraphId: recommendationId, text: "Réponses" }), "Replies");
    const added = await propose({ paragraphId: null, afterParagraphId: paragraphIds[1], text: "Salue les progrès ;" });
    await deleteParagraph(paragraphIds[1]!);
    await agree(room.chair, await word(added, "Welcomes progress;"));
    const { paragraphs } = (await textOf("currentVersion { paragraphs(locale: FR) { text } }")).currentVersion;
    expect(paragraphs.map(({ text }: any) => text)).toEqual([EXHORTE, "Salue les progrès ;", null]);
    await expectSuccess(room.kenya.mutate("disownAmendment", { amendmentId: title }));
    expect(await amendmentOf(room.chair, title, "state text")).toEqual({ state: "WITHDRAWN", text: "Replies" });
  });

  it("is refused with the cause", async () => {
    for (const [more, reason] of [
      [{ locale: "EN" }, "NOT_WORKING_LANGUAGE"],
      [{ text: EXHORTE }, "NO_CHANGE"],
      [{ text: "x".repeat(10_001) }, "VALUE_INVALID"],
      [{ paragraphId: room.id }, "VALUE_UNKNOWN"],
      [{ paragraphId: null, afterParagraphId: room.id }, "VALUE_UNKNOWN"],
      [{ afterParagraphId: paragraphIds[1] }, "VALUES_CONFLICT"],
      [{ expectedVersion: 2 }, "STALE_VERSION"],
    ] as const)
      expect(await send(more)).toMatchObject({ reason });
    expect(await send({}, room.secretariat)).toMatchObject({ reason: "DELEGATIONS_ONLY" });
    expect(await send({}, room.translator)).toMatchObject({ code: "NOT_FOUND" });
  });
});

describe("the wording", () => {
  it("is only a draft when it comes from a token", async () => {
    const id = await propose();
    const token = await desk.translationToken(server, room);
    const [task] = await tasks("FOR_MACHINE");
    expect(await desk.saveTask(token, task, THREE)).toMatchObject({ isDraft: true });
    const translation = { amendmentId: id, locale: "EN", text: THREE };
    expect(await token.mutate("fileAmendmentTranslation", translation)).toMatchObject({ code: "NOT_FOUND" });
    expect(await tasks()).toMatchObject([{ machineText: THREE, text: null, state: "MISSING" }]);
    expect(await textOf("amendments { id } waitingProposals { id }")).toEqual({
      amendments: [],
      waitingProposals: [{ id }],
    });
  });

  it("makes one amendment, whoever else saves at the same time or again", async () => {
    await propose();
    const [task] = await tasks();
    expect(await desk.saveTask(room.translator, task, URGES)).toMatchObject({ reason: "NO_CHANGE" });
    expect(await desk.saveTask(room.translator, { ...task, locale: "AR" }, THREE)).toMatchObject({
      reason: "NOT_WORKING_LANGUAGE",
    });
    expect(await desk.saveTask(room.zambia, task, THREE)).toMatchObject({ reason: "TRANSLATORS_ONLY" });
    const both = () => Promise.all([room.translator, room.chair].map((one) => desk.saveTask(one, task, `1. ${THREE}`)));
    const reasons = (await both()).map(({ reason }) => reason);
    expect(reasons.toSorted()).toEqual(["PROPOSAL_WORDED", undefined]);
    expect((await both()).map(({ reason }) => reason)).toEqual(reasons);
    expect((await textOf("amendments { text }")).amendments).toEqual([{ text: THREE }]);
  });

  it("keeps what was agreed since the translation from which the delegate started", async () => {
    const early = await propose();
    const [seen] = await tasks();
    await expectSuccess(desk.saveTask(await desk.translationToken(server, room), seen, THREE));
    await agree(room.chair, await replaceWords(room.zambia, recommendationId, "Urges", "Invites"));
    expect(await desk.saveTask(room.translator, seen, THREE)).toMatchObject({ reason: "ORIGINAL_CHANGED" });
    await propose({ expectedVersion: 2 });
    const shown = (await tasks()).map((one) => [
      one.earlierText,
      one.machineText,
      changed(one.pieces),
      changed(one.missedPieces),
    ]);
    const expected = [URGES.replace("Urges", "Invites"), null, ["six", "trois"], ["Urges", "Invites"]];
    expect(shown).toEqual([expected, expected]);
    expect(await tasks("FOR_MACHINE")).toEqual([]);

    // Even if the French has stayed the same, the old words do not translate the amendment.
    await desk.translateAt(room, URGES.replace("Urges", "Invites"), EXHORTE);
    const amendmentId = await word(early, THREE.replace("Urges", "Invites"));
    expect((await desk.tasksOf(room.translator, room.id)).map(({ subjectId }) => subjectId)).toContain(amendmentId);
  });

  it("is told of an editorial correction that the translation has not followed", async () => {
    await expectSuccess(correctWords(room.chair, recommendationId, "reply", "answer"));
    await propose({ expectedVersion: 2, startText: EXHORTE });
    expect(changed((await tasks())[0].missedPieces)).toEqual(["reply", "answer"]);
  });

  it("does not let the delegation's words undo a corrected translation", async () => {
    const id = await propose();
    const [done] = await desk.tasksOf(room.translator, room.id, "FR", "DONE");
    await expectSuccess(desk.saveTask(room.translator, done, EXHORTE.replace("Exhorte", "Engage")));
    const amendmentId = await word(id, THREE);
    expect((await desk.tasksOf(room.translator, room.id)).map(({ subjectId }) => subjectId)).toContain(amendmentId);
  });
});

describe("a waiting proposal ends", () => {
  it("when its delegation withdraws it or the staff decline it", async () => {
    const [proposalId, second] = [await propose(), await propose({ text: `${TROIS} vite` })];
    const [task] = await tasks();
    expect(await room.zambia.mutate("withdrawProposal", { proposalId })).toMatchObject({ reason: "PROPOSER_ONLY" });
    expect(await room.zambia.mutate("declineProposal", { proposalId })).toMatchObject({ reason: "STAFF_ONLY" });
    expect(await room.translator.mutate("declineProposal", { proposalId })).toMatchObject({ code: "NOT_FOUND" });
    for (let time = 0; time < 2; time += 1) {
      await expectSuccess(room.kenya.mutate("withdrawProposal", { proposalId }));
      await expectSuccess(room.chair.mutate("declineProposal", { proposalId: second, reason: "Said already." }));
    }
    expect(await desk.saveTask(room.translator, task, THREE)).toMatchObject({ reason: "PROPOSAL_ENDED" });
    expect(await room.kenya.mutate("withdrawProposal", { proposalId: second })).toMatchObject({
      reason: "PROPOSAL_ENDED",
    });
    expect(await noticesOf(room.kenya)).toMatchObject([{ proposal: { state: "DECLINED", reason: "Said already." } }]);
    expect(await tasks()).toEqual([]);
  });

  it.each([
    ["PARAGRAPH_DELETED", () => deleteParagraph(paragraphIds[0]!)],
    ["TEXT_ENDED", () => expectSuccess(room.zambia.mutate("withdrawRecommendation", { recommendationId }))],
    [
      "ROUND_TABLE_CLOSED",
      async () => {
        await expectSuccess(room.chair.mutate("deferAgendaItem", { agendaItemId: room.agendaItemId }));
        await expectSuccess(room.chair.mutate("closeRoundTable", { roundTableId: room.id }));
      },
    ],
  ])("with a notice: %s", async (lapseCause, end) => {
    await propose();
    await end();
    expect(await noticesOf(room.kenya)).toMatchObject([
      { kind: "PROPOSAL_ENDED", proposal: { state: "LAPSED", lapseCause } },
    ]);
    expect(await tasks()).toEqual([]);
  });

  it("never by a vote or a merge, which wait until it is worded or declined", async () => {
    const plenary = await openRoundTable(room.conference, "plenary", ["head-zm", "head-ke"]);
    const { agendaItemId } = plenary;
    const ids = [plenary.recommendationId, await proposeText(plenary, "head-zm", { title: "More", text: URGES })];
    const id = await propose({ recommendationId: ids[1], paragraphId: null });
    const merge = () =>
      plenary.chair.mutate("mergeRecommendations", { recommendationIds: ids, agendaItemId, title: "Both" });
    expect(await merge()).toMatchObject({ reason: "RECOMMENDATION_UNSETTLED" });
    await expectSuccess(plenary.chair.mutate("declineProposal", { proposalId: id, reason: "Said in paragraph 1." }));
    await expectSuccess(merge());

    const proposalId = await propose();
    expect(await room.chair.mutate("openBallot", { recommendationId })).toMatchObject({
      reason: "AMENDMENTS_PENDING",
      message: expect.stringContaining("declineProposal"),
    });
    await expectSuccess(room.chair.mutate("declineProposal", { proposalId, reason: "Said in paragraph 1." }));
    await openBallot({ ...room, recommendationId });
  });

  it("when its delegation leaves", async () => {
    const id = await propose();
    await expectSuccess(
      room.secretariat.mutate("withdrawDelegation", { delegationId: await delegationIdOf(room.kenya) }),
    );
    expect(await read(id, "lapseCause")).toEqual({ lapseCause: "SEAT_ENDED" });
  });
});

describe("erasure", () => {
  it.each(["waiting", "declined", "worded", "amendment", "text"])("leaves none of its words: %s", async (which) => {
    const id = await propose({ text: `${TROIS} Dupont` });
    const wording = `${THREE} Dupont`;
    await expectSuccess(desk.saveTask(await desk.translationToken(server, room), (await tasks())[0], wording));
    if (which === "declined")
      await expectSuccess(room.chair.mutate("declineProposal", { proposalId: id, reason: "Dupont" }));
    const amendmentId = ["waiting", "declined"].includes(which) ? null : await word(id, wording);
    const query = `{ conference(id: "${room.conference.id}") { erasableTexts(text: "Dupont") { textId } } }`;
    expect((await room.secretariat.send(query)).data.conference.erasableTexts).toContainEqual({ textId: id });
    const textId = { amendment: amendmentId, text: recommendationId }[which] ?? id;
    await expectSuccess(room.secretariat.mutate("eraseText", { textId }));
    await expectSuccess(room.secretariat.mutate("eraseText", { textId: id }));
    expect(await tablesWith(server, "Dupont")).toEqual([]);
    expect(await tasks()).toEqual([]);
  });

  it("keeps the words of an amendment that is in the text", async () => {
    const textId = await propose();
    await agree(room.chair, await word(textId, THREE));
    expect(await room.secretariat.mutate("eraseText", { textId })).toMatchObject({ reason: "AMENDMENT_IN_RECORD" });
  });
});
