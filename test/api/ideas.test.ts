import { setTimeout as sleep } from "node:timers/promises";
import { beforeAll, describe, expect, it } from "@jest/globals";
import { agendaItemIds, createTopic, openBreakout, openRanking, postIdea, readNode } from "../support/breakout.js";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { type DelegationIds, delegationsOf } from "../support/delegations.js";
import { eventsDuring } from "../support/events.js";
import { openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { expectSuccess } from "../support/presentation.js";
import { useServer } from "../support/server.js";
import { verifiedTrail } from "../support/verified-trail.js";

const server = useServer();
let conference: TestConference;
let africa: OpenRoundTable;
let delegations: Map<string, DelegationIds>;
let itemIds: string[];
let chair: Client, rapporteur: Client, observer: Client, zambia: Client, kenya: Client, nigeria: Client;

beforeAll(async () => {
  conference = await buildConference(server, { furtherItems: 16, furtherDelegates: ["ADVISER"] });
  africa = await openRoundTable(conference);
  chair = africa.chair;
  [zambia, kenya, nigeria] = [...africa.heads.values()] as [Client, Client, Client];
  [rapporteur, observer] = await Promise.all([conference.as("rapporteur-africa"), conference.as("observer-africa")]);
  delegations = await delegationsOf(chair, conference);
  itemIds = (await agendaItemIds(chair, africa.id)).slice(1);
});

/** Opens a breakout on an agenda item that no other test uses. */
const newBreakout = (settings = {}) => openBreakout(chair, itemIds.pop()!, settings);
const support = (client: Client, ideaId: string, isSupported = true) =>
  client.mutate("supportIdea", { ideaId, isSupported }, "idea { supportCount isSupportedByUs }");
const topicOf = async (ideaId: string) =>
  (await readNode(chair, ideaId, "Idea", "topic { title }")).topic?.title ?? null;
const idOf = (country: string) => delegations.get(country)!.id;

describe("ideas", () => {
  it("are posted once, edited and withdrawn by their delegation, and each step has an event", async () => {
    const breakoutId = await newBreakout({ question: "What holds us back?" });
    const input = { breakoutId, kind: "CHALLENGE", body: " No line at night. ", locale: "EN", idempotencyKey: "one" };
    const fields = "idea { id body kind editedAt isOurs delegation { id } isEnteredByStaff }";
    let ideaId = "";
    const events = await eventsDuring(
      africa,
      async () => {
        const [first, retry] = await Promise.all([1, 2].map(() => zambia.mutate("postIdea", input, fields)));
        expect(retry).toEqual(first);
        const expected = { body: "No line at night.", editedAt: null, isOurs: true, isEnteredByStaff: false };
        expect(first.idea).toMatchObject({ ...expected, delegation: { id: idOf("zm") } });
        ideaId = first.idea.id;

        const edit = { ideaId, kind: "REQUEST", body: "Une ligne de nuit.", locale: "FR" };
        for (const other of [kenya, chair])
          expect(await other.mutate("editIdea", edit)).toMatchObject({ code: "NOT_ENTITLED" });
        const adviser = await conference.as("adviser-zm");
        for (const own of [adviser, zambia]) await expectSuccess(own.mutate("editIdea", edit));
        expect(await readNode(observer, ideaId, "Idea", "kind body locale editedAt")).toEqual({
          kind: "REQUEST",
          body: "Une ligne de nuit.",
          locale: "FR",
          editedAt: expect.any(String),
        });
        for (const other of [kenya, rapporteur])
          expect(await other.mutate("withdrawIdea", { ideaId })).toMatchObject({ reason: "AUTHOR_ONLY" });
        for (const own of [zambia, chair]) await expectSuccess(own.mutate("withdrawIdea", { ideaId }));
      },
      "... on IdeaEvent { ideaId }",
    );
    expect(events).toEqual(
      ["Posted", "Edited", "Withdrawn"].map((step) => ({ __typename: `Idea${step}Event`, ideaId })),
    );
    expect(await readNode(chair, ideaId, "Idea", "body")).toBeNull();
    expect(await readNode(kenya, breakoutId, "Breakout", "question ideaCount ideas { nodes { id } }")).toEqual({
      question: "What holds us back?",
      ideaCount: 0,
      ideas: { nodes: [] },
    });
  });

  it("are entered by staff for a delegation that said them aloud, and by nobody else", async () => {
    const breakoutId = await newBreakout();
    const input = { breakoutId, kind: "REQUEST", body: "A laboratory.", locale: "EN" };
    const post = (client: Client, country?: string) =>
      client.mutate("postIdea", { ...input, delegationId: country && idOf(country) });
    expect(await post(zambia, "ke")).toMatchObject({ reason: "STAFF_ONLY" });
    expect(await post(observer)).toMatchObject({ reason: "DELEGATIONS_ONLY" });
    expect(await post(rapporteur)).toMatchObject({ reason: "VALUE_MISSING" });
    expect(await post(rapporteur, "ca")).toMatchObject({ reason: "VALUE_UNKNOWN" });
    expect(await post(await conference.as("head-ca"))).toMatchObject({ code: "NOT_FOUND" });
    const ideaId = await postIdea(rapporteur, breakoutId, "A labratory.", { delegationId: idOf("ke") });
    expect(await readNode(kenya, ideaId, "Idea", "isOurs isEnteredByStaff")).toEqual({
      isOurs: true,
      isEnteredByStaff: true,
    });
    const edit = (client: Client, body: string) =>
      client.mutate("editIdea", { ideaId, kind: "REQUEST", body, locale: "EN" });
    await expectSuccess(edit(rapporteur, "A laboratory."));
    await expectSuccess(edit(kenya, "A regional laboratory."));
    expect(await edit(rapporteur, "A laboratory.")).toMatchObject({ reason: "PROPOSER_ONLY" });
  });

  it("have at most 500 characters, and come in pages in the order of posting", async () => {
    const breakoutId = await newBreakout();
    const tooLong = { breakoutId, kind: "CHALLENGE", body: "😀".repeat(501), locale: "EN" };
    expect(await zambia.mutate("postIdea", tooLong)).toMatchObject({
      code: "INVALID_INPUT",
      message: expect.stringContaining("500"),
    });
    const bodies = ["😀".repeat(500), "Two", "Three"];
    for (const [index, body] of bodies.entries()) await postIdea([nigeria, zambia, kenya][index]!, breakoutId, body);
    const page = async (args: string) =>
      (
        await readNode(
          observer,
          breakoutId,
          "Breakout",
          `ideas(${args}) { totalCount nodes { body } pageInfo { endCursor } }`,
        )
      ).ideas;
    const first = await page("first: 2");
    const second = await page(`first: 2, after: "${first.pageInfo.endCursor}"`);
    expect([...first.nodes, ...second.nodes].map(({ body }) => body)).toEqual(bodies);
    expect(await page("last: 1")).toMatchObject({ totalCount: 3, nodes: [{ body: "Three" }] });
  });

  it("count the support of each other delegation once, also of two colleagues at the same moment", async () => {
    const breakoutId = await newBreakout();
    const [one, two] = [await postIdea(zambia, breakoutId, "One"), await postIdea(zambia, breakoutId, "Two")];
    const others = [...africa.heads.values()].slice(1).concat(await conference.as("adviser-ke"));
    const events = await eventsDuring(
      africa,
      () => Promise.all(others.flatMap((client) => [one, two, one].map((id) => expectSuccess(support(client, id))))),
      "... on IdeaSupportChangedEvent { changes { ideaId delegationId isSupported } }",
    );
    const changes = events.flatMap((event) => event.changes.map((change: object) => JSON.stringify(change)));
    expect([changes.length, new Set(changes).size]).toEqual([10, 10]);
    expect(await support(zambia, one)).toMatchObject({ reason: "OWN_IDEA" });
    expect(await support(chair, one)).toMatchObject({ reason: "DELEGATIONS_ONLY" });
    expect(await support(await conference.as("head-ca"), one)).toMatchObject({ code: "NOT_FOUND" });
    for (const _repeated of [1, 2])
      expect((await support(kenya, one, false)).idea).toEqual({ supportCount: 4, isSupportedByUs: false });
    const { supporters } = await readNode(observer, one, "Idea", "supporters { id }");
    expect(supporters.map(({ id }: any) => id).sort()).toEqual(["ng", "gh", "tz", "ug"].map(idOf).sort());
    expect(await readNode(kenya, two, "Idea", "supportCount isSupportedByUs")).toEqual({
      supportCount: 5,
      isSupportedByUs: true,
    });
  });

  it("wait while their agenda item is closed, and go on with an open ranking when the chair undoes that", async () => {
    const { agendaItemId } = africa;
    const breakoutId = await openBreakout(chair, agendaItemId);
    const ideaId = await postIdea(zambia, breakoutId, "One");
    const topicIds = [await createTopic(chair, breakoutId, "A")];
    await createTopic(chair, breakoutId, "B");
    const rankingId = await openRanking(chair, breakoutId);
    const attempts = () =>
      Promise.all([
        support(kenya, ideaId),
        kenya.mutate("postIdea", { breakoutId, kind: "REQUEST", body: "Late", locale: "EN" }),
        kenya.mutate("namePriorities", { rankingId, topicIds }),
      ]);
    await expectSuccess(chair.mutate("closeAgendaItem", { agendaItemId }));
    expect((await attempts()).map(({ reason }) => reason)).toEqual(Array(3).fill("BREAKOUT_CLOSED"));
    await expectSuccess(chair.mutate("reopenAgendaItem", { agendaItemId }));
    expect((await attempts()).map(({ reason }) => reason)).toEqual(Array(3).fill(undefined));

    expect(await rapporteur.mutate("closeBreakout", { breakoutId })).toMatchObject({ reason: "CHAIR_ONLY" });
    await expectSuccess(chair.mutate("closeBreakout", { breakoutId }));
    for (const step of ["closeAgendaItem", "reopenAgendaItem"])
      await expectSuccess(chair.mutate(step, { agendaItemId }));
    const state = await readNode(kenya, breakoutId, "Breakout", "isOpen ranking { isOpen }");
    expect(state).toEqual({ isOpen: false, ranking: { isOpen: false } });
    expect(await openBreakout(chair, agendaItemId)).toBe(breakoutId);
  });
});

describe("hidden names", () => {
  it("are chosen before the first idea, and an author who saw another setting is asked again", async () => {
    const breakoutId = await newBreakout({ hidesNames: true });
    await expectSuccess(chair.mutate("changeBreakout", { breakoutId, hidesNames: false }));
    const input = { breakoutId, kind: "CHALLENGE", body: "Corruption.", locale: "EN", namesHidden: true };
    expect(await zambia.mutate("postIdea", input)).toMatchObject({ reason: "NAMES_SETTING_CHANGED" });
    await expectSuccess(chair.mutate("changeBreakout", { breakoutId, hidesNames: true }));
    const { idea } = await expectSuccess(zambia.mutate("postIdea", input, "idea { id }"));
    await expectSuccess(zambia.mutate("withdrawIdea", { ideaId: idea.id }));
    const { agendaItem } = await readNode(chair, breakoutId, "Breakout", "agendaItem { id }");
    await expectSuccess(chair.mutate("closeBreakout", { breakoutId }));
    for (const [name, key] of [
      ["changeBreakout", { breakoutId }],
      ["openBreakout", { agendaItemId: agendaItem.id }],
    ] as const)
      expect(await chair.mutate(name, { ...key, hidesNames: false })).toMatchObject({ reason: "IDEAS_POSTED" });
  });

  it("let even a lone support wait for others, with which it would share an event", async () => {
    const ideaId = await postIdea(zambia, await newBreakout({ hidesNames: true }), "One");
    for (const isSupported of [true, false, true, false]) {
      await sleep(110); // the pause after a support is over
      const sentAt = performance.now();
      await expectSuccess(support(kenya, ideaId, isSupported));
      expect(performance.now() - sentAt).toBeGreaterThan(95);
    }
  });

  /** Two authors do the same. Whoever is not staff must receive the same, apart from ids and times. */
  it("make the ideas of two delegations look the same in all fields and events, except to staff", async () => {
    const IDEA = `kind body locale supportCount isEnteredByStaff isOurs answerPart { id } delegation { id } supporters { id }`;
    const SELECTION = `actor { id } ... on IdeaEvent { idea { delegation { id } isEnteredByStaff supporters { id } } }
      ... on IdeaSupportChangedEvent { changes { delegationId } ideas { delegation { id } supporters { id } } }
      ... on RankingAnsweredEvent { answeredBy { id } }`;
    const seenBy = async (reader: Client, author: Client, supporter: Client, more = {}) => {
      const breakoutId = await newBreakout({ hidesNames: true });
      const topicIds = [await createTopic(chair, breakoutId, "A")];
      await createTopic(chair, breakoutId, "B");
      const rankingId = await openRanking(chair, breakoutId);
      let ideaId = "";
      const work = async () => {
        ideaId = await postIdea(author, breakoutId, "One", more);
        await expectSuccess(author.mutate("editIdea", { ideaId, kind: "REQUEST", body: "Two", locale: "EN" }));
        await expectSuccess(supporter.mutate("supportIdea", { ideaId, isSupported: true, expectedVersion: 2 }));
        await expectSuccess(supporter.mutate("namePriorities", { rankingId, topicIds }));
      };
      const events = await eventsDuring(africa, work, SELECTION, reader);
      return { events, idea: await readNode(reader, ideaId, "Idea", IDEA) };
    };
    const ofZambia = await seenBy(nigeria, zambia, kenya);
    expect(ofZambia.events).toHaveLength(4);
    expect(JSON.stringify(ofZambia)).not.toMatch(/[0-9a-f]{8}-/);
    expect(await seenBy(nigeria, kenya, zambia)).toEqual(ofZambia);
    expect(await seenBy(observer, rapporteur, zambia, { delegationId: idOf("ke") })).toEqual(ofZambia);
    expect((await seenBy(rapporteur, zambia, kenya)).idea).toMatchObject({
      delegation: { id: idOf("zm") },
      supportCount: 1,
      supporters: null,
    });
  });
});

describe("topics", () => {
  const move = (client: Client, ideaId: string, topicId: string | null, from?: string | null) =>
    client.mutate("moveIdea", { ideaId, topicId, from: from === undefined ? undefined : { topicId: from } });

  it("are formed by two people at once, and nobody overwrites the other", async () => {
    const breakoutId = await newBreakout();
    const [one, two, three] = await Promise.all(["1", "2", "3"].map((body) => postIdea(zambia, breakoutId, body)));
    const [a, b] = [await createTopic(chair, breakoutId, "A"), await createTopic(rapporteur, breakoutId, "B")];
    expect(await move(zambia, one!, a)).toMatchObject({ reason: "STAFF_ONLY" });
    const results = await Promise.all([
      move(chair, one!, a, null),
      move(rapporteur, two!, b, null),
      chair.mutate("renameIdeaTopic", { topicId: a, title: "Frontières", locale: "FR" }),
      rapporteur.mutate("renameIdeaTopic", { topicId: a, title: "Borders", locale: "EN" }),
      move(chair, three!, a, null),
      move(rapporteur, three!, b, null),
    ]);
    expect(results.flatMap(({ reason }) => reason ?? [])).toEqual(["IDEA_MOVED"]);
    expect(await Promise.all([one!, two!, three!].map(topicOf))).toEqual([
      "Borders",
      "B",
      results[4].reason ? "B" : "Borders",
    ]);
    expect(
      await readNode(kenya, a, "IdeaTopic", "fr: title(locale: FR) ar: title(locale: AR) titles { locale }"),
    ).toEqual({
      fr: "Frontières",
      ar: "Borders",
      titles: [{ locale: "EN" }, { locale: "FR" }],
    });
  });

  it("are merged, split and deleted without losing an idea", async () => {
    const breakoutId = await newBreakout();
    const [one, two, three] = (await Promise.all(
      ["1", "2", "3"].map((body) => postIdea(zambia, breakoutId, body)),
    )) as [string, string, string];
    const a = await createTopic(chair, breakoutId, "A", { ideaIds: [one] });
    const b = await createTopic(chair, breakoutId, "B", { ideaIds: [one, two] });
    expect(await Promise.all([one, two].map(topicOf))).toEqual(["A", "B"]);

    const merge = (client: Client, topicId: string, intoTopicId: string) =>
      expectSuccess(client.mutate("mergeIdeaTopics", { topicId, intoTopicId }, "topic { id title }"));
    const [first, second] = await Promise.all([merge(chair, a, b), merge(rapporteur, b, a)]);
    expect(second).toEqual(first);
    const gone = first.topic.id === a ? b : a;
    await expectSuccess(move(rapporteur, three, gone));
    expect(await chair.mutate("renameIdeaTopic", { topicId: gone, title: "X", locale: "EN" })).toMatchObject({
      reason: "TOPIC_REMOVED",
    });
    expect(await readNode(kenya, breakoutId, "Breakout", "topics { ideaCount ideas { totalCount } }")).toEqual({
      topics: [{ ideaCount: 3, ideas: { totalCount: 3 } }],
    });

    const c = await createTopic(chair, breakoutId, "C", { ideaIds: [two, three], fromTopicId: gone });
    await expectSuccess(chair.mutate("deleteIdeaTopic", { topicId: first.topic.id }));
    expect(await Promise.all([one, two, three].map(topicOf))).toEqual([null, "C", "C"]);
    expect(await move(chair, two, gone)).toMatchObject({ reason: "TOPIC_REMOVED" });
    const foreign = await postIdea(zambia, await newBreakout(), "Elsewhere");
    expect(await move(chair, foreign, c)).toMatchObject({ code: "NOT_FOUND" });
  });
});

it("the audit trail covers each wording, and holds none in plain text", async () => {
  const ideaId = await postIdea(zambia, await newBreakout(), "First wording");
  await expectSuccess(zambia.mutate("editIdea", { ideaId, kind: "REQUEST", body: "Second wording", locale: "EN" }));
  expect((await verifiedTrail(server, conference.id)).findings).toEqual([]);
  expect(
    await server.sql("SELECT FROM trail_entry WHERE scope_id = $1 AND content LIKE '% wording%'", [conference.id]),
  ).toEqual([]);
  const change = (body: string) =>
    server.sql("UPDATE idea_wording SET body = $2 WHERE idea_id = $1 AND number = 2", [ideaId, body]);
  await change("Forged");
  expect(JSON.stringify((await verifiedTrail(server, conference.id)).findings)).toContain("idea_wording");
  await change("Second wording");
});
