import { PlenaryPrioritiesDocument, PriorityTableEventsDocument } from "../../api/generated/priority-table.js";
import type { PriorityTableFieldsFragment } from "../../api/generated/types.js";
import { t } from "../../messages/messages.js";
import { useFeed } from "../../parts/app-context.js";
import { Loading } from "../../parts/frame/loading.js";
import { regionCount, Regions, type Table, withoutPriorities } from "./regions.js";
import { useLiveTable } from "./use-live-table.js";
import { withErrorBoundary } from "../../parts/error-boundary.js";

/** The table of all regions on the delegate page and the facilitator page of the plenary. */
export const PriorityTable = withErrorBoundary(function PriorityTable({
  heading: Heading,
}: {
  readonly heading: "h1" | "h2";
}) {
  const { plenary, error, reload } = useLiveTable<PriorityTableFieldsFragment>(
    useFeed().roundTableId,
    PlenaryPrioritiesDocument,
    PriorityTableEventsDocument,
  );
  const table = plenary?.priorityTable;
  if (!table) return <Loading error={error} retry={reload} />;
  return (
    <section className="regions-part">
      <Heading>{t("priorities.ofRegions", { count: regionCount(table) })}</Heading>
      <PageTable table={table} />
    </section>
  );
});

/** The whole table with its key, in the width that the page has for it. */
export function PageTable({ table }: { readonly table: Table }) {
  if (table.reports.length === 0) return <p className="quiet">{t("priorities.none")}</p>;
  return (
    <div className="regions-frame">
      <p className="small quiet">
        {table.answerCount} {t("priorities.answered", { count: table.answerCount })}. {t("priorities.key.rank")}{" "}
        {table.reports.some(({ isBySupport }) => isBySupport) && t("priorities.key.bySupport")}{" "}
        {withoutPriorities(table)}
      </p>
      <Regions table={table} />
    </div>
  );
}
