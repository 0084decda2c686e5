// Covers: schema/schema.graphql domain/feed/ domain/round-table/ domain/structure/ domain/translation/
// Covers: domain/translation-desk/
import { randomUUID } from "node:crypto";
import { beforeAll, describe, expect, it } from "@jest/globals";
import { type GraphQLInterfaceType, getNamedType, isInputObjectType } from "graphql";
import { outsiders, type Person, signInViewers, type Viewers } from "../support/viewers.js";
import { createTopic, openBreakout, openRanking, postIdea } from "../support/breakout.js";
import type { Client, Watch } from "../support/client.js";
import { openConsultation } from "../support/consultation.js";
import { issueCorrigendum, proposeCorrigendum } from "../support/corrigenda.js";
import { documentsForEverything } from "../support/documents-for-everything.js";
import { FURTHER_SELECTIONS } from "../support/further-selections.js";
import {
  minimalOperation,
  publishedSchema,
  reachableFields,
  type RootField,
  rootFields,
  selectedFields,
  SOME_UUID,
} from "../support/published-schema.js";
import { rawResponse } from "../support/raw-responses.js";
import { openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { ask, openPoll, openPresentation } from "../support/presentation.js";
import { translateAt } from "../support/translation-desk.js";
import { useServer } from "../support/server.js";
import { recommendationOf } from "../support/texts.js";
import { openMotion } from "../support/motions.js";

/** Part of every text of the African round table, so that the tests find a leak anywhere. */
const CANARY = "zanzibar-7f3a";

/** Input fields for ids of round tables and of everything that belongs to them. */
const ROUND_TABLE_IDS = [
  "roundTableId",
  "agendaItemId",
  "recommendationId",
  "ballotId",
  "commentId",
  "parentId",
  "appointmentId",
  "interventionId",
  "amendmentId",
  "proposalId",
  "corrigendumId",
  "readInId",
  "presentationId",
  "questionId",
  "pollId",
  "breakoutId",
  "ideaId",
  "topicId",
  "rankingId",
  "strawPollId",
  "subjectId",
  "announcementId",
  "draftId",
] as const;
type RoundTableId = (typeof ROUND_TABLE_IDS)[number];
/**
 * Input fields for ids of conferences and their people. People of other conferences must not learn that these exist.
 */
const CONFERENCE_IDS = [
  "conferenceId",
  "consultationId",
  "participationId",
  "delegateId",
  "toDelegateId",
  "delegationId",
  "regionId",
] as const;
type ConferenceId = (typeof CONFERENCE_IDS)[number];
/** These ids are only valid together with another id of the same input. */
const INNER_IDS = [
  "alternativeId",
  "intoQuestionId",
  "optionId",
  "paragraphId",
  "afterParagraphId",
  "parentChangeId",
  "referenceId",
  "targetParagraphId",
  "firstCalledId",
  "fromTopicId",
  "intoTopicId",
  "answerPartId",
  "themeId",
  "onBehalfOfId",
  "chairId",
  "movedById",
  "sittingId",
  "titleFromId",
];
/** priorities.test.ts, notices.test.ts, personal-data.test.ts and external-ids.test.ts test who may use these ids. */
const PLENARY_AND_PERSONAL_IDS = ["rowId", "noticeId", "textId", "externalId"];
/** test/rehearsal tests who may use these ids. */
const SERVER_IDS = ["rehearsalId"];
/** follow-up.test.ts tests who may use these ids. */
const FOLLOW_UP_IDS = ["actionId", "conclusionId"];
/** webhooks.test.ts and api-tokens.test.ts test who may use these ids. */
const PROGRAM_IDS = ["webhookId", "deliveryId", "apiTokenId"];

/** The kind of id that each of these queries takes. */
const QUERY_IDS: Readonly<Record<string, RoundTableId | ConferenceId>> = {
  agendaItem: "agendaItemId",
  amendment: "amendmentId",
  ballot: "ballotId",
  breakout: "breakoutId",
  conference: "conferenceId",
  delegation: "delegationId",
  presentation: "presentationId",
  privateDraft: "draftId",
  privateDrafts: "roundTableId",
  recommendation: "recommendationId",
  recount: "conferenceId",
  region: "regionId",
  roundTable: "roundTableId",
  search: "conferenceId",
  strawPoll: "strawPollId",
  translationDesk: "roundTableId",
};

const rootsOf = (wanted: RootField["kind"]): RootField[] => rootFields().filter(({ kind }) => kind === wanted);
const takesId = ({ field }: RootField): boolean => field.args.some((one) => String(one.type) === "ID!");
/** node-query.test.ts shows that these return only what the other queries return. */
const NODE_QUERIES = ["node", "nodes"];
const queries = rootsOf("query").filter(({ name }) => !NODE_QUERIES.includes(name));
/** `myNotices` takes no id that could be refused. notices.test.ts tests what it tells. */
const subscriptions = rootsOf("subscription").filter(({ name }) => name !== "myNotices");
const mutations = rootsOf("mutation").filter(({ name }) => !/^sign|^refresh/.test(name));

/** A mutation and the id field of its input that is tested. */
interface Attempt {
  readonly root: RootField;
  readonly id: string;
}
const attempts = mutations.flatMap((root): Attempt[] => {
  const input = getNamedType(root.field.args[0]!.type);
  const fields = isInputObjectType(input) ? Object.keys(input.getFields()) : [];
  return fields.filter((name) => /Id$/.test(name)).map((id) => ({ root, id }));
});
const attemptsWith = (ids: readonly string[]): Attempt[] => attempts.filter(({ id }) => ids.includes(id));
const roundTableAttempts = attemptsWith(ROUND_TABLE_IDS);

describe("a round table that does not admit the viewer", () => {
  const server = useServer();
  let viewers: Viewers;
  let roundTable: OpenRoundTable;
  let ids: Record<RoundTableId, string>;
  let conferenceIds: Record<ConferenceId, string>;
  /** A declared ballot with its tally and votes. `ids` contains an open ballot. */
  let decidedBallotId: string;
  /** Documents that together select every field, by the name of the query or subscription. */
  const documents = new Map<string, readonly string[]>();
  /** For each outsider a text that they can see. It belongs to another round table. */
  const visibleTexts = new Map<Person, string>();
  const subscribed: { readonly hasAccess: boolean; readonly watch: Watch }[] = [];
  /** The subscriptions that do not fit on a person's sockets, with a live one to the same round table. */
  const postponed: { readonly subscribe: () => Watch; readonly live: Watch }[] = [];

  beforeAll(async () => {
    viewers = await signInViewers(server, { canary: CANARY, africanDelegations: 4 });
    const { observer } = viewers.as;
    for (const root of subscriptions) documents.set(root.name, await documentsForEverything(observer, root, 2));
    await Promise.all(
      queries.map(async (root) => documents.set(root.name, await documentsForEverything(observer, root, 4))),
    );
    for (const [query, selection] of FURTHER_SELECTIONS) {
      const { query: document } = minimalOperation([...queries, ...subscriptions].find(({ name }) => name === query)!);
      documents.set(query, [...documents.get(query)!, document.replace("{ __typename }", selection)]);
    }
    for (const person of outsiders) await subscribeToAllTables(person);
    roundTable = await openRoundTable(viewers.conference, "africa", ["head-zm", "head-ke", "head-ng"]);
    await appointFacilitatorOfPlenary();
    decidedBallotId = await decide(roundTable);
    ids = await addOneOfEach(roundTable);
    conferenceIds = await idsOfConference();
    const page = "totalCount pageInfo { hasNextPage } nodes { text } edges { cursor node { original } }";
    const { query } = minimalOperation(queries.find(({ name }) => name === "roundTable")!);
    const translations = query.replace("__typename", `translations(parentId: "${ids.agendaItemId}") { ${page} }`);
    documents.set("roundTable", [...documents.get("roundTable")!, translations]);
    // After that, every other round table publishes an event.
    for (const { conference, secretariat } of [
      { conference: viewers.conference, secretariat: viewers.as.secretariat },
      { conference: viewers.other, secretariat: viewers.as["secretariat of another conference"] },
    ])
      for (const roundTableId of conference.roundTableIds.values())
        if (roundTableId !== roundTable.id)
          await expectSuccess(secretariat.execute("OpenRoundTable", { roundTableId }));
  }, 180_000);

  /**
   * Subscribes a person to all round tables, from the current position on. A person has five sockets with 20 operations
   * each, so only one round table gets the documents of all events at once; the others replay them later. Without access,
   * one is enough for the test.
   */
  async function subscribeToAllTables(person: Person): Promise<void> {
    const { data } = await viewers.as[person].send(
      "{ conferences(first: 1) { edges { node { roundTables { id liveCursor agendaItems { recommendations { id } } } } } } }",
    );
    const visible: any[] = data.conferences.edges.flatMap((edge: any) => edge.node.roundTables);
    visibleTexts.set(person, visible[0].agendaItems[0].recommendations[0].id);
    const events = documents.get("roundTableEvents")!;
    let client: Client;
    let count = 0;
    for (const conference of [viewers.conference, viewers.other]) {
      for (const roundTableId of conference.roundTableIds.values()) {
        const after = visible.find(({ id }) => id === roundTableId)?.liveCursor;
        const all = after
          ? events.map((one) => one.replace("(roundTableId:", `(after: "${after}", roundTableId:`))
          : events.slice(0, 1);
        const sent = after && roundTableId !== visible.at(-1).id ? all.slice(0, 1) : all;
        for (const document of sent) {
          if (count++ % 20 === 0) client = server.client(viewers.as[person].token);
          subscribed.push({ hasAccess: after !== undefined, watch: client!.subscribe(document, { roundTableId }) });
        }
        const { watch: live } = subscribed.at(-1)!;
        for (const document of all.slice(sent.length))
          postponed.push({ live, subscribe: () => viewers.as[person].stream(document, { roundTableId }) });
      }
    }
  }

  /**
   * Gives the facilitator of the plenary a function in this round table, too. People who know the facilitator from the
   * plenary must not see it.
   */
  async function appointFacilitatorOfPlenary(): Promise<void> {
    const { data } = await viewers.as.secretariat.send(
      "query($id: ID!) { roundTable(id: $id) { facilitator { id } } }",
      {
        id: viewers.conference.roundTableIds.get("plenary"),
      },
    );
    const participationId = data.roundTable.facilitator.id as string;
    await expectSuccess(
      viewers.as.secretariat.mutate("appoint", { roundTableId: roundTable.id, participationId, role: "OBSERVER" }),
    );
  }

  /** Brings the first text to a declared decision, with the canary in everything that people write for it. */
  async function decide({ recommendationId, heads }: OpenRoundTable): Promise<string> {
    const { facilitator, delegate, secretariat } = viewers.as;
    for (const audience of ["BODY", "PUBLIC"])
      await expectSuccess(delegate.mutate("postComment", { recommendationId, body: `A ${CANARY} remark`, audience }));
    const translation = { recommendationId, expectedVersion: 1, locale: "FR", text: `${CANARY} en français` };
    await expectSuccess(secretariat.mutate("fileTranslation", { ...translation, isConformed: true }));
    const ballotId = await openBallot(roundTable, { question: `Shall ${CANARY} be?` });
    for (const [ref, choice] of [
      ["head-zm", "FOR"],
      ["head-ke", "FOR"],
      ["head-ng", "AGAINST"],
    ] as const)
      await expectSuccess(heads.get(ref)!.execute("CastVote", { ballotId, choice }));
    await expectSuccess(facilitator.mutate("closeBallot", { ballotId }));
    await expectSuccess(facilitator.mutate("declareDecision", { ballotId }));
    return ballotId;
  }

  /** Adds one object for each kind of id. Returns the ids. */
  async function addOneOfEach({ id, agendaItemId }: OpenRoundTable): Promise<typeof ids> {
    const { facilitator, delegate, secretariat } = viewers.as;
    const propose = { agendaItemId, title: `${CANARY} title`, text: `${CANARY} text` };
    const { recommendation } = await expectSuccess(delegate.execute("ProposeRecommendation", propose));
    const recommendationId = recommendation.id as string;
    const revision = { recommendationId, expectedVersion: 1, text: `${CANARY} again`, title: `${CANARY} new` };
    await expectSuccess(delegate.mutate("reviseRecommendation", revision));
    const cancelled = await openBallot({ ...roundTable, recommendationId }, { question: `${CANARY}?` });
    await expectSuccess(facilitator.mutate("cancelBallot", { ballotId: cancelled, reason: `${CANARY} reason` }));
    const { ballotId: onMotion } = await openMotion(roundTable, recommendationId);
    await expectSuccess(facilitator.mutate("cancelBallot", { ballotId: onMotion, reason: `${CANARY} reason` }));
    const motion = { recommendationId, expectedVersion: 2, kind: "ADD", text: `${CANARY} amendment` };
    const { amendment } = await expectSuccess(delegate.mutate("proposeAmendment", motion, "amendment { id }"));
    const version = await recommendationOf(delegate, recommendationId, "currentVersion { paragraphs { paragraphId } }");
    const words = {
      recommendationId,
      expectedVersion: 2,
      locale: "FR",
      text: `${CANARY} en français`,
      ...version.currentVersion.paragraphs[0],
    };
    const { proposal } = await expectSuccess(delegate.mutate("proposeInOwnLanguage", words, "proposal { id }"));
    const ruling = { amendmentId: amendment.id, isInOrder: true, reason: `${CANARY} ruling` };
    await expectSuccess(facilitator.mutate("ruleOnAmendment", ruling));
    const { comment } = await expectSuccess(delegate.execute("PostComment", { recommendationId, body: "Between us" }));
    await expectSuccess(facilitator.mutate("openSpeakersList", { agendaItemId }));
    const request = { agendaItemId, kind: "STATEMENT" };
    const { intervention } = await expectSuccess(delegate.mutate("requestFloor", request, "intervention { id }"));

    const corrected = { title: `${CANARY} corrected`, reason: `${CANARY} reason` };
    await issueCorrigendum(facilitator, secretariat, roundTable.recommendationId, corrected);
    const { draft } = await expectSuccess(delegate.mutate("createPrivateDraft", propose, "draft { id }"));
    const open = await expectSuccess(delegate.execute("ProposeRecommendation", propose));
    const ballotId = await openBallot({ ...roundTable, recommendationId: open.recommendation.id });
    const { data } = await secretariat.send(
      "query($id: ID!) { roundTable(id: $id) { appointments { id } seats { isPresent delegation { delegates { id } } } } }",
      { id },
    );
    const speaker = data.roundTable.seats.find((seat: any) => seat.isPresent).delegation.delegates[0];
    const vote = { ballotId, delegateId: speaker.id, choice: "FOR" };
    const { readIn } = await expectSuccess(facilitator.mutate("proposeReadIn", vote, "readIn { id }"));
    const presentationId = await openPresentation(facilitator, agendaItemId, {
      abstract: `${CANARY} abstract`,
      speakers: [{ name: `${CANARY} speaker` }],
    });
    return {
      roundTableId: id,
      agendaItemId,
      recommendationId,
      ballotId,
      commentId: comment.id,
      parentId: comment.id,
      appointmentId: data.roundTable.appointments[0].id,
      interventionId: intervention.id,
      amendmentId: amendment.id,
      proposalId: proposal.id,
      corrigendumId: await proposeCorrigendum(facilitator, roundTable.recommendationId),
      draftId: draft.id,
      readInId: readIn.id,
      presentationId,
      questionId: await ask(delegate, presentationId, `${CANARY} question`),
      pollId: await openPoll(facilitator, presentationId, { question: `${CANARY} poll` }),
      ...(await addDiscussion(id, agendaItemId)),
    };
  }

  /** Adds a breakout that is being ranked, a straw poll and an announcement. Returns their ids. */
  async function addDiscussion(roundTableId: string, agendaItemId: string) {
    const { facilitator, delegate, secretariat } = viewers.as;
    const breakoutId = await openBreakout(facilitator, agendaItemId, { question: `${CANARY} breakout` });
    const ideaId = await postIdea(delegate, breakoutId, `${CANARY} idea`);
    const topicId = await createTopic(facilitator, breakoutId, `${CANARY} topic`, { ideaIds: [ideaId] });
    await createTopic(facilitator, breakoutId, `${CANARY} second topic`);
    const poll = { agendaItemId, question: `${CANARY} straw poll` };
    const { strawPoll } = await expectSuccess(facilitator.mutate("openStrawPoll", poll, "strawPoll { id }"));
    const texts = [{ locale: "EN", text: `${CANARY} announcement` }];
    const { announcement } = await expectSuccess(
      secretariat.mutate(
        "makeAnnouncement",
        { conferenceId: viewers.conference.id, roundTableId, texts },
        "announcement { id }",
      ),
    );
    const rankingId = await openRanking(facilitator, breakoutId, 1);
    await translateAt({ id: roundTableId, translator: facilitator }, `${CANARY} idea`, `${CANARY} idée`);
    return {
      breakoutId,
      ideaId,
      subjectId: ideaId,
      topicId,
      rankingId,
      strawPollId: strawPoll.id,
      announcementId: announcement.id,
    };
  }

  /** Returns the ids of the conference and of one of its delegates. */
  async function idsOfConference(): Promise<typeof conferenceIds> {
    const { data } = await viewers.as.secretariat.send(
      "query($id: ID!) { roundTable(id: $id) { seats { delegation { id region { id } delegates { id participation { id } } } } } }",
      { id: roundTable.id },
    );
    const { delegation } = data.roundTable.seats[0];
    const [{ id: delegateId, participation }] = delegation.delegates;
    return {
      conferenceId: viewers.conference.id,
      consultationId: await openConsultation(viewers.as.secretariat, viewers.conference.id),
      participationId: participation.id,
      delegateId,
      toDelegateId: delegateId,
      delegationId: delegation.id,
      regionId: delegation.region.id,
    };
  }

  async function expectSuccess(answer: Promise<any>): Promise<any> {
    const result = await answer;
    expect(result.__typename).toMatch(/Success$/);
    return result;
  }

  it("is tested with every field, event and id of the schema", () => {
    const selected = selectedFields([...documents.values()].flat());
    for (const name of NODE_QUERIES) selected.add(`Query.${name}`);
    const events = publishedSchema.getPossibleTypes(publishedSchema.getType("RoundTableEvent") as GraphQLInterfaceType);
    const fieldsOfEvents = events.flatMap((type) =>
      Object.keys(type.getFields()).map((field) => `${type.name}.${field}`),
    );
    expect([...reachableFields(), ...fieldsOfEvents].filter((field) => !selected.has(field))).toEqual([]);

    // A new kind of id must be added to one of these lists, which state who may use it.
    expect(queries.filter(takesId).map(({ name }) => name)).toEqual(Object.keys(QUERY_IDS));
    expect(subscriptions.flatMap((root) => Object.keys(minimalOperation(root).variables))).toEqual([
      "ballotId",
      "roundTableId",
      "conferenceId",
      "conferenceId",
      "id",
      "id",
      "roundTableId",
      "roundTableId",
      "roundTableId",
      "presentationId",
      "presentationId",
      "roundTableId",
      "roundTableId",
    ]);
    const known: readonly string[] = [
      ...ROUND_TABLE_IDS,
      ...CONFERENCE_IDS,
      ...INNER_IDS,
      ...SERVER_IDS,
      ...FOLLOW_UP_IDS,
      ...PROGRAM_IDS,
      ...PLENARY_AND_PERSONAL_IDS,
    ];
    expect(attempts.filter(({ id }) => !known.includes(id)).map(({ root, id }) => `${root.name}: ${id}`)).toEqual([]);
    expect(new Set(roundTableAttempts.map(({ id }) => id))).toEqual(new Set(ROUND_TABLE_IDS));
  });

  describe("queries", () => {
    /** Sends every document of every query, with each id that the query accepts. Returns the responses. */
    async function queryEverything(person: Person): Promise<string[]> {
      const known: Partial<Record<RoundTableId | "conferenceId", readonly string[]>> = {
        agendaItemId: [ids.agendaItemId],
        delegationId: [conferenceIds.delegationId],
        regionId: [conferenceIds.regionId],
        amendmentId: [ids.amendmentId],
        breakoutId: [ids.breakoutId],
        strawPollId: [ids.strawPollId],
        draftId: [ids.draftId],
        ballotId: [ids.ballotId, decidedBallotId],
        presentationId: [ids.presentationId],
        conferenceId: [viewers.conference.id, viewers.other.id],
        recommendationId: [ids.recommendationId, roundTable.recommendationId, visibleTexts.get(person) ?? ""],
        roundTableId: [...viewers.conference.roundTableIds.values(), ...viewers.other.roundTableIds.values()],
      };
      const answersOf = async (root: RootField): Promise<string[]> => {
        const answers: string[] = [];
        const inputs = takesId(root)
          ? known[QUERY_IDS[root.name]!]!.map(
              (id) => minimalOperation(root, { [root.field.args[0]!.name]: id, text: CANARY }).variables,
            )
          : [minimalOperation(root).variables];
        for (const input of inputs) {
          for (const document of documents.get(root.name)!) {
            const answer = await rawResponse(viewers.as[person], document, input);
            answers.push(answer);
            if (answer.includes(`{"data":{"${root.name}":null}}`)) break; // other documents would return the same
          }
        }
        return answers;
      };
      return (await Promise.all(queries.map(answersOf))).flat();
    }

    it.each(outsiders)("return to the %s the same bytes as for ids that do not exist", async (person) => {
      const names = Object.keys(QUERY_IDS).filter((name) => ROUND_TABLE_IDS.includes(QUERY_IDS[name] as RoundTableId));
      const declared = names.map((name) => `$${name}: ID!`);
      const argumentOf = (name: string) => queries.find((root) => root.name === name)!.field.args[0]!.name;
      const fields = names.map(
        (name) =>
          `${name}(${argumentOf(name)}: $${name}) { __typename ${name === "translationDesk" ? "title" : "id"} }`,
      );
      const queryWith = (value: (id: RoundTableId) => string): Promise<string> =>
        rawResponse(
          viewers.as[person],
          `query(${declared.join(" ")}) { ${fields.join(" ")} }`,
          Object.fromEntries(names.map((name) => [name, value(QUERY_IDS[name] as RoundTableId)])),
        );
      const answer = await queryWith((id) => ids[id]);
      expect(answer).toContain(
        '{"data":{"agendaItem":null,"amendment":null,"ballot":null,"breakout":null,"presentation":null,"privateDraft":null,"privateDrafts":[],"recommendation":null,"roundTable":null,"strawPoll":null,"translationDesk":null}}',
      );
      expect(await queryWith((id) => ids[id].toUpperCase())).toBe(answer);
      for (const unknown of [randomUUID(), SOME_UUID, "not-a-uuid"])
        expect(await queryWith(() => unknown)).toBe(answer);
    });

    it("return its texts, comments, votes and reasons to an observer who is admitted", async () => {
      const all = await queryEverything("observer");
      expect(all.filter((answer) => answer.includes('"errors"'))).toEqual([]);
      for (const visibleWord of [
        `${CANARY} new`,
        `A ${CANARY} remark`,
        `Shall ${CANARY} be?`,
        `${CANARY} reason`,
        `${CANARY} en français`,
        `${CANARY} amendment`,
        `${CANARY} ruling`,
        `${CANARY} abstract`,
        `${CANARY} speaker`,
        `${CANARY} question`,
        `${CANARY} poll`,
        `${CANARY} idea`,
        `${CANARY} idée`,
        `${CANARY} topic`,
        `${CANARY} straw poll`,
        '"abstain":0,"against":1,"for":2',
      ])
        expect(all.join("")).toContain(visibleWord);
    });

    it.each(outsiders)("return none of its texts to the %s, whatever fields are selected", async (person) => {
      const all = await queryEverything(person);
      expect(all.filter((answer) => answer.includes(CANARY))).toEqual([]);
      expect(all.filter((answer) => answer.includes('"errors"'))).toEqual([]);
      expect(all.join("")).toContain('"displayName"');
    });
  });

  describe("mutations", () => {
    /**
     * Tests mutations with minimal inputs, in which `given` replaces values by name. Returns the unchanged response,
     * split into one line per result. Mutations are sent together in documents that contain each of them at most once.
     * The server runs them one after the other.
     */
    async function tryAll(
      person: Person,
      tried: readonly Attempt[],
      given: (id: string) => Record<string, unknown>,
    ): Promise<string[]> {
      const groups: Attempt[][] = [];
      for (const attempt of tried) {
        const fitting = groups.find((one) => one.length < 40 && one.every(({ root }) => root !== attempt.root));
        if (fitting) fitting.push(attempt);
        else groups.push([attempt]);
      }
      const lines: string[] = [];
      for (const together of groups) {
        const inputs = together.map(({ root, id }) => [
          root.name,
          minimalOperation(root, { part: "", ...given(id) }).variables["input"],
        ]);
        const declared = together.map(({ root }) => `$${root.name}: ${String(root.field.args[0]!.type)}`);
        const fields = together.map(
          ({ root: { name } }) => `${name}(input: $${name}) { __typename ... on DomainError { code message } }`,
        );
        const document = `mutation(${declared.join(" ")}) { ${fields.join(" ")} }`;
        const answer = await rawResponse(viewers.as[person], document, Object.fromEntries(inputs));
        lines.push(...answer.split(/(?<=\}),(?="\w+":\{)/));
      }
      return lines;
    }

    it.each(outsiders)("return to the %s the same as for ids that do not exist", async (person) => {
      const visibleText = visibleTexts.get(person)!;
      // Observers may not comment at all. The server checks this before it looks for the comment.
      const tried = roundTableAttempts.filter(
        ({ root, id }) => !(person === "observer of the plenary" && root.name === "postComment" && id === "parentId"),
      );
      /** Each input contains one id of the round table. All other ids exist and are visible to the person. */
      const tryWith = (value: (id: string) => string, others: object = {}) =>
        tryAll(person, tried, (id) => ({
          ...others,
          participationId: conferenceIds.participationId,
          recommendationIds: [value("recommendationId"), visibleText],
          ...(id === "parentId" ? { recommendationId: visibleText } : {}),
          [id]: value(id),
        }));
      const real = (id: string): string => ids[id as RoundTableId];

      const answers = await tryWith(real);
      expect(answers).toHaveLength(tried.length);
      expect(answers.filter((answer) => !answer.includes('{"__typename":"NotFound"'))).toEqual([]);
      expect(await tryWith(() => randomUUID())).toEqual(answers);
      expect(await tryWith(() => "not-a-uuid")).toEqual(answers);

      const wrong = { title: "", text: "", body: "", reason: "", question: "", idempotencyKey: "" };
      const alsoWrong = { ...wrong, closesAt: "2001-01-01T00:00:00.000Z" };
      expect(await tryWith(real, alsoWrong)).toEqual(await tryWith(() => SOME_UUID, alsoWrong));

      // All ids together, in the mutations that take none or several of them.
      const others = mutations
        .filter((root) => roundTableAttempts.filter((one) => one.root === root).length !== 1)
        .map((root) => ({ root, id: "" }));
      const tryTogether = (value: (id: string) => string) =>
        tryAll(person, others, () => ({
          ...Object.fromEntries(ROUND_TABLE_IDS.map((id) => [id, value(id)])),
          recommendationIds: [value("recommendationId"), visibleText],
        }));
      const together = await tryTogether(real);
      expect(together.filter((answer) => answer.includes(CANARY))).toEqual([]);
      expect(await tryTogether(() => SOME_UUID)).toEqual(together);
    });

    it("tell an observer who replies to one of its comments only that observers may not comment", async () => {
      const observer = viewers.as["observer of the plenary"];
      const recommendationId = visibleTexts.get("observer of the plenary")!;
      const reply = (parentId: string) => observer.mutate("postComment", { recommendationId, parentId, body: "Why?" });
      const answer = await reply(ids.commentId);
      expect(answer.__typename).toBe("NotEntitled");
      expect(await reply(SOME_UUID)).toEqual(answer);
    });

    it.each(["secretariat of another conference", "delegate of another conference"] as const)(
      "return to the %s the same as if the people of this conference did not exist",
      async (person) => {
        const roundTableId = viewers.other.roundTableIds.get("africa");
        const tryWith = (value: (id: string) => string) =>
          tryAll(person, attemptsWith(CONFERENCE_IDS), (id) => ({ roundTableId, [id]: value(id) }));
        const answers = await tryWith((id) => conferenceIds[id as ConferenceId]);
        const otherAnswers = answers.filter((answer) => !answer.includes('{"__typename":"NotFound"'));
        // Only staff may appoint people, assign translators and clear a call, which the server checks first.
        expect(otherAnswers).toEqual(
          person.startsWith("secretariat")
            ? []
            : ["appoint", "assignTranslator", "callChair"].map((name) =>
                expect.stringContaining(`"${name}":{"__typename":"NotEntitled"`),
              ),
        );
        expect(await tryWith(() => SOME_UUID)).toEqual(answers);
      },
    );
  });

  describe("subscriptions", () => {
    it.each(outsiders)("of the %s are rejected in the same way as with ids that do not exist", async (person) => {
      const { data } = await viewers.as.facilitator.send("query($id: ID!) { roundTable(id: $id) { liveCursor } }", {
        id: roundTable.id,
      });
      const cursor = data.roundTable.liveCursor as string;
      const answer = async (document: string, variables: Record<string, unknown>): Promise<string> => {
        const watch = viewers.as[person].subscribe(document, variables);
        const ended = await watch.ended;
        return JSON.stringify([watch.messages, ended]);
      };
      for (const root of subscriptions) {
        const { query } = minimalOperation(root);
        const takesCursor = root.field.args.some(({ name }) => name === "after");
        const withCursor = takesCursor ? query.replace("(roundTableId:", `(after: "${cursor}", roundTableId:`) : query;
        for (const document of new Set([query, withCursor])) {
          const answers = await Promise.all(
            [
              { ...ids, id: ids.recommendationId },
              ...[randomUUID(), SOME_UUID, "not-a-uuid"].map((id) => ({ id, roundTableId: id, ballotId: id })),
            ].map((given) => answer(document, minimalOperation(root, given).variables)),
          );
          expect(answers[0]).toContain('"code":"NOT_FOUND"');
          expect(new Set(answers).size).toBe(1);
        }
      }
    });

    it("to other round tables receive events, but none of its texts", async () => {
      for (const { hasAccess, watch } of subscribed) {
        if (hasAccess) expect(await Promise.race([watch.until(1), watch.ended])).toBeUndefined();
        else expect(JSON.stringify([watch.messages, await watch.ended])).toContain('"NOT_FOUND"');
      }
      const watches = subscribed.map(({ watch }) => watch);
      for (const { live, subscribe } of postponed) {
        const watch = subscribe();
        await watch.until(live.messages.length);
        watch.stop();
        watches.push(watch);
      }
      const received = JSON.stringify(watches.map(({ messages }) => messages));
      expect(received).toContain('"RoundTableOpenedEvent"');
      expect(received).not.toContain(CANARY);
      expect(received).not.toContain(roundTable.id);
    });
  });

  it("leaves none of its texts, no access code and no token in the server's log", () => {
    const codes = [...viewers.conference.codes.values(), ...viewers.other.codes.values()];
    const tokens = Object.values(viewers.as).map(({ token }) => token!);
    const log = server.logged.join("\n");
    expect([CANARY, ...codes, ...tokens].filter((secret) => log.includes(secret))).toEqual([]);
  });
});
