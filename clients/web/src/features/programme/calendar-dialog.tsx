import { useState } from "react";
import { CalendarDocument, CreateCalendarDocument, DeleteCalendarDocument } from "../../api/generated/programme.js";
import { locale, t } from "../../messages/messages.js";
import { useAction } from "../../parts/forms/action.js";
import { CopyButton } from "../../parts/forms/copy-button.js";
import { Dialog } from "../../parts/forms/dialog.js";
import { Loading } from "../../parts/frame/loading.js";
import { Problem } from "../../parts/problem.js";
import { Qr } from "../../parts/qr-code.js";
import { useQuery } from "../../parts/requests/use-query.js";

interface CalendarDialogProps {
  readonly conferenceId: string;
  readonly onClose: () => void;
}

/**
 * Creates an address from which calendar programs load the own sittings. It cannot be shown again later, so somebody who has
 * lost it makes a new one.
 */
export function CalendarDialog({ conferenceId, onClose }: CalendarDialogProps) {
  const [{ data, error }, refetch] = useQuery({ query: CalendarDocument, requestPolicy: "network-only" });
  const create = useAction(CreateCalendarDocument);
  const remove = useAction(DeleteCalendarDocument);
  const [path, setPath] = useState<string | null>(null);
  const [isRemoving, setRemoving] = useState(false);
  const hasCalendar = path !== null || data?.viewer.hasCalendar === true;
  const make = async (): Promise<void> => {
    const outcome = await create.run({ input: { conferenceId, locale: locale() } });
    if (outcome?.kind === "done") setPath(outcome.success.path);
  };
  const finish = async (): Promise<void> => {
    if ((await remove.run({ input: { conferenceId } }))?.kind !== "done") return;
    setPath(null);
    setRemoving(false);
    refetch({ requestPolicy: "network-only" });
  };
  const isBusy = create.isBusy || remove.isBusy;
  return (
    <Dialog
      title={t("calendar.title")}
      onClose={onClose}
      actions={
        isRemoving ? (
          <>
            <button type="button" className="button" onClick={() => setRemoving(false)}>
              {t("page.cancel")}
            </button>
            <button type="button" className="button is-grave" disabled={isBusy} onClick={() => void finish()}>
              {t("calendar.remove")}
            </button>
          </>
        ) : (
          <>
            <button type="button" className="button" onClick={onClose}>
              {t("page.close")}
            </button>
            {hasCalendar && (
              <button type="button" className="button" onClick={() => setRemoving(true)}>
                {t("calendar.remove")} …
              </button>
            )}
            {path === null ? (
              <button type="button" className="button is-main" disabled={isBusy || !data} onClick={() => void make()}>
                {t(hasCalendar ? "calendar.renew" : "calendar.make")}
              </button>
            ) : (
              <a className="button is-main" href={`webcal://${location.host}${path}`}>
                {t("calendar.open")}
              </a>
            )}
          </>
        )
      }
    >
      {isRemoving ? (
        <p>{t("calendar.removeWords")}</p>
      ) : (
        <>
          <p>{t("calendar.words")}</p>
          {!data && <Loading error={error} retry={refetch} />}
          {path === null && hasCalendar && <p>{t("calendar.exists")}</p>}
          {path !== null && <Address path={path} />}
          <p className="notice is-warning">{t("calendar.secret")}</p>
        </>
      )}
      <Problem message={create.problem ?? remove.problem} />
    </Dialog>
  );
}

/** The new address: as a QR code for a phone, and to copy. */
function Address({ path }: { readonly path: string }) {
  const address = `${location.origin}${path}`;
  return (
    <div className="calendar-address">
      <Qr text={`webcal://${location.host}${path}`} label={t("calendar.qr")} />
      <div>
        <p className="calendar-scan">{t("calendar.scan")}</p>
        <p>{t("calendar.copy")}</p>
        <p className="calendar-link small" dir="ltr">
          {address}
        </p>
        <CopyButton text={address} />
      </div>
    </div>
  );
}
