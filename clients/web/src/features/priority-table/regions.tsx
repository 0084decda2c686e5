import "./regions.css";
import type { CSSProperties } from "react";
import type { PriorityTableFieldsFragment } from "../../api/generated/types.js";
import { list, number } from "../../messages/formats.js";
import { t } from "../../messages/messages.js";
import { isLong } from "../../parts/round-table/topic-title.js";

export type Table = NonNullable<PriorityTableFieldsFragment["priorityTable"]>;
type Row = Table["rows"][number];
type Report = Table["reports"][number];

/** Ranks up to this one have a filled disc. */
const TOP_RANKS = 3;

/** Returns the rows that have a topic. The secretariat can prepare others. */
export const filledRows = ({ rows }: Table): Row[] => rows.filter(({ cells }) => cells.some(Boolean));

/** A region can report on several questions. */
export const regionCount = ({ reports }: Table): number => new Set(reports.map(({ name }) => name)).size;

/** Returns a sentence that names the regions that met and have no column; null if all have one. */
export function withoutPriorities({ agendaItem, reports }: Table): string | null {
  const missing = agendaItem?.regionsThatMet.filter(({ id }) => reports.every(({ region }) => region?.id !== id));
  return missing?.length ? t("priorities.missing", { names: list(missing.map(({ name }) => name)) }) : null;
}

/** The title of a row can be a whole idea. */
const hasLongTitles = ({ rows }: Table): boolean => rows.some((row) => isLong(shownTitleOf(row)));

export const shownTitleOf = ({ machineTitle, title }: Row): string => machineTitle ?? title;

interface RegionsProps {
  readonly table: Table;
  readonly rows?: readonly Row[];
  /** The columns; all reports if omitted. */
  readonly reports?: readonly Report[];
}

/** The topics by region. The roles keep it a table for screen readers where the style sheet lays it out as a grid. */
export function Regions({ table, rows = filledRows(table), reports = table.reports }: RegionsProps) {
  return (
    <table
      className="regions"
      role="table"
      aria-label={t("priorities.title")}
      data-long={hasLongTitles(table) || undefined}
      style={varsOf({ columns: reports.length })}
    >
      <thead>
        <tr role="row">
          <th scope="col" role="columnheader">
            <span className="unseen">{t("priorities.topic")}</span>
          </th>
          {reports.map((report) => (
            <th key={report.id} scope="col" role="columnheader">
              <ReportName table={table} report={report} />
            </th>
          ))}
          <th scope="col" role="columnheader">
            <b>{t("priorities.together")}</b>
          </th>
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <TableRow key={row.id} table={table} row={row} reports={reports} />
        ))}
      </tbody>
    </table>
  );
}

function TableRow({
  table,
  row,
  reports,
}: {
  readonly table: Table;
  readonly row: Row;
  readonly reports: readonly Report[];
}) {
  const title = shownTitleOf(row);
  const isCounted = row.cells.some((cell, column) => cell && !table.reports[column]!.isBySupport);
  const isShared = row.cells.length > 1 && row.cells.every((cell) => cell && cell.count > 0 && cell.rank! <= TOP_RANKS);
  return (
    <tr role="row" data-shared={isShared || undefined}>
      <th scope="row" role="rowheader">
        <b style={varsOf({ letters: title.length })}>
          <bdi>{title}</bdi>
        </b>
        {row.machineTitle && (
          <small>
            {t("translation.mark.machine")} <bdi>{row.title}</bdi>
          </small>
        )}
        {isShared && <small>{t("priorities.everywhere")}</small>}
      </th>
      {reports.map((report) => (
        <td key={report.id} role="cell">
          <span className="regions-label" aria-hidden="true">
            <ReportName table={table} report={report} />
          </span>
          <div className="regions-cell">
            <Cell cell={row.cells[table.reports.indexOf(report)]} report={report} />
          </div>
        </td>
      ))}
      <td role="cell" className="regions-sum">
        <span className="regions-label" aria-hidden="true">
          {t("priorities.together")}
        </span>
        {isCounted ? <b className="number">{number(row.total)}</b> : <Nothing label={t("priorities.notRanked")} />}
      </td>
    </tr>
  );
}

function ReportName({ table, report }: { readonly table: Table; readonly report: Report }) {
  const isAmbiguous = table.reports.some(({ id, name }) => id !== report.id && name === report.name);
  return (
    <>
      <b dir="auto">{report.name}</b>
      {isAmbiguous && <small dir="auto">{report.question}</small>}
      {report.isBySupport && <small>{t("priorities.notRanked")}</small>}
    </>
  );
}

function Nothing({ label }: { readonly label: string }) {
  return (
    <p>
      <span className="quiet" aria-hidden="true">
        –
      </span>
      <span className="unseen">{label}</span>
    </p>
  );
}

function Cell({ cell, report }: { readonly cell: Row["cells"][number] | undefined; readonly report: Report }) {
  const of = report.answerCount;
  if (!cell) return <Nothing label={t("priorities.noTopic")} />;
  if (report.isBySupport)
    return (
      <p style={varsOf({ diameter: 0 })}>
        <Place rank={cell.rank} top={0} /> <span className="regions-count is-words">{t("priorities.bySupport")}</span>
      </p>
    );
  return (
    <p style={varsOf({ diameter: Math.sqrt(cell.count / Math.max(1, of)) })}>
      <Place rank={cell.rank} top={TOP_RANKS} />{" "}
      <span className="regions-count">
        <b>{number(cell.count)}</b> {t("priorities.of", { of })}
      </span>
    </p>
  );
}

/** A rank in a disc: filled up to the rank `top`, and with the gold ring for the very first. Without a rank, it keeps the space. */
export function Place({ rank, top }: { readonly rank: number | null; readonly top: number }) {
  if (rank === null) return <span className="rank-disc" data-empty />;
  return (
    <span className="rank-disc" data-top={rank <= top || undefined} data-first={(rank === 1 && top > 0) || undefined}>
      <span className="unseen">{t("priorities.rank")} </span>
      {number(rank)}
    </span>
  );
}

/** Returns custom properties for the style sheet. */
export const varsOf = (values: Readonly<Record<string, number>>): CSSProperties =>
  Object.fromEntries(Object.entries(values).map(([name, value]) => [`--${name}`, value]));
