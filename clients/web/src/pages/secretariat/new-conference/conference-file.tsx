import { Problem } from "../../../parts/problem.js";
import { type ChangeEvent, useId, useRef, useState } from "react";
import { Link } from "wouter";
import { utf8Of } from "../../../../../../common/utf8.js";
import { t } from "../../../messages/messages.js";
import { forgetFile } from "../parts/forget-file.js";
import { ImportPreview } from "./import-preview.js";
import { ImportWarnings } from "./import-warnings.js";
import { Imported, PAGES_OF_WARNINGS } from "./imported.js";
import { type Checked, type FileProblem, useConferenceImport, type Warning } from "./use-conference-import.js";
import { WideOnly } from "../parts/wide-only.js";

/**
 * Imports a conference file. The server checks it first and shows a preview. Only administrators of the server see
 * this.
 */
export function ConferenceFile() {
  const { check, importFile, isBusy, problem, imported } = useConferenceImport();
  const { file, asPracticeCopy, checked, choose, setPracticeCopy } = useChosenFile(check);
  const label = useId();
  if (imported) return <Imported imported={imported} />;
  const error = checked?.kind === "unchecked" ? checked.message : problem;
  return (
    <>
      <h1>{t("file.title")}</h1>
      <p>
        {t("file.words")} <Link href="/conference/new">{t("file.toForm")}</Link>
      </p>
      <WideOnly>
        <label htmlFor={label}>{t("file.choose")}</label>
        <input
          id={label}
          type="file"
          accept=".json,application/json"
          onClick={forgetFile}
          onChange={(event) => void choose(event)}
        />
        <label className="tick">
          <input type="checkbox" checked={asPracticeCopy} onChange={({ target }) => setPracticeCopy(target.checked)} />
          {t("practice.choose")}
        </label>
        <p className="quiet">{t("practice.words")}</p>
        {checked?.kind === "invalid" && <FileProblems problems={checked.problems} />}
        {checked?.kind === "valid" && <ImportPreview preview={checked.preview} />}
        {checked?.kind === "valid" && <ImportWarnings warnings={checked.preview.warningDetails} wayOut={wayOut} />}
        {checked?.kind === "valid" && !checked.preview.editionExists && (
          <button
            type="button"
            className="button is-main"
            disabled={isBusy}
            onClick={() => void importFile(file!, checked.preview)}
          >
            {t("file.load")}
          </button>
        )}
        {checked?.kind === "valid" && checked.preview.editionExists && (
          <button type="button" className="button is-main" onClick={() => setPracticeCopy(true)}>
            {t("practice.instead")}
          </button>
        )}
        <Problem message={error} />
      </WideOnly>
    </>
  );
}

/** The file, and what the server says about it. It is checked again as a practice copy, which has another series and title. */
function useChosenFile(check: (file: string, asPracticeCopy: boolean) => Promise<Checked>) {
  const [file, setFile] = useState<string | null>(null);
  const [asPracticeCopy, setCopy] = useState(false);
  const [checked, setChecked] = useState<Checked | null>(null);
  const lastCheck = useRef(0);
  const examine = async (text: string | null, asCopy: boolean): Promise<void> => {
    const own = (lastCheck.current += 1);
    setFile(text);
    setCopy(asCopy);
    setChecked(null);
    if (text === null) return;
    const result = await check(text, asCopy);
    if (own === lastCheck.current) setChecked(result);
  };
  const choose = async ({ target }: ChangeEvent<HTMLInputElement>): Promise<void> => {
    const chosen = target.files?.[0];
    await examine(null, asPracticeCopy);
    if (!chosen) return;
    const text = utf8Of(new Uint8Array(await chosen.arrayBuffer()));
    if (text === null) return setChecked({ kind: "unchecked", message: t("file.notUtf8", { name: chosen.name }) });
    await examine(text, asPracticeCopy);
  };
  return { file, asPracticeCopy, checked, choose, setPracticeCopy: (asCopy: boolean) => void examine(file, asCopy) };
}

function wayOut({ kind, path }: Warning) {
  const page = PAGES_OF_WARNINGS[kind];
  return (
    <span className="quiet">
      {t("warning.inFile")} <code dir="ltr">{path}</code> ·{" "}
      {page ? t("warning.later", { page: t(page.label) }) : <Link href="/conference/new">{t("file.toForm")}</Link>}
    </span>
  );
}

function FileProblems({ problems }: { readonly problems: readonly FileProblem[] }) {
  return (
    <div className="notice is-wrong" role="alert">
      <p>{t("file.problems", { count: problems.length })}</p>
      <ul className="problems">
        {problems.map(({ path, message }, place) => (
          <li key={place}>
            <code dir="ltr">{path === "" ? "/" : path}</code> {message}
          </li>
        ))}
      </ul>
    </div>
  );
}
