import { afterAll, beforeAll, describe, expect, it } from "@jest/globals";
import { readFileSync } from "node:fs";
import { buildSchema, getNamedType, type GraphQLInputType, isInputObjectType } from "graphql";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { timeIn } from "../support/consultation.js";
import { delegationsOf, participationOf } from "../support/delegations.js";
import { joiningAt } from "../support/joining.js";
import { openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { adopt, forward } from "../support/plenary.js";
import { sendStructureTexts } from "../support/structure-texts.js";
import { useServer } from "../support/server.js";
import { TestSmtpServer } from "../support/smtp-server.js";
import { openMeeting } from "../support/split.js";
import { idsByCode } from "../support/structure.js";
import { tasksOf } from "../support/translation-desk.js";
import { verifiedTrail } from "../support/verified-trail.js";

const read = (path: string) => readFileSync(new URL(`../../${path}`, import.meta.url), "utf8");
const MUTATIONS = buildSchema(read("schema/schema.graphql")).getMutationType()!.getFields();

/** Strings that are no free text: the server compares them with something that it has, and refuses others. */
const COMPARED =
  /\.(accessCode|refreshToken|token|secret|starterSecret|expected(Body|Text|Title)|majorityName|country|wordingHash|part|destination|idempotencyKey)$/;

/** Codes and names of a fixed format, which cannot hold a sentence. */
const CODES = /\.(code|seriesCode|countryCodes?|timeZone|basedOn|majority|majorities|majorities\.name|topic)$/;

/** In an input, each of these becomes a text that names its field, such as `Mark 7 of cancelBallot.reason;`. */
const TEXT = "@text";
const TRANSLATIONS = [{ locale: "FR", text: TEXT }];
const PARAGRAPHS = [{ kind: "OPERATIVE", text: TEXT }];
const MARKS = /mark[ -]\d+[ -]of[ -]([\w.]+?)[;@]/gi;

const sent = new Set<string>();
let count = 0;

function mark(field: string): string {
  sent.add(field);
  return `Mark ${(count += 1)} of ${field};`;
}

function withMarks(value: unknown, field: string): any {
  if (value === TEXT) return mark(field);
  if (Array.isArray(value)) return value.map((item) => withMarks(item, field));
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, withMarks(item, `${field}.${key}`)]));
}

/** Sends a mutation that must succeed. Returns the id of the object in the field `result`. */
async function send(client: Client, mutation: string, input: object, result?: string): Promise<string> {
  const takesKey = stringFields(MUTATIONS[mutation]!.args[0]!.type, "").includes(".idempotencyKey");
  const marked = withMarks(takesKey ? { ...input, idempotencyKey: TEXT } : input, mutation);
  const answer = await client.mutateAsRead(mutation, marked, result && `${result} { id }`);
  if (!answer.__typename.endsWith("Success")) throw new Error(`${mutation}: ${JSON.stringify(answer)}`);
  return result && answer[result].id;
}

function stringFields(type: GraphQLInputType, path: string): string[] {
  const named = getNamedType(type);
  if (!isInputObjectType(named)) return named.name === "String" ? [path] : [];
  const fields = Object.values(named.getFields());
  return fields.flatMap((field) => stringFields(field.type, `${path}.${field.name}`));
}

describe("free text and the audit trail", () => {
  // Nobody signs in through the provider, and the event of the webhook does not occur. So neither gets a request.
  const environment = {
    OIDC_ISSUER: "http://127.0.0.1:9",
    OIDC_CLIENT_ID: "rotunda",
    OIDC_CLIENT_SECRET: "a secret of the test",
    OIDC_REDIRECT_URI: "http://127.0.0.1:9/",
    WEBHOOKS: "on",
    WEBHOOK_ALLOWED_NETWORKS: "127.0.0.1/32",
  };
  const smtp = new TestSmtpServer();
  beforeAll(async () => void Object.assign(environment, (await smtp.start()).environment()));
  const server = useServer(environment);
  afterAll(() => smtp.stop());
  let conference: TestConference;
  let startedId: string;
  let splitId: string;
  let africa: OpenRoundTable;
  let [secretariat, zambia, kenya]: Client[] = [];

  beforeAll(async () => {
    const canary = mark("importConference.file");
    conference = await buildConference(server, { africanDelegations: 3, credentialsOfficer: true, canary });
    secretariat = await conference.as("secretariat");
    await prepare();
    await sendStructureTexts(server, conference, send, TEXT);
    africa = await openRoundTable(conference);
    [zambia, kenya] = africa.heads.values();
    await accredit();
    await join();
    await split();
    await present();
    await gatherIdeas();
    await conclude(await draftAndVote());
  });

  async function join() {
    const started = { title: TEXT, agenda: [TEXT], chairName: TEXT };
    startedId = await send(await server.administrator(), "startRoundTable", started, "conference");
    const conferenceId = conference.id;
    await send(secretariat!, "openJoining", { conferenceId });
    const { code, admit, waiting } = await joiningAt(server, secretariat!, conferenceId);
    await send(server.client(), "askToJoin", { code, countryCode: "ZM", name: TEXT });
    await admit(await waiting(), { function: "ADVISER" });
    await send(server.client(), "askToJoin", { code, countryCode: "ZZ", organisation: TEXT, name: TEXT });
    await admit(await waiting(), { function: "HEAD" });
    const checkInAt = conference.roundTableIds.get("plenary");
    await send(secretariat!, "admitWithoutDevice", { conferenceId, countryCode: "TV", name: TEXT, checkInAt });
    await send(secretariat!, "closeJoining", { conferenceId });
  }

  async function split() {
    const { chair, conferenceId, agendaItemId } = await openMeeting(server, "ZM");
    const delegationIds = [(await idsByCode(server, conferenceId))("ZM")];
    const regions = [{ name: TEXT, nameTranslations: TRANSLATIONS, delegationIds }];
    await send(chair, "splitByRegion", { agendaItemId, regions, question: TEXT });
    await send(chair, "changeSplit", { agendaItemId, question: TEXT, locale: "FR" });
    await send(chair, "returnToPlenary", { agendaItemId });
    splitId = conferenceId;
  }

  async function prepare() {
    const { id: conferenceId, roundTableIds } = conference;
    const titles = { title: TEXT, titleTranslations: TRANSLATIONS };
    const options = [1, 2].map(() => ({ text: TEXT, translations: TRANSLATIONS }));
    const questions = [
      { kind: "TEXT", text: TEXT, textTranslations: TRANSLATIONS },
      { kind: "CHOICE", text: TEXT, options },
    ];
    const closesAt = await timeIn(secretariat!, 3_600);
    const consultation = { conferenceId, ...titles, questions, closesAt, expectedVersion: 0 };
    const consultationId = await send(secretariat!, "prepareConsultation", consultation, "consultation");
    await send(secretariat!, "openConsultation", { consultationId, expectedVersion: 1 });
    const part = { consultationId, questionNumber: 1, text: TEXT, expectedVersion: 0 };
    await send(await conference.as("head-zm"), "saveAnswerPart", part);
    await send(secretariat!, "closeConsultation", { consultationId });
    const themes = [{ ...titles, delegationIds: [] }];
    await send(secretariat!, "fileThemes", { consultationId, themes, expectedVersion: 1 });

    const times = { startsAt: "2019-04-10T09:00:00Z", endsAt: "2019-04-10T10:00:00Z" };
    const sittings = [{ ...titles, ...times, room: TEXT }];
    await send(secretariat!, "changeProgramme", { conferenceId, sittings, expectedVersion: 1 });
    const roundTableId = roundTableIds.get("americas");
    const { data } = await secretariat!.run("Room", { roundTableId });
    const items = data.roundTable.agendaItems.map(({ id }: any) => ({ id, ...titles, kind: "DECISION" }));
    await send(secretariat!, "changeAgenda", { roundTableId, items, expectedVersion: 1 });
    await send(secretariat!, "cancelRoundTable", { roundTableId, reason: TEXT });

    const texts = ["AR", "EN", "ES", "FR"].map((locale) => ({ locale, text: TEXT }));
    await send(secretariat!, "makeAnnouncement", { conferenceId, texts });
    await send(secretariat!, "setOrganisationName", { conferenceId, names: TRANSLATIONS });
    const name = mark("eraseName.name");
    await send(secretariat!, "makeAnnouncement", { conferenceId, texts: [{ locale: "EN", text: name }] });
    await send(secretariat!, "eraseName", { conferenceId, name });
    await send(secretariat!, "createApiToken", { conferenceId, name: TEXT });
    const url = `http://127.0.0.1:9/${mark("createWebhook.url").replaceAll(" ", "-")}`;
    await send(secretariat!, "createWebhook", { conferenceId, url, eventTypes: ["ROUND_TABLE_OPENING_UNDONE"] });
  }

  async function accredit() {
    const delegationId = (await delegationsOf(secretariat!, conference)).get("ng")!.id;
    await send(secretariat!, "addDelegate", { delegationId, function: "ADVISER", name: TEXT });
    const address = mark("enrolDelegates.rows.email").replaceAll(" ", "-").replace(";", "@example.org");
    const rows = [{ country: "NG", name: TEXT, function: "DELEGATE", sheet: TEXT, email: address, externalId: TEXT }];
    await send(secretariat!, "enrolDelegates", { conferenceId: conference.id, rows, dryRun: false });
    await send(secretariat!, "setExternalId", { participationId: await participationOf(zambia!), externalId: TEXT });
    const entries = [{ delegationId, isPresent: true, note: TEXT }];
    await send(africa.chair, "callAttendance", { roundTableId: africa.id, entries });
    await send(secretariat!, "suspendVotingRights", { delegationId, reason: TEXT });
    await send(secretariat!, "restoreVotingRights", { delegationId, reason: TEXT });
    await send(secretariat!, "acceptCredentials", { delegationIds: [delegationId], reason: TEXT });
    await send(await conference.as("officer"), "decideCredentials", {
      delegationId,
      decision: "REJECTED",
      reason: TEXT,
    });

    const { data } = await zambia!.send("{ viewer { participations { id } } }");
    const participationId = data.viewer.participations[0].id;
    await send(secretariat!, "correctName", { participationId, name: TEXT });
    const email = mark("linkIdentities.links.email").replaceAll(" ", "-").replace(";", "@example.org");
    await send(secretariat!, "linkIdentities", { links: [{ participationId, email }] });
    await send(secretariat!, "linkIdentities", { links: [{ participationId, subject: TEXT }] });
    const mailbox = mark("setContact.address").replaceAll(" ", "-").replace(";", "@example.org");
    await send(secretariat!, "setContact", { participationId, address: mailbox });
    await send(secretariat!, "sendInvitations", { conferenceId: conference.id, status: "NOT_INVITED", note: TEXT });
  }

  async function present() {
    const { id: roundTableId, agendaItemId, chair } = africa;
    const content = { abstract: TEXT, abstractTranslations: TRANSLATIONS, speakers: [{ name: TEXT, office: TEXT }] };
    const presentation = { agendaItemId, form: "PANEL", ...content, expectedVersion: 0 };
    const presentationId = await send(chair, "setPresentation", presentation, "presentation");
    await send(chair, "openQuestions", { presentationId });
    const questionId = await send(zambia!, "askQuestion", { presentationId, text: TEXT, isNamed: true }, "question");
    await send(chair, "setQuestionAside", { questionId, reason: TEXT });
    await send(chair, "preparePoll", { presentationId, kind: "CHOICE", question: TEXT, options: [TEXT, TEXT] });
    const pollId = await send(chair, "preparePoll", { presentationId, kind: "WORDS", question: TEXT }, "poll");
    await send(chair, "openPoll", { pollId });
    await send(zambia!, "answerPoll", { pollId, words: TEXT });
    await send(chair, "closePoll", { pollId });

    const point = { agendaItemId, kind: "POINT_OF_ORDER" };
    const interventionId = await send(kenya!, "requestFloor", point, "intervention");
    await send(chair, "ruleOnPointOfOrder", { interventionId, isUpheld: false, ruling: TEXT });
    await send(secretariat!, "saveSummaryNote", { roundTableId, locale: "EN", text: TEXT, expectedVersion: 0 });
  }

  async function gatherIdeas() {
    const { agendaItemId, chair } = africa;
    const title = { title: TEXT, locale: "EN" };
    const wording = { kind: "REQUEST", body: TEXT, locale: "EN" };
    const breakoutId = await send(chair, "openBreakout", { agendaItemId, question: TEXT }, "breakout");
    const words = { question: TEXT, options: [TEXT, TEXT] };
    const translations = [{ locale: "FR", ...words }];
    const strawPollId = await send(chair, "openStrawPoll", { agendaItemId, ...words, translations }, "strawPoll");
    await send(chair, "correctStrawPoll", { strawPollId, ...words });
    await send(chair, "changeBreakout", { breakoutId, question: TEXT });
    const ideaId = await send(zambia!, "postIdea", { breakoutId, ...wording }, "idea");
    await send(zambia!, "editIdea", { ideaId, ...wording });
    await send(chair, "createIdeaTopic", { breakoutId, ...title });
    const topicId = await send(chair, "createIdeaTopic", { breakoutId, ...title }, "topic");
    await send(chair, "renameIdeaTopic", { topicId, ...title });
    for (const task of await tasksOf(chair, africa.id)) {
      const { subjectId, part, locale, wordingHash } = task;
      await send(chair, "saveTranslation", { subjectId, part, locale, wordingHash, text: TEXT });
    }
    const rankingId = await send(chair, "openRanking", { breakoutId }, "ranking");
    for (const step of ["closeRanking", "reportPriorities"]) await send(chair, step, { rankingId });
    const roundTableId = conference.roundTableIds.get("plenary");
    await send(secretariat!, "createPriorityRow", { roundTableId, ...title });
    const [row] = await server.sql("SELECT id FROM arranged_row WHERE round_table_id = $1", [roundTableId]);
    await send(secretariat!, "renamePriorityRow", { rowId: row.id, ...title });
  }

  /** Returns the ids of two adopted texts. */
  async function draftAndVote(): Promise<string[]> {
    const { agendaItemId, chair } = africa;
    const ids: string[] = [];
    for (const text of [{ text: TEXT }, { paragraphs: PARAGRAPHS }]) {
      const proposal = { agendaItemId, title: TEXT, ...text };
      await send(zambia!, "draftRecommendation", proposal);
      const draftId = await send(zambia!, "createPrivateDraft", proposal, "draft");
      await send(zambia!, "revisePrivateDraft", { draftId, baseVersion: 1, title: TEXT, ...text });
      const recommendationId = await send(zambia!, "proposeRecommendation", proposal, "recommendation");
      await send(zambia!, "reviseRecommendation", { recommendationId, expectedVersion: 1, title: TEXT, ...text });
      ids.push(recommendationId);
    }
    const recommendationId = ids[0]!;
    const query = "query($id: ID!) { recommendation(id: $id) { currentVersion { paragraphs { paragraphId } } } }";
    const { data } = await chair.send(query, { id: recommendationId });
    const [{ paragraphId }] = data.recommendation.currentVersion.paragraphs;
    const translation = { expectedVersion: 2, locale: "FR", title: TEXT, isConformed: true };
    const paragraphs = [{ paragraphId, text: TEXT }];
    const quote = mark("postComment.quote");
    await send(secretariat!, "fileTranslation", { recommendationId, ...translation, paragraphs });
    const quoted = { ...translation, locale: "ES", paragraphs: [{ paragraphId, text: quote }] };
    await send(secretariat!, "fileTranslation", { recommendationId, ...quoted });
    const comment = { recommendationId, body: TEXT, paragraphId, quote };
    await send(kenya!, "editComment", { commentId: await send(kenya!, "postComment", comment, "comment"), body: TEXT });
    await send(secretariat!, "fileTranslation", { recommendationId: ids[1], ...translation, text: TEXT });
    const change = { recommendationId, expectedVersion: 2, kind: "REPLACE", paragraphId, text: TEXT };
    const amendmentId = await send(kenya!, "proposeAmendment", change, "amendment");
    await send(secretariat!, "fileAmendmentTranslation", { amendmentId, locale: "FR", text: TEXT });
    await send(chair, "ruleOnAmendment", { amendmentId, isInOrder: false, reason: TEXT });
    const own = { recommendationId, expectedVersion: 2, paragraphId, locale: "FR", text: TEXT, startText: TEXT };
    const proposalId = await send(kenya!, "proposeInOwnLanguage", own, "proposal");
    await send(chair, "declineProposal", { proposalId, reason: TEXT });
    const changes = { recommendationId, expectedVersion: 2, title: TEXT, changes: [{ kind: "ADD", text: TEXT }] };
    const changeId = await send(kenya!, "proposeAmendment", changes, "amendment");
    const correction = { amendmentId: changeId, expectedVersion: 2, wordings: [{ changeId, text: TEXT }] };
    await send(kenya!, "withdrawAmendment", {
      amendmentId: await send(kenya!, "correctAmendment", correction, "amendment"),
    });
    await send(chair, "correctText", { recommendationId, expectedVersion: 2, title: TEXT });
    await send(chair, "undoTextCorrection", { recommendationId, version: 3 });
    // The title has changed twice, so its translation must be checked again.
    await send(secretariat!, "fileTranslation", { recommendationId, ...translation, expectedVersion: 4, paragraphs });
    await send(chair, "correctText", { recommendationId, expectedVersion: 4, paragraphId, text: TEXT });
    await send(chair, "undoTextCorrection", { recommendationId, version: 5 });

    const open = (terms: object) => send(chair, "openBallot", { recommendationId, ...terms }, "ballot");
    const cancelled = await open({ question: TEXT, questionTranslations: TRANSLATIONS });
    await send(chair, "cancelBallot", { ballotId: cancelled, reason: TEXT });
    await send(kenya!, "objectToConsensus", { ballotId: await open({ mode: "CONSENSUS" }), reason: TEXT });
    const ballotId = await open({ mode: "RECORDED" });
    await send(zambia!, "castVote", { ballotId, choice: "FOR" });
    await send(chair, "closeBallot", { ballotId });
    await send(kenya!, "recordVoteIntention", { ballotId, choice: "FOR", statement: TEXT });
    await send(chair, "proposeAnnulment", { ballotId, reason: TEXT });
    await send(secretariat!, "confirmAnnulment", { ballotId });
    for (const id of ids) await adopt(africa, id);
    return ids;
  }

  async function conclude(adopted: string[]) {
    const conferenceId = conference.id;
    const plenary = await openRoundTable(conference, "plenary", [...conference.africanHeads, "head-ca", "head-us"]);
    const recommendationIds: string[] = [];
    for (const id of adopted)
      recommendationIds.push(await forward({ plenaryId: plenary.id, plenaryChair: plenary.chair }, africa, id));
    const merge = { agendaItemId: plenary.agendaItemId, recommendationIds, title: TEXT };
    const conclusionId = await send(plenary.chair, "mergeRecommendations", merge, "recommendation");
    for (const locale of ["AR", "ES"]) {
      const translation = { locale, title: TEXT, text: "One.\n\nTwo.", isConformed: true };
      await send(secretariat!, "fileTranslation", {
        recommendationId: conclusionId,
        expectedVersion: 1,
        ...translation,
      });
    }
    const ballotId = await send(plenary.chair, "openBallot", { recommendationId: conclusionId }, "ballot");
    await send(zambia!, "castVote", { ballotId, choice: "FOR" });
    await send(plenary.chair, "closeBallot", { ballotId });
    await send(plenary.chair, "declareDecision", { ballotId });
    const preamble = ["AR", "EN", "ES", "FR"].map((locale) => ({ locale, text: TEXT }));
    const arrangement = { conferenceId, recommendationIds: [conclusionId], preamble, expectedVersion: 0 };
    await send(secretariat!, "arrangeConclusions", arrangement);
    await send(secretariat!, "publishConclusions", { conferenceId });
    const corrigendum = { recommendationId: conclusionId, locale: "AR", reason: TEXT };
    await send(secretariat!, "proposeCorrigendum", { ...corrigendum, changes: [{ text: TEXT }] });

    const action = { text: TEXT, agency: TEXT };
    const actionId = await send(zambia!, "planAction", { conclusionId, ...action }, "action");
    await send(zambia!, "changeAction", { actionId, expectedVersion: 1, ...action });
    await send(zambia!, "reportProgress", { actionId, status: "IN_PROGRESS", audience: "SECRETARIAT", text: TEXT });
  }

  it("is sent through every text field of every mutation", () => {
    const mutations = Object.values(MUTATIONS);
    const fields = mutations.flatMap(({ name, args }) => args.flatMap(({ type }) => stringFields(type, name)));
    expect(fields.length).toBeGreaterThan(60);
    expect(fields.filter((field) => !COMPARED.test(field) && !CODES.test(field) && !sent.has(field))).toEqual([]);
  });

  it("is readable in the trail only for the fields that docs/trust/audit.md names, and the trail verifies", async () => {
    const ids = [conference.id, startedId, splitId];
    for (const id of ids) expect((await verifiedTrail(server, id)).findings).toEqual([]);
    const entries = await server.sql("SELECT content FROM trail_entry WHERE scope_id = ANY($1)", [ids]);
    const readable = entries.flatMap(({ content }) => [...content.matchAll(MARKS)].map(([, field]) => field));
    const section = read("docs/trust/audit.md").split("## Which texts it contains")[1]!.split("\n## ")[0]!;
    const documented = [...section.matchAll(/`(\w+\.[\w.]+)`/g)].map(([, field]) => field);
    expect([...new Set(readable)].sort()).toEqual(documented.sort());
  });
});
