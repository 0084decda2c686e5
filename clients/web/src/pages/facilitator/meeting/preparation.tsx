import type { ReactNode } from "react";
import { Link } from "wouter";
import { useTimes } from "../../../parts/app-context.js";
import { useDialogs } from "../../../parts/forms/dialog.js";
import { Icon } from "../../../parts/icon.js";
import { t } from "../../../messages/messages.js";
import type { RoundTable } from "../../../features/chair/round-table-context.js";
import { HallScreenDialog } from "./hall-screen-dialog.js";

/** What the chair should know before the sitting opens. */
export function Preparation({ roundTable }: { readonly roundTable: RoundTable }) {
  const openDialog = useDialogs();
  const times = useTimes();
  const { quorum, seats, myAdmission, presidingOfficer, conference } = roundTable;
  const absent = seats.filter(({ isPresent }) => !isPresent).length;
  const isReady = quorum.isMet && presidingOfficer !== null;
  return (
    <section aria-labelledby="preparation-title">
      {roundTable.startsAt && <p className="above">{times.moment(roundTable.startsAt)}</p>}
      <h1 id="preparation-title">{t(isReady ? "preparation.ready" : "preparation.notReady")}</h1>
      <ul className="checks">
        <Check isDone={quorum.isMet} title={t("preparation.present", { count: quorum.presentCount })}>
          {t("preparation.quorum", { required: quorum.requiredCount, absent })}
        </Check>
        <Check
          isDone={presidingOfficer !== null}
          title={
            myAdmission.isPresiding
              ? t("preparation.youPreside")
              : presidingOfficer
                ? t("preparation.presides", { name: presidingOfficer.displayName })
                : t("preparation.noChair")
          }
        >
          {conference.myParticipation?.isSecretariat && (
            <Link href={`/conference/${conference.id}`}>{t("preparation.appoint")}</Link>
          )}
        </Check>
        <Check
          isDone={roundTable.agendaItems.length > 0}
          title={t("preparation.agenda", { count: roundTable.agendaItems.length })}
        >
          {roundTable.agendaItems.length > 1 && t("preparation.first")}
        </Check>
        <li>
          <Icon name="list" />
          <div>
            <strong>{t("preparation.hall")}</strong>
            <p className="quiet">{t("preparation.hallExplanation")}</p>
          </div>
          <button
            type="button"
            className="button is-plain"
            onClick={() => openDialog((close) => <HallScreenDialog roundTable={roundTable} onClose={close} />)}
          >
            {t("action.hall")}
          </button>
        </li>
      </ul>
    </section>
  );
}

function Check({
  isDone,
  title,
  children,
}: {
  readonly isDone: boolean;
  readonly title: string;
  readonly children?: ReactNode;
}) {
  return (
    <li data-open={!isDone || undefined}>
      <Icon name={isDone ? "check" : "warning"} />
      <div>
        <strong>{title}</strong>
        {children && <p className="quiet">{children}</p>}
      </div>
    </li>
  );
}
