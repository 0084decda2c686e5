import { useState } from "react";
import { useLocation } from "wouter";
import type { ImportWarningKind } from "../../../api/generated/types.js";
import { type Key, t } from "../../../messages/messages.js";
import { Problem } from "../../../parts/problem.js";
import { useContinueAsSecretariat } from "../../../parts/frame/use-continue-as-secretariat.js";
import { BadgeSheet } from "../badges/badge-sheet.js";
import { ImportWarnings } from "./import-warnings.js";
import type { ImportedConference, Warning } from "./use-conference-import.js";

/** The pages on which the secretariat can act on a warning after the import. For the other kinds, the file must change. */
export const PAGES_OF_WARNINGS: Partial<Record<ImportWarningKind, { readonly path: string; readonly label: Key }>> = {
  NO_MEMBERS: { path: "set-up", label: "desk.setUp" },
  NO_ROUND_TABLES: { path: "set-up", label: "desk.setUp" },
  NO_DELEGATES: { path: "list", label: "desk.list" },
  CREDENTIALS_PENDING: { path: "delegations", label: "desk.delegations" },
  NO_FACILITATOR: { path: "set-up", label: "desk.conference" },
  NO_AGENDA: { path: "overview", label: "desk.overview" },
  TEXT_UNCLEAR: { path: "texts", label: "desk.texts" },
  TRANSLATION_UNCHECKED: { path: "texts", label: "desk.texts" },
};

/** Says that the conference exists now. Its creator goes on as the secretariat, or hands over its badge. */
export function Imported({ imported }: { readonly imported: ImportedConference }) {
  const { conference, access, warnings } = imported;
  const [, navigate] = useLocation();
  const enter = useContinueAsSecretariat(conference.id);
  const [showsBadge, setShowsBadge] = useState(false);
  const hasSecretariat = !warnings.some(({ kind }) => kind === "NO_SECRETARIAT");
  const wayOut = ({ kind }: Warning) => {
    const { path, label } = PAGES_OF_WARNINGS[kind]!;
    return (
      <button type="button" className="button is-small" disabled={enter.isBusy} onClick={() => void enter.run(path)}>
        {t("form.goTo", { step: t(label) })}
      </button>
    );
  };
  if (showsBadge)
    return (
      <>
        <h1>{t("created.title")}</h1>
        <p role="status">{t("created.handOver")}</p>
        <BadgeSheet
          conference={conference}
          badges={access.map(({ participationId: id, name, accessCode }) => ({
            id,
            name,
            accessCode,
            linesIn: ({ say }) => [say("role.SECRETARIAT")],
          }))}
          onDone={() => setShowsBadge(false)}
        />
      </>
    );
  return (
    <>
      <h1>{t("created.title")}</h1>
      <p role="status">{t(hasSecretariat ? "created.words" : "created.noSecretariat", { title: conference.title })}</p>
      <p className="desk-buttons">
        {hasSecretariat && (
          <button type="button" className="button is-main" disabled={enter.isBusy} onClick={() => void enter.run()}>
            {t("created.continue")}
          </button>
        )}
        {access.length > 0 && (
          <button type="button" className="button" onClick={() => setShowsBadge(true)}>
            {t("created.showBadge")}
          </button>
        )}
        <button type="button" className="button" onClick={() => navigate("/")}>
          {t("conferences.title")}
        </button>
      </p>
      <Problem message={enter.problem} />
      {hasSecretariat && (
        <ImportWarnings warnings={warnings.filter(({ kind }) => kind in PAGES_OF_WARNINGS)} wayOut={wayOut} />
      )}
    </>
  );
}
