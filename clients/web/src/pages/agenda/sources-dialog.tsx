import { useState } from "react";
import { AgendaSourcesDocument, ChairSetSourcesDocument } from "../../api/generated/planning.js";
import { locale, t } from "../../messages/messages.js";
import { useAction } from "../../parts/forms/action.js";
import { Dialog } from "../../parts/forms/dialog.js";
import { Loading } from "../../parts/frame/loading.js";
import { Problem } from "../../parts/problem.js";
import { useQuery } from "../../parts/requests/use-query.js";
import type { RoundTable } from "./agenda-changes.js";

interface SourcesDialogProps {
  readonly roundTable: RoundTable;
  /** The item as it is saved. */
  readonly item: RoundTable["agendaItems"][number];
  /** The title of the item, in the language of the page. */
  readonly name: string;
  readonly onClose: () => void;
  /** Loads the agenda again, which has a new version afterwards. */
  readonly reload: () => void;
}

/** Says from which published themes and earlier conclusions an agenda item originates. It is saved at once. */
export function SourcesDialog({ roundTable, item, name, onClose, reload }: SourcesDialogProps) {
  const [{ data, error }, execute] = useQuery({
    query: AgendaSourcesDocument,
    variables: { id: roundTable.conference.id, locale: locale() },
    requestPolicy: "cache-and-network",
  });
  const [chosen, setChosen] = useState([...item.sources, ...item.earlierConclusions].map(({ id }) => id));
  const action = useAction(ChairSetSourcesDocument);
  const conference = data?.conference;
  const themes = (conference?.consultations ?? []).flatMap((one) => (one.state === "PUBLISHED" ? one.themes : []));
  const conclusions = conference?.earlierConclusions ?? [];
  const chosenOf = (options: readonly { readonly id: string }[]): string[] =>
    options.flatMap(({ id }) => (chosen.includes(id) ? [id] : []));
  const save = async (): Promise<void> => {
    const input = {
      agendaItemId: item.id,
      expectedVersion: roundTable.agendaVersion,
      themeIds: chosenOf(themes),
      conclusionIds: chosenOf(conclusions),
    };
    const outcome = await action.run({ input });
    reload();
    if (outcome?.kind === "done") onClose();
  };
  const group = (legend: string, options: readonly { readonly id: string; readonly label: string }[]) =>
    options.length > 0 && (
      <fieldset>
        <legend>{legend}</legend>
        {options.map(({ id, label }) => (
          <label key={id} className="tick">
            <input
              type="checkbox"
              checked={chosen.includes(id)}
              onChange={({ target }) =>
                setChosen(target.checked ? [...chosen, id] : chosen.filter((one) => one !== id))
              }
            />
            <span dir="auto">{label}</span>
          </label>
        ))}
      </fieldset>
    );
  const isEmpty = themes.length + conclusions.length === 0;
  return (
    <Dialog
      title={t("plan.sources")}
      onClose={onClose}
      actions={
        <>
          <button type="button" className="button" onClick={onClose}>
            {t("page.cancel")}
          </button>
          {!isEmpty && (
            <button type="button" className="button is-main" disabled={action.isBusy} onClick={() => void save()}>
              {t("plan.saveSources")}
            </button>
          )}
        </>
      }
    >
      <p dir="auto">{name}</p>
      {!conference && <Loading error={error} retry={() => execute()} />}
      {conference && isEmpty && <p>{t("plan.noSources")}</p>}
      {group(
        t("plan.themes"),
        themes.map(({ id, title }) => ({ id, label: title })),
      )}
      {group(
        t("plan.earlierConclusions"),
        conclusions.map(({ id, symbol, title }) => ({ id, label: `${symbol} ${title}` })),
      )}
      <Problem message={action.problem} />
    </Dialog>
  );
}
