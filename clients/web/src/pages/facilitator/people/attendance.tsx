import { useState } from "react";
import { FacilitatorCallAttendanceDocument } from "../../../api/generated/facilitator-actions.js";
import { ActionMenu } from "../../../features/chair/action-menu.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import type { RoundTable, Seat } from "../../../features/chair/types.js";
import { useReportChange } from "../../../features/chair/undo.js";
import { t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/action.js";
import { Icon } from "../../../parts/icon.js";
import { nameOf, searchable } from "../../../parts/names.js";
import { Problem } from "../../../parts/problem.js";
import { usePeopleActions } from "./people-actions.js";

/** A longer list has a search. */
const MOST_WITHOUT_SEARCH = 12;

/** Who is present, and whether that is enough to decide. */
export function Attendance() {
  const { roundTable, mayPreside } = useRoundTable();
  const { seats } = roundTable;
  const record = useAction(FacilitatorCallAttendanceDocument);
  const report = useReportChange();
  const [search, setSearch] = useState("");
  const found = seats.filter(({ delegation }) => searchable(nameOf(delegation)).includes(searchable(search.trim())));
  const set = (delegationId: string, isPresent: boolean) =>
    record.run({ input: { roundTableId: roundTable.id, entries: [{ delegationId, isPresent }] } });
  const change = async ({ delegation, isPresent }: Seat): Promise<void> => {
    if ((await set(delegation.id, !isPresent))?.kind !== "done") return;
    report(t(isPresent ? "presence.nowAbsent" : "presence.nowPresent", { name: nameOf(delegation) }), () =>
      set(delegation.id, isPresent),
    );
  };
  return (
    <>
      <div className="top">
        <h2 id="delegations-title" className="figures">
          {presenceOf(roundTable)}
        </h2>
        <ActionMenu subject={t("panel.people")} actions={usePeopleActions()} />
      </div>
      {(seats.length > MOST_WITHOUT_SEARCH || search !== "") && (
        <div className="search">
          <Icon name="search" />
          <input
            type="search"
            value={search}
            placeholder={t("delegations.find")}
            aria-label={t("delegations.find")}
            onChange={({ target }) => setSearch(target.value)}
          />
        </div>
      )}
      <Problem message={record.problem} />
      <ul className="seats" aria-label={t("delegations.title")}>
        {found.map((seat) => (
          <li key={seat.id} className="seat" data-absent={!seat.isPresent || undefined}>
            <label>
              <input
                type="checkbox"
                checked={seat.isPresent}
                disabled={!mayPreside || roundTable.state === "CLOSED"}
                aria-disabled={record.isBusy || undefined}
                onChange={() => void change(seat)}
              />
              <bdi className="seat-name">{nameOf(seat.delegation)}</bdi>
            </label>
          </li>
        ))}
      </ul>
    </>
  );
}

function presenceOf({ seats, state, quorum }: RoundTable): string {
  if (state === "CLOSED") return t("delegations.title");
  if (seats.length === 0) return t("presence.nobody");
  const present = quorum.presentCount;
  return quorum.isMet ? t("presence.enough", { present }) : t("presence.short", { present, missing: -quorum.margin });
}
