import { afterAll, beforeAll, describe, expect, it } from "@jest/globals";
import {
  agendaItemIds,
  createTopic,
  openBreakout,
  openRanking,
  postIdea,
  rankAndReport,
  readNode,
} from "../support/breakout.js";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { eventsDuring } from "../support/events.js";
import { openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { adopt } from "../support/plenary.js";
import { expectSuccess } from "../support/presentation.js";
import { recountAfter } from "../support/recount.js";
import { useServer } from "../support/server.js";
import { verifiedTrail } from "../support/verified-trail.js";

const server = useServer();
let conference: TestConference;
let africa: OpenRoundTable;
let chair: Client, secretariat: Client, zambia: Client, kenya: Client, nigeria: Client;
let itemIds: string[];
const delegationIds = new Map<Client, string>();

async function openConference(): Promise<void> {
  conference = await buildConference(server, { africanDelegations: 3, furtherItems: 2 });
  africa = await openRoundTable(conference);
  [chair, secretariat] = [africa.chair, await conference.as("secretariat")];
  [zambia, kenya, nigeria] = [...africa.heads.values()] as [Client, Client, Client];
  itemIds = (await agendaItemIds(chair, africa.id)).filter((id) => id !== africa.agendaItemId);
  for (const head of africa.heads.values()) {
    const { myAdmission } = await readNode(head, africa.id, "RoundTable", "myAdmission { delegation { id } }");
    delegationIds.set(head, myAdmission.delegation.id);
  }
}

/** The record must be provable after whatever a group of tests has corrected. */
async function expectProof(): Promise<void> {
  await adopt(africa, africa.recommendationId);
  expect((await recountAfter(server, conference.id)).findings).toEqual([]);
  expect((await verifiedTrail(server, conference.id)).findings).toEqual([]);
}

async function breakoutWith(titles: readonly string[], settings = {}) {
  const breakoutId = await openBreakout(chair, itemIds.pop()!, settings);
  const ids: string[] = [];
  for (const title of titles) ids.push(await createTopic(chair, breakoutId, title));
  return { breakoutId, ids: ids as [string, string, string, string] };
}

/** Returns the notices about a breakout, as their kind and the words and delegation of their idea. */
async function noticesAbout(breakoutId: string, client: Client): Promise<unknown[]> {
  const fields = "kind breakout { id } idea { body delegation { id } }";
  const { nodes } = (await client.send(`{ viewer { notices(first: 20) { nodes { ${fields} } } } }`)).data.viewer
    .notices;
  return nodes.flatMap(({ kind, breakout, idea }: any) => (breakout?.id === breakoutId ? [{ kind, ...idea }] : []));
}

const name = (client: Client, rankingId: string, ...topicIds: string[]) =>
  client.mutate("namePriorities", { rankingId, topicIds });

describe("a ranking", () => {
  beforeAll(openConference);
  afterAll(expectProof);

  it("offers each delegation its earlier choice, which counts only when it is confirmed", async () => {
    const { breakoutId, ids } = await breakoutWith(["A", "B", "C", "D"]);
    const [a, b, c, d] = ids;
    const first = await openRanking(chair, breakoutId);
    await expectSuccess(name(zambia, first, a, b, c));
    await expectSuccess(name(kenya, first, d));
    await expectSuccess(chair.mutate("closeRanking", { rankingId: first }));
    // Closed too early for the second time.
    await expectSuccess(chair.mutate("closeRanking", { rankingId: await openRanking(chair, breakoutId) }));
    const rankingId = await openRanking(chair, breakoutId);
    await expectSuccess(chair.mutate("mergeIdeaTopics", { topicId: a, intoTopicId: d }));
    await expectSuccess(chair.mutate("deleteIdeaTopic", { topicId: b }));
    const fields = "ourPriorities { id } ourEarlierPriorities { id } hasOurChoiceLostTopic answerCount";
    const nothing = { ourPriorities: null, ourEarlierPriorities: null, hasOurChoiceLostTopic: false, answerCount: 0 };
    expect(
      await Promise.all([zambia, kenya, nigeria, chair].map((one) => readNode(one, rankingId, "Ranking", fields))),
    ).toEqual([
      { ...nothing, ourEarlierPriorities: [{ id: c }, { id: d }], hasOurChoiceLostTopic: true },
      { ...nothing, ourEarlierPriorities: [{ id: d }] },
      nothing,
      nothing,
    ]);
    await expectSuccess(name(kenya, rankingId, d));
    const closed = await chair.mutate("closeRanking", { rankingId }, "ranking { answerCount result { count } }");
    expect(closed.ranking).toEqual({ answerCount: 1, result: [{ count: 1 }, { count: 0 }] });
  });

  it("tells those who chose a deleted topic, and awaits again those who have no other", async () => {
    const { breakoutId, ids } = await breakoutWith(["A", "B", "C"], { hidesNames: true });
    const [a, b, c] = ids;
    const rankingId = await openRanking(chair, breakoutId);
    await Promise.all(
      [name(zambia, rankingId, a), name(kenya, rankingId, b, c), name(nigeria, rankingId, c)].map(expectSuccess),
    );
    await expectSuccess(chair.mutate("mergeIdeaTopics", { topicId: a, intoTopicId: b }));
    await expectSuccess(chair.mutate("deleteIdeaTopic", { topicId: b }));
    const told = [{ kind: "PRIORITY_REMOVED" }];
    expect(await Promise.all([zambia, kenya, nigeria].map((one) => noticesAbout(breakoutId, one)))).toEqual([
      told,
      told,
      [],
    ]);
    const read = (client: Client) =>
      readNode(client, rankingId, "Ranking", "answerCount expectedCount answeredDelegationIds");
    const answeredDelegationIds = [kenya, nigeria].map((one) => delegationIds.get(one)).sort();
    expect(await read(chair)).toEqual({ answerCount: 2, expectedCount: 3, answeredDelegationIds });
    expect((await read(kenya)).answeredDelegationIds).toBeNull();
    expect(await name(zambia, rankingId)).toMatchObject({ reason: "VALUE_OUT_OF_RANGE" });

    await expectSuccess(name(zambia, rankingId, c));
    await expectSuccess(chair.mutate("closeRanking", { rankingId }));
    await expectSuccess(chair.mutate("deleteIdeaTopic", { topicId: c }));
    expect((await read(chair)).answerCount).toBe(3);
    expect(await noticesAbout(breakoutId, nigeria)).toEqual([]);
  });
});

describe("a report", () => {
  beforeAll(openConference);
  afterAll(expectProof);

  it("says that it is out of date, and is sent again into the rows of the secretariat", async () => {
    const { breakoutId, ids } = await breakoutWith(["Testing labratories", "Borders"]);
    const { rankingId, reportId } = await rankAndReport(chair, [zambia, kenya], breakoutId, [ids, [ids[0]]]);
    const roundTableId = conference.roundTableIds.get("plenary")!;
    const fields =
      "priorityTable { reports { question topics { id } } rows { title fr: title(locale: FR) isArranged total } }";
    const table = async () => (await readNode(secretariat, roundTableId, "RoundTable", fields)).priorityTable;
    const { topics } = (await table()).reports[0];
    for (const [index, title] of ["Testing labratories", "Border posts"].entries())
      await expectSuccess(
        secretariat.mutate("createPriorityRow", { roundTableId, title, topicIds: [topics[index].id] }),
      );
    const isOutdated = async () => (await readNode(chair, rankingId, "Ranking", "isReportOutdated")).isReportOutdated;
    const report = async () => (await chair.mutate("reportPriorities", { rankingId }, "report { id }")).report.id;
    expect([await isOutdated(), await report()]).toEqual([false, reportId]);

    for (const [topicId, locale, title] of [
      [ids[0], "EN", "Testing laboratories"],
      [ids[0], "FR", "Laboratoires"],
      [ids[1], "EN", "Frontiers"],
    ])
      await expectSuccess(chair.mutate("renameIdeaTopic", { topicId, locale, title }));
    expect(await isOutdated()).toBe(true);
    expect(await zambia.mutate("reportPriorities", { rankingId })).toMatchObject({
      reason: "CHAIR_ONLY",
    });
    const sent = await Promise.all([report(), report()]);
    expect([new Set([reportId, ...sent]).size, await report(), await isOutdated()]).toEqual([2, sent[0], false]);
    expect((await table()).rows).toEqual([
      { title: "Testing laboratories", fr: "Laboratoires", isArranged: true, total: 2 },
      { title: "Border posts", fr: "Border posts", isArranged: true, total: 1 },
    ]);

    await expectSuccess(chair.mutate("changeBreakout", { breakoutId, question: "What is missing?" }));
    expect(await isOutdated()).toBe(true);
    await report();
    expect((await table()).reports).toMatchObject([{ question: "What is missing?" }]);
  });
});

describe("an idea", () => {
  beforeAll(openConference);
  afterAll(expectProof);
  const edit = (client: Client, ideaId: string, body: string, owner?: Client) =>
    client.mutate(
      "editIdea",
      { ideaId, kind: "CHALLENGE", body, locale: "EN", delegationId: owner && delegationIds.get(owner) },
      "idea { id }",
    );

  it("tells its supporters of an edit without its name, and takes no support for its earlier words", async () => {
    const { breakoutId } = await breakoutWith([], { hidesNames: true });
    const ideaId = await postIdea(zambia, breakoutId, "First");
    const support = (client: Client, isSupported: boolean) =>
      client.mutate("supportIdea", { ideaId, isSupported, expectedVersion: 1 }, "idea { supportCount version }");
    await expectSuccess(support(kenya, true));
    for (const body of ["Second", "Third"]) await expectSuccess(edit(zambia, ideaId, body));
    expect(await noticesAbout(breakoutId, kenya)).toEqual([{ kind: "IDEA_EDITED", body: "Third", delegation: null }]);
    for (const other of [zambia, nigeria, chair]) expect(await noticesAbout(breakoutId, other)).toEqual([]);
    expect(await support(nigeria, true)).toMatchObject({ reason: "STALE_VERSION" });
    expect((await support(kenya, false)).idea).toEqual({ supportCount: 0, version: 3 });
  });

  it("that staff typed goes to another delegation with its topic and support, and is erased as one", async () => {
    const { breakoutId, ids } = await breakoutWith(["Labs"]);
    const said = { delegationId: delegationIds.get(zambia) };
    const ideaId = await postIdea(chair, breakoutId, "Okapi", said);
    await expectSuccess(chair.mutate("moveIdea", { ideaId, topicId: ids[0] }));
    for (const head of [kenya, nigeria]) await expectSuccess(head.mutate("supportIdea", { ideaId, isSupported: true }));
    expect(await edit(zambia, ideaId, "Okapi", nigeria)).toMatchObject({ reason: "STAFF_ONLY" });
    const unknown = { ideaId, kind: "CHALLENGE", body: "Okapi", locale: "EN", delegationId: breakoutId };
    expect(await chair.mutate("editIdea", unknown)).toMatchObject({ reason: "VALUE_UNKNOWN" });

    let newId = "";
    const work = async () => {
      const results = await Promise.all([1, 2].map(() => edit(chair, ideaId, "Okapi", nigeria)));
      newId = results[0].idea.id;
      expect(results[1].idea.id).toBe(newId);
    };
    expect(await eventsDuring(africa, work, "... on IdeaPostedEvent { replacedIdeaId }", kenya)).toMatchObject([
      { __typename: "IdeaWithdrawnEvent" },
      { __typename: "IdeaPostedEvent", replacedIdeaId: ideaId },
      { __typename: "IdeaMovedEvent" },
      { __typename: "IdeaSupportChangedEvent" },
    ]);
    const fields = "ideas(first: 5) { nodes { id isOurs editedAt topic { id } supporters { id } } }";
    expect((await readNode(nigeria, breakoutId, "Breakout", fields)).ideas.nodes).toEqual([
      {
        id: newId,
        isOurs: true,
        editedAt: null,
        topic: { id: ids[0] },
        supporters: [{ id: delegationIds.get(kenya) }],
      },
    ]);
    expect(await noticesAbout(breakoutId, kenya)).toMatchObject([{ delegation: { id: delegationIds.get(nigeria) } }]);
    for (const [client, owner] of [
      [kenya, nigeria],
      [chair, kenya],
    ] as const)
      expect(await edit(client, ideaId, "Okapi", owner)).toMatchObject({ code: "NOT_FOUND" });

    await expectSuccess(edit(nigeria, newId, "Okapi, in our words"));
    const ownId = await postIdea(zambia, breakoutId, "Ours");
    for (const id of [newId, ownId])
      expect(await edit(chair, id, "Okapi", kenya)).toMatchObject({ reason: "PROPOSER_ONLY" });
    await expectSuccess(secretariat.mutate("eraseText", { textId: newId }));
    const left = "SELECT FROM idea_wording WHERE idea_id = ANY($1) AND body LIKE 'Okapi%'";
    expect(await server.sql(left, [[ideaId, newId]])).toEqual([]);
  });
});

describe("a straw poll", () => {
  beforeAll(openConference);
  afterAll(expectProof);
  const ask = async (agendaItemId: string, question: string, options?: string[]): Promise<string> => {
    const { strawPoll } = await chair.mutate("openStrawPoll", { agendaItemId, question, options }, "strawPoll { id }");
    await expectSuccess(zambia.mutate("answerStrawPoll", { strawPollId: strawPoll.id, option: 1 }));
    return strawPoll.id;
  };
  const correct = (strawPollId: string, question: string, more = {}, client = chair) =>
    client.mutate(
      "correctStrawPoll",
      { strawPollId, question, ...more },
      "strawPoll { id question options hasOwnOptions counts isAskedAgain asAsked { question options } }",
    );
  const record = async (): Promise<string> =>
    JSON.stringify(await readNode(kenya, africa.id, "RoundTable", "summaryRecord { sections { sentences { text } } }"));

  it("is asked anew if it is corrected while open, and takes no late answer to the earlier words", async () => {
    const agendaItemId = itemIds.pop()!;
    const strawPollId = await ask(agendaItemId, "Three months?", ["Fine", "Too short"]);
    expect(await correct(strawPollId, "Six months?", {}, zambia)).toMatchObject({ reason: "CHAIR_ONLY" });
    expect(await correct(strawPollId, " ")).toMatchObject({ code: "INVALID_INPUT" });
    const { strawPoll } = await correct(strawPollId, "Six months?");
    expect(strawPoll).toMatchObject({
      options: ["Fine", "Too short"],
      counts: [0, 0],
      isAskedAgain: true,
      asAsked: null,
    });
    expect((await correct(strawPollId, "Six months?")).strawPoll.id).toBe(strawPoll.id);
    expect(await correct(strawPollId, "Nine months?")).toMatchObject({ reason: "STALE_VERSION" });
    expect(await kenya.mutate("answerStrawPoll", { strawPollId, option: 1 })).toMatchObject({ reason: "POLL_STATE" });
    const third = (await correct(strawPoll.id, "Six months?", { options: null })).strawPoll;
    expect(third).toMatchObject({ options: ["Yes", "No", "Undecided"], hasOwnOptions: false });
    expect((await readNode(kenya, agendaItemId, "AgendaItem", "strawPolls { id }")).strawPolls).toEqual([
      { id: third.id },
    ]);
    expect(await record()).not.toContain("Three months");
  });

  it("warns if a correction after its close changes letters, and never turns Zambia into Gambia", async () => {
    const strawPollId = await ask(itemIds[0]!, "Who hosts the meting?", ["Zambia", "perú"]);
    await expectSuccess(chair.mutate("closeStrawPoll", { strawPollId }));
    const warningsOf = async (question: string, options: string[]): Promise<string[]> =>
      (await expectSuccess(chair.mutate("correctStrawPoll", { strawPollId, question, options }, "warnings"))).warnings;
    expect(await warningsOf("Who hosts the meting ?", ["Zambia", "Peru"])).toEqual([]);
    expect(await warningsOf("Who hosts the meeting?", ["Zambia", "Peru"])).toEqual([
      expect.stringContaining("“meting” now stand under “meeting”"),
    ]);
    expect(await correct(strawPollId, "Who hosts the meeting?", { options: ["Gambia", "Peru"] })).toMatchObject({
      reason: "SPELLING_ONLY",
    });
    await warningsOf("Who hosts the meeting?", ["Zambai", "Peru"]);
    expect(await record()).toContain("were given. The delegations had read “Zambia” for “Zambai”. Zambai: 1.");
    await expectSuccess(chair.mutate("discardStrawPoll", { strawPollId }));
  });

  it("takes only another spelling after its close, and leaves the record when it is discarded", async () => {
    const agendaItemId = itemIds.pop()!;
    const asAsked = { question: "Is the dedline fine?", options: ["Fine", "Too shrot"] };
    const strawPollId = await ask(agendaItemId, asAsked.question, asAsked.options);
    await expectSuccess(chair.mutate("closeStrawPoll", { strawPollId }));
    const [question, options] = ["Is the deadline fine?", ["Fine", "Too short"]];
    let strawPoll = {};
    const work = async () => {
      for (const _repeated of [1, 2]) ({ strawPoll } = await correct(strawPollId, question, { options }));
    };
    const events = await eventsDuring(africa, work, "... on StrawPollEvent { strawPollId }", kenya);
    expect(events).toMatchObject([{ __typename: "StrawPollCorrectedEvent", strawPollId }]);
    expect(strawPoll).toMatchObject({ id: strawPollId, question, options, counts: [1, 0], asAsked });
    for (const refused of [
      correct(strawPollId, "Is the deadline not fine?"),
      correct(strawPollId, "Is the headlines fine?"), // two letters from the correction, but three from what was asked
      correct(strawPollId, question, { options: options.toReversed() }),
      correct(strawPollId, question, { options: null }),
    ])
      expect(await refused).toMatchObject({ reason: "SPELLING_ONLY" });
    expect(await record()).toContain(`“${question}” The spelling was corrected after the answers were given.`);
    expect(await record()).not.toMatch(/dedline|shrot/);
    const plans = ["Lane", "Line"];
    const similarId = await ask(agendaItemId, "Which word?", plans);
    await expectSuccess(chair.mutate("closeStrawPoll", { strawPollId: similarId }));
    expect((await correct(similarId, "Which word?", { options: plans.toReversed() })).reason).toBe("SPELLING_ONLY");

    const openId = await ask(agendaItemId, "Lunch?");
    expect(await zambia.mutate("discardStrawPoll", { strawPollId })).toMatchObject({ reason: "CHAIR_ONLY" });
    const discard = async () => {
      for (const id of [strawPollId, strawPollId, openId])
        await expectSuccess(chair.mutate("discardStrawPoll", { strawPollId: id }));
    };
    expect(await eventsDuring(africa, discard, "... on StrawPollEvent { strawPollId }", kenya)).toMatchObject([
      { __typename: "StrawPollDiscardedEvent", strawPollId },
      { __typename: "StrawPollClosedEvent", strawPollId: openId },
      { __typename: "StrawPollDiscardedEvent", strawPollId: openId },
    ]);
    expect(await record()).not.toMatch(/deadline|Lunch/);
  });
});
