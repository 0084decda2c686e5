import { useState } from "react";
import { SecretariatOpenHallScreenDocument } from "../../../api/generated/secretariat.js";
import { usePublicOrigin } from "../../../features/joining/use-public-origin.js";
import { useTimes } from "../../../parts/app-context.js";
import { CopyButton } from "../../../parts/forms/copy-button.js";
import { useAction } from "../../../parts/forms/action.js";
import { Dialog } from "../../../parts/forms/dialog.js";
import { language, t } from "../../../messages/messages.js";
import { signInLink } from "../../../parts/routes.js";
import { Qr } from "../../../parts/qr-code.js";
import { Problem } from "../../../parts/problem.js";
import { Confirmation } from "../../../parts/forms/confirmation.js";

/** Creates a sign-in link for a hall screen. The link cannot be shown again later. */
export function HallScreenDialog(props: {
  readonly roundTableId: string;
  readonly title: string;
  readonly onClose: () => void;
}) {
  const { roundTableId, title, onClose } = props;
  const open = useAction(SecretariatOpenHallScreenDocument);
  const times = useTimes();
  const origin = usePublicOrigin();
  const [access, setAccess] = useState<{ link: string; linkHere: string; expiresAt: string } | null>(null);
  const [isAsking, setAsking] = useState(false);
  const createLink = async (replace: boolean): Promise<void> => {
    const outcome = await open.run({ input: { roundTableId, replace } });
    if (outcome?.kind !== "done") return;
    setAsking(false);
    const { accessCode, expiresAt } = outcome.success;
    const path = `/${language()}/hall/${roundTableId}`;
    setAccess({ link: signInLink(accessCode, path, origin), linkHere: signInLink(accessCode, path), expiresAt });
  };
  return (
    <Dialog
      title={t("screen.title", { table: title })}
      onClose={onClose}
      actions={
        <>
          <button type="button" className="button" onClick={onClose}>
            {t("page.close")}
          </button>
          <button type="button" className="button" onClick={() => setAsking(true)}>
            {t("screen.replace")} …
          </button>
          {access ? (
            <a className="button is-main" href={access.linkHere} target="_blank" rel="noopener noreferrer">
              {t("screen.open")}
            </a>
          ) : (
            <button
              type="button"
              className="button is-main"
              disabled={open.isBusy}
              onClick={() => void createLink(false)}
            >
              {t("screen.make")}
            </button>
          )}
        </>
      }
    >
      <p>{t("screen.words")}</p>
      {access && (
        <>
          <Qr text={access.link} label={t("screen.qr")} />
          <p className="secret-link" dir="ltr">
            {access.link}
          </p>
          <CopyButton text={access.link} />
          <p>{t("screen.once")}</p>
          <p className="quiet">{t("screen.until", { at: times.moment(access.expiresAt) })}</p>
        </>
      )}
      {isAsking ? (
        <Confirmation
          label={t("screen.replaceNow")}
          action={open}
          onCancel={() => setAsking(false)}
          onConfirm={() => void createLink(true)}
        >
          {t("screen.replaceWords")}
        </Confirmation>
      ) : (
        <Problem message={open.problem} />
      )}
    </Dialog>
  );
}
