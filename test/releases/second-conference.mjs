import { randomUUID } from "node:crypto";
import { signIn } from "./client.mjs";
import { until } from "./second-item.mjs";

/** @typedef {import("./second-item.mjs").Person} Person */
/** @typedef {{ secretariat: Person, heads: Person[], conferenceId: string, roundTableId: string, delegationIds: string[] }} Lakes */

const COUNTRIES = ["BI", "CD", "TZ", "ZM"];
const FILE = {
  format: "rotunda-conference/1",
  series: { code: "LAKES", title: "Annual Meeting of Lake Authorities" },
  conference: {
    id: randomUUID(),
    number: 1,
    title: "First Annual Meeting of Lake Authorities",
    city: "Kigoma",
    startsOn: "2036-05-12",
    endsOn: "2036-05-13",
    timeZone: "Africa/Dar_es_Salaam",
    workingLanguages: ["en"],
  },
  ruleSet: "ROTUNDA-GENERIC",
  regions: [{ code: "TANGANYIKA", names: { en: "Tanganyika" } }],
  delegations: COUNTRIES.map((country) => ({
    ref: country.toLowerCase(),
    country,
    region: "TANGANYIKA",
    credentials: "ACCEPTED",
    delegates: [{ name: `Head of ${country}`, function: "HEAD" }],
  })),
  staff: [{ ref: "secretariat", name: "Lake secretariat", roles: [{ role: "SECRETARIAT" }] }],
  roundTables: [{ ref: "plenary", code: "PL", kind: "PLENARY", title: "Plenary", seats: "ALL", agenda: [] }],
  sittings: [
    {
      kind: "BREAK",
      title: "Lunch",
      startsAt: "2036-05-12T12:00:00+03:00",
      endsAt: "2036-05-12T13:00:00+03:00",
      bilateralTables: 2,
    },
  ],
  state: "IN_SESSION",
};

/**
 * Prepares a second conference, and leaves it in a split. Its invitation and the deliveries of its webhook stay queued.
 * Returns the access codes of its secretariat and of one head, by name.
 * @param {string} url
 * @param {Person} administrator
 * @param {string} webhookUrl a receiver that fails
 */
export async function holdSecondConference(url, administrator, webhookUrl) {
  const file = JSON.stringify(FILE);
  const { access } = await administrator.mutate("importConference", { file }, "access { accessCode }");
  const secretariat = await signIn(url, access[0].accessCode);
  const { conferences } = await secretariat.query(
    "{ conferences { nodes { id roundTables { id } delegations { id delegates { participation { id } } } } } }",
  );
  const [{ id: conferenceId, roundTables, delegations }] = conferences.nodes;
  const participationIds = delegations.map(({ delegates }) => delegates[0].participation.id);
  const badges = { participationIds, isForBadges: true };
  const { codes } = await secretariat.mutate("issueAccessCodes", badges, "codes { accessCode }");
  const heads = await Promise.all(codes.map(({ accessCode }) => signIn(url, accessCode)));
  const delegationIds = delegations.map(({ id }) => id);
  const lakes = { secretariat, heads, conferenceId, roundTableId: roundTables[0].id, delegationIds };

  const eventTypes = ["ROUND_TABLE_OPENED", "COMMENT_POSTED", "CONFERENCE_CHANGED"];
  await secretariat.mutate("createWebhook", { conferenceId, url: webhookUrl, eventTypes });
  await invite(lakes, participationIds[3]);
  await consult(lakes);
  await heads[0].mutate("requestBilateralMeeting", { delegationId: delegationIds[1] });
  await heads[1].mutate("answerBilateralRequest", { delegationId: delegationIds[0], isAccepted: true });
  await secretariat.mutate("arrangeBilateralMeetings", { conferenceId });
  await openPlenary(lakes);
  await editSupportedComment(lakes);
  await returnWithSupportedIdea(lakes);
  await splitWithPlan(lakes);
  await secretariat.mutate("changeConference", { conferenceId, theme: "Clean water" });
  await until(async () => {
    const query = "{ conferences { nodes { webhooks { deliveries(first: 10) { nodes { eventType } } } } } }";
    return JSON.stringify(await secretariat.query(query)).includes("CONFERENCE_CHANGED");
  });
  return { "Lake secretariat": access[0].accessCode, "Head of BI": codes[0].accessCode };
}

/** @type {(lakes: Lakes, participationId: string) => Promise<void>} */
async function invite({ secretariat, conferenceId }, participationId) {
  await secretariat.mutate("setContact", { participationId, address: "head@zm.example" });
  const note = "The ferry leaves at eight.";
  await secretariat.mutate("sendInvitations", { conferenceId, participationIds: [participationId], note });
}

/**
 * Publishes the totals of a consultation whose regional figures no chair has seen.
 * @param {Lakes} lakes
 */
async function consult({ secretariat, heads, conferenceId, delegationIds }) {
  const questions = [
    { kind: "CHOICE", text: "What harms the lake most?", options: [{ text: "Silt" }, { text: "Nets" }] },
  ];
  const draft = { conferenceId, expectedVersion: 0, title: "Harm", closesAt: "2036-05-01T00:00:00Z", questions };
  const { consultation } = await secretariat.mutate("prepareConsultation", draft, "consultation { id }");
  const consultationId = consultation.id;
  await secretariat.mutate("openConsultation", { consultationId, expectedVersion: 1 });
  for (const head of heads) {
    await head.mutate("saveAnswerPart", { consultationId, questionNumber: 1, expectedVersion: 0, choices: [1] });
    await head.mutate("submitAnswer", { consultationId, expectedVersion: 1 });
  }
  const closed = await secretariat.mutate("closeConsultation", { consultationId }, "consultation { version }");
  const themes = [{ title: "Silt", delegationIds }];
  const filing = { consultationId, expectedVersion: closed.consultation.version, themes };
  const { version } = (await secretariat.mutate("fileThemes", filing, "consultation { version }")).consultation;
  await secretariat.mutate("publishThemes", { consultationId, expectedVersion: version, figures: "TOTALS" });
}

/**
 * Everybody checks in, and an attendance call takes back the last check-in.
 * @param {Lakes} lakes
 */
async function openPlenary({ secretariat, heads, roundTableId, delegationIds }) {
  await secretariat.mutate("openRoundTable", { roundTableId });
  for (const head of heads) await head.mutate("checkIn", { roundTableId });
  const entries = [{ delegationId: delegationIds[3], isPresent: false, correctsAttendance: true }];
  await secretariat.mutate("callAttendance", { roundTableId, entries });
}

/**
 * The first head gets two notices about one comment: of a mention, and of an edit.
 * @param {Lakes} lakes
 */
async function editSupportedComment(lakes) {
  const [supporter, author] = lakes.heads;
  const text = { agendaItemId: await addItem(lakes, "Fishing"), title: "Nets", text: "Asks members to ban fine nets." };
  const { recommendation } = await author.mutate("proposeRecommendation", text, "recommendation { id }");
  const posting = { recommendationId: recommendation.id, body: "@Burundi has done so in May." };
  const commentId = (await author.mutate("postComment", posting, "comment { id }")).comment.id;
  await supporter.mutate("supportComment", { commentId, isSupported: true });
  await author.mutate("editComment", { commentId, body: "@Burundi has done so in June." });
}

/**
 * Nobody names priorities, so the region's report goes by support.
 * @param {Lakes} lakes
 */
async function returnWithSupportedIdea(lakes) {
  const { agendaItemId, breakoutId } = await split(lakes, "Silt", {});
  const posting = { breakoutId, kind: "CHALLENGE", locale: "EN", body: "Our harbours silt up." };
  const { idea } = await lakes.heads[0].mutate("postIdea", posting, "idea { id }");
  await lakes.heads[1].mutate("supportIdea", { ideaId: idea.id, isSupported: true });
  await lakes.secretariat.mutate("returnToPlenary", { agendaItemId, bringsIdeas: true });
}

/** @param {Lakes} lakes */
async function splitWithPlan(lakes) {
  const { secretariat, heads, conferenceId } = lakes;
  const { regionId } = await split(lakes, "Ferries", { plan: { ideaMinutes: 20, priorityMinutes: 10 } });
  await heads[0].mutate("callChair", { roundTableId: regionId, reason: "HELP" });
  const texts = [{ locale: "EN", text: "Tea is served on the terrace." }];
  await secretariat.mutate("makeAnnouncement", { conferenceId, texts, endsWithSplit: true });
}

/** @type {(lakes: Lakes, title: string, options: object) => Promise<Record<string, string>>} */
async function split(lakes, title, options) {
  const agendaItemId = await addItem(lakes, title);
  const { agendaItem } = await lakes.secretariat.mutate(
    "splitByRegion",
    { agendaItemId, question: "What is your challenge?", locale: "EN", ...options },
    "agendaItem { regionalItems { breakout { id } roundTable { id } } }",
  );
  const [{ breakout, roundTable }] = agendaItem.regionalItems;
  return { agendaItemId, breakoutId: breakout.id, regionId: roundTable.id };
}

/** @type {(lakes: Lakes, title: string) => Promise<string>} */
async function addItem({ secretariat, roundTableId }, title) {
  return (await secretariat.mutate("addAgendaItem", { roundTableId, title }, "agendaItem { id }")).agendaItem.id;
}
