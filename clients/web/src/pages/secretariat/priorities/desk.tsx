import "./desk.css";
import { useState } from "react";
import {
  PriorityCreateRowDocument,
  PriorityDeskDocument,
  PriorityPlaceTopicDocument,
  PriorityRowsDocument,
  PriorityRowsEventsDocument,
} from "../../../api/generated/priority-desk.js";
import type { Locale, PriorityRowsFieldsFragment } from "../../../api/generated/types.js";
import { locale, t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/forms/action.js";
import { useTimes } from "../../../parts/app-context.js";
import { useDialogs } from "../../../parts/forms/dialog.js";
import { LoadingContent } from "../../../parts/frame/loading.js";
import { Problem } from "../../../parts/problem.js";
import { Select } from "../../../parts/forms/select.js";
import { useQuery } from "../../../parts/requests/use-query.js";
import { Downloads } from "../../../features/files/downloads.js";
import { Empty } from "../../../parts/empty.js";
import { type Desk, DeleteDialog, PlaceDialog, type Row, TitlesDialog } from "./desk-dialogs.js";
import { PageTable } from "../../../features/priority-table/shown-table.js";
import { useLiveTable } from "../../../features/priority-table/use-live-table.js";

interface Theme {
  readonly id: string;
  readonly title: string;
}

/** The page on which the secretariat puts the topics of different regions into one row. `id`: that of the conference. */
export function PriorityDesk({ id }: { readonly id: string }) {
  const [{ data, error }, refetch] = useQuery({
    query: PriorityDeskDocument,
    variables: { id, locale: locale() },
    requestPolicy: "network-only",
  });
  const conference = data?.conference;
  if (!conference) return <LoadingContent error={error} retry={() => refetch({ requestPolicy: "network-only" })} />;
  const plenary = conference.roundTables.find(({ kind }) => kind === "PLENARY");
  const themes = conference.consultations.flatMap(({ state, themes }) => (state === "PUBLISHED" ? themes : []));
  return (
    <>
      <h1>{t("priorities.title")}</h1>
      <p className="quiet">{t(plenary ? "priorities.desk.words" : "priorities.desk.noPlenary")}</p>
      {plenary && <Arrangement plenaryId={plenary.id} languages={conference.workingLanguages} themes={themes} />}
    </>
  );
}

interface ArrangementProps {
  readonly plenaryId: string;
  readonly languages: readonly Locale[];
  readonly themes: readonly Theme[];
}

function Arrangement({ plenaryId, languages, themes }: ArrangementProps) {
  // Undefined: the plenary's current table. Null: that of the reports outside splits.
  const [itemId, choose] = useState<string | null>();
  const { plenary, error, reload } = useLiveTable<PriorityRowsFieldsFragment>(
    plenaryId,
    PriorityRowsDocument,
    PriorityRowsEventsDocument,
    itemId,
  );
  const table = plenary?.priorityTable;
  if (!table) return <LoadingContent error={error} retry={reload} />;
  const items = plenary.priorityTables.map(({ agendaItem }) => agendaItem);
  if (itemId === undefined && table.reports.length === 0 && items.length > 0) choose(items.at(-1)?.id ?? null);
  const desk = { plenaryId, languages, table, isOver: plenary.state === "CLOSED" || plenary.state === "CANCELLED" };
  // Not by total, which would move a row with each change. Ids grow with time.
  const rows = table.rows.filter(({ isArranged }) => isArranged).toSorted((a, b) => (a.id < b.id ? -1 : 1));
  return (
    <>
      {desk.isOver && <p className="notice">{t("priorities.desk.over")}</p>}
      {items.some((item) => item !== null) && (
        <label className="row-field">
          {t("priorities.desk.table")}
          <Select
            value={table.agendaItem?.id ?? ""}
            options={items.map((item) => ({
              value: item?.id ?? "",
              label: item?.title ?? t("priorities.desk.outsideSplits"),
            }))}
            onChoose={(id) => choose(id || null)}
          />
        </label>
      )}
      <div className="arrangement-of-rows">
        <section aria-labelledby="reports">
          <h2 id="reports">{t("priorities.desk.reports")}</h2>
          {table.reports.length === 0 && <Empty title={t("priorities.none")}>{t("priorities.noneWords")}</Empty>}
          {table.reports.map((report) => (
            <ReportPanel key={report.id} desk={desk} report={report} />
          ))}
        </section>
        <section aria-labelledby="rows">
          <h2 id="rows" tabIndex={-1}>
            {t("priorities.desk.rows")}
          </h2>
          {rows.length === 0 && <p className="quiet">{t("priorities.desk.noRows")}</p>}
          {!desk.isOver && themes.length > 0 && <Themes desk={desk} themes={themes} />}
          {rows.map((row) => (
            <RowPanel key={row.id} desk={desk} row={row} />
          ))}
        </section>
      </div>
      {table.reports.length > 0 && (
        <section className="panel" aria-labelledby="preview">
          <h2 id="preview">{t("priorities.desk.preview")}</h2>
          <PageTable table={table} />
          <Downloads kind="PRIORITIES" files={plenary.files} />
        </section>
      )}
    </>
  );
}

function ReportPanel({ desk, report }: { readonly desk: Desk; readonly report: Desk["table"]["reports"][number] }) {
  const openDialog = useDialogs();
  const times = useTimes();
  const { name, answerCount, reportedAt } = report;
  const column = desk.table.reports.indexOf(report);
  const rowOf = new Map(desk.table.rows.filter((row) => row.isArranged).map((row) => [row.cells[column]?.id, row]));
  return (
    <section className="panel" aria-labelledby={report.id}>
      <h3 id={report.id}>
        <bdi>{name}</bdi>
      </h3>
      <p className="small quiet">
        <bdi>{report.question}</bdi> ·{" "}
        {report.isBySupport
          ? t("priorities.notRanked")
          : `${answerCount} ${t("priorities.answered", { count: answerCount })}`}{" "}
        · {times.moment(reportedAt)}
      </p>
      <ul>
        {report.topics.map((topic) => {
          const row = rowOf.get(topic.id);
          const label = t(row ? "priorities.desk.move" : "priorities.desk.place");
          return (
            <li key={topic.id}>
              <p>
                <bdi>{topic[locale()]}</bdi>
                <span className="small quiet">
                  {topic.rank === null
                    ? t("priorities.desk.notChosen")
                    : report.isBySupport
                      ? t("priorities.desk.bySupport", { rank: topic.rank })
                      : t("priorities.desk.result", { rank: topic.rank, count: topic.count, of: answerCount })}
                  {row && ` · ${t("priorities.desk.inRow", { title: row.title })}`}
                </span>
              </p>
              {!desk.isOver && (
                <button
                  type="button"
                  className={row ? "button is-small is-plain" : "button is-small"}
                  aria-label={`${label} ${topic[locale()]}`}
                  onClick={() =>
                    openDialog((close) => <PlaceDialog desk={desk} column={column} topic={topic} onClose={close} />)
                  }
                >
                  {label}
                </button>
              )}
            </li>
          );
        })}
      </ul>
    </section>
  );
}

/** A theme that has its row keeps its button, so that neither the focus nor the other buttons move. */
function Themes({ desk, themes }: { readonly desk: Desk; readonly themes: readonly Theme[] }) {
  return (
    <section className="notice" aria-labelledby="themes">
      <h3 id="themes">{t("priorities.desk.themes")}</h3>
      <div className="row-of-buttons">
        {themes.map((theme) => (
          <ThemeButton key={theme.id} desk={desk} theme={theme} />
        ))}
      </div>
    </section>
  );
}

function ThemeButton({ desk, theme }: { readonly desk: Desk; readonly theme: Theme }) {
  const create = useAction(PriorityCreateRowDocument);
  // By its title, because `PriorityRow.theme` would make the subscription unshareable.
  const hasRow = desk.table.rows.some(({ isArranged, title }) => isArranged && title === theme.title);
  const input = { roundTableId: desk.plenaryId, themeId: theme.id };
  return (
    <>
      <button
        type="button"
        className="button is-small"
        aria-disabled={hasRow}
        onClick={() => hasRow || void create.run({ input: { ...input, idempotencyKey: create.key() } })}
      >
        <span aria-hidden="true">{hasRow ? "✓" : "+"}</span> <bdi>{theme.title}</bdi>
      </button>
      <Problem message={create.problem} />
    </>
  );
}

function RowPanel({ desk, row }: { readonly desk: Desk; readonly row: Row }) {
  const openDialog = useDialogs();
  const place = useAction(PriorityPlaceTopicDocument);
  const topics = desk.table.reports.flatMap(({ name, topics }, column) =>
    topics.filter(({ id }) => id === row.cells[column]?.id).map((topic) => ({ name, topic })),
  );
  const takeOut = async (topicId: string): Promise<void> => {
    const outcome = await place.run({ input: { topicId, rowId: null } });
    if (outcome?.kind === "done") document.getElementById(row.id)?.focus();
  };
  return (
    <section className="panel" aria-labelledby={row.id}>
      <h3 id={row.id} tabIndex={-1}>
        <bdi>{row.title}</bdi>
      </h3>
      {topics.length === 0 && <p className="small quiet">{t("priorities.desk.emptyRow")}</p>}
      <ul>
        {topics.map(({ name, topic }) => (
          <li key={topic.id}>
            <p>
              <bdi>{topic[locale()]}</bdi>
              <bdi className="small quiet">{name}</bdi>
            </p>
            {!desk.isOver && (
              <button
                type="button"
                className="button is-small is-plain"
                aria-label={`${t("priorities.desk.takeOut")}: ${topic[locale()]} (${name})`}
                onClick={() => void takeOut(topic.id)}
              >
                {t("priorities.desk.takeOut")}
              </button>
            )}
          </li>
        ))}
      </ul>
      <Problem message={place.problem} />
      {!desk.isOver && (
        <p className="row-of-buttons">
          <button
            type="button"
            className="button is-small"
            onClick={() => openDialog((close) => <TitlesDialog desk={desk} row={row} onClose={close} />)}
          >
            {t("priorities.desk.rename")}
          </button>
          <button
            type="button"
            className="button is-small"
            onClick={() => openDialog((close) => <DeleteDialog row={row} onClose={close} />)}
          >
            {t("priorities.desk.delete")}
          </button>
        </p>
      )}
    </section>
  );
}
