import "./ending.css";
import { type ReactNode, useState } from "react";
import { ReportFilesDocument } from "../../api/generated/ending.js";
import type { Locale } from "../../api/generated/types.js";
import { queryServer } from "../../live/repeated-queries.js";
import { comma } from "../../messages/formats.js";
import { locale, LOCALES, t } from "../../messages/messages.js";
import { enumLabel } from "../../parts/forms/action.js";
import { useApp } from "../../parts/app-context.js";
import { saveResponse } from "../../parts/files/save-response.js";
import { Select } from "../../parts/forms/select.js";
import { useQuery } from "../../parts/requests/use-query.js";

export interface ReportDownload {
  readonly label: string;
  readonly run: () => unknown;
  readonly isBusy: boolean;
  readonly problem: string | null;
  /** The button for the internal record, which has the same format and language. */
  readonly internalRecord: ReactNode;
  /** Such as "PDF, English". */
  readonly summary: string;
  /** The fields for the format and the language. */
  readonly settings: ReactNode;
}

type Field = "reportFiles" | "fullReportFiles";

/** The download of what a round table agreed. It sends nothing before `run()`: `Ending` loads the server's formats. */
export function useReportDownload(id: string): ReportDownload {
  const { api, session } = useApp();
  const variables = { id, locale: locale() };
  const [{ data }] = useQuery({ query: ReportFilesDocument, variables, requestPolicy: "cache-only" });
  const formats = data?.roundTable?.reportFiles.map(({ format }) => format) ?? ["PDF", "DOCX"];
  const [chosenFormat, setFormat] = useState<string | null>(null);
  const [chosenLanguage, setLanguage] = useState<Locale | null>(null);
  const [state, setState] = useState<"ready" | "failed" | Field>("ready");
  const format = formats.find((offered) => offered === chosenFormat) ?? formats[0]!;
  const language = chosenLanguage ?? locale();
  const download = async (field: Field): Promise<void> => {
    if (state === field) return;
    setState(field);
    try {
      const { data } = await queryServer(api.urql, ReportFilesDocument, { id, locale: language });
      const files = data?.roundTable?.[field] ?? [];
      const file = files.find((offered) => offered.format === format) ?? files[0];
      if (file) await saveResponse(await session.fetch(file.path, { signal: AbortSignal.timeout(120_000) }));
      setState(file ? "ready" : "failed");
    } catch {
      setState("failed");
    }
  };
  return {
    label: t("ending.download"),
    run: () => download("reportFiles"),
    isBusy: state === "reportFiles",
    internalRecord: (
      <button
        type="button"
        className="button is-small"
        aria-disabled={state === "fullReportFiles"}
        onClick={() => void download("fullReportFiles")}
      >
        {t("fileKind.FULL_REPORT")}
      </button>
    ),
    problem: state === "failed" ? t("files.failed") : null,
    summary: [format, enumLabel("language", language)].join(comma()),
    settings: (
      <div className="ending-settings">
        <label>
          {t("ending.format")}
          <Select value={format} options={formats.map((value) => ({ value, label: value }))} onChoose={setFormat} />
        </label>
        <label>
          {t("ending.language")}
          <Select
            value={language}
            options={LOCALES.map((value) => ({ value, label: enumLabel("language", value) }))}
            onChoose={(value) => setLanguage(value as Locale)}
          />
        </label>
      </div>
    ),
  };
}
