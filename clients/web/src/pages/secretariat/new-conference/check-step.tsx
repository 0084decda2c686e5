import { Problem } from "../../../parts/problem.js";
import { t } from "../../../messages/messages.js";
import { ImportPreview } from "./import-preview.js";
import { ImportWarnings } from "./import-warnings.js";
import type { Checked, Preview, Warning } from "./use-conference-import.js";
import { placeProblems, type Step } from "./conference-draft.js";
import { useForm } from "./form-context.js";

interface CheckStepProps {
  /** What the server says about the file; null while it is checked. */
  readonly checked: Checked | null;
  readonly file: string;
  readonly isBusy: boolean;
  /** Why the last attempt to create the conference failed. */
  readonly error: string | null;
  readonly onOpen: (step: Step, path: string) => void;
  readonly onCheck: () => void;
  readonly onCreate: (preview: Preview) => void;
}

/** Step 5: shows what would be created, or leads to the fields with problems. Offers the conference file. */
export function CheckStep({ checked, file, isBusy, error, onOpen, onCheck, onCreate }: CheckStepProps) {
  const { draft, problems } = useForm();
  const { series, conference } = draft;
  if (!checked) return <p role="status">{t("form.checking")}</p>;
  return (
    <>
      {checked.kind === "unchecked" && (
        <p className="notice is-wrong" role="alert">
          {checked.message}{" "}
          <button type="button" className="button is-small" onClick={onCheck}>
            {t("page.tryAgain")}
          </button>
        </p>
      )}
      {problems.length > 0 && (
        <div className="notice is-wrong" role="alert">
          <p>{t("form.problems", { count: problems.length })}</p>
          <ul className="problems">
            {problems.map(({ step, path, message }) => (
              <li key={path + message}>
                <button type="button" className="button is-small" onClick={() => onOpen(step, path)}>
                  {t("form.goTo", { step: t(`stage.${step}`) })}
                </button>{" "}
                {message}
              </li>
            ))}
          </ul>
        </div>
      )}
      {checked.kind === "valid" && <ImportPreview preview={checked.preview} />}
      {checked.kind === "valid" && <Warnings warnings={checked.preview.warningDetails} onOpen={onOpen} />}
      {checked.kind === "valid" && (
        <p>
          {t("form.delegationsWords")} {t("form.changeLater")}
        </p>
      )}
      <Problem message={error} />
      <div className="row-of-buttons">
        {checked.kind === "valid" && problems.length === 0 && (
          <button
            type="button"
            className="button is-main making-next"
            disabled={isBusy}
            onClick={() => onCreate(checked.preview)}
          >
            {t("form.create")}
          </button>
        )}
        <a
          className="button"
          href={`data:application/json;charset=utf-8,${encodeURIComponent(file)}`}
          download={`${series.code}-${conference.number}.json`}
        >
          {t("form.download")}
        </a>
      </div>
      <p className="quiet">{t("form.downloadWords")}</p>
    </>
  );
}

/** Each warning leads to its field. The form has none for delegates and their credentials: the page after the import leads to them. */
function Warnings({ warnings, onOpen }: Pick<CheckStepProps, "onOpen"> & { readonly warnings: readonly Warning[] }) {
  const { draft } = useForm();
  const wayOut = (warning: Warning) => {
    const { step, path } = placeProblems(draft, [{ path: warning.path, message: "" }])[0]!;
    const field = warning.kind === "NO_FACILITATOR" ? `${path}/facilitator` : path;
    return (
      <button type="button" className="button is-small" onClick={() => onOpen(step, field)}>
        {t("form.goTo", { step: t(`stage.${step}`) })}
      </button>
    );
  };
  const shown = warnings.filter(({ kind }) => !["NO_DELEGATES", "NO_MEMBERS", "CREDENTIALS_PENDING"].includes(kind));
  return <ImportWarnings warnings={shown} wayOut={wayOut} />;
}
