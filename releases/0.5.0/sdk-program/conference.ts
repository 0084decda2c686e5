import type { Live } from "rotunda-sdk/live";
import type { Session } from "rotunda-sdk/session";

const CONFERENCE = "query ($id: ID!) { conference(id: $id) { liveCursors } }";
const BALLOTS = `subscription ($id: ID!, $after: [String!]) {
  conferenceEvents(conferenceId: $id, after: $after, filterBy: { kinds: [ANY_BALLOT_STATE] }) {
    __typename
    roundTable { code }
    ... on BallotEvent { ballot { id } }
  }
}`;

export function followBallots(session: Session, id: string, show: (what: unknown) => void): Live<readonly string[]> {
  return session.resumeConference<{ conferenceEvents: unknown }>({
    query: BALLOTS,
    variables: { id },
    load: async () => {
      const data = await session.request<{ conference: { liveCursors: string[] } | null }>(CONFERENCE, { id });
      return data.conference?.liveCursors ?? null;
    },
    onEvent: ({ data }) => show(data?.conferenceEvents),
  });
}
