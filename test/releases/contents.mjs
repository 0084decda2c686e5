import { signIn } from "./client.mjs";

// The queries ask only for stored facts. Messages and explanations may get other words in a later release.
const CONFERENCE = `{
  conferences(first: 1) { edges { node {
    id number title city startsOn endsOn timeZone workingLanguages state series { code title }
    delegations { id credentials country { code } region { code } delegates { id function } }
    roundTables { id code title kind state agendaItems { id title recommendations { id } } }
  } } }
}`;
const RECOMMENDATION = `query ($id: ID!) {
  recommendation(id: $id) {
    symbol title state proposedAt proposedBy { id }
    versions { number hash text paragraphs { paragraphId kind text } }
    comments(first: 10) { edges { node { id body postedAt author { id displayName } } } }
    amendments { id symbol kind state text proposedBy { id } }
    ballots {
      id mode state majority openedAt closedAt versionHash
      votes { choice castAt delegation { id } }
      tally { for against abstain }
      decision { outcome decidedAt }
    }
  }
}`;
const CONCLUSIONS = `query ($id: ID!) {
  conference(id: $id) { conclusionsDocument {
    version publishedAt hash preambles { locale text } items { number symbol titles { locale text } texts { locale text } }
  } }
}`;
const BREAKOUT = `query ($id: ID!) {
  node(id: $id) { ... on AgendaItem { breakout {
    id question isOpen hidesNames topics { id title }
    ideas(first: 10) { nodes { id kind locale body postedAt supportCount delegation { id } topic { id } } }
    ranking { id isOpen priorityCount answerCount result { rank count topic { id } } }
  } } }
}`;
const PROCEEDINGS = `query ($id: ID!) {
  recommendation(id: $id) {
    motions { id kind result ballot { id state votes { choice castAt delegation { id } } tally { for against abstain } } }
    amendments { id state settledAt ballots { id mode state decision { outcome decidedAt } } }
    comments(first: 10) { nodes { id body withdrawnAt } }
  }
}`;
const SECOND_ITEM = `query ($id: ID!, $adoptedId: ID!) {
  recommendation(id: $id) {
    title agendaItem { title } editorialCorrections { version formerWords words }
    amendments { id state settledAt } waitingProposals { id locale text proposedBy { id } }
    comments(first: 10) { nodes { body translations(locale: FR) { text isByMachine isOutdated } } }
  }
  adopted: recommendation(id: $adoptedId) {
    title currentVersion { title } corrigenda { symbol state locale reason issuedAt changes { before after } }
  }
}`;
const SPLIT = `query ($id: ID!, $translatedId: ID!) {
  node(id: $id) { ... on AgendaItem {
    title titleLocale roundTable { state splitItem { id } conference { city venueOfConclusions { city } } }
    priorityTable { answerCount rows { id title total } }
    recommendations { id symbol state title french: title(locale: FR) }
  } }
  translated: recommendation(id: $translatedId) {
    correctedText(locale: FR) { locale title paragraphs { text } } ballots { venue { city startsOn endsOn timeZone } }
  }
}`;
const REGION = `query ($id: ID!) {
  node(id: $id) { ... on AgendaItem { regionalItems {
    id title state roundTable { id state meetsOnlyInSplits region { code } }
    breakout { question answeredRanking { answerCount enteredDelegationIds } }
    recommendations { id state versions { number hash } ballots {
      id mode decision { outcome reservationCount } reservations { statement enteredBy recordedAt delegation { id } }
    } }
  } } }
}`;
// The clock of a split goes on after the recording, so this reads nothing that it changes.
const SECOND_CONFERENCE = `{
  conferences { nodes {
    seriesTitle bilateralArrangement { arranged requested isComplete } announcements { text endsWithSplit }
    consultations { state publishedFigures themes { title } }
    webhooks { url eventTypes deliveries(first: 10) { nodes { id eventType payload state } } }
    roundTables {
      code chairCalls { reason participation { displayName } }
      attendanceCalls { presentCount entries { isPresent correctsAttendance delegation { id } } }
      agendaItems { title breakout {
        plan { ideaMinutes priorityMinutes } topics { id ideaId } report { isBySupport topics { rank } }
      } }
    }
  } }
}`;
const NOTICES = "{ viewer { notices(first: 20) { nodes { id kind comment { id body } } } } }";

/**
 * Returns queries for the conference and for each text with its comments, amendments and votes, and the chair's responses.
 * A query that somebody else has sent names this person in `by`.
 * @param {string} url
 * @param {Record<string, string>} accessCodes by name
 * @returns {Promise<{ by?: string, query: string, variables: object, data: object }[]>}
 */
export async function readContents(url, accessCodes) {
  const chair = await signIn(url, accessCodes.Chair);
  /** @type {(query: string, variables: object, by?: string) => Promise<{ query: string, variables: object, data: any }>} */
  const read = async (query, variables, by) => ({
    by,
    query: query.replace(/\s+/g, " "),
    variables,
    data: await (by ? await signIn(url, accessCodes[by]) : chair).query(query, variables),
  });
  const conference = await read(CONFERENCE, {});
  const { id: conferenceId, roundTables } = conference.data.conferences.edges[0].node;
  const { id: agendaItemId, recommendations } = roundTables[0].agendaItems[0];
  const texts = await Promise.all(recommendations.map(({ id }) => read(RECOMMENDATION, { id })));
  const [, second, split] = roundTables[0].agendaItems;
  return [
    conference,
    ...texts,
    await read(SECOND_CONFERENCE, {}, "Lake secretariat"),
    await read(NOTICES, {}, "Head of BI"),
    await read(SECOND_ITEM, { id: second.recommendations[0].id, adoptedId: recommendations[0].id }),
    await read(SPLIT, { id: split.id, translatedId: recommendations[2].id }),
    await read(REGION, { id: split.id }, "Secretariat"), // the region does not admit the plenary's chair
    await read(BREAKOUT, { id: agendaItemId }),
    await read(PROCEEDINGS, { id: recommendations.at(-1).id }),
    await read(CONCLUSIONS, { id: conferenceId }),
  ];
}
