import { ItemPrioritiesDocument } from "../../../api/generated/priority-table.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import type { Item } from "../../../features/chair/types.js";
import { regionCount } from "../../../features/priority-table/regions.js";
import { PageTable, PriorityTable } from "../../../features/priority-table/shown-table.js";
import { ofType } from "../../../live/event-subjects.js";
import { locale, t } from "../../../messages/messages.js";
import { useRoundTableQuery } from "../../../parts/use-round-table-query.js";

/** What the regions have brought to an item of the plenary: their priorities, and the texts that wait for endorsement. */
export function RegionsResults({ item }: { readonly item: Item }) {
  const { conference } = useRoundTable().roundTable;
  if (conference.regions.length === 0 && !item.showsPriorityTable) return null;
  const isOnScreens = item.showsPriorityTable && item.state === "UNDER_DISCUSSION";
  return (
    <>
      {isOnScreens ? (
        <PriorityTable heading="h2" arrangeIn={conference.myParticipation?.isSecretariat ? conference.id : undefined} />
      ) : (
        <OwnTable item={item} />
      )}
    </>
  );
}

/** The chair can look at the table of a split without putting it on the screens. */
function OwnTable({ item }: { readonly item: Item }) {
  const variables = { id: item.id, locale: locale() };
  const { data } = useRoundTableQuery(ItemPrioritiesDocument, variables, {
    changedBy: ofType(/^PriorityTableChanged/),
  });
  if (data?.node?.__typename !== "AgendaItem") return null;
  const table = data.node.priorityTable;
  if (!table) return item.showsPriorityTable && <PriorityTable heading="h2" />;
  return (
    <section className="regions-part">
      <h2>{t("priorities.ofRegions", { count: regionCount(table) })}</h2>
      <PageTable table={table} />
    </section>
  );
}
