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

/**
 * Returns queries for the conference and for each text with its comments, amendments and votes, and the chair's responses.
 * @param {string} url
 * @param {string} chairCode
 * @returns {Promise<{ query: string, variables: object, data: object }[]>}
 */
export async function readContents(url, chairCode) {
  const chair = await signIn(url, chairCode);
  /** @type {(query: string, variables: object) => Promise<{ query: string, variables: object, data: any }>} */
  const read = async (query, variables) => ({
    query: query.replace(/\s+/g, " "),
    variables,
    data: await chair.query(query, variables),
  });
  const conference = await read(CONFERENCE, {});
  const { recommendations } = conference.data.conferences.edges[0].node.roundTables[0].agendaItems[0];
  return [conference, ...(await Promise.all(recommendations.map(({ id }) => read(RECOMMENDATION, { id }))))];
}
