import { setTimeout as sleep } from "node:timers/promises";

/** @typedef {Awaited<ReturnType<typeof import("./client.mjs").signIn>>} Person */
/** @typedef {{ secretariat: Person, chair: Person, heads: Person[], conferenceId: string, roundTableId: string }} Meeting */

/**
 * Corrects and translates a new text under a second agenda item, and admits a country. It opens no ballot.
 * @param {Meeting} meeting
 * @param {string} firstItemId
 * @param {string} adoptedTextId
 * @param {{ hold(): void }} engine the server's translation engine
 */
export async function holdSecondItem(meeting, firstItemId, adoptedTextId, engine) {
  const { secretariat, chair, heads, conferenceId, roundTableId } = meeting;
  await secretariat.mutate("changeConference", { conferenceId, workingLanguages: ["EN", "FR"] });
  await admitCountry(meeting);
  const { agendaItem } = await secretariat.mutate(
    "addAgendaItem",
    { roundTableId, title: "Winter" },
    "agendaItem { id }",
  );
  const text = {
    agendaItemId: firstItemId,
    title: "Ice brakers",
    text: "Calls on ports to lend their tugs in January.",
  };
  const recommendationId = (await heads[0].mutate("proposeRecommendation", text, "recommendation { id }"))
    .recommendation.id;
  await chair.mutate("moveRecommendation", { recommendationId, agendaItemId: agendaItem.id });
  await correct(meeting, recommendationId, adoptedTextId);
  await translateAtDesk(meeting, recommendationId);
  await translateByMachine(meeting, recommendationId, engine);
}

/**
 * Admits a country that asks to join, and leaves another waiting. A closed consultation then stores whom it had asked.
 * @param {Meeting} meeting
 */
async function admitCountry({ secretariat, conferenceId }) {
  const questions = [{ kind: "TEXT", text: "When does your river freeze?" }];
  const draft = {
    conferenceId,
    expectedVersion: 0,
    title: "Ice",
    closesAt: new Date(Date.now() + 86_400_000),
    questions,
  };
  const consultationId = (await secretariat.mutate("prepareConsultation", draft, "consultation { id }")).consultation
    .id;
  await secretariat.mutate("openConsultation", { consultationId, expectedVersion: 1 });
  await secretariat.mutate("closeConsultation", { consultationId });
  const opening = { conferenceId, allowsNewCountries: true };
  const { code } = (await secretariat.mutate("openJoining", opening, "conference { joining { code } }")).conference
    .joining;
  for (const countryCode of ["RS", "MD"])
    await secretariat.mutate("askToJoin", { code, countryCode, name: `Head of ${countryCode}` });
  const { conference } = await secretariat.query(`{ conference(id: "${conferenceId}") { joinRequests { id } } }`);
  await secretariat.mutate("admitJoinRequests", { conferenceId, joinRequestIds: [conference.joinRequests[0].id] });
}

/**
 * Corrects the title of an open text and of an adopted one, and enters a withdrawal that was said aloud.
 * @param {Meeting} meeting
 * @param {string} recommendationId
 * @param {string} adoptedTextId
 */
async function correct({ secretariat, chair, heads }, recommendationId, adoptedTextId) {
  await chair.mutate("correctText", { recommendationId, expectedVersion: 1, title: "Ice breakers" });
  const { currentVersion } = await readText(
    chair,
    recommendationId,
    "currentVersion { paragraphs { paragraphId text } }",
  );
  const [{ paragraphId, text }] = currentVersion.paragraphs;
  const change = {
    recommendationId,
    expectedVersion: 2,
    kind: "REPLACE",
    paragraphId,
    text: text.replace("lend", "sell"),
  };
  const { amendment } = await heads[1].mutate("proposeAmendment", change, "amendment { id proposedBy { id } }");
  await chair.mutate("withdrawAmendment", { amendmentId: amendment.id, onBehalfOfId: amendment.proposedBy.id });
  const changes = [{ text: "One scale for all river gauges" }];
  const proposal = { recommendationId: adoptedTextId, locale: "EN", changes, reason: "A word was missing." };
  const { corrigendum } = await chair.mutate("proposeCorrigendum", proposal, "corrigendum { id }");
  await secretariat.mutate("confirmCorrigendum", { corrigendumId: corrigendum.id });
}

/**
 * Translates one comment, and takes the task of another that a delegation has asked for. A proposal in French waits.
 * @param {Meeting} meeting
 * @param {string} recommendationId
 */
async function translateAtDesk({ secretariat, heads, conferenceId, roundTableId }, recommendationId) {
  const locale = "FR";
  await secretariat.mutate("addStaff", { conferenceId, name: "Translator", translatedRoundTableIds: [roundTableId] });
  await heads[2].mutate("setReadingLanguage", { roundTableId, locale });
  const proposal = { recommendationId, expectedVersion: 2, locale, text: "Demande un rapport." };
  await heads[2].mutate("proposeInOwnLanguage", proposal);
  const translatedId = await comment(heads[0], recommendationId, "We have two tugs.");
  const { translationDesk } = await secretariat.query(
    `{ translationDesk(roundTableId: "${roundTableId}") { tasks(locales: [FR], limit: 100) { subjectId wordingHash } } }`,
  );
  const translated = translationDesk.tasks.find(({ subjectId }) => subjectId === translatedId);
  await secretariat.mutate("saveTranslation", { ...translated, locale, text: "Nous avons deux remorqueurs." });
  const task = { subjectId: await comment(heads[1], recommendationId, "Who pays for the fuel?"), locale };
  await heads[2].mutate("requestTranslation", task);
  await secretariat.mutate("takeTranslationTask", { roundTableId, task });
}

/**
 * Lets the engine translate what there is. Then it stops answering, so that a last comment stays in its queue.
 * @param {Meeting} meeting
 * @param {string} recommendationId
 * @param {{ hold(): void }} engine
 */
async function translateByMachine({ secretariat, heads, conferenceId }, recommendationId, engine) {
  const query = `{ conference(id: "${conferenceId}") { machineTranslation { destination waitingCount } } }`;
  const status = async () => (await secretariat.query(query)).conference.machineTranslation;
  await secretariat.mutate("setMachineTranslation", { conferenceId, destination: (await status()).destination });
  await until(async () => {
    const { comments } = await readText(secretariat, recommendationId, "comments { nodes { translations { text } } }");
    return comments.nodes.every(({ translations }) => translations.length > 0) && (await status()).waitingCount === 0;
  });
  engine.hold();
  await comment(heads[0], recommendationId, "The port that borrows them.");
  await until(async () => (await status()).waitingCount > 0);
}

/** @type {(author: Person, recommendationId: string, body: string) => Promise<string>} */
async function comment(author, recommendationId, body) {
  return (await author.mutate("postComment", { recommendationId, body, locale: "EN" }, "comment { id }")).comment.id;
}

/** @type {(person: Person, id: string, fields: string) => Promise<any>} */
async function readText(person, id, fields) {
  return (await person.query(`{ recommendation(id: "${id}") { ${fields} } }`)).recommendation;
}

/** @param {() => Promise<boolean>} condition */
export async function until(condition) {
  for (const end = Date.now() + 60_000; !(await condition()); await sleep(500))
    if (Date.now() > end) throw new Error("A queue did not advance within a minute.");
}
