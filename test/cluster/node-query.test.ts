// Covers: domain/nodes/ domain/*/module.ts extensions/*/module.ts
// Covers: platform/graphql/node.ts domain/conference/conference.policy domain/conference/delegations/delegation.policy
// Covers: domain/round-table/admission.policy domain/recommendation/recommendation.policy
import { beforeAll, describe, expect, it } from "@jest/globals";
import { type GraphQLInterfaceType, type GraphQLObjectType } from "graphql";
import { createTopic, openBreakout, postIdea, rankAndReport } from "../support/breakout.js";
import type { Client } from "../support/client.js";
import { openConsultation, prepareConsultation, submitAnswer, writeAnswer } from "../support/consultation.js";
import { issueCorrigendum, proposeCorrigendum } from "../support/corrigenda.js";
import { delegationsOf, participationOf } from "../support/delegations.js";
import { documentsForEverything } from "../support/documents-for-everything.js";
import { closeWithConclusion, planAction, report } from "../support/follow-up.js";
import { announce } from "../support/notices.js";
import { openMotion } from "../support/motions.js";
import { openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { adopt } from "../support/plenary.js";
import { proposeText, recommendationOf } from "../support/texts.js";
import { ask, openPoll, openPresentation } from "../support/presentation.js";
import { leafFields, publishedSchema, type RootField, rootFields, SOME_UUID } from "../support/published-schema.js";
import { rawResponse } from "../support/raw-responses.js";
import { useServer } from "../support/server.js";
import { people, type Person, signInViewers, type Viewers } from "../support/viewers.js";

const TYPES = publishedSchema.getPossibleTypes(publishedSchema.getType("Node") as GraphQLInterfaceType);
/** The queries from which everything can be reached, by the type that they return, and how many steps to follow. */
const ROOTS: Readonly<Record<string, { readonly query: string; readonly depth: number }>> = {
  Viewer: { query: "viewer", depth: 3 },
  Conference: { query: "conference", depth: 4 },
  RoundTable: { query: "roundTable", depth: 3 },
  Recommendation: { query: "recommendation", depth: 3 },
  Amendment: { query: "amendment", depth: 3 },
  Ballot: { query: "ballot", depth: 3 },
};

/** An object as a response contains it: its type, its id and all fields without a selection. */
type Found = Readonly<Record<string, unknown>> & { readonly __typename: string; readonly id: string };

describe("the query node", () => {
  const server = useServer();
  let viewers: Viewers;
  let roundTable: OpenRoundTable;
  /** For each person, the objects that the other queries show, by id. */
  const reached = new Map<Person, Map<string, Found>>();
  /** All objects that anybody can reach. */
  const all = new Map<string, Found>();

  beforeAll(async () => {
    viewers = await signInViewers(server, { africanDelegations: 4 });
    roundTable = await openRoundTable(viewers.conference);
    await addOneOfEachType();
    const root = (name: string): RootField => rootFields().find((one) => one.kind === "query" && one.name === name)!;
    const documents = new Map<string, readonly string[]>();
    for (const [type, { query, depth }] of Object.entries(ROOTS))
      documents.set(type, await documentsForEverything(viewers.as.secretariat, root(query), depth));
    // What is further away. Deeper documents for round tables would take most of the time of this test.
    const fields = (type: string, more = ""): string => `{ ${leavesOf(type).join(" ")} ${more} }`;
    const speaker = `delegate ${fields("Delegate", `participation ${fields("Participation")}`)}`;
    const question = fields("AudienceQuestion", `mergedInto ${fields("AudienceQuestion")}`);
    const further = `query($id: ID!) { roundTable(id: $id) { agendaItems {
      speakersList { interventions ${fields("Intervention", speaker)} }
      presentation { questions { nodes ${question} } myQuestions ${question} polls ${fields("Poll")} preparedPolls ${fields("Poll")} } } } }`;
    const report = fields("PriorityReport", `topics ${fields("ReportedTopic")}`);
    const breakout = `query($id: ID!) { roundTable(id: $id) { priorityTable { reports ${report} } agendaItems { breakout {
      ideas { nodes ${fields("Idea")} } topics ${fields("IdeaTopic")} ranking ${fields("Ranking")} report ${report} } } } }`;
    const drafts = `query($id: ID!) { privateDrafts(roundTableId: $id) ${fields("PrivateDraft")} }`;
    documents.set("RoundTable", [drafts, further, breakout, ...documents.get("RoundTable")!]);
    await Promise.all(people.map(async (person) => reached.set(person, await reachAll(viewers.as[person], documents))));
    for (const objects of reached.values()) for (const [id, one] of objects) all.set(id, one);
  }, 120_000);

  async function expectSuccess(answer: Promise<any>): Promise<any> {
    const result = await answer;
    expect(result).toMatchObject({ __typename: expect.stringMatching(/Success$/) });
    return result;
  }

  async function addOneOfEachType(): Promise<void> {
    const { facilitator, "vice-chair": viceChair, secretariat, delegate } = viewers.as;
    const { id: roundTableId, agendaItemId, recommendationId } = roundTable;
    const delegations = await delegationsOf(secretariat, viewers.conference);
    const zambia = delegations.get("zm")!;
    await expectSuccess(
      facilitator.mutate("callAttendance", { roundTableId, entries: [{ delegationId: zambia.id, isPresent: true }] }),
    );
    await expectSuccess(secretariat.mutate("openHallScreen", { roundTableId }));
    for (const [client, audience] of [
      [secretariat, "PUBLIC"],
      [viceChair, "BODY"],
      [delegate, "BODY"],
    ] as const)
      await expectSuccess(client.mutate("postComment", { recommendationId, body: "A comment", audience }));
    const amendment = { recommendationId, expectedVersion: 1, kind: "ADD", text: "More." };
    await expectSuccess(delegate.mutate("proposeAmendment", amendment));
    const { currentVersion } = await recommendationOf(
      delegate,
      recommendationId,
      "currentVersion { paragraphs { paragraphId } }",
    );
    const proposal = {
      recommendationId,
      expectedVersion: 1,
      locale: "FR",
      text: "Davantage.",
      ...currentVersion.paragraphs[0],
    };
    await expectSuccess(delegate.mutate("proposeInOwnLanguage", proposal));

    // Only the delegation, the secretariat and credentials officers can see who decided on its credentials.
    const officer = viewers.as["facilitator of another region"];
    const participationId = await participationOf(officer);
    await expectSuccess(secretariat.mutate("appointCredentialsOfficer", { participationId }));
    const ruling = { delegationId: zambia.id, decision: "PROVISIONAL", reason: "Signed" };
    await expectSuccess(officer.mutate("decideCredentials", ruling));
    const kenya = { delegationId: delegations.get("ke")!.id, reason: "A test" };
    await expectSuccess(secretariat.mutate("suspendVotingRights", kenya));
    await expectSuccess(secretariat.mutate("restoreVotingRights", kenya));

    const appointee = {
      roundTableId,
      participationId: await participationOf(viewers.as["rapporteur"]),
      role: "OBSERVER",
    };
    const { appointment } = await expectSuccess(secretariat.mutate("appoint", appointee, "appointment { id }"));
    await expectSuccess(secretariat.mutate("endAppointment", { appointmentId: appointment.id }));

    await expectSuccess(delegate.mutate("createPrivateDraft", { agendaItemId, title: "Ours" }));
    await expectSuccess(facilitator.mutate("createPrivateDraft", { agendaItemId, title: "Mine", isChairsText: true }));
    await presentWithQuestionsAndPolls();
    await consultBureaus();
    await rankIdeas();
    const conferenceId = viewers.conference.id;
    const opened = await secretariat.mutate("openJoining", { conferenceId }, "conference { joining { code } }");
    const request = { code: opened.conference.joining.code, countryCode: "ZM", name: "A latecomer" };
    await expectSuccess(server.client().mutate("askToJoin", request));
    await announce(secretariat, viewers.conference.id, "Photo at noon.");
    await expectSuccess(facilitator.mutate("openStrawPoll", { agendaItemId }));
    const { ballotId: onMotion } = await openMotion(roundTable, (await proposeText(delegate, agendaItemId)).id);
    await expectSuccess(facilitator.mutate("cancelBallot", { ballotId: onMotion, reason: "Too early" }));
    const { id: corrected } = await proposeText(delegate, agendaItemId);
    await adopt(roundTable, corrected);
    await issueCorrigendum(facilitator, secretariat, corrected);
    await proposeCorrigendum(facilitator, corrected);

    // A former delegate is visible only where she spoke.
    await expectSuccess(facilitator.mutate("openSpeakersList", { agendaItemId }));
    const speaker = await viewers.conference.as("alternate-ke");
    await expectSuccess(speaker.execute("CheckIn", { roundTableId }));
    await expectSuccess(speaker.mutate("requestFloor", { agendaItemId, kind: "STATEMENT" }));
    const text = { agendaItemId, title: "A text", text: "Its words." };
    const { recommendation } = await expectSuccess(delegate.execute("ProposeRecommendation", text));
    const ballotId = await openBallot({ ...roundTable, recommendationId: recommendation.id });
    const readIn = { ballotId, delegateId: zambia.delegates.get("head")!.delegateId, choice: "FOR" };
    await expectSuccess(facilitator.mutate("proposeReadIn", readIn));
    const { delegateId } = delegations.get("ke")!.delegates.get("alternate")!;
    await expectSuccess(secretariat.mutate("withdrawDelegate", { delegateId }));

    const conclusionId = await closeWithConclusion(server, conferenceId);
    await report(delegate, await planAction(delegate, conclusionId, "For the region"), "REGION");
    await planAction(viewers.as["delegate of another region"], conclusionId, "Planned");
  }

  /** Adds a speaker from another region, questions in all states, and a poll that only the people who run it see. */
  async function presentWithQuestionsAndPolls(): Promise<void> {
    const { facilitator, delegate, observer, "delegate of another region": guest } = viewers.as;
    const speakers = [{ participationId: await participationOf(guest) }, { name: "A guest" }];
    const presentationId = await openPresentation(facilitator, roundTable.agendaItemId, { speakers });
    await openPoll(facilitator, presentationId);
    const poll = { presentationId, kind: "WORDS", question: "What next?" };
    await expectSuccess(facilitator.mutate("preparePoll", poll));
    const into = await ask(observer, presentationId, "Why?", false);
    const steps = [
      ["mergeQuestion", { intoQuestionId: into }],
      ["setQuestionAside", { reason: "A test" }],
    ] as const;
    for (const [step, input] of steps)
      await expectSuccess(
        facilitator.mutate(step, { ...input, questionId: await ask(delegate, presentationId, `${step}?`) }),
      );
    await expectSuccess(
      delegate.mutate("withdrawQuestion", { questionId: await ask(delegate, presentationId, "No?") }),
    );
    await expectSuccess(facilitator.mutate("setQuestionAside", { questionId: into, reason: "A test" }));
  }

  /** Adds a breakout with an idea and a withdrawn one, and its report to the plenary. */
  async function rankIdeas(): Promise<void> {
    const { facilitator, delegate } = viewers.as;
    const breakoutId = await openBreakout(facilitator, roundTable.agendaItemId);
    await postIdea(delegate, breakoutId, "Shown");
    await expectSuccess(delegate.mutate("withdrawIdea", { ideaId: await postIdea(delegate, breakoutId, "Withdrawn") }));
    for (const title of ["A", "B"]) await createTopic(facilitator, breakoutId, title);
    await rankAndReport(facilitator, [], breakoutId, []);
  }

  /** Adds a closed consultation with an answer and a draft, an open one with an answer, and one that is prepared. */
  async function consultBureaus(): Promise<void> {
    const { secretariat, delegate, "delegate of another region": other } = viewers.as;
    const conferenceId = viewers.conference.id;
    const closed = await openConsultation(secretariat, conferenceId);
    await submitAnswer(delegate, closed);
    await expectSuccess(writeAnswer(other, closed, "A draft"));
    await expectSuccess(secretariat.mutate("closeConsultation", { consultationId: closed }));
    await submitAnswer(delegate, await openConsultation(secretariat, conferenceId));
    await prepareConsultation(secretariat, conferenceId);
  }

  /** Follows all fields from the viewer and the conferences on, and returns every object with an id. */
  async function reachAll(client: Client, documents: Map<string, readonly string[]>): Promise<Map<string, Found>> {
    const objects = new Map<string, Found>();
    const roots: [string, object][] = [["Viewer", {}]];
    const collect = (value: unknown): void => {
      if (typeof value !== "object" || value === null) return;
      const { __typename: type, id } = value as Found;
      if (id && TYPES.some(({ name }) => name === type)) {
        if (!objects.has(id) && ROOTS[type] && type !== "Viewer") roots.push([type, { id }]);
        const fields = Object.entries(value).filter(([name]) => leavesOf(type).includes(name));
        objects.set(id, Object.fromEntries(fields) as Found);
      }
      Object.values(value).forEach(collect);
    };
    for (const [type, variables] of roots)
      for (const document of documents.get(type)!) {
        const { data, errors } = await client.send(document, variables);
        expect(errors).toBeUndefined();
        collect(data);
      }
    return objects;
  }

  const leavesOf = (type: string): string[] => [
    "__typename",
    ...leafFields(publishedSchema.getType(type) as GraphQLObjectType),
  ];

  /** Returns what `nodes` shows for these ids, with all fields of one type. */
  async function nodes(client: Client, type: string, ids: readonly string[]): Promise<(Found | null)[]> {
    const query = `query($ids: [ID!]!) { nodes(ids: $ids) { __typename ... on ${type} { ${leavesOf(type).join(" ")} } } }`;
    const found: (Found | null)[] = [];
    for (let start = 0; start < ids.length; start += 100) {
      const { data, errors } = await client.send(query, { ids: ids.slice(start, start + 100) });
      expect(errors).toBeUndefined();
      found.push(...data.nodes);
    }
    return found;
  }

  it("is tested with every type", () => {
    expect(new Set([...all.values()].map((one) => one.__typename))).toEqual(new Set(TYPES.map(({ name }) => name)));
  });

  it.each(people)("shows the %s the same objects as the other queries, and no others", async (person) => {
    const own = reached.get(person)!;
    for (const { name } of TYPES) {
      const ids = [...all.values()].filter((one) => one.__typename === name).map(({ id }) => id);
      const expected = ids.map((id) => own.get(id) ?? null);
      expect(await nodes(viewers.as[person], name, ids)).toEqual(expected);
    }
  });

  it("shows nobody what no other query shows, for example an ended appointment", async () => {
    const tables = TYPES.filter(({ name }) => name !== "Viewer").map(({ name }) =>
      name === "AttendanceCall" ? "roll_call" : name.replaceAll(/(?<=.)[A-Z]/g, "_$&").toLowerCase(),
    );
    const MOTIONS = "(SELECT motion_id AS id FROM ballot WHERE motion_id IS NOT NULL) motion";
    // The newest rows of each table belong to this file; the shared server also has those of other files.
    const rows = await server.sql(
      tables
        .map(
          (table) =>
            `(SELECT id, '${table}' AS name FROM ${table === "motion" ? MOTIONS : table} ORDER BY id DESC LIMIT 50)`,
        )
        .join(" UNION ALL "),
    );
    const hidden = (rows as { id: string; name: string }[]).filter(({ id }) => !all.has(id));
    expect(hidden.map(({ name }) => name)).toContain("appointment");
    for (const person of people) {
      const found = await nodes(
        viewers.as[person],
        "Appointment",
        hidden.map(({ id }) => id),
      );
      expect([person, hidden.filter((_, index) => found[index])]).toEqual([person, []]);
    }
  });

  it("returns the same bytes for an id that the viewer may not see as for one that does not exist", async () => {
    const delegate = viewers.as["delegate of another conference"];
    const own = reached.get("delegate of another conference")!;
    const query = "query($id: ID!) { node(id: $id) { __typename id } }";
    const unknown = await rawResponse(delegate, query, { id: SOME_UUID });
    expect(unknown).toContain('{"data":{"node":null}}');
    expect(await rawResponse(delegate, query, { id: "not-a-uuid" })).toBe(unknown);
    for (const { name } of TYPES) {
      const hidden = [...all.values()].find((one) => one.__typename === name && !own.has(one.id))!;
      expect(await rawResponse(delegate, query, { id: hidden.id })).toBe(unknown);
    }
  });

  it("accepts upper-case ids, and nodes keeps their order and accepts at most 100", async () => {
    const { chair, id, recommendationId } = roundTable;
    const query = "query($ids: [ID!]!) { nodes(ids: $ids) { id } }";
    const { data } = await chair.send(query, { ids: [recommendationId.toUpperCase(), SOME_UUID, id, id] });
    expect(data.nodes).toEqual([{ id: recommendationId }, null, { id }, { id }]);
    const { errors } = await chair.send(query, { ids: Array.from({ length: 101 }, () => id) });
    expect(errors).toMatchObject([{ extensions: { code: "BAD_USER_INPUT" } }]);
  });
});
