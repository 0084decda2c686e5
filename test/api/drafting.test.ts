import { beforeAll, describe, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { agree, amendmentOf, delegationIdOf, recordOf, replaceWords } from "../support/drafting.js";
import { eventsDuring } from "../support/events.js";
import { eventually } from "../support/eventually.js";
import { voteAndDeclare } from "../support/motions.js";
import { noticesOf } from "../support/notices.js";
import { openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { expectSuccess } from "../support/presentation.js";
import { recountAfter } from "../support/recount.js";
import { withLock, withRoundTableLocked } from "../support/round-table-lock.js";
import { rulesWith } from "../support/rules.js";
import { useServer } from "../support/server.js";
import { PARAGRAPHS, paragraphTextsOf, proposeText, recommendationOf } from "../support/texts.js";
import { verifiedTrail } from "../support/verified-trail.js";

const server = useServer();
let conference: TestConference;
let roundTable: OpenRoundTable;
let chair: Client;
let rapporteur: Client;
let zambia: Client;
let kenya: Client;
let third: Client;
let [ZM, KE, THIRD] = ["", "", ""];
beforeAll(async () => {
  conference = await buildConference(server, { africanDelegations: 4 });
  roundTable = await openRoundTable(conference);
  [chair, rapporteur] = [roundTable.chair, await conference.as("rapporteur-africa")];
  [zambia, kenya] = [roundTable.heads.get("head-zm")!, roundTable.heads.get("head-ke")!];
  third = [...roundTable.heads.values()].find((head) => head !== zambia && head !== kenya)!;
  [ZM, KE, THIRD] = await Promise.all([delegationIdOf(zambia), delegationIdOf(kenya), delegationIdOf(third)]);
});

const propose = () => proposeText(zambia, roundTable.agendaItemId);
const take = (client: Client, amendmentId: string, stance: string | null, more = {}) =>
  client.mutate("takePosition", { amendmentId, stance, ...more });
const positionsOn = (id: string) => amendmentOf(zambia, id, "supporterIds opponentIds canBeAgreed");
const tryToAgree = (amendmentId: string, more = {}) => chair.mutate("agreeAmendment", { amendmentId, ...more });

describe("an amendment said aloud", () => {
  it("names the delegation and who typed it, and tells the delegation, which can disown it", async () => {
    const { id } = await propose();
    const amendmentId = await replaceWords(rapporteur, id, "every year", "monthly", { onBehalfOfId: KE });
    expect(await amendmentOf(zambia, amendmentId, "proposedBy { id } isEnteredByStaff enteredBy disownedAt")).toEqual({
      proposedBy: { id: KE },
      isEnteredByStaff: true,
      enteredBy: "Rapporteur africa",
      disownedAt: null,
    });
    expect(await noticesOf(kenya)).toContainEqual(expect.objectContaining({ kind: "ENTERED_BY_STAFF" }));
    const disown = (client: Client) => client.mutate("disownAmendment", { amendmentId });
    expect((await disown(zambia)).reason).toBe("PROPOSER_ONLY");
    expect(await eventsDuring(roundTable, () => disown(kenya).then(() => disown(kenya)))).toEqual([
      { __typename: "AmendmentDisownedEvent" },
      { __typename: "AmendmentWithdrawnEvent" },
    ]);
    expect(await amendmentOf(zambia, amendmentId, "state disownedAt")).toEqual({
      state: "WITHDRAWN",
      disownedAt: expect.any(String),
    });
  });

  it("can be withdrawn by staff, unlike one that the delegation sent", async () => {
    const { id } = await propose();
    const entered = await replaceWords(chair, id, "every year", "montly", { onBehalfOfId: KE });
    await expectSuccess(rapporteur.mutate("withdrawAmendment", { amendmentId: entered }));
    const amendmentId = await replaceWords(kenya, id, "every year", "monthly");
    expect((await chair.mutate("withdrawAmendment", { amendmentId })).reason).toBe("PROPOSER_ONLY");
  });

  it("is entered only by staff, and only for a delegation with a seat", async () => {
    const { id: recommendationId, paragraphIds } = await propose();
    const input = { recommendationId, expectedVersion: 1, kind: "DELETE", paragraphId: paragraphIds[0] };
    const canada = await delegationIdOf(await conference.as("head-ca"));
    const attempts: [Client, string | null][] = [
      [zambia, KE],
      [await conference.as("observer-africa"), KE],
      [chair, canada],
      [chair, null],
    ];
    const reasons = [];
    for (const [client, onBehalfOfId] of attempts)
      reasons.push((await client.mutate("proposeAmendment", { ...input, onBehalfOfId })).reason);
    expect(reasons).toEqual(["STAFF_ONLY", "STAFF_ONLY", "VALUE_UNKNOWN", "DELEGATIONS_ONLY"]);
    const amendmentId = await replaceWords(kenya, recommendationId, "every year", "monthly");
    expect((await kenya.mutate("disownAmendment", { amendmentId })).reason).toBe("NOT_ENTERED_BY_STAFF");
  });
});

describe("positions", () => {
  it("are public, can be changed and taken back, and say when staff noted them", async () => {
    const amendmentId = await replaceWords(kenya, (await propose()).id, "every year", "monthly");
    const work = async () => {
      for (const stance of ["SUPPORT", "OPPOSE", "OPPOSE", null]) await take(zambia, amendmentId, stance);
      await take(rapporteur, amendmentId, "OPPOSE", { onBehalfOfId: THIRD });
    };
    const events = await eventsDuring(roundTable, work, "... on PositionTakenEvent { stance actor { displayName } }");
    expect(events.map(({ stance, actor }) => [stance, actor?.displayName])).toEqual([
      ["SUPPORT", undefined],
      ["OPPOSE", undefined],
      [null, undefined],
      ["OPPOSE", "Rapporteur africa"],
    ]);
    const fields = "positions { delegation { id } stance isNotedByStaff }";
    expect((await amendmentOf(await conference.as("observer-africa"), amendmentId, fields)).positions).toEqual([
      { delegation: { id: KE }, stance: "SUPPORT", isNotedByStaff: false },
      { delegation: { id: THIRD }, stance: "OPPOSE", isNotedByStaff: true },
    ]);
  });

  it("stay when other words of the paragraph change, and are cleared when their own wording does", async () => {
    const { id } = await propose();
    const monthly = await replaceWords(kenya, id, "every year", "monthly");
    await take(zambia, monthly, "OPPOSE");
    await agree(chair, await replaceWords(third, id, "Invites", "Urges"));
    expect(await positionsOn(monthly)).toEqual({ supporterIds: [KE], opponentIds: [ZM], canBeAgreed: false });

    const { wordingHash, text } = await amendmentOf(zambia, monthly, "wordingHash text");
    const sub = { parentId: monthly, paragraphId: null, text: text.replace("monthly", "quarterly") };
    const ballotId = await agree(chair, await replaceWords(zambia, id, "Urges", "Urges", sub));
    expect(await positionsOn(monthly)).toEqual({ supporterIds: [], opponentIds: [], canBeAgreed: true });
    expect((await take(third, monthly, "SUPPORT", { wordingHash })).reason).toBe("WORDING_CHANGED");
    expect((await tryToAgree(monthly, { wordingHash })).reason).toBe("WORDING_CHANGED");

    await expectSuccess(chair.mutate("undoAgreement", { ballotId }));
    expect((await positionsOn(monthly)).opponentIds).toEqual([ZM]);
  });

  it("are shared by amendments that make the same change, also after the first is withdrawn", async () => {
    const { id } = await propose();
    const first = await replaceWords(kenya, id, "every year", "monthly");
    await take(zambia, first, "OPPOSE");
    const second = await replaceWords(third, id, "every year", "monthly");
    expect(await amendmentOf(zambia, second, "sameAs { id }")).toEqual({ sameAs: { id: first } });
    expect((await positionsOn(first)).supporterIds).toEqual([KE, THIRD]);
    await expectSuccess(kenya.mutate("withdrawAmendment", { amendmentId: first }));
    expect(await tryToAgree(second)).toMatchObject({ reason: "AMENDMENT_OPPOSED", objects: [{ id: ZM }] });
  });

  it("keep an opposition when the change is withdrawn and proposed again, or entered for the opponent", async () => {
    const { id } = await propose();
    const first = await replaceWords(kenya, id, "every year", "monthly");
    await take(zambia, first, "OPPOSE");
    await expectSuccess(kenya.mutate("withdrawAmendment", { amendmentId: first }));
    const second = await replaceWords(kenya, id, "every year", "monthly");
    const amendmentId = await replaceWords(rapporteur, id, "every year", "monthly", { onBehalfOfId: ZM });
    await expectSuccess(zambia.mutate("disownAmendment", { amendmentId }));
    expect(await positionsOn(second)).toEqual({ supporterIds: [KE], opponentIds: [ZM], canBeAgreed: false });
  });

  it("keep an opposition when a part of the change is agreed, or the amendment that became equal is withdrawn", async () => {
    const { id } = await propose();
    const both = await replaceWords(
      kenya,
      id,
      PARAGRAPHS[3].text,
      "Urges member countries to share their experience monthly.",
    );
    const monthly = await replaceWords(third, id, "every year", "monthly");
    await take(zambia, both, "OPPOSE");
    await agree(chair, await replaceWords(third, id, "Invites", "Urges"));
    expect((await tryToAgree(both)).reason).toBe("AMENDMENT_OPPOSED");
    await expectSuccess(kenya.mutate("withdrawAmendment", { amendmentId: both }));
    expect((await tryToAgree(monthly)).reason).toBe("AMENDMENT_OPPOSED");
  });

  it("wait for a withdrawal that has already handed over the opposition", async () => {
    const amendmentId = await replaceWords(kenya, (await propose()).id, "every year", "monthly");
    const sent: Promise<any>[] = [];
    await withLock(server, "SELECT FROM amendment WHERE id = $1 FOR NO KEY UPDATE", [amendmentId], async (waits) => {
      sent.push(kenya.mutate("withdrawAmendment", { amendmentId }));
      const withdrawal = await waits();
      sent.push(take(zambia, amendmentId, "OPPOSE"));
      const blocked = "SELECT FROM pg_stat_activity WHERE $1 = ANY (pg_blocking_pids(pid))";
      await eventually(async () => (await server.sql(blocked, withdrawal)).length > 0, 10_000, "a waiting position");
    });
    expect((await Promise.all(sent)).map(({ reason }) => reason)).toEqual([undefined, "AMENDMENT_STATE"]);
  });

  it("include an objection to a consensus", async () => {
    const { id: recommendationId } = await propose();
    const amendmentId = await replaceWords(kenya, recommendationId, "every year", "monthly");
    const input = { recommendationId, amendmentId, mode: "CONSENSUS" };
    const { ballot } = await chair.mutate("openBallot", input, "ballot { id }");
    expect((await take(third, amendmentId, "OPPOSE")).reason).toBe("AMENDMENT_STATE");
    await expectSuccess(zambia.mutate("objectToConsensus", { ballotId: ballot.id }));
    await expectSuccess(chair.mutate("declareDecision", { ballotId: ballot.id }));
    expect((await tryToAgree(amendmentId)).reason).toBe("AMENDMENT_OPPOSED");
    expect((await chair.mutate("undoAgreement", { ballotId: ballot.id })).reason).toBe("NOT_AN_AGREEMENT");
  });
});

describe("an agreement", () => {
  it("is one declared consensus ballot, also if the request is repeated", async () => {
    const { id } = await propose();
    const amendmentId = await replaceWords(kenya, id, "every year", "monthly");
    expect((await rapporteur.mutate("agreeAmendment", { amendmentId })).reason).toBe("CHAIR_ONLY");
    for (let round = 0; round < 2; round += 1) await expectSuccess(tryToAgree(amendmentId, { idempotencyKey: id }));
    expect(
      await amendmentOf(zambia, amendmentId, "state ballots { mode state isAgreement decision { outcome } }"),
    ).toEqual({
      state: "ADOPTED",
      ballots: [{ mode: "CONSENSUS", state: "DECLARED", isAgreement: true, decision: { outcome: "ADOPTED" } }],
    });
    expect((await paragraphTextsOf(zambia, id))[3]).toBe("Invites member countries to share their experience monthly.");
    expect((await tryToAgree(amendmentId)).reason).toBe("AMENDMENT_STATE");
  });

  it.each([
    ["opposition", [undefined, "AMENDMENT_OPPOSED"], { state: "PROPOSED", opposed: 1 }],
    ["agreement", [undefined, "AMENDMENT_STATE"], { state: "ADOPTED", opposed: 0 }],
  ])("and an opposition at the same moment: the %s wins if it is first", async (first, reasons, result) => {
    const amendmentId = await replaceWords(kenya, (await propose()).id, "every year", "monthly");
    const requests = [() => take(zambia, amendmentId, "OPPOSE"), () => tryToAgree(amendmentId)];
    const sent: Promise<any>[] = [];
    await withRoundTableLocked(server, roundTable.id, async (waits) => {
      for (const send of first === "opposition" ? requests : requests.toReversed()) await waits(sent.push(send()));
    });
    expect((await Promise.all(sent)).map(({ reason }) => reason)).toEqual(reasons);
    const { state, opponentIds } = await amendmentOf(zambia, amendmentId, "state opponentIds");
    expect({ state, opposed: opponentIds.length }).toEqual(result);
  });

  it("can be undone by the chair alone until the text changes again", async () => {
    const { id } = await propose();
    const earlier = await agree(chair, await replaceWords(kenya, id, "every year", "monthly"));
    const amendmentId = await replaceWords(kenya, id, "a report", "a note");
    const ballotId = await agree(chair, amendmentId);
    const undoable = async () => (await recommendationOf(zambia, id, "undoableAgreement { id }")).undoableAgreement;
    const rejected = { recommendationId: id, amendmentId: await replaceWords(kenya, id, "frontline", "all") };
    await voteAndDeclare(roundTable, (await chair.mutate("openBallot", rejected, "ballot { id }")).ballot.id, [
      "AGAINST",
    ]);
    expect(await undoable()).toEqual({ id: ballotId });
    expect((await chair.mutate("undoAgreement", { ballotId: earlier })).reason).toBe("AGREEMENT_NOT_LAST");
    expect((await kenya.mutate("undoAgreement", { ballotId })).reason).toBe("CHAIR_ONLY");
    for (let round = 0; round < 2; round += 1) await expectSuccess(chair.mutate("undoAgreement", { ballotId }));
    expect(await amendmentOf(zambia, amendmentId, "state ballots { state annulment { undoesAgreement } }")).toEqual({
      state: "IN_ORDER",
      ballots: [{ state: "ANNULLED", annulment: { undoesAgreement: true } }],
    });
    expect((await paragraphTextsOf(zambia, id))[4]).toBe(PARAGRAPHS[4].text);
    expect(await undoable()).toBeNull();
    await take(zambia, amendmentId, "OPPOSE");
  });

  it("is not possible for words that contradict an adopted amendment", async () => {
    const { id } = await propose();
    const weekly = await replaceWords(third, id, "every year", "weekly");
    await agree(chair, await replaceWords(kenya, id, "every year", "monthly"));
    expect((await tryToAgree(weekly)).reason).toBe("AMENDMENT_CONTRADICTED");
  });

  it("is in the record, the recount and the audit trail, which say who typed for whom", async () => {
    const amendmentId = await replaceWords(rapporteur, (await propose()).id, "every year", "monthly", {
      onBehalfOfId: KE,
    });
    const ballotId = await agree(chair, amendmentId);
    await expectSuccess(kenya.mutate("disownAmendment", { amendmentId }));
    const { symbol } = await amendmentOf(zambia, amendmentId, "symbol");
    expect((await recordOf(zambia, roundTable.id)).filter((sentence) => sentence.includes(symbol))).toEqual([
      `Kenya orally proposed to replace “every year” by “monthly” in paragraph 2 (${symbol}, entered by Rapporteur africa).`,
      `As no delegation opposed it, ${symbol} was agreed without a vote.`,
      `Kenya stated that it had not proposed ${symbol}.`,
    ]);
    const { findings, notes } = await recountAfter(server, conference.id);
    expect(findings).toEqual([]);
    expect(
      notes.filter((note) => note.ballotId === ballotId && note.text.includes("amendment")).map(({ text }) => text),
    ).toEqual([
      "Rapporteur africa typed the amendment for Kenya, which disowned it.",
      "The chair declared the amendment agreed, because nobody opposed it.",
    ]);
    const opposed = `UPDATE amendment_position SET stance = 'OPPOSE' WHERE amendment_id = '${amendmentId}'`;
    expect((await recountAfter(server, conference.id, [opposed])).findings).toMatchObject([
      { ballotId, check: "MODE" },
    ]);

    expect((await verifiedTrail(server, conference.id)).findings).toEqual([]);
    const entries = await server.sql("SELECT to_jsonb(e)::text AS entry FROM trail_entry e WHERE scope_id = $1", [
      conference.id,
    ]);
    const [{ id: typist }] = await server.sql("SELECT submitted_by_id AS id FROM amendment WHERE id = $1", [
      amendmentId,
    ]);
    const has = (...parts: string[]) => entries.some(({ entry }) => parts.every((part) => entry.includes(part)));
    expect([has(amendmentId, "onBehalfOfId", KE), has(amendmentId, typist), has(ballotId, "wording_hash")]).toEqual([
      true,
      true,
      true,
    ]);
  });
});

describe("paragraphs", () => {
  const focus = async () =>
    (await zambia.send(`{ roundTable(id: "${roundTable.id}") { focus { recommendationId paragraphId } } }`)).data
      .roundTable.focus;

  it("are put on all screens one at a time, while they exist and their text is open", async () => {
    const { id: recommendationId, paragraphIds } = await propose();
    const input = { recommendationId, paragraphId: paragraphIds[4] };
    expect((await rapporteur.mutate("focusParagraph", input)).reason).toBe("CHAIR_ONLY");
    const work = async () => {
      for (let round = 0; round < 2; round += 1) await chair.mutate("focusParagraph", input);
      expect(await focus()).toEqual(input);
      await chair.mutate("endFocus", { roundTableId: roundTable.id });
      expect(await focus()).toBeNull();
    };
    expect(await eventsDuring(roundTable, work)).toEqual([
      { __typename: "ParagraphFocusedEvent" },
      { __typename: "FocusEndedEvent" },
    ]);
    await chair.mutate("focusParagraph", input);
    const deletion = { ...input, expectedVersion: 1, kind: "DELETE" };
    await agree(chair, (await kenya.mutate("proposeAmendment", deletion, "amendment { id }")).amendment.id);
    expect(await focus()).toEqual({ recommendationId, paragraphId: null });
    expect((await chair.mutate("focusParagraph", input)).reason).toBe("VALUE_UNKNOWN");
    const { ballot } = await chair.mutate("openBallot", { recommendationId }, "ballot { id }");
    await voteAndDeclare(roundTable, ballot.id, ["FOR"]);
    expect(await focus()).toBeNull();
  });

  it("are agreed in one wording, without open amendments and not during a ballot", async () => {
    const { id: recommendationId, paragraphIds } = await propose();
    const mark = (index: number, isAgreed: boolean, expectedVersion = 1) =>
      chair.mutate("markParagraph", { recommendationId, paragraphId: paragraphIds[index], isAgreed, expectedVersion });
    const agreed = async () =>
      (await recommendationOf(zambia, recommendationId, "agreedParagraphIds")).agreedParagraphIds.map((id: string) =>
        paragraphIds.indexOf(id),
      );
    const events = await eventsDuring(roundTable, async () => {
      for (const index of [3, 0, 1, 1]) await mark(index, true);
      await mark(1, false);
    });
    expect(events.map(({ __typename }) => __typename)).toEqual(Array(4).fill("ParagraphMarkedEvent"));
    expect(await agreed()).toEqual([0, 3]);
    const amendmentId = await replaceWords(kenya, recommendationId, "every year", "monthly");
    expect(await agreed()).toEqual([0]);
    expect((await mark(3, true)).reason).toBe("AMENDMENTS_PENDING");
    await agree(chair, amendmentId);
    expect(await agreed()).toEqual([0]);
    expect((await mark(3, true)).code).toBe("STALE_VERSION");
    await expectSuccess(mark(3, true, 2));
    const { ballot } = await chair.mutate("openBallot", { recommendationId }, "ballot { id }");
    expect((await mark(0, false, 2)).reason).toBe("TEXT_PUT_TO_VOTE");
    await voteAndDeclare(roundTable, ballot.id, ["FOR"]);
  });
});

it("agrees nothing without the quorum, or where the rules know no consensus", async () => {
  const quorum = { numerator: 1, denominator: 2, strict: true, at: [] };
  const results = [];
  for (const [rules, present] of [
    [rulesWith({ code: "NOQUORUM", quorum }), 1],
    [withoutConsensus(rulesWith({ code: "NOCONSENSUS" })), 2],
  ] as const) {
    const other = await buildConference(server, { africanDelegations: 2, rules });
    const table = await openRoundTable(other, "africa", other.africanHeads.slice(0, present));
    const [head] = table.heads.values();
    const amendmentId = await replaceWords(
      head!,
      (await proposeText(head!, table.agendaItemId)).id,
      "every year",
      "often",
    );
    const { code } = await table.chair.mutate("agreeAmendment", { amendmentId });
    results.push({ code, ...(await amendmentOf(head!, amendmentId, "state canBeAgreed ballots { id }")) });
  }
  expect(results).toEqual([
    { code: "QUORUM_NOT_MET", state: "PROPOSED", canBeAgreed: true, ballots: [] },
    { code: "RULE_SET_FORBIDS", state: "PROPOSED", canBeAgreed: false, ballots: [] },
  ]);
});

function withoutConsensus(rules: any): object {
  const REGIONAL = { ...rules.bodies.REGIONAL, modes: ["RECORDED"] };
  return { ...rules, bodies: { ...rules.bodies, REGIONAL } };
}
