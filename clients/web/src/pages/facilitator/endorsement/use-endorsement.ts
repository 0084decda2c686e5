import { useState } from "react";
import { FacilitatorEndorsementDocument } from "../../../api/generated/facilitator.js";
import { type Intent, leftOver, rowsOf } from "../../../features/chair/endorsement.js";
import type { Situation } from "../../../features/chair/next-step.js";
import type { EndorsementList } from "../../../features/chair/progress.js";
import { isUndecided } from "../../../features/chair/questions.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { ofType } from "../../../live/event-subjects.js";
import { isRunning } from "../../../parts/ballot/joint-ballots.js";
import { useDraft } from "../../../parts/forms/use-draft.js";
import { useHeld } from "../../../parts/use-held.js";
import { useRoundTableQuery } from "../../../parts/requests/use-round-table-query.js";

const changedBy = ofType(
  /^(Amendment|Corrigendum|Translation(Filed|Switched)|Sponsorship|Recommendation|DraftingGroup|Proposal|DecisionDeclared|Ballot(Opened|Closed|Cancelled|Annulled))/,
);

/** An item with more texts has no list: nobody could read it, and its query would near the server's limit of rows. */
const MAX_TEXTS = 200;

/** Loads the texts that the plenary endorses together under the item that it discusses, and says how far that is. */
export function useEndorsement(): { readonly list: EndorsementList; readonly endorsement: Situation["endorsement"] } {
  const { roundTable, item, otherItem, joint } = useRoundTable();
  const mayBeOffered = roundTable.conference.regions.length > 0 && (item?.recommendations.length ?? 0) <= MAX_TEXTS;
  const mayHaveList = roundTable.kind === "PLENARY" && (mayBeOffered || joint.length > 0);
  const id = mayHaveList && !otherItem && item?.recommendations.length ? item.id : "";
  const { data, error, isCurrent, refetch } = useRoundTableQuery(
    FacilitatorEndorsementDocument,
    { id },
    { changedBy, pause: !id },
  );
  const loaded = id && data?.node?.__typename === "AgendaItem" && data.node.id === id ? data.node : undefined;
  const texts = useHeld(loaded, (held) => !loaded && held?.id === id)?.recommendations;
  const rows = item && texts ? rowsOf(roundTable, item, texts, joint) : [];
  // It outlasts a reload, which is what people try when a page gets no answer.
  const stored = useDraft(`endorsing under ${id}`, "{}");
  const intent = JSON.parse(stored.text) as Intent;
  const [refusals, setRefusals] = useState({});
  const setIntent = (next: Intent | null): void => stored.write(JSON.stringify(next ?? {}));
  const list = { rows, isCurrent: isCurrent === true, error, refetch, intent, setIntent, refusals, setRefusals };
  if (!id) return { list, endorsement: joint.some(isRunning) ? "RUNNING" : undefined };
  const isInterrupted =
    leftOver(rows, intent).length > 0 && rows.some(({ id, standing }) => standing === "running" && id in intent);
  if (joint.some(isRunning) || isInterrupted) return { list, endorsement: "RUNNING" };
  // Without the list, the texts can still be decided one by one.
  if (!texts) return { list, endorsement: error ? undefined : "LOADING" };
  if (rows.some(({ standing }) => standing !== "decided")) return { list, endorsement: "WAITING" };
  return { list, endorsement: rows.length > 1 && !item!.recommendations.some(isUndecided) ? "DECIDED" : undefined };
}
