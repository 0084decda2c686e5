import "../../features/planning/planning.css";
import { useState } from "react";
import { Link } from "wouter";
import { AgendaPlanDocument, ChangeAgendaDocument } from "../../api/generated/planning.js";
import { list } from "../../messages/formats.js";
import { locale, t } from "../../messages/messages.js";
import { useAction } from "../../parts/forms/action.js";
import { TimesProvider } from "../../parts/app-context.js";
import { MissingPage } from "../../features/frame/missing-page.js";
import { PageStrip } from "../../features/frame/page-strip.js";
import { ToOverview } from "../../parts/frame/to-overview.js";
import { useDraft } from "../../parts/forms/use-draft.js";
import { useQuery } from "../../parts/requests/use-query.js";
import {
  type AgendaDraft,
  itemsOf,
  type ItemValues,
  noteSent,
  rebaseAgenda,
  type RoundTable,
  toItemInput,
} from "./agenda-changes.js";
import { AgendaItems } from "./agenda-items.js";
import { ChangesBar } from "../../features/planning/changes-bar.js";
import { isSame } from "../../parts/forms/rebase.js";
import { writeTitles } from "../../features/planning/titles.js";

/** Where the chair and the secretariat change the agenda of a round table. */
export default function AgendaPage({ id }: { readonly id: string }) {
  const [{ data, fetching, error }, execute] = useQuery({
    query: AgendaPlanDocument,
    variables: { id, locale: locale() },
    // A cached agenda could have values that are older than its version.
    requestPolicy: "network-only",
  });
  const roundTable = data?.roundTable;
  if (!data || !roundTable?.myAdmission.mayPreside)
    return <MissingPage isLoading={fetching} error={error} reason="refusal.NOT_ENTITLED" />;
  return (
    <TimesProvider conference={roundTable.conference}>
      <div className="agenda-page">
        <PageStrip title={roundTable.title} />
        <main className="page">
          <AgendaEditor roundTable={roundTable} reload={() => execute({ requestPolicy: "network-only" })} />
        </main>
      </div>
    </TimesProvider>
  );
}

/** Changes are a draft until they are saved in one step. */
function AgendaEditor({ roundTable, reload }: { readonly roundTable: RoundTable; readonly reload: () => void }) {
  const { id, agendaVersion } = roundTable;
  const action = useAction(ChangeAgendaDocument);
  const stored = useDraft(`agenda ${id}`);
  const [isSaved, setSaved] = useState(false);
  const [isIncomplete, setIncomplete] = useState(false);
  const present = itemsOf(roundTable);
  const draft: AgendaDraft =
    stored.text === ""
      ? { seen: present, items: present, changedByOthers: [] }
      : rebaseAgenda(JSON.parse(stored.text) as AgendaDraft, present);
  const { items, changedByOthers } = draft;
  const change = (next: readonly ItemValues[]): void => {
    setSaved(false);
    stored.write(isSame(next, present) ? "" : JSON.stringify({ ...draft, items: next }));
  };
  const save = async (): Promise<void> => {
    const isWithoutTitle = items.some(({ titles }) => writeTitles(titles).title === null);
    setIncomplete(isWithoutTitle);
    if (isWithoutTitle) return;
    stored.write(JSON.stringify({ ...draft, items: items.map(noteSent) }));
    const input = { roundTableId: id, expectedVersion: agendaVersion, items: items.map(toItemInput) };
    const outcome = await action.run({ input });
    // Also after a failure, because others can have changed the agenda, or the response was lost.
    reload();
    if (outcome?.kind !== "done") return;
    stored.write("");
    setSaved(true);
  };
  const isChanged = !isSame(items.map(toItemInput), present.map(toItemInput));
  const isFromOverview = new URLSearchParams(location.search).has("overview");
  return (
    <fieldset className="agenda-editor" disabled={action.isBusy}>
      <header>
        <h1>{t("plan.agendaTitle")}</h1>
        <Link href={`/table/${id}`}>{t("sheet.back")}</Link>
      </header>
      {changedByOthers.length > 0 && (
        <p className="notice is-warning" role="status">
          {t("plan.agendaOthers", { items: list(changedByOthers) })}
        </p>
      )}
      {isSaved && (
        <p className="notice is-good" role="status">
          {t("plan.agendaSaved")}
        </p>
      )}
      <AgendaItems
        roundTable={roundTable}
        items={items}
        onChange={change}
        reload={reload}
        isNextStep={items.length === 0 && !isChanged}
      />
      {isFromOverview && items.length > 0 && !isChanged && (
        <p>
          <ToOverview conferenceId={roundTable.conference.id} />
        </p>
      )}
      {isChanged && (
        <ChangesBar
          words={t("plan.agendaUnsaved")}
          problem={isIncomplete ? t("plan.itemNeedsTitle") : action.problem}
          isBusy={action.isBusy}
          label={t("plan.agendaSave")}
          onDiscard={() => change(present)}
          onSave={() => void save()}
        />
      )}
    </fieldset>
  );
}
