import { PlenaryPrioritiesDocument, PriorityTableEventsDocument } from "../../../api/generated/priority-table.js";
import type { PriorityTableFieldsFragment } from "../../../api/generated/types.js";
import { number } from "../../../messages/formats.js";
import { t } from "../../../messages/messages.js";
import { causeOf } from "../../../parts/failure.js";
import {
  filledRows,
  Place,
  regionCount,
  Regions,
  shownTitleOf,
  type Table,
  withoutPriorities,
} from "../../../features/priority-table/regions.js";
import { hallPagesOf } from "../../../features/priority-table/hall-pages.js";
import { useLiveTable } from "../../../features/priority-table/use-live-table.js";
import { Head, pagesOf, usePage } from "./breakout-parts.js";
import { type HallLanguage, useHallLanguages } from "../../../features/hall/hall-languages.js";
import { PageNumber } from "../../../features/hall/pagination.js";
import type { HallRoundTable } from "../../../features/hall/types.js";

const REPORTS_ON_PAGE = 8;

/** The plenary's table of all regions. It stays while somebody speaks, because the speeches are about it. */
export function RegionsScene({ roundTable }: { readonly roundTable: HallRoundTable }) {
  const { plenary, error } = useLiveTable<PriorityTableFieldsFragment>(
    roundTable.id,
    PlenaryPrioritiesDocument,
    PriorityTableEventsDocument,
  );
  const languages = useHallLanguages();
  const table = plenary?.priorityTable;
  if (!table) return error ? <p>{causeOf(error)}</p> : null;
  if (table.reports.length === 0) return <p className="hall-headline">{t("priorities.none")}</p>;
  return <Pages table={table} languages={languages} />;
}

function Pages({ table, languages }: { readonly table: Table; readonly languages: readonly HallLanguage[] }) {
  const all = filledRows(table);
  const ofRows = hallPagesOf(
    all.map((row) => ({
      row,
      title: shownTitleOf(row),
      hasNote: row.machineTitle !== null || row.cells.every(Boolean),
      cells: row.cells,
    })),
  );
  const leftOut = all.length - ofRows.flat().length;
  const notes = [withoutPriorities(table), leftOut > 0 && t("priorities.leftOut", { count: leftOut })]
    .filter(Boolean)
    .join(" ");
  const pages = ofRows
    .map((page) => page.map(({ row }) => row))
    .flatMap((rows) => pagesOf(table.reports, REPORTS_ON_PAGE).map((reports) => ({ rows, reports })));
  const page = usePage(pages.length);
  const count = regionCount(table);
  return (
    <>
      <Head title={languages.map(({ t, language }) => ({ text: t("priorities.ofRegions", { count }), language }))}>
        <b>{number(table.answerCount)}</b>
        <br />
        {t("priorities.answered", { count: table.answerCount })}
      </Head>
      <div className="hall-regions">
        <Regions table={table} {...pages[page]!} />
      </div>
      <ul className="hall-key">
        <li>
          <Place rank={1} top={1} /> {t("priorities.key.rank")}
        </li>
        {/* The key has room for two lines. */}
        <li className={notes ? "hall-key-notes" : undefined}>{notes || t("priorities.key.size")}</li>
        {table.reports.some(({ isBySupport }) => isBySupport) && <li>{t("priorities.key.bySupport")}</li>}
        <li>– {t("priorities.noTopic")}</li>
      </ul>
      <PageNumber page={page} pages={pages.length} />
    </>
  );
}
