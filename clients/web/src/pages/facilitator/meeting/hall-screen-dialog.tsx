import { useState } from "react";
import { FacilitatorOpenHallScreenDocument } from "../../../api/generated/facilitator.js";
import { usePublicOrigin } from "../../../features/joining/use-public-origin.js";
import { useAction } from "../../../parts/forms/action.js";
import { CopyButton } from "../../../parts/forms/copy-button.js";
import { Dialog } from "../../../parts/forms/dialog.js";
import { Problem } from "../../../parts/problem.js";
import { language, t } from "../../../messages/messages.js";
import { signInLink } from "../../../parts/routes.js";
import type { RoundTable } from "../../../features/chair/round-table-context.js";

/**
 * Creates a sign-in link for the hall screen. The screen signs in as an observer, so it shows only what everybody in
 * the hall may see.
 */
export function HallScreenDialog({
  roundTable,
  onClose,
}: {
  readonly roundTable: RoundTable;
  readonly onClose: () => void;
}) {
  const open = useAction(FacilitatorOpenHallScreenDocument);
  const origin = usePublicOrigin();
  const [code, setCode] = useState<string | null>(null);
  const path = `/${language()}/hall/${roundTable.id}`;
  const link = code && signInLink(code, path, origin);
  const make = async (): Promise<void> => {
    const outcome = await open.run({ input: { roundTableId: roundTable.id } });
    if (outcome?.kind === "done") setCode(outcome.success.accessCode);
  };
  return (
    <Dialog
      title={t("hallScreen.title")}
      onClose={onClose}
      actions={
        <>
          <button type="button" className="button" onClick={onClose}>
            {t("page.close")}
          </button>
          {code === null ? (
            <button type="button" className="button is-main" disabled={open.isBusy} onClick={() => void make()}>
              {t("hallScreen.make")}
            </button>
          ) : (
            <a className="button is-main" href={signInLink(code, path)} target="_blank" rel="noopener noreferrer">
              {t("hallScreen.open")}
            </a>
          )}
        </>
      }
    >
      <p>{t("hallScreen.words")}</p>
      {link && (
        <p className="link-row">
          <code dir="ltr">{link}</code> <CopyButton text={link} />
        </p>
      )}
      <Problem message={open.problem} />
    </Dialog>
  );
}
