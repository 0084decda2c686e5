import { useState } from "react";
import { StructureFileDocument } from "../../../api/generated/structure.js";
import { queryServer } from "../../../live/repeated-queries.js";
import { t } from "../../../messages/messages.js";
import { useApp } from "../../../parts/app-context.js";
import { causeOf } from "../../../parts/failure.js";
import { Problem } from "../../../parts/problem.js";
import { saveFile } from "../../../parts/files/save-response.js";
import { useStructure } from "./structure.js";

/** Saves the set-up as a conference file. */
export function Download() {
  const { id, series, number } = useStructure().conference;
  const client = useApp().api.uncached.urql;
  const [isBusy, setBusy] = useState(false);
  const [problem, setProblem] = useState<string | null>(null);
  const download = async (): Promise<void> => {
    if (isBusy) return;
    setBusy(true);
    setProblem(null);
    const { data, error } = await queryServer(client, StructureFileDocument, { id });
    const file = data?.conference?.setUpFile;
    setBusy(false);
    if (file) saveFile(new Blob([file], { type: "application/json" }), `internal-set-up-${series.code}-${number}.json`);
    else setProblem(error ? causeOf(error) : t("refusal.NOT_ENTITLED"));
  };
  return (
    <section aria-label={t("copy.title")}>
      <div className="structure-heading">
        <h2>{t("copy.title")}</h2>
      </div>
      <div className="panel desk-part">
        <button type="button" className="button" data-busy={isBusy || undefined} onClick={() => void download()}>
          {t("copy.download")}
        </button>
        <p className="small quiet">{t("copy.words")}</p>
        <Problem message={problem} />
      </div>
    </section>
  );
}
