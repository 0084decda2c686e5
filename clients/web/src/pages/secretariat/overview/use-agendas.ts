import { PreparedAgendasDocument } from "../../../api/generated/checklist.js";
import type { PreparedAgendasQuery } from "../../../api/generated/types.js";
import { usePolledQuery } from "../../../parts/use-polled-query.js";

/** What a checklist shows has hardly any events, and colleagues work on it at the same time. */
export const REFRESH_SECONDS = 15;

type Agenda = Extract<PreparedAgendasQuery["nodes"][number], { __typename: "RoundTable" }>["agendaItems"];

/** Returns the agendas of round tables by their ids; null while they are loaded. */
export function useAgendas(roundTables: readonly { readonly id: string }[] | undefined): Map<string, Agenda> | null {
  const ids = roundTables?.map(({ id }) => id) ?? [];
  const { data } = usePolledQuery(PreparedAgendasDocument, { ids }, ids.length > 0 ? REFRESH_SECONDS : null);
  if (roundTables?.length === 0) return new Map();
  if (!roundTables || !data) return null;
  return new Map(
    data.nodes.flatMap((node) => (node?.__typename === "RoundTable" ? [[node.id, node.agendaItems]] : [])),
  );
}
