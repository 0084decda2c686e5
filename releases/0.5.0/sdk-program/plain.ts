import type { Live } from "rotunda-sdk/live";
import type { Session } from "rotunda-sdk/session";

const ROUND_TABLE = "query ($id: ID!) { roundTable(id: $id) { title liveCursor } }";
const EVENTS = `subscription ($id: ID!, $after: String) {
  roundTableEvents(roundTableId: $id, after: $after) { seq ... on CommentEvent { comment { body } } }
}`;

export function follow(session: Session, id: string, show: (what: unknown) => void): Live {
  return session.resume<{ roundTableEvents: unknown }>({
    query: EVENTS,
    variables: { id },
    load: async () => {
      const { roundTable } = await session.request<{ roundTable: { liveCursor: string } | null }>(ROUND_TABLE, { id });
      show(roundTable);
      return roundTable?.liveCursor ?? null;
    },
    onEvent: ({ data }) => show(data?.roundTableEvents),
    onState: (state) => show(state),
  });
}
