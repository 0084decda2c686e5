import { randomBytes } from "node:crypto";

/** @typedef {import("./second-item.mjs").Person} Person */
/** @typedef {import("./second-item.mjs").Meeting} Meeting */

/**
 * The plenary splits for a third item, and returns with its region's priorities and a text that the region has adopted.
 * Then it goes back to its first item.
 * @param {Meeting} meeting
 * @param {string} firstItemId
 */
export async function holdSplit(meeting, firstItemId) {
  const { secretariat, chair, conferenceId, roundTableId } = meeting;
  const item = { roundTableId, title: "Droughts", titleLocale: "EN" };
  const agendaItemId = (await secretariat.mutate("addAgendaItem", item, "agendaItem { id }")).agendaItem.id;
  const { agendaItem } = await secretariat.mutate(
    "splitByRegion",
    { agendaItemId, question: "What helps in a dry summer?", locale: "EN" },
    "agendaItem { regionalItems { id breakout { id } roundTable { seats { delegation { id country { code } } } } } }",
  );
  const [{ id: regionalItemId, breakout, roundTable }] = agendaItem.regionalItems;
  const speakerId = roundTable.seats.find(({ delegation }) => delegation.country.code === "SK").delegation.id;
  await rankIdeas(meeting, breakout.id, speakerId);
  await adoptWithReservation(meeting, regionalItemId, speakerId);
  await secretariat.mutate("returnToPlenary", { agendaItemId, idempotencyKey: "return-from-droughts" });
  await chair.mutate("takeUpAgendaItem", { agendaItemId: firstItemId });
  await secretariat.mutate("admitWithoutDevice", { conferenceId, countryCode: "UA", name: "Head of UA" });
  await secretariat.mutate("changeConference", { conferenceId, city: "Maribor" });
}

/**
 * Adds French to the conference and to an adopted text. This is possible only until the conclusions are published.
 * @param {Meeting} meeting
 * @param {string} recommendationId
 */
export async function translateAfterAdoption({ secretariat, conferenceId }, recommendationId) {
  await secretariat.mutate("changeConference", { conferenceId, workingLanguages: ["EN", "FR"] });
  const french = {
    locale: "FR",
    title: "Siège du secrétariat",
    text: "Décide de s’installer à Ljubljana au printemps.",
  };
  await secretariat.mutate("fileTranslation", { recommendationId, expectedVersion: 1, ...french, isConformed: true });
}

/**
 * Starts a quick meeting that its chair's device remembers, and imports a practice copy of a conference.
 * @param {Person} administrator
 * @param {string} file the conference's file
 */
export async function addOtherConferences(administrator, file) {
  const starterSecret = randomBytes(32).toString("hex");
  await administrator.mutate("startRoundTable", { title: "Ferries", chairName: "Ferry master", starterSecret });
  await administrator.mutate("importConference", { file, asPracticeCopy: true });
}

/**
 * One delegation names its priority on its phone, and another says it aloud.
 * @param {Meeting} meeting
 * @param {string} breakoutId
 * @param {string} speakerId the delegation that speaks
 */
async function rankIdeas({ secretariat, heads }, breakoutId, speakerId) {
  const topicIds = [];
  for (const [index, title] of ["Reservoirs", "Dredging"].entries()) {
    const posting = { breakoutId, kind: "CHALLENGE", locale: "EN", body: `${title} cost too much.` };
    const { idea } = await heads[index].mutate("postIdea", posting, "idea { id }");
    const grouping = { breakoutId, title, locale: "EN", ideaIds: [idea.id] };
    topicIds.push((await secretariat.mutate("createIdeaTopic", grouping, "topic { id }")).topic.id);
  }
  const { ranking } = await secretariat.mutate("openRanking", { breakoutId, priorityCount: 1 }, "ranking { id }");
  const answer = { rankingId: ranking.id, topicIds: topicIds.slice(0, 1) };
  await heads[0].mutate("namePriorities", answer);
  await secretariat.mutate("namePriorities", { ...answer, onBehalfOfId: speakerId });
}

/**
 * Replaces the checked translation of a text, and adopts the text by consensus, with a reservation that is said aloud.
 * @param {Meeting} meeting
 * @param {string} agendaItemId
 * @param {string} speakerId the delegation that speaks
 */
async function adoptWithReservation({ secretariat, heads }, agendaItemId, speakerId) {
  const text = { agendaItemId, title: "Shared reservoirs", text: "Asks members to release water in August." };
  const { recommendation } = await heads[0].mutate("proposeRecommendation", text, "recommendation { id }");
  const recommendationId = recommendation.id;
  const french = { recommendationId, locale: "FR", text: "Demande de lâcher de l’eau en août.", isConformed: true };
  await secretariat.mutate("fileTranslation", { ...french, expectedVersion: 1, title: "Réservoirs divisés" });
  const better = { ...french, title: "Réservoirs partagés" };
  await secretariat.mutate("fileTranslation", {
    ...better,
    expectedVersion: 1,
    isConformed: false,
    replacesConformed: true,
  });
  await secretariat.mutate("fileTranslation", { ...better, expectedVersion: 2 });
  const { ballot } = await secretariat.mutate("openBallot", { recommendationId, mode: "CONSENSUS" }, "ballot { id }");
  const ballotId = ballot.id;
  await secretariat.mutate("closeBallot", { ballotId });
  const reservation = { choice: "FOR", isReservation: true, statement: "We need the water for our fields." };
  await secretariat.mutate("recordVoteIntention", { ballotId, ...reservation, onBehalfOfId: speakerId });
  await secretariat.mutate("declareDecision", { ballotId });
}
