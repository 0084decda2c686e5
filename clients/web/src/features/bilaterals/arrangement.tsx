import "./bilaterals.css";
import { useEffect } from "react";
import { ArrangementDocument, ArrangeMeetingsDocument } from "../../api/generated/bilaterals.js";
import { t } from "../../messages/messages.js";
import { useAction } from "../../parts/action.js";
import { useTimes } from "../../parts/app-context.js";
import { Problem } from "../../parts/problem.js";
import { useQuery } from "../../parts/use-query.js";

interface ArrangementProps {
  readonly conferenceId: string;
  /** The times and tables are loaded again when it changes. */
  readonly programmeVersion: number | null;
}

/** Arranges the bilateral meetings. The secretariat sees about how many tables are in use, and never by whom. */
export function Arrangement({ conferenceId: id, programmeVersion }: ArrangementProps) {
  const times = useTimes();
  const [{ data }, reload] = useQuery({
    query: ArrangementDocument,
    variables: { id },
    requestPolicy: "cache-and-network",
  });
  useEffect(() => reload({ requestPolicy: "network-only" }), [programmeVersion, reload]);
  const action = useAction(ArrangeMeetingsDocument);
  const conference = data?.conference;
  if (!conference) return null;
  const { bilateralArrangement: last, sittings } = conference;
  const slots = sittings.filter((one) => one.bilateralTables > 0 && !one.isCancelled && one.startsAt);
  const arrange = async (): Promise<void> => {
    await action.run({ input: { conferenceId: id } });
    // Also after a failure, because the response can get lost although the meetings were arranged.
    reload({ requestPolicy: "network-only" });
  };
  return (
    <section className="bilaterals panel" aria-labelledby="arrangement">
      <h2 id="arrangement">{t("bilateral.title")}</h2>
      <p className="quiet">{t(slots.length === 0 ? "arrangement.noSlots" : "arrangement.words")}</p>
      {slots.length > 0 && (
        <>
          <table className="bilateral-slots">
            <thead>
              <tr>
                <th scope="col">{t("arrangement.time")}</th>
                <th scope="col">{t("arrangement.tables")}</th>
                <th scope="col">{t("arrangement.inUse")}</th>
              </tr>
            </thead>
            <tbody>
              {slots.map(({ id: slotId, startsAt, bilateralTables, bilateralTablesInUse }) => (
                <tr key={slotId}>
                  <th scope="row">{times.moment(startsAt!)}</th>
                  <td>{bilateralTables}</td>
                  <td>{bilateralTablesInUse}</td>
                </tr>
              ))}
            </tbody>
          </table>
          <p className="row-of-buttons">
            <button type="button" className="button" disabled={action.isBusy} onClick={() => void arrange()}>
              {t(action.isBusy ? "arrangement.running" : "arrangement.arrange")}
            </button>
          </p>
        </>
      )}
      <Problem message={action.problem} />
      {last && (
        <p role="status">
          <strong>
            {last.requested === 0
              ? t("arrangement.few")
              : t("arrangement.result", { arranged: last.arranged, requested: last.requested })}
          </strong>{" "}
          {t(last.isOptimal ? "arrangement.optimal" : "arrangement.best")}{" "}
          <span className="quiet">{times.moment(last.arrangedAt)}</span>
        </p>
      )}
    </section>
  );
}
