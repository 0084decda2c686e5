import "./bilaterals.css";
import { useEffect } from "react";
import { ArrangementDocument, ArrangeMeetingsDocument } from "../../api/generated/bilaterals.js";
import type { ArrangementFieldsFragment } from "../../api/generated/types.js";
import { t } from "../../messages/messages.js";
import { useAction } from "../../parts/forms/action.js";
import { AnchorHeading } from "../../parts/anchor-heading.js";
import { useTimes } from "../../parts/app-context.js";
import { Problem } from "../../parts/problem.js";
import { useQuery } from "../../parts/requests/use-query.js";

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
  // With few meetings or none, the rounded figures are the same.
  const hasFigures = last !== null && last.requested > 0;
  const arrange = async (): Promise<void> => {
    await action.run({ input: { conferenceId: id } });
    // Also after a failure, because the response can get lost although the meetings were arranged.
    reload({ requestPolicy: "network-only" });
  };
  return (
    <section className="bilaterals panel" aria-labelledby="bilaterals">
      <AnchorHeading id="bilaterals">{t("bilateral.title")}</AnchorHeading>
      <p className="quiet">{t(slots.length === 0 ? "arrangement.noSlots" : "arrangement.words")}</p>
      {slots.length > 0 && (
        <>
          <table className="bilateral-slots">
            <thead>
              <tr>
                <th scope="col">{t("arrangement.time")}</th>
                <th scope="col">{t("arrangement.tables")}</th>
                {hasFigures && <th scope="col">{t("arrangement.inUse")}</th>}
              </tr>
            </thead>
            <tbody>
              {slots.map(({ id: slotId, startsAt, bilateralTables, bilateralTablesInUse }) => (
                <tr key={slotId}>
                  <th scope="row">{times.moment(startsAt!)}</th>
                  <td>{bilateralTables}</td>
                  {hasFigures && <td>{bilateralTablesInUse}</td>}
                </tr>
              ))}
            </tbody>
          </table>
          {!last && <p>{t("arrangement.notYet")}</p>}
          <p className="row-of-buttons">
            <button type="button" className="button" disabled={action.isBusy} onClick={() => void arrange()}>
              {t(action.isBusy ? "arrangement.running" : "arrangement.arrange")}
            </button>
          </p>
        </>
      )}
      <Problem message={action.problem} />
      {last && slots.length > 0 && <Result last={last} />}
    </section>
  );
}

/** Says whether every agreed meeting got a table, unless the answer could show who meets. */
function Result({ last }: { readonly last: NonNullable<ArrangementFieldsFragment["bilateralArrangement"]> }) {
  const times = useTimes();
  const { isComplete, isOptimal, arranged, requested, arrangedAt } = last;
  const answer =
    isComplete === null ? "arrangement.untold" : isComplete ? "arrangement.complete" : "arrangement.incomplete";
  // Rounded totals are equal also if a few meetings have no table.
  const hasShortfall = !isComplete && arranged < requested;
  return (
    <div className={isComplete === null ? "notice" : isComplete ? "notice is-good" : "notice is-warning"} role="status">
      <p>
        <strong>{t(answer)}</strong> {isComplete === null && t("arrangement.untoldWhy")}{" "}
        {hasShortfall && t("arrangement.result", { arranged, requested })}{" "}
        {(isComplete === false || hasShortfall) && t(isOptimal ? "arrangement.addTables" : "arrangement.best")}
      </p>
      <p className="small">{t("arrangement.asOf", { at: times.moment(arrangedAt) })}</p>
    </div>
  );
}
