import { createClient } from "graphql-ws";
import { createLiveClient, overGraphqlWs } from "rotunda-sdk/graphql-ws";
import { type Live, resume } from "rotunda-sdk/live";
import type { Display, RoundTableEvents, RoundTableResult, Session } from "./app.js";

const ROUND_TABLE = `query RoundTable($id: ID!) { roundTable(id: $id) { title presentCount liveCursor } }`;
const EVENTS = `subscription RoundTableEvents($id: ID!, $after: String) {
  roundTableEvents(roundTableId: $id, after: $after) { __typename seq }
}`;

export function followRoundTable(session: Session, display: Display, id: string): Live {
  const sockets = createLiveClient(createClient, { url: session.socketUrl, token: session.token });
  return resume<RoundTableEvents>({
    subscribe: overGraphqlWs(sockets),
    query: EVENTS,
    variables: { id },
    load: async () => {
      const body = JSON.stringify({ query: ROUND_TABLE, variables: { id } });
      const response = await session.fetch(session.url, { method: "POST", body });
      const { data, errors } = (await response.json()) as { data?: RoundTableResult; errors?: unknown };
      if (!data) throw Object.assign(new Error("The round table could not be loaded."), { errors });
      display.show(data.roundTable);
      return data.roundTable?.liveCursor ?? null;
    },
    onEvent: (event) => display.add(event),
    onState: (state) => display.showState(state),
  });
}
