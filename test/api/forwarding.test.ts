import { beforeAll, describe, expect, it } from "@jest/globals";
import { outsiders, type Person, signInViewers, type Viewers } from "../support/viewers.js";
import type { Client } from "../support/client.js";
import { buildConference } from "../support/conference.js";
import { delegationsOf } from "../support/delegations.js";
import { adopt, forward, openRegions, plenaryTexts, propose, type Regions } from "../support/plenary.js";
import { followRoundTable, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { useServer } from "../support/server.js";
import { recommendationOf } from "../support/texts.js";

const TEXT = `state symbol title sponsors { delegation { country { code } } }
  currentVersion { number originalLocale text hash texts { locale text conformity }
    paragraphs { paragraphId kind text texts { locale } origins { number step { symbol depth } } } }`;

const server = useServer();
let viewers: Viewers;
let regions: Regions;
beforeAll(async () => {
  viewers = await signInViewers(server, { africanDelegations: 3 });
  regions = await openRegions(viewers.conference);
});

const forwardAs = async (person: Person, input: any, fields?: string): Promise<any> => {
  const { data } = await regions.plenaryChair.run("Room", { roundTableId: regions.plenaryId });
  const agendaItemId = data.roundTable.agendaItems[0].id;
  return viewers.as[person].mutate("forwardRecommendation", { agendaItemId, ...input }, fields);
};

/** Has Africa adopt a new text. Returns its id. */
async function adoptText(title = "Adopted", roundTable: OpenRoundTable = regions.africa): Promise<string> {
  const id = await propose(roundTable, "head-zm", { title, text: `Members ${title}.` });
  await adopt(roundTable, id);
  return id;
}

describe("forwarding a text to the plenary", () => {
  it("is allowed to those who conduct the round table; people who are not admitted to it get NotFound", async () => {
    const { recommendationId } = regions.africa;
    const notEntitled = ["delegate", "alternate", "adviser", "observer", "rapporteur"] as const;
    const answers = await Promise.all(
      [...notEntitled, ...outsiders].map(async (person) => {
        const { __typename } = await forwardAs(person, { recommendationId });
        return [person, __typename];
      }),
    );
    expect(answers).toEqual([
      ...notEntitled.map((person) => [person, "NotEntitled"]),
      ...outsiders.map((person) => [person, "NotFound"]),
    ]);
  });

  it("requires an adopted text of a region and an agenda item of the plenary", async () => {
    const id = await adoptText();
    const answer = async (input: object) => (await forwardAs("secretariat", input)).__typename as string;
    expect(await answer({ recommendationId: regions.africa.recommendationId })).toBe("InvalidState");
    const [ofPlenary] = await plenaryTexts(regions);
    expect(await answer({ recommendationId: ofPlenary!.id })).toBe("InvalidState");
    for (const agendaItemId of [regions.africa.agendaItemId, "nothing", id])
      expect(await answer({ recommendationId: id, agendaItemId })).toBe("NotFound");
  });

  it("adds the text to the given agenda item, or to the only one that fits", async () => {
    const conference = await buildConference(server, { number: 2, africanDelegations: 1 });
    const [africa, secretariat] = await Promise.all([openRoundTable(conference), conference.as("secretariat")]);
    const items = await server.sql<{ id: string }>(
      "SELECT id FROM agenda_item WHERE round_table_id = $1 ORDER BY position",
      [conference.roundTableIds.get("plenary")],
    );
    const [first, second] = items.map(({ id }) => id);
    const setState = (state: string, ids: unknown[]) =>
      server.sql("UPDATE agenda_item SET state = $1 WHERE id = ANY ($2)", [state, ids]);
    const forwardTo = async (recommendationId: string, agendaItemId?: string) => {
      const fields = "recommendation { state } forwarded { agendaItem { id } }";
      return secretariat.mutate("forwardRecommendation", { recommendationId, agendaItemId }, fields);
    };
    const one = await adoptText("One", africa);
    expect(await forwardTo(one)).toMatchObject({
      reason: "VALUE_MISSING",
      message: expect.stringContaining("forwardingTargets"),
    });
    await server.sql("UPDATE agenda_item SET title = 'River data' WHERE id = ANY ($1)", [
      [second, africa.agendaItemId],
    ]);
    expect(await forwardTo(one)).toMatchObject({ forwarded: { agendaItem: { id: second } } });
    expect(await forwardTo(await adoptText("Two", africa), first)).toMatchObject({
      forwarded: { agendaItem: { id: first } },
    });

    const id = await adoptText("Three", africa);
    await setState("CLOSED", [second]);
    const targetsFor = async (client: Client): Promise<unknown> =>
      (await recommendationOf(client, id, "forwardingTargets { agendaItemId position title }")).forwardingTargets;
    expect(await targetsFor(africa.chair)).toEqual([{ agendaItemId: first, position: 1, title: expect.any(String) }]);
    expect(await targetsFor(africa.heads.get("head-zm")!)).toBeNull();
    expect(await forwardTo(id, second)).toMatchObject({ code: "INVALID_STATE" });
    await setState("DEFERRED", [first, second]);
    for (const agendaItemId of [undefined, first, second])
      expect(await forwardTo(id, agendaItemId)).toMatchObject({
        code: "INVALID_STATE",
        message: expect.stringMatching(/deferred/i),
      });
    await setState("PENDING", [second]);
    expect(await forwardTo(id)).toMatchObject({
      recommendation: { state: "FORWARDED" },
      forwarded: { agendaItem: { id: second } },
    });
  });

  it("must wait until a hidden decision is declared", async () => {
    const { africa } = regions;
    const recommendationId = await propose(africa, "head-zm", { title: "Hidden", text: "Members wait." });
    const { ballot } = await africa.chair.execute("OpenBallot", { recommendationId, tallyVisibility: "HIDDEN" });
    await africa.heads.get("head-zm")!.execute("CastVote", { ballotId: ballot.id, choice: "FOR" });
    await africa.chair.execute("CloseBallot", { ballotId: ballot.id });
    expect(await forwardAs("facilitator", { recommendationId })).toMatchObject({ __typename: "InvalidState" });
    await africa.chair.mutate("declareDecision", { ballotId: ballot.id });
    expect(await forwardAs("facilitator", { recommendationId })).toMatchObject({
      __typename: "ForwardRecommendationSuccess",
    });
  });

  it("copies the paragraphs, languages and sponsors of the text, and records the origin of each paragraph", async () => {
    const paragraphs = [
      { kind: "PREAMBULAR", text: "Recalling the first conference," },
      { kind: "OPERATIVE", text: "Members open a desk." },
      { kind: "OPERATIVE", text: "Members share notices." },
    ];
    const id = await propose(regions.africa, "head-zm", { title: "A desk", paragraphs });
    await regions.africa.heads.get("head-ke")!.mutate("sponsorRecommendation", { recommendationId: id });
    for (const [locale, isConformed] of [
      ["FR", true],
      ["ES", false],
    ] as const)
      await viewers.as.secretariat.mutate("fileTranslation", {
        recommendationId: id,
        expectedVersion: 1,
        locale,
        text: "a\n\nb\n\nc",
        isConformed,
        title: `A desk, ${locale}`,
      });
    await adopt(regions.africa, id);
    const copyId = await forward(regions, regions.africa, id);
    const [source, copy] = await Promise.all(
      [id, copyId].map((one) => recommendationOf(viewers.as.secretariat, one, TEXT)),
    );
    expect(source).toMatchObject({ state: "FORWARDED" });
    expect(copy).toMatchObject({ state: "PROPOSED", title: "A desk", sponsors: source.sponsors });
    expect(await recommendationOf(viewers.as.secretariat, copyId, "title(locale: FR)")).toEqual({
      title: "A desk, FR",
    });
    expect(copy.symbol).toMatch(new RegExp(`^${viewers.conference.series}/1/PL/R\\.\\d+$`));
    expect(copy.sponsors).toHaveLength(2);
    const version = copy.currentVersion;
    expect({ ...version, paragraphs: null }).toEqual({ ...source.currentVersion, paragraphs: null });
    expect(version.texts.map((one: any) => `${one.locale} ${one.conformity}`).sort()).toEqual([
      "EN ORIGINAL",
      "ES DRAFT",
      "FR CONFORMED",
    ]);
    expect(version.paragraphs.map(({ kind, text }: any) => ({ kind, text }))).toEqual(paragraphs);
    expect(version.paragraphs.map((one: any) => one.origins)).toEqual(
      [null, "1", "2"].map((number) => [{ number, step: { symbol: source.symbol, depth: 1 } }]),
    );
    // The paragraphs of the copy have new ids.
    const ids = (text: any): string[] => text.currentVersion.paragraphs.map((one: any) => one.paragraphId);
    expect(ids(copy).filter((one) => ids(source).includes(one))).toEqual([]);
  });

  it("shows the region's chair that the text was forwarded, but not the copy if the plenary does not admit the chair", async () => {
    const fields =
      "recommendation { state derived { symbol } lineage { descendants { symbol } } } forwarded { symbol }";
    expect(await forwardAs("facilitator", { recommendationId: await adoptText("Seen") }, fields)).toEqual({
      __typename: "ForwardRecommendationSuccess",
      recommendation: { state: "FORWARDED", derived: [], lineage: { descendants: [] } },
      forwarded: null,
    });
  });

  it("happens once: a retry with the same idempotency key returns the first result, other attempts are rejected", async () => {
    const recommendationId = await adoptText("Once");
    const input = { recommendationId, idempotencyKey: `once-${recommendationId}` };
    const before = (await plenaryTexts(regions)).length;
    const fields = "forwarded { id agendaItem { id } }";
    const first = await forwardAs("secretariat", input, fields);
    expect(first.forwarded.id).toBeTruthy();
    expect(await forwardAs("secretariat", input, fields)).toEqual(first);
    expect(await forwardAs("secretariat", { ...input, agendaItemId: null })).toMatchObject({
      __typename: "IdempotencyConflict",
    });
    expect(await forwardAs("secretariat", { recommendationId })).toMatchObject({ __typename: "InvalidState" });
    expect((await plenaryTexts(regions)).length).toBe(before + 1);
  });

  it("happens once even if several people request it at the same moment", async () => {
    const recommendationId = await adoptText("Race");
    const before = (await plenaryTexts(regions)).length;
    const answers = await Promise.all(
      (["facilitator", "secretariat", "vice-chair", "facilitator"] as const).map((person) =>
        forwardAs(person, { recommendationId }),
      ),
    );
    expect(answers.map((answer) => answer.__typename).sort()).toEqual([
      "ForwardRecommendationSuccess",
      "InvalidState",
      "InvalidState",
      "InvalidState",
    ]);
    expect((await plenaryTexts(regions)).length).toBe(before + 1);
  });

  it("gives different symbols to texts that arrive from two regions at the same moment", async () => {
    const american = await propose(regions.americas, "head-ca", { title: "American", text: "Members agree." });
    await adopt(regions.americas, american);
    const texts = [await adoptText("A"), await adoptText("B"), american];
    const before = (await plenaryTexts(regions)).length;
    const answers = await Promise.all(texts.map((recommendationId) => forwardAs("secretariat", { recommendationId })));
    expect(answers.map((answer) => answer.__typename)).toEqual(Array(3).fill("ForwardRecommendationSuccess"));
    const symbols = (await plenaryTexts(regions)).map(({ symbol }) => symbol);
    expect(new Set(symbols).size).toBe(before + 3);
  });

  it("succeeds while people check in, check out and are withdrawn in both round tables", async () => {
    const texts = [await adoptText("C"), await adoptText("D"), await adoptText("E")];
    const delegations = await delegationsOf(viewers.as.secretariat, viewers.conference);
    const { delegateId } = delegations.get("ke")!.delegates.get("adviser")!;
    const { heads, id } = regions.africa;
    const nigeria = heads.get("head-ng")!;
    const answers = await Promise.all([
      ...texts.map((recommendationId) => forwardAs("secretariat", { recommendationId })),
      viewers.as.secretariat.mutate("withdrawDelegate", { delegateId }),
      ...[id, regions.plenaryId].flatMap((roundTableId) =>
        ["checkIn", "checkOut"].map((mutation) => nigeria.mutate(mutation, { roundTableId })),
      ),
    ]);
    expect(answers.filter((answer) => !/Success$/.test(answer.__typename))).toEqual([]);
    await nigeria.mutate("checkIn", { roundTableId: id });
  });

  it("does not let the sponsor revise or withdraw the copy, which only amendments can change", async () => {
    const copyId = await forward(regions, regions.africa, await adoptText("Not its sponsor's"));
    const sponsor = viewers.as.delegate;
    const change = { recommendationId: copyId, expectedVersion: 1, text: "Something else." };
    expect(await sponsor.mutate("reviseRecommendation", change)).toMatchObject({ code: "INVALID_STATE" });
    expect(await sponsor.mutate("withdrawRecommendation", { recommendationId: copyId })).toMatchObject({
      code: "INVALID_STATE",
      message: expect.stringContaining("propose an amendment"),
    });
  });

  it("publishes an event in both round tables, each about its own text", async () => {
    const recommendationId = await adoptText("Events");
    const selection = `__typename ... on RecommendationForwardedEvent { recommendation { id state } }
      ... on RecommendationReceivedEvent { recommendation { id state origins { title recommendation { id } } } }`;
    const [region, plenary] = await Promise.all([
      followRoundTable(viewers.as.observer, regions.africa.id, selection),
      followRoundTable(viewers.as["observer of the plenary"], regions.plenaryId, selection),
    ]);
    const copyId = await forward(regions, regions.africa, recommendationId);
    await Promise.all([region.until(1), plenary.until(1)]);
    expect(region.messages[0].data.roundTableEvents).toEqual({
      __typename: "RecommendationForwardedEvent",
      recommendation: { id: recommendationId, state: "FORWARDED" },
    });
    expect(plenary.messages[0].data.roundTableEvents).toEqual({
      __typename: "RecommendationReceivedEvent",
      recommendation: { id: copyId, state: "PROPOSED", origins: [{ title: "Events", recommendation: null }] },
    });
    region.stop();
    plenary.stop();
  });

  it("cannot be undone: neither the link to the origin nor the decision behind it can change", async () => {
    const recommendationId = await adoptText("Kept");
    const copyId = await forward(regions, regions.africa, recommendationId);
    await expect(
      server.sql("DELETE FROM recommendation_origin WHERE recommendation_id = $1", [copyId]),
    ).rejects.toThrow("append-only");
    await expect(
      server.sql(
        `UPDATE paragraph_origin SET paragraph_id = paragraph_id
         WHERE version_id IN (SELECT id FROM recommendation_version WHERE recommendation_id = $1)`,
        [copyId],
      ),
    ).rejects.toThrow("append-only");
    // Other conferences share the table. If TRUNCATE were allowed, the division by zero would roll it back.
    await expect(server.sql("TRUNCATE recommendation_origin; SELECT 1 / 0")).rejects.toThrow("append-only");
    // The copy cannot become an origin of its own origin.
    await expect(
      server.sql(
        `INSERT INTO recommendation_origin (recommendation_id, origin_id, position, relation, by_id)
         SELECT origin_id, recommendation_id, 1, 'MERGED', by_id FROM recommendation_origin WHERE recommendation_id = $1`,
        [copyId],
      ),
    ).rejects.toThrow("gets no origins");
    const [ballot] = await server.sql("SELECT id FROM ballot WHERE recommendation_id = $1", [recommendationId]);
    await viewers.as.facilitator.mutate("proposeAnnulment", { ballotId: ballot.id, reason: "Wrong text" });
    expect(await viewers.as.secretariat.mutate("confirmAnnulment", { ballotId: ballot.id })).toMatchObject({
      __typename: "InvalidState",
    });
  });
});
