import { beforeAll, describe, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { agree, amendmentOf, delegationIdOf, recordOf, replaceWords, reword } from "../support/drafting.js";
import { eventsDuring } from "../support/events.js";
import { noticesOf } from "../support/notices.js";
import { openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { expectSuccess } from "../support/presentation.js";
import { recountAfter } from "../support/recount.js";
import { inTurnAtRoundTable } from "../support/round-table-lock.js";
import { useServer } from "../support/server.js";
import { PARAGRAPHS, paragraphTextsOf, proposeText, recommendationOf } from "../support/texts.js";
import { verifiedTrail } from "../support/verified-trail.js";

const server = useServer();
let conference: TestConference;
let roundTable: OpenRoundTable;
let chair: Client, rapporteur: Client, secretariat: Client, zambia: Client, kenya: Client, third: Client;
let [ZM, KE, THIRD] = ["", "", ""];
beforeAll(async () => {
  conference = await buildConference(server, { africanDelegations: 4 });
  roundTable = await openRoundTable(conference);
  chair = roundTable.chair;
  [rapporteur, secretariat] = [await conference.as("rapporteur-africa"), await conference.as("secretariat")];
  [zambia, kenya] = [roundTable.heads.get("head-zm")!, roundTable.heads.get("head-ke")!];
  third = [...roundTable.heads.values()].find((head) => head !== zambia && head !== kenya)!;
  [ZM, KE, THIRD] = await Promise.all([delegationIdOf(zambia), delegationIdOf(kenya), delegationIdOf(third)]);
});

const propose = () => proposeText(zambia, roundTable.agendaItemId);
const take = (client: Client, amendmentId: string, stance: string) =>
  expectSuccess(client.mutate("takePosition", { amendmentId, stance }));
const rename = (client: Client, amendmentId: string, to: object, expectedVersion = 1) =>
  client.mutate("correctAmendment", { amendmentId, expectedVersion, ...to }, "amendment { id }");
const recordOn = async (id: string) => {
  const { symbol } = await recommendationOf(zambia, id, "symbol");
  const sentences = (await recordOf(zambia, roundTable.id)).filter((one) => one.includes(`${symbol}/A.`));
  return sentences.map((one) => one.replaceAll(`${symbol}/`, ""));
};
const noticesAbout = async (client: Client, id: string) =>
  (await noticesOf(client)).filter(({ amendment }) => amendment?.id === id).map(({ kind }) => kind);

describe("a proposal of the chair", () => {
  it("is an amendment in no country's name, which the room decides", async () => {
    const { id } = await propose();
    const amendmentId = await replaceWords(rapporteur, id, "every year", "twice a year", { isChairsProposal: true });
    const fields = "proposedBy { isChair country { code } } isEnteredByStaff supporterIds canBeAgreed";
    expect(await amendmentOf(kenya, amendmentId, fields)).toEqual({
      proposedBy: { isChair: true, country: null },
      isEnteredByStaff: false,
      supporterIds: [],
      canBeAgreed: true,
    });
    await take(kenya, amendmentId, "OPPOSE");
    expect((await chair.mutate("agreeAmendment", { amendmentId })).reason).toBe("AMENDMENT_OPPOSED");
    await take(kenya, amendmentId, "SUPPORT");
    await agree(chair, amendmentId);
    expect(await recordOn(id)).toEqual([
      "The chair proposed to replace “every” by “twice a” in paragraph 2 (A.1).",
      "As no delegation opposed it, A.1 was agreed without a vote.",
    ]);
  });

  it("is made and withdrawn by staff only", async () => {
    const { id, paragraphIds } = await propose();
    const input = { recommendationId: id, expectedVersion: 1, kind: "DELETE", paragraphId: paragraphIds[3] };
    const send = (client: Client, more = {}) =>
      client.mutate("proposeAmendment", { ...input, isChairsProposal: true, ...more }, "amendment { id }");
    expect((await send(kenya)).reason).toBe("STAFF_ONLY");
    expect((await send(chair, { onBehalfOfId: KE })).reason).toBe("VALUES_CONFLICT");
    const amendmentId = (await send(chair)).amendment.id;
    expect((await kenya.mutate("withdrawAmendment", { amendmentId })).reason).toBe("PROPOSER_ONLY");
    await expectSuccess(rapporteur.mutate("withdrawAmendment", { amendmentId }));
  });
});

describe("new words for an amendment", () => {
  it("replace it in one step, without its positions, also if the request is repeated", async () => {
    const { id } = await propose();
    const typo = await replaceWords(kenya, id, "every year", "onlnie");
    await take(third, typo, "OPPOSE");
    await expectSuccess(chair.mutate("ruleOnAmendment", { amendmentId: typo, isInOrder: true }));
    let mended = "";
    const events = await eventsDuring(roundTable, async () => {
      mended = (await reword(kenya, typo, "onlnie", "online", { idempotencyKey: id })).amendment.id;
      expect((await reword(kenya, typo, "onlnie", "online", { idempotencyKey: id })).amendment.id).toBe(mended);
    });
    expect(events.map(({ __typename }) => __typename)).toEqual([
      "AmendmentWithdrawnEvent",
      "AmendmentProposedEvent",
      "AmendmentCorrectedEvent",
    ]);
    expect(await amendmentOf(zambia, typo, "state canBeCorrected replacement { id }")).toEqual({
      state: "WITHDRAWN",
      canBeCorrected: false,
      replacement: { id: mended },
    });
    expect(await amendmentOf(zambia, mended, "state text isReworded supporterIds opponentIds")).toEqual({
      state: "PROPOSED",
      text: "Invites member countries to share their experience online.",
      isReworded: true,
      supporterIds: [KE],
      opponentIds: [],
    });
    expect(await recordOn(id)).toEqual([
      "The wording of A.1 was corrected; A.2 replaces it.",
      "Kenya proposed to replace “every year” by “online” in paragraph 2 (A.2).",
    ]);
  });

  it("keep its other changes, also a title, a move and the levels of new paragraphs", async () => {
    const { id, paragraphIds } = await propose();
    const changes = [
      { kind: "MOVE", paragraphId: paragraphIds[4], afterParagraphId: paragraphIds[2] },
      {
        kind: "ADD",
        afterParagraphId: paragraphIds[3],
        text: "onlnie\n\nin person",
        levels: Array(2).fill("SUBPARAGRAPH"),
      },
    ];
    const input = { recommendationId: id, expectedVersion: 1, title: "Better access", changes };
    const { amendment } = await expectSuccess(kenya.mutate("proposeAmendment", input, "amendment { id }"));
    await agree(chair, (await reword(kenya, amendment.id, "onlnie", "online")).amendment.id);
    const { title, currentVersion } = await recommendationOf(
      zambia,
      id,
      "title currentVersion { paragraphs { label text } }",
    );
    expect([title, ...currentVersion.paragraphs.slice(3).map((one: any) => `${one.label} ${one.text}`)]).toEqual([
      "Better access",
      `2. ${PARAGRAPHS[4].text}`,
      `3. ${PARAGRAPHS[3].text}`,
      "(a) online",
      "(b) in person",
    ]);
  });

  it("come from its delegation or from staff, who cannot then give it to another one", async () => {
    const { id } = await propose();
    const typo = await replaceWords(kenya, id, "every year", "onlnie");
    expect((await reword(third, typo, "onlnie", "never")).reason).toBe("PROPOSER_ONLY");
    expect((await rename(kenya, typo, { onBehalfOfId: THIRD })).reason).toBe("STAFF_ONLY");
    const mended = (await reword(rapporteur, typo, "onlnie", "online")).amendment.id;
    expect(await noticesAbout(kenya, mended)).toEqual(["ENTERED_BY_STAFF"]);
    expect(await amendmentOf(zambia, mended, "enteredBy canBeCorrected canChangeProposer")).toEqual({
      enteredBy: "Rapporteur africa",
      canBeCorrected: true,
      canChangeProposer: false,
    });
    for (const to of [{ onBehalfOfId: THIRD }, { isChairsProposal: true }])
      expect((await rename(chair, mended, to)).reason).toBe("SENT_BY_DELEGATION");
  });

  it("are refused with their cause, and the amendment stays", async () => {
    const { id } = await propose();
    const amendmentId = await replaceWords(kenya, id, "every year", "monthly");
    expect((await reword(kenya, amendmentId, "monthly", "monthly")).reason).toBe("NO_CORRECTION");
    expect((await reword(kenya, amendmentId, "monthly", "every year")).reason).toBe("NO_CHANGE");
    expect((await rename(kenya, amendmentId, { wordings: [{ changeId: id, text: "A" }] })).reason).toBe(
      "VALUE_UNKNOWN",
    );
    expect((await reword(kenya, amendmentId, "monthly", "weekly", { expectedVersion: 7 })).code).toBe("STALE_VERSION");
    const sub = {
      recommendationId: id,
      expectedVersion: 1,
      kind: "REPLACE",
      parentId: amendmentId,
      text: "Invites all.",
    };
    const { amendment } = await expectSuccess(third.mutate("proposeAmendment", sub, "amendment { id }"));
    expect((await reword(kenya, amendmentId, "monthly", "weekly")).reason).toBe("AMENDMENTS_PENDING");
    await agree(chair, (await reword(third, amendment.id, "all", "everybody")).amendment.id);
    expect((await reword(kenya, amendmentId, "everybody", "nobody")).reason).toBe("AMENDMENT_HAD_BALLOT");
    expect(await amendmentOf(zambia, amendmentId, "state text")).toEqual({
      state: "PROPOSED",
      text: "Invites everybody.",
    });
  });

  it("are erased with the words before them, but not with those after them or with those that had a ballot", async () => {
    const { id } = await propose();
    const erased = async (textId: string, ids: string[]) => {
      await expectSuccess(secretariat.mutate("eraseText", { textId }));
      return Promise.all(
        ids.map(async (one) => (await amendmentOf(zambia, one, "proposedText")).proposedText === "[erased]"),
      );
    };
    const first = await replaceWords(kenya, id, "every year", "wiht Ms Doe");
    const second = (await reword(kenya, first, "wiht", "with")).amendment.id;
    const third = (await reword(kenya, second, "Ms Doe", "experts")).amendment.id;
    expect(await erased(second, [first, second, third])).toEqual([true, true, false]);
    const { ballot } = await chair.mutate("openBallot", { recommendationId: id, amendmentId: third }, "ballot { id }");
    await expectSuccess(chair.mutate("cancelBallot", { ballotId: ballot.id, reason: "A name is missing." }));
    const fourth = (await reword(kenya, third, "experts", "Mr Roe")).amendment.id;
    expect(await erased(fourth, [third, fourth])).toEqual([false, true]);
  });

  it("are possible after a cancelled ballot, but not during one or after an objection", async () => {
    const { id } = await propose();
    const open = async (amendmentId: string, mode: string) =>
      (await chair.mutate("openBallot", { recommendationId: id, amendmentId, mode }, "ballot { id }")).ballot.id;
    const typo = await replaceWords(kenya, id, "every year", "onlnie");
    const cancelled = await open(typo, "RECORDED");
    expect((await reword(kenya, typo, "onlnie", "online")).reason).toBe("AMENDMENT_PUT_TO_VOTE");
    await expectSuccess(chair.mutate("cancelBallot", { ballotId: cancelled, reason: "A typo." }));
    const mended = (await reword(kenya, typo, "onlnie", "online")).amendment.id;
    const ballotId = await open(mended, "CONSENSUS");
    await expectSuccess(third.mutate("objectToConsensus", { ballotId }));
    await expectSuccess(chair.mutate("declareDecision", { ballotId }));
    expect((await reword(kenya, mended, "online", "in person")).reason).toBe("AMENDMENT_HAD_BALLOT");
  });
});

describe("another proposer for what staff typed", () => {
  it("keeps the positions and translations, tells both delegations, and leaves only the right name in the record", async () => {
    const { id, paragraphIds } = await propose();
    const french = paragraphIds.map((paragraphId, at) => ({ paragraphId, text: `Phrase ${at} chaque année.` }));
    const filed = { recommendationId: id, expectedVersion: 1, locale: "FR", paragraphs: french, isConformed: true };
    await expectSuccess(secretariat.mutate("fileTranslation", filed));
    const typo = await replaceWords(rapporteur, id, "every year", "mnothly", { onBehalfOfId: THIRD });
    const wrong = (await reword(chair, typo, "mnothly", "monthly")).amendment.id;
    await take(zambia, wrong, "SUPPORT");
    const translation = { amendmentId: wrong, locale: "FR", text: "Phrase 3 chaque mois." };
    await expectSuccess(secretariat.mutate("fileAmendmentTranslation", translation));
    const right = (await rename(chair, wrong, { onBehalfOfId: KE })).amendment.id;
    expect(await amendmentOf(zambia, right, "proposedBy { id } isReworded supporterIds translations { text }")).toEqual(
      {
        proposedBy: { id: KE },
        isReworded: false,
        supporterIds: [ZM, KE],
        translations: [{ text: "Phrase 3 chaque mois." }],
      },
    );
    expect([await noticesAbout(third, wrong), await noticesAbout(kenya, right)]).toEqual([
      ["CHANGED_BY_STAFF"],
      ["ENTERED_BY_STAFF"],
    ]);
    expect(await noticesAbout(zambia, wrong)).toEqual([]);
    expect(await recordOn(id)).toEqual([
      "The wording of A.1 was corrected; A.2 replaces it.",
      "A.2 had been entered under a wrong name, which Facilitator africa corrected; A.3 replaces it.",
      "Kenya orally proposed to replace “every year” by “monthly” in paragraph 2 (A.3, entered by Facilitator africa).",
    ]);
    await agree(chair, right);
    const { currentVersion } = await recommendationOf(zambia, id, "currentVersion { paragraphs(locale: FR) { text } }");
    expect(currentVersion.paragraphs[3].text).toBe("Phrase 3 chaque mois.");
  });

  it("can be the chair, and clears neither an opposition nor a contradiction", async () => {
    const { id } = await propose();
    const wrong = await replaceWords(chair, id, "every year", "weekly", { onBehalfOfId: THIRD });
    await take(kenya, wrong, "OPPOSE");
    await agree(chair, await replaceWords(zambia, id, "every year", "monthly"));
    const right = (await rename(chair, wrong, { isChairsProposal: true }, 2)).amendment.id;
    const fields = "proposedBy { isChair } supporterIds opponentIds contradictions { phrase { adopted } }";
    expect(await amendmentOf(zambia, right, fields)).toEqual({
      proposedBy: { isChair: true },
      supporterIds: [],
      opponentIds: [KE],
      contradictions: [{ phrase: { adopted: "monthly" } }],
    });
  });

  it("is erased together with the amendment that has the same words", async () => {
    const wrong = await replaceWords(chair, (await propose()).id, "every year", "with Ms Doe", { onBehalfOfId: THIRD });
    const right = (await rename(chair, wrong, { onBehalfOfId: KE })).amendment.id;
    await expectSuccess(secretariat.mutate("eraseText", { textId: right }));
    expect((await amendmentOf(zambia, wrong, "proposedText")).proposedText).toBe("[erased]");
  });
});

it("staff withdraw a delegation's own amendment only in its name, which the delegation and the record are told", async () => {
  const { id } = await propose();
  const amendmentId = await replaceWords(kenya, id, "every year", "monthly");
  for (const [client, onBehalfOfId] of [
    [chair, null],
    [chair, ZM],
    [zambia, KE],
  ] as const)
    expect((await client.mutate("withdrawAmendment", { amendmentId, onBehalfOfId })).reason).toBe("PROPOSER_ONLY");
  for (let round = 0; round < 2; round += 1)
    await expectSuccess(rapporteur.mutate("withdrawAmendment", { amendmentId, onBehalfOfId: KE }));
  expect(await noticesAbout(kenya, amendmentId)).toEqual(["CHANGED_BY_STAFF"]);
  expect(await recordOn(id)).toEqual([
    expect.stringMatching(/^Kenya proposed to .* \(A\.1\)\.$/),
    "A.1 was withdrawn in the name of Kenya; Rapporteur africa entered this.",
  ]);
});

describe("undoing an agreement", () => {
  it("gives back the ruling, the correction and the revision", async () => {
    const { id } = await propose();
    const amendmentId = await replaceWords(kenya, id, "every year", "monthly");
    const choices = async () => ({
      ...(await amendmentOf(zambia, amendmentId, "canBeCorrected canBeAgreed")),
      ...(await recommendationOf(zambia, id, "canBeRevised")),
    });
    const before = await choices();
    const ballotId = await agree(chair, amendmentId);
    expect(Object.values(await choices())).toEqual([false, false, false]);
    const revise = (expectedVersion: number) =>
      zambia.mutate("reviseRecommendation", {
        recommendationId: id,
        expectedVersion,
        title: "New",
        paragraphs: PARAGRAPHS,
      });
    expect((await revise(2)).reason).toBe("TEXT_PUT_TO_VOTE");
    await expectSuccess(chair.mutate("undoAgreement", { ballotId }));
    expect([before, await choices()]).toEqual(
      Array(2).fill({ canBeCorrected: true, canBeAgreed: true, canBeRevised: true }),
    );
    await expectSuccess(revise(3));
    await expectSuccess(chair.mutate("ruleOnAmendment", { amendmentId, isInOrder: false, reason: "Too late." }));
  });

  it("is not needed to take back the ruling that an amendment is in order", async () => {
    const amendmentId = await replaceWords(kenya, (await propose()).id, "every year", "monthly");
    await expectSuccess(chair.mutate("ruleOnAmendment", { amendmentId, isInOrder: true }));
    const out = { amendmentId, isInOrder: false, reason: "Too late." };
    expect((await chair.mutate("ruleOnAmendment", out)).reason).toBe("AMENDMENT_STATE");
    await expectSuccess(chair.mutate("ruleOnAmendment", { ...out, replacesRuling: true }));
  });
});

describe.each(["agreeAmendment", "openBallot"])("a correction and %s at the same moment", (name) => {
  it.each(["correction", "decision"])("the %s wins if it is first, and the other is refused", async (first) => {
    const { id } = await propose();
    const amendmentId = await replaceWords(kenya, id, "every year", "monthly");
    const text = PARAGRAPHS[3].text.replace("every year", "never");
    const input = { amendmentId, ...(name === "openBallot" && { recommendationId: id }) };
    const requests = [
      () => rename(kenya, amendmentId, { wordings: [{ changeId: amendmentId, text }] }),
      () => chair.mutate(name, input, "ballot { id state }"),
    ];
    const [won, lost] = await inTurnAtRoundTable(
      server,
      roundTable.id,
      first === "correction" ? requests : requests.toReversed(),
    );
    expect([won.reason, lost.code]).toEqual([undefined, "INVALID_STATE"]);
    expect((await paragraphTextsOf(zambia, id))[3]).not.toContain("never");
    if (won.ballot?.state === "OPEN") await chair.mutate("cancelBallot", { ballotId: won.ballot.id, reason: "Done." });
  });
});

it("leaves a conference that passes the recount and the audit", async () => {
  const wrong = await replaceWords(chair, (await propose()).id, "every year", "mnothly", { onBehalfOfId: THIRD });
  await agree(chair, (await reword(chair, wrong, "mnothly", "monthly", { isChairsProposal: true })).amendment.id);
  expect((await recountAfter(server, conference.id)).findings).toEqual([]);
  expect((await verifiedTrail(server, conference.id)).findings).toEqual([]);
});
