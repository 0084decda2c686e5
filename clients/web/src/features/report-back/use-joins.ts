import { useMemo } from "react";
import { FacilitatorShowPriorityTableDocument } from "../../api/generated/facilitator-actions.js";
import {
  PriorityCreateRowDocument,
  PriorityDeleteRowDocument,
  PriorityPlaceTopicDocument,
} from "../../api/generated/priority-desk.js";
import { ChairRegionCardsDocument } from "../../api/generated/report-back.js";
import type { ChairRegionCardsQuery } from "../../api/generated/types.js";
import { queryServer } from "../../live/repeated-queries.js";
import { locale, t } from "../../messages/messages.js";
import { useApp } from "../../parts/app-context.js";
import { causeOf } from "../../parts/failure.js";
import { useDraft } from "../../parts/forms/use-draft.js";
import { useRoundTable } from "../chair/round-table-context.js";
import { useUndo } from "../chair/undo.js";
import { useAct } from "../chair/use-act.js";
import { type Arrangement, type Choices, NO_CHOICES, parseChoices } from "./joins.js";
import { type RowChange, rowChanges } from "./row-changes.js";
import { type ItemIn, itemIn } from "./use-cards.js";

export type ChairsItem = ItemIn<ChairRegionCardsQuery>;

export interface Joins {
  /** Only the secretariat may change rows. */
  readonly mayJoin: boolean;
  readonly server: Arrangement;
  readonly choices: Choices;
  readonly choose: (choices: Choices) => void;
  /** The words for a button that calls `showTable`. */
  readonly label: string;
  /** Sends the joins that the server lacks, and then puts the table on the screens. */
  readonly showTable: () => Promise<void>;
}

/** The chair's joins for an item. They stay in the browser until they are sent. */
export function useJoins(item: ChairsItem): Joins {
  const { urql } = useApp().api;
  const { roundTable, goTo } = useRoundTable();
  const { act } = useAct();
  const { report } = useUndo();
  const draft = useDraft(`joins ${item.id}`);
  const mayJoin = roundTable.conference.myParticipation?.isSecretariat === true;
  const server = useMemo(() => arrangementOf(item), [item]);
  const choices = useMemo(() => (mayJoin ? parseChoices(draft.text) : NO_CHOICES), [mayJoin, draft.text]);
  const send = (change: RowChange): Promise<unknown> => {
    if (change.kind === "delete") return act(PriorityDeleteRowDocument, { input: change.input });
    if (change.kind === "place") return act(PriorityPlaceTopicDocument, { input: change.input });
    return act(PriorityCreateRowDocument, { input: { ...change.input, roundTableId: roundTable.id } });
  };
  const sendJoins = async (): Promise<boolean> => {
    // A request without a response may have arrived.
    const { data, error } = await queryServer(urql, ChairRegionCardsDocument, { id: item.id, locale: locale() });
    const present = error ? undefined : itemIn(data);
    if (!present) report({ text: error ? causeOf(error) : t("refusal.NOT_FOUND"), undo: null, isRefusal: true });
    for (const change of present ? rowChanges(arrangementOf(present), choices) : [])
      if (!(await send(change))) return false;
    return present !== undefined;
  };
  const showTable = async (): Promise<void> => {
    if (choices.groups.length > 0 && !(await sendJoins())) return;
    if (!(await act(FacilitatorShowPriorityTableDocument, { input: { agendaItemId: item.id, isShown: true } }))) return;
    draft.remove();
    goTo({});
  };
  return {
    mayJoin,
    server,
    choices,
    choose: (next) => draft.write(JSON.stringify(next)),
    label: t(labelOf(rowChanges(server, choices))),
    showTable,
  };
}

function labelOf(changes: readonly RowChange[]): "brought.show" | "brought.joinAndShow" | "brought.partAndShow" {
  if (changes.length === 0) return "brought.show";
  const joins = changes.some(({ kind, input }) => kind === "create" || (kind === "place" && input.rowId !== null));
  return joins ? "brought.joinAndShow" : "brought.partAndShow";
}

function arrangementOf({ priorityTable }: ChairsItem): Arrangement {
  const topics = (priorityTable?.reports ?? []).flatMap((report) =>
    report.topics.map(({ id, title }) => [id, { regionId: report.id, title }] as const),
  );
  const rows = (priorityTable?.rows ?? [])
    .filter(({ isArranged }) => isArranged)
    .map(({ id, title, cells }) => ({ id, title, topicIds: cells.flatMap((cell) => cell?.id ?? []) }));
  return { topics: new Map(topics), rows: rows.filter(({ topicIds }) => topicIds.length > 0) };
}
