import { signIn } from "./client.mjs";
import { eraseComment, holdBreakout, publishConclusions } from "./proceedings.mjs";
import { holdSecondConference } from "./second-conference.mjs";
import { holdSecondItem } from "./second-item.mjs";
import { addOtherConferences, holdSplit, translateAfterAdoption } from "./split.mjs";

const COUNTRIES = ["AT", "BG", "CH", "CZ", "DE", "HR", "HU", "RO", "SI", "SK"];
const HEADS = COUNTRIES.map((country) => `Head of ${country}`);
const TEXTS = {
  "One scale for all gauges": "Recommends that gauges show metres above the same datum.",
  "Fees at locks": "Asks members to double what ships pay for each passage.",
  "Seat of the secretariat": "Decides to move its offices to Ljubljana next spring.",
  "Flood warnings": "Urges upstream authorities to report rising water within an hour.",
  "Fish ladders": "Invites owners of dams to let salmon and sturgeon pass.",
};
const BALLOT = "ballot { id mode options { id choice } }";

export const FILE = {
  format: "rotunda-conference/1",
  series: { code: "RIVERS", title: "Annual Meeting of River Authorities" },
  conference: {
    number: 1,
    title: "First Annual Meeting of River Authorities",
    city: "Ljubljana",
    startsOn: "2026-05-11",
    endsOn: "2026-05-12",
    timeZone: "Europe/Ljubljana",
    workingLanguages: ["en"],
  },
  ruleSet: "ROTUNDA-GENERIC",
  regions: [{ code: "DANUBE", names: { en: "Danube" } }],
  delegations: COUNTRIES.map((country, index) => ({
    ref: country.toLowerCase(),
    country,
    region: "DANUBE",
    credentials: "ACCEPTED",
    delegates: [{ name: HEADS[index], function: "HEAD" }],
  })),
  staff: [
    { ref: "secretariat", name: "Secretariat", roles: [{ role: "SECRETARIAT" }] },
    { ref: "chair", name: "Chair", roles: [{ role: "FACILITATOR", roundTable: "plenary" }] },
  ],
  roundTables: [
    {
      ref: "plenary",
      code: "PL",
      kind: "PLENARY",
      title: "Plenary",
      seats: "ALL",
      agenda: [
        {
          title: "Recommendations",
          kind: "DECISION",
          recommendations: Object.entries(TEXTS).map(([title, en]) => ({ title, texts: { en }, proposedBy: "at" })),
        },
      ],
    },
  ],
  state: "IN_SESSION",
};

/**
 * Imports a conference through the API and decides three texts, the third by a secret ballot. The plenary stays open,
 * with all delegations present and two more texts, one of them with a pending amendment. The other files of this folder add
 * further steps and conferences. Returns the access codes by name.
 * @param {string} url
 * @param {string} adminCode
 * @param {{ hold(): void }} engine the translation engine of the server
 * @param {string} webhookUrl a receiver that fails
 */
export async function holdConferences(url, adminCode, engine, webhookUrl) {
  const accessCodes = await importConference(url, adminCode);
  const chair = await signIn(url, accessCodes.Chair);
  const heads = await Promise.all(HEADS.map((name) => signIn(url, accessCodes[name])));
  const { id, roundTables } = await readConference(
    chair,
    "id roundTables { id agendaItems { id recommendations { id } } }",
  );
  const [{ id: roundTableId, agendaItems }] = roundTables;
  const [{ id: agendaItemId, recommendations }] = agendaItems;
  await chair.mutate("openRoundTable", { roundTableId });
  for (const head of heads) await head.mutate("checkIn", { roundTableId });
  await chair.mutate("takeUpAgendaItem", { agendaItemId });
  await heads[0].mutate("postComment", { recommendationId: recommendations[0].id, body: "Austria supports this." });
  await decide(chair, heads, { recommendationId: recommendations[0].id, mode: "RECORDED" }, 8);
  await decide(chair, heads, { recommendationId: recommendations[1].id, mode: "RECORDED" }, 3);
  await decide(chair, heads, { recommendationId: recommendations[2].id, mode: "SECRET" }, 7);
  await amend(heads[1], recommendations[3].id, TEXTS["Flood warnings"].replace("an hour", "ten minutes"));

  const [gauges, , seat, , ladders] = recommendations.map((recommendation) => recommendation.id);
  const secretariat = await signIn(url, accessCodes.Secretariat);
  await holdBreakout(chair, heads, agendaItemId);
  const moving = { recommendationId: ladders, kind: "NO_ACTION", mode: "RECORDED" };
  const { motion } = await chair.mutate("openMotion", moving, `motion { ${BALLOT} }`);
  await voteAndDeclare(chair, heads, motion.ballot, 2);
  const amendmentId = await amend(heads[2], ladders, TEXTS["Fish ladders"].replace("salmon", "eel, salmon"));
  await chair.mutate("agreeAmendment", { amendmentId });
  await eraseComment(secretariat, heads[3], ladders);
  const meeting = { secretariat, chair, heads, conferenceId: id, roundTableId };
  await translateAfterAdoption(meeting, seat);
  await publishConclusions(secretariat, id, [seat, gauges]);
  await holdSecondItem(meeting, agendaItemId, gauges, engine);
  await holdSplit(meeting, agendaItemId);
  const administrator = await signIn(url, adminCode);
  await addOtherConferences(administrator, JSON.stringify(FILE));
  return { ...accessCodes, ...(await holdSecondConference(url, administrator, webhookUrl)) };
}

async function importConference(url, adminCode) {
  const administrator = await signIn(url, adminCode);
  const file = JSON.stringify(FILE);
  const { access } = await administrator.mutate("importConference", { file }, "access { name accessCode }");
  const secretariatCode = access.find(({ name }) => name === "Secretariat").accessCode;
  const secretariat = await signIn(url, secretariatCode);
  const { participants } = await readConference(
    secretariat,
    "participants(first: 20) { edges { node { id displayName } } }",
  );
  const people = participants.edges.map(({ node }) => node).filter(({ displayName }) => displayName !== "Secretariat");
  const { codes } = await secretariat.mutate(
    "issueAccessCodes",
    { participationIds: people.map(({ id }) => id) },
    "codes { participation { displayName } accessCode }",
  );
  const issued = codes.map(({ participation, accessCode }) => [participation.displayName, accessCode]);
  return { Secretariat: secretariatCode, ...Object.fromEntries(issued) };
}

/**
 * Returns fields of the conference of a person.
 * @param {Awaited<ReturnType<typeof signIn>>} person
 * @param {string} fields
 */
async function readConference(person, fields) {
  const { conferences } = await person.query(`{ conferences(first: 1) { edges { node { ${fields} } } } }`);
  return conferences.edges[0].node;
}

async function decide(chair, heads, terms, votesFor) {
  const { ballot } = await chair.mutate("openBallot", terms, BALLOT);
  await voteAndDeclare(chair, heads, ballot, votesFor);
}

/**
 * The first `votesFor` heads vote in favour, and the others against.
 * @param {Awaited<ReturnType<typeof signIn>>} chair
 * @param {Awaited<ReturnType<typeof signIn>>[]} heads
 * @param {{ id: string, mode: string, options: { id: string, choice: string }[] | null }} ballot
 * @param {number} votesFor
 */
async function voteAndDeclare(chair, heads, ballot, votesFor) {
  const ballotId = ballot.id;
  for (const [index, head] of heads.entries()) {
    const choice = index < votesFor ? "FOR" : "AGAINST";
    const optionId = ballot.options?.find((option) => option.choice === choice).id;
    if (ballot.mode === "SECRET") await head.mutate("castSecretVote", { ballotId, optionId });
    else await head.mutate("castVote", { ballotId, choice });
  }
  await chair.mutate("closeBallot", { ballotId });
  await chair.mutate("declareDecision", { ballotId });
}

/**
 * Proposes another text for the first paragraph, and returns the id of the amendment.
 * @param {Awaited<ReturnType<typeof signIn>>} head
 * @param {string} recommendationId
 * @param {string} text
 */
async function amend(head, recommendationId, text) {
  const { recommendation } = await head.query(
    "query ($id: ID!) { recommendation(id: $id) { currentVersion { paragraphs { paragraphId } } } }",
    { id: recommendationId },
  );
  const [{ paragraphId }] = recommendation.currentVersion.paragraphs;
  const input = { recommendationId, expectedVersion: 1, kind: "REPLACE", paragraphId, text };
  return (await head.mutate("proposeAmendment", input, "amendment { id }")).amendment.id;
}
