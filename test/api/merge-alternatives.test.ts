import { randomUUID } from "node:crypto";
import { beforeAll, describe, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { agree, delegationIdOf } from "../support/drafting.js";
import { eventsDuring } from "../support/events.js";
import { startRoundTable } from "../support/joining.js";
import { openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { propose } from "../support/plenary.js";
import { useServer } from "../support/server.js";
import { structured } from "../support/structured-text.js";
import { paragraphTextsOf, recommendationOf } from "../support/texts.js";
import { signInViewers, type Viewers } from "../support/viewers.js";

const server = useServer();
let viewers: Viewers;
let plenary: OpenRoundTable;
let chair: Client;
beforeAll(async () => {
  viewers = await signInViewers(server, { africanDelegations: 2 });
  plenary = await openRoundTable(viewers.conference, "plenary", ["head-zm", "head-ke", "head-ca"]);
  chair = plenary.chair;
});

const PREAMBLE = "Recalling earlier conferences,";
const DESK = "Invites members to open a desk.";
const within = (hours: number): string => `Urges providers to answer within ${hours} hours.`;
const AMENDMENTS = "amendments { id kind state text proposedAt proposedBy { isChair } translations { locale text } }";

interface Text {
  readonly id: string;
  readonly paragraphIds: string[];
}

async function read(client: Client, id: string): Promise<Text> {
  const { currentVersion } = await recommendationOf(client, id, "currentVersion { paragraphs { paragraphId } }");
  return { id, paragraphIds: currentVersion.paragraphs.map((one: any) => one.paragraphId) };
}

const proposeText = async (...lines: string[]): Promise<Text> =>
  read(chair, await propose(plenary, "head-zm", { title: "Answers", paragraphs: structured(...lines) }));

const proposeTwins = async (): Promise<[Text, Text]> => [
  await proposeText(PREAMBLE, within(48)),
  await proposeText(PREAMBLE, within(72)),
];

/** Keeps the first text, and offers the second paragraph of each other one instead of its own. */
const planOf = (...[first, ...others]: Text[]) => ({
  recommendationIds: [first!, ...others].map(({ id }) => id),
  paragraphIds: first!.paragraphIds,
  alternatives: others.map((one) => ({ paragraphId: one.paragraphIds[1], insteadOfId: first!.paragraphIds[1] })),
});

const merge = (input: object, client = chair): Promise<any> =>
  client.mutate(
    "mergeRecommendations",
    { agendaItemId: plenary.agendaItemId, title: "Answers", ...input },
    `recommendation { id proposedAt ${AMENDMENTS} }`,
  );

const translate = (id: string, locale: string, hours: number, expectedVersion = 1): Promise<any> =>
  viewers.as.secretariat.mutate("fileTranslation", {
    recommendationId: id,
    expectedVersion,
    locale,
    isConformed: true,
    title: `${locale} title`,
    text: `${locale} preamble,\n\n${locale} ${hours} h.`,
  });

describe("merging with alternatives", () => {
  it("makes each distinct wording one amendment of the chair, and announces it after the merge", async () => {
    const texts = [...(await proposeTwins()), await proposeText(PREAMBLE, within(72))];
    texts.push(await proposeText(PREAMBLE, within(24)), await proposeText(PREAMBLE, within(48)));
    let merged: any;
    const events = await eventsDuring(
      plenary,
      async () => void (merged = (await merge(planOf(...texts))).recommendation),
    );
    const ofChair = {
      kind: "REPLACE",
      state: "PROPOSED",
      proposedBy: { isChair: true },
      proposedAt: merged.proposedAt,
    };
    expect(merged.amendments).toMatchObject([72, 24].map((hours) => ({ ...ofChair, text: within(hours) })));
    expect(await paragraphTextsOf(chair, merged.id)).toEqual([PREAMBLE, within(48)]);
    expect(events.map((event: any) => event.__typename)).toEqual([
      "RecommendationsMergedEvent",
      "AmendmentProposedEvent",
      "AmendmentProposedEvent",
    ]);
  });

  it("makes no amendment of other quotation marks, and reads no typed number into a wording", async () => {
    const first = await proposeText(PREAMBLE, "Welcomes the members' desks.");
    const quoted = await merge(planOf(first, await proposeText(PREAMBLE, "Welcomes the members’ desks.")));
    expect(quoted.recommendation.amendments).toEqual([]);
    const lettered = [await proposeText(PREAMBLE, within(48)), await proposeText(PREAMBLE, `(a) ${within(72)}`)];
    const [, wording] = await paragraphTextsOf(chair, lettered[1]!.id);
    expect((await merge(planOf(...lettered))).recommendation.amendments).toMatchObject([{ text: wording }]);
  });

  it("refuses a plan that loses a paragraph or names a wrong one, and changes nothing", async () => {
    const [first, second] = [await proposeText(PREAMBLE, within(48)), await proposeText(PREAMBLE, within(72), DESK)];
    const [[preamble, kept], [, other, desk]] = [first.paragraphIds, second.paragraphIds];
    const plan = { ...planOf(first, second), paragraphIds: [preamble, kept, desk] };
    const instead = (paragraphId: unknown, insteadOfId: unknown) => ({ alternatives: [{ paragraphId, insteadOfId }] });
    for (const [reason, change] of [
      ["VALUE_MISSING", { paragraphIds: [preamble, kept] }],
      ["VALUE_MISSING", { alternatives: [] }],
      ["VALUE_UNKNOWN", instead(randomUUID(), kept)],
      ["VALUE_UNKNOWN", instead(other, other)],
      ["VALUE_UNKNOWN", instead(other, second.paragraphIds[0])],
      ["VALUE_REPEATED", { alternatives: [...plan.alternatives, ...instead(other, desk).alternatives] }],
      ["VALUES_CONFLICT", instead(desk, kept)],
      ["VALUES_CONFLICT", instead(other, preamble)],
      ["VALUES_CONFLICT", { paragraphIds: null }],
    ] as const)
      expect([change, await merge({ ...plan, ...change })]).toMatchObject([change, { reason }]);
    expect((await merge(plan)).recommendation.amendments).toHaveLength(1);
  });

  it("needs every text in the language of the new one, also a text that gives only alternatives", async () => {
    const [first, second] = await proposeTwins();
    await translate(first.id, "FR", 48);
    expect(await merge({ ...planOf(first, second), locale: "FR" })).toMatchObject({ reason: "NOT_CONFORMED" });
  });

  it("answers a retry with the same text and amendments, and refuses other alternatives under its key", async () => {
    const input = { ...planOf(...(await proposeTwins())), idempotencyKey: randomUUID() };
    const [first, second] = await Promise.all([merge(input), merge(input)]);
    expect(first.recommendation.amendments).toHaveLength(1);
    expect(second).toEqual(first);
    for (const alternatives of [[], null])
      expect(await merge({ ...input, alternatives })).toMatchObject({ __typename: "IdempotencyConflict" });
  });

  it("loses no paragraph without them", async () => {
    const input = planOf(...(await proposeTwins()));
    expect(await merge({ ...input, alternatives: undefined })).toMatchObject({ reason: "VALUE_MISSING" });
  });
});

describe("under a language gate", () => {
  const GATE = ["AR", "FR", "ES"];
  const open = (recommendationId: string): Promise<any> => chair.execute("OpenBallot", { recommendationId });

  async function mergeTranslated(): Promise<any> {
    const [first, second] = await proposeTwins();
    for (const locale of GATE) await translate(first.id, locale, 48);
    for (const locale of ["FR", "ES"]) await translate(second.id, locale, 72);
    return (await merge(planOf(first, second))).recommendation;
  }

  it("the kept wording stays checked, and can be voted on once the amendment is withdrawn", async () => {
    const { id, amendments } = await mergeTranslated();
    expect(await open(id)).toMatchObject({ message: expect.stringContaining("Amendments are decided first") });
    await chair.mutate("withdrawAmendment", { amendmentId: amendments[0].id });
    const { ballot } = await open(id);
    expect(await chair.mutate("cancelBallot", { ballotId: ballot.id, reason: "Later" })).toMatchObject({
      __typename: "CancelBallotSuccess",
    });
  });

  it("the other wording brings its translations, which must be checked before the vote", async () => {
    const { id, amendments } = await mergeTranslated();
    expect(amendments[0].translations).toEqual(["ES", "FR"].map((locale) => ({ locale, text: `${locale} 72 h.` })));
    await agree(chair, amendments[0].id);
    const { currentVersion } = await recommendationOf(chair, id, "currentVersion { text(locale: FR) }");
    expect(currentVersion.text).toBe("FR preamble,\n\nFR 72 h.");
    for (const locale of GATE) {
      expect(await open(id)).toMatchObject({
        __typename: "LanguageGateClosed",
        message: expect.stringContaining(locale),
      });
      await translate(id, locale, 72, 2);
    }
    const { ballot } = await open(id);
    await chair.mutate("cancelBallot", { ballotId: ballot.id, reason: "Later" });
  });
});

describe("a text that the plenary has worked on", () => {
  it("can be merged after an objection to consensus, and leaves the screens", async () => {
    const [first, second] = await proposeTwins();
    for (const locale of ["AR", "FR", "ES"]) await translate(first.id, locale, 48);
    await chair.mutate("focusParagraph", { recommendationId: first.id });
    const ballotId = await openBallot({ ...plenary, recommendationId: first.id }, { mode: "CONSENSUS" });
    expect(await merge(planOf(first, second))).toMatchObject({ reason: "RECOMMENDATION_UNSETTLED" });
    await plenary.heads.get("head-ke")!.mutate("objectToConsensus", { ballotId });
    const focus = async (): Promise<unknown> =>
      (await chair.send(`{ roundTable(id: "${plenary.id}") { focus { recommendation { id } } } }`)).data.roundTable
        .focus;
    expect(await focus()).toEqual({ recommendation: { id: first.id } });
    expect((await merge(planOf(first, second))).recommendation.amendments).toHaveLength(1);
    expect(await focus()).toBeNull();
  });

  it("is merged with a third one only when its differences are settled", async () => {
    const { id, amendments } = (await merge(planOf(...(await proposeTwins())))).recommendation;
    const plan = planOf(await read(chair, id), await proposeText(PREAMBLE, within(24)));
    expect(await merge(plan)).toMatchObject({ reason: "RECOMMENDATION_UNSETTLED" });
    await chair.mutate("withdrawAmendment", { amendmentId: amendments[0].id });
    expect((await merge(plan)).recommendation.amendments).toMatchObject([{ text: within(24) }]);
  });

  it("is not merged while a drafting group has it", async () => {
    const [first, second] = await proposeTwins();
    const delegationIds = await Promise.all([...plenary.heads.values()].map(delegationIdOf));
    await chair.mutate("formDraftingGroup", { recommendationId: second.id, delegationIds });
    expect(await merge(planOf(first, second))).toMatchObject({ reason: "TEXT_WITH_GROUP" });
  });
});

describe("who merges with alternatives", () => {
  it("a facilitator who is not of the secretariat does, and no delegate", async () => {
    const [first, second] = await proposeTwins();
    const { data } = await chair.send("{ viewer { participations { isSecretariat } } }");
    expect(data.viewer.participations).toEqual([{ isSecretariat: false }]);
    expect(await merge(planOf(first, second), plenary.heads.get("head-zm"))).toMatchObject({ reason: "CHAIR_ONLY" });
    expect((await merge(planOf(first, second))).recommendation.amendments).toHaveLength(1);
  });

  it("the chair of a meeting that was started with one form does", async () => {
    const { chair: starter, roundTableId, agendaItemId } = await startRoundTable(server);
    await starter.mutate("openRoundTable", { roundTableId });
    const texts: Text[] = [];
    for (const hours of [48, 72]) {
      const text = {
        agendaItemId,
        title: "Answers",
        paragraphs: structured(PREAMBLE, within(hours)),
        isChairsText: true,
      };
      const { recommendation } = await starter.mutate("proposeRecommendation", text, "recommendation { id }");
      texts.push(await read(starter, recommendation.id));
    }
    const { recommendation } = await merge({ ...planOf(...texts), agendaItemId }, starter);
    expect(recommendation.amendments).toMatchObject([{ text: within(72) }]);
  });
});
