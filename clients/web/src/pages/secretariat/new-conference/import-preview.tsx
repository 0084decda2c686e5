import { enumLabel } from "../../../parts/forms/action.js";
import { list, zoneName } from "../../../messages/formats.js";
import { t } from "../../../messages/messages.js";
import { PlaceAndDays } from "../../../parts/time/place-and-days.js";
import type { Preview } from "./use-conference-import.js";

/** What an import would create. */
export function ImportPreview({ preview }: { readonly preview: Preview }) {
  const counts = {
    delegations: preview.delegationCount,
    people: preview.personCount,
    roundTables: preview.roundTableCount,
    agendaItems: preview.agendaItemCount,
    recommendations: preview.recommendationCount,
  };
  return (
    <div className={preview.editionExists ? "notice is-wrong" : "notice is-good"} role="status">
      <p>
        <strong dir="auto">{preview.title}</strong>
      </p>
      <p>
        <PlaceAndDays {...preview} /> · {list(preview.workingLanguages.map((one) => enumLabel("language", one)))}
      </p>
      <p>{t("form.inZone", { zone: zoneName(preview.timeZone) })}</p>
      <p>{t("file.counts", counts)}</p>
      {preview.editionExists && (
        <p className="problem">{t("file.exists", { series: preview.seriesCode, number: preview.number })}</p>
      )}
    </div>
  );
}
