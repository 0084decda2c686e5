import { beforeAll, describe, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { delegationsOf } from "../support/delegations.js";
import { eventsDuring } from "../support/events.js";
import { noticesOf } from "../support/notices.js";
import { openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { adopt, forward } from "../support/plenary.js";
import { expectSuccess } from "../support/presentation.js";
import { rulesWith } from "../support/rules.js";
import { useServer } from "../support/server.js";
import { PARAGRAPHS, proposeText, recommendationOf } from "../support/texts.js";
import { verifiedTrail } from "../support/verified-trail.js";

const server = useServer();
let conference: TestConference;
let africa: OpenRoundTable;
let rapporteur: Client, secretariat: Client, zambia: Client, kenya: Client;
let zambiaId: string;

beforeAll(async () => {
  const rules = rulesWith({
    code: "STAFFTEXTS",
    languageGate: false,
    texts: { minimumSponsors: 2, subAmendments: false },
  });
  conference = await buildConference(server, { africanDelegations: 2, rules });
  africa = await openRoundTable(conference);
  [rapporteur, secretariat] = [await conference.as("rapporteur-africa"), await conference.as("secretariat")];
  [zambia, kenya] = [africa.heads.get("head-zm")!, africa.heads.get("head-ke")!];
  zambiaId = (await delegationsOf(secretariat, conference)).get("zm")!.id;
});

const TEXT = `recommendation { id symbol state isChairsText proposedBy { id kind organisation country { code } } sponsors { delegation { id } }
  isEnteredByStaff enteredBy enteredFor { id } disownedAt }`;

const write = (client: Client, more: object, mutation = "proposeRecommendation") =>
  client.mutate(mutation, { agendaItemId: africa.agendaItemId, title: "Posts", paragraphs: PARAGRAPHS, ...more }, TEXT);
const act = (client: Client, mutation: string, { id }: { id: string }, more = {}) =>
  client.mutate(mutation, { recommendationId: id, ...more }, TEXT);
const chairsText = async (mutation?: string) =>
  (await write(rapporteur, { isChairsText: true }, mutation)).recommendation;

async function record(locale: string): Promise<string> {
  const query = `query($id: ID!) { roundTable(id: $id) { summaryRecord(locale: ${locale}) { sections { sentences { text } } } } }`;
  return JSON.stringify((await rapporteur.send(query, { id: africa.id })).data);
}

describe("a chair's text", () => {
  it("is drafted, proposed, revised, withdrawn and taken up by any of the staff, and by no delegation", async () => {
    expect(await write(zambia, { isChairsText: true })).toMatchObject({ reason: "STAFF_ONLY" });
    expect(await write(rapporteur, {})).toMatchObject({ reason: "DELEGATIONS_ONLY" });
    const text = await chairsText("draftRecommendation");
    expect(text).toMatchObject({
      isChairsText: true,
      sponsors: [],
      proposedBy: { kind: "OBSERVER", organisation: "Chair" },
    });
    for (const [mutation, client, more] of [
      ["proposeDraft", africa.chair, {}],
      ["reviseRecommendation", secretariat, { expectedVersion: 1, text: "Urges action." }],
      ["withdrawRecommendation", rapporteur, {}],
    ] as const) {
      expect(await act(zambia, mutation, text, more)).toMatchObject({ reason: "STAFF_ONLY" });
      await expectSuccess(act(client, mutation, text, more));
    }
    const { recommendation } = await act(africa.chair, "takeUpRecommendation", text, { expectedVersion: 2 });
    expect(recommendation).toMatchObject({ state: "PROPOSED", isChairsText: true, sponsors: [] });
    expect(await act(zambia, "sponsorRecommendation", text)).toMatchObject({ reason: "CHAIRS_TEXT" });
    expect(await record("FR")).toContain(`texte de la présidence ${text.symbol}`);
  });

  it("adds no delegation to the conference", async () => {
    const delegationId = (await chairsText()).proposedBy.id;
    const query = "query($id: ID!) { conference(id: $id) { delegations { organisation } } }";
    const { data } = await secretariat.send(query, { id: conference.id });
    expect(data.conference.delegations).toEqual(Array(4).fill({ organisation: null }));
    for (const result of [
      await secretariat.mutate("addDelegate", { delegationId, name: "A", function: "HEAD" }),
      await zambia.mutate("requestBilateralMeeting", { delegationId, priority: "MUST" }),
    ])
      expect(result).toMatchObject({ code: "NOT_FOUND" });
    const rows = [{ country: "Chair", name: "A", function: "HEAD" }];
    await secretariat.mutate("enrolDelegates", { conferenceId: conference.id, rows, dryRun: false });
    expect(await server.sql("SELECT FROM delegate WHERE delegation_id = $1", [delegationId])).toEqual([]);
  });

  it("is adopted, forwarded, merged and published without sponsors, and nobody accepts an amendment for it", async () => {
    const text = await chairsText();
    await adopt(africa, text.id);
    const plenary = await openRoundTable(conference, "plenary", ["head-zm", "head-ke", "head-ca"]);
    const copyId = await forward({ plenaryId: plenary.id, plenaryChair: plenary.chair }, africa, text.id);
    const other = await proposeText(zambia, plenary.agendaItemId);
    const merge = { agendaItemId: plenary.agendaItemId, title: "Both", recommendationIds: [other.id, copyId] };
    const accept = async (recommendationId: string) => {
      const change = { recommendationId, expectedVersion: 1, kind: "ADD", text: "Thanks the host." };
      const amendmentId = (await kenya.mutate("proposeAmendment", change, "amendment { id }")).amendment.id;
      const result = await zambia.mutate("acceptAmendment", { amendmentId });
      await expectSuccess(kenya.mutate("withdrawAmendment", { amendmentId }));
      return result.reason;
    };
    expect(await accept(copyId)).toBe("SPONSORS_ONLY");
    const merged = (await plenary.chair.mutate("mergeRecommendations", merge, TEXT)).recommendation;
    expect(merged).toMatchObject({ isChairsText: true, sponsors: [{ delegation: { id: zambiaId } }] });
    expect(await accept(merged.id)).toBe("CHAIRS_TEXT");
    expect((await act(zambia, "withdrawSponsorship", merged)).recommendation.sponsors).toEqual([]);
    await adopt(plenary, merged.id);
    expect(await recommendationOf(zambia, merged.id, "state")).toEqual({ state: "ENDORSED" });
    const arrangement = {
      conferenceId: conference.id,
      preamble: [],
      expectedVersion: 0,
      recommendationIds: [merged.id],
    };
    await expectSuccess(secretariat.mutate("arrangeConclusions", arrangement));
    await expectSuccess(secretariat.mutate("publishConclusions", { conferenceId: conference.id }));
  });
});

describe("a text that a delegation proposed aloud", () => {
  const enter = async () => (await write(rapporteur, { onBehalfOfId: zambiaId })).recommendation;

  it("is the delegation's, and the record and the audit trail say who typed it", async () => {
    const text = await enter();
    const zambian = { id: zambiaId };
    expect(text).toMatchObject({ proposedBy: zambian, enteredFor: zambian, sponsors: [{ delegation: zambian }] });
    expect(text).toMatchObject({ isChairsText: false, isEnteredByStaff: true, enteredBy: "Rapporteur africa" });
    expect(await noticesOf(zambia)).toContainEqual(expect.objectContaining({ kind: "ENTERED_BY_STAFF" }));
    expect(await record("EN")).toContain(`Rapporteur africa entered ${text.symbol} for Zambia.`);
    expect(await verifiedTrail(server, conference.id)).toMatchObject({ findings: [] });
    const enterFor = (id: string) =>
      server.sql("UPDATE recommendation SET entered_for_id = $2 WHERE id = $1", [text.id, id]);
    await enterFor((await delegationsOf(secretariat, conference)).get("ke")!.id);
    expect(JSON.stringify(await verifiedTrail(server, conference.id))).toContain("entered_for_id");
    await enterFor(zambiaId);
  });

  it("is entered only by staff, and only for a seated member", async () => {
    const canadaId = (await delegationsOf(secretariat, conference)).get("ca")!.id;
    expect(await write(kenya, { onBehalfOfId: zambiaId })).toMatchObject({ reason: "STAFF_ONLY" });
    expect(await write(rapporteur, { onBehalfOfId: canadaId })).toMatchObject({ reason: "VALUE_UNKNOWN" });
    expect(await write(rapporteur, { onBehalfOfId: zambiaId, isChairsText: true })).toMatchObject({
      reason: "VALUES_CONFLICT",
    });
  });

  it("is withdrawn when the delegation disowns it", async () => {
    const text = await enter();
    expect(await act(kenya, "disownRecommendation", text)).toMatchObject({ reason: "PROPOSER_ONLY" });
    const events = await eventsDuring(africa, async () => {
      for (const _ of ["first", "retry"])
        expect((await act(zambia, "disownRecommendation", text)).recommendation).toMatchObject({
          state: "WITHDRAWN",
          disownedAt: expect.any(String),
        });
    });
    expect(events.map((one) => one.__typename)).toEqual([
      "RecommendationDisownedEvent",
      "RecommendationWithdrawnEvent",
    ]);
    expect(await record("EN")).toContain(`Zambia disowned ${text.symbol}.`);
  });

  it("passes to another sponsor when it is disowned, and stays as it is after its vote", async () => {
    const [open, decided] = [await enter(), await enter()];
    for (const text of [open, decided]) await expectSuccess(act(kenya, "sponsorRecommendation", text));
    await adopt(africa, decided.id);
    const disown = async (text: any) => (await act(zambia, "disownRecommendation", text)).recommendation;
    expect(await disown(open)).toMatchObject({ state: "PROPOSED", proposedBy: { country: { code: "KE" } } });
    expect(await disown(decided)).toMatchObject({
      state: "ADOPTED",
      proposedBy: { id: zambiaId },
      disownedAt: expect.any(String),
    });
  });
});
