import { FacilitatorPollsDocument } from "../../api/generated/facilitator.js";
import { type Item, useRoundTable } from "../../features/chair/round-table-context.js";
import { ofType } from "../../live/event-subjects.js";
import { useRoundTableQuery } from "../../parts/use-round-table-query.js";

const changesPolls = ofType(/^Poll(Opened|Closed)Event/);

/** Tells the chair whether the presentation of an item has an open poll. */
export function useHasOpenPoll(item: Item | undefined): boolean {
  const id = useRoundTable().mayPreside ? item?.presentation?.id : undefined;
  const { data } = useRoundTableQuery(
    FacilitatorPollsDocument,
    { id: id ?? "" },
    { changedBy: changesPolls, pause: !id },
  );
  return !!id && data?.presentation?.id === id && data.presentation.polls.some(({ state }) => state === "OPEN");
}
