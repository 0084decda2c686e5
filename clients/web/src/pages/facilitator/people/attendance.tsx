import { useState } from "react";
import { FacilitatorCallAttendanceDocument } from "../../../api/generated/facilitator-actions.js";
import { PeopleMakeHeadDocument, PeopleOfSeatsDocument } from "../../../api/generated/people.js";
import { ActionMenu } from "../../../features/chair/action-menu.js";
import { useNeeds } from "../../../features/chair/actions.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import type { RoundTable, Seat } from "../../../features/chair/types.js";
import { useReportChange, useUndo } from "../../../features/chair/undo.js";
import { useAct } from "../../../features/chair/use-act.js";
import { useJoining } from "../../../features/joining/use-joining.js";
import { ofType } from "../../../live/event-subjects.js";
import { t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/forms/action.js";
import { Icon } from "../../../parts/icon.js";
import { nameOf, searchable } from "../../../parts/names.js";
import { withObservers } from "../../../parts/round-table/presence-figure.js";
import { useRoundTableQuery } from "../../../parts/requests/use-round-table-query.js";
import { useCorrectAttendance, useTakeBackPresence } from "./correct-attendance.js";
import { useFloorAloud } from "./floor-aloud.js";
import { usePeopleActions, useSeatActions } from "./people-actions.js";
import type { SeatProps } from "./seat-dialogs.js";

/** A longer list has a search. */
const MOST_WITHOUT_SEARCH = 12;

/** Who is present, and whether that is enough to decide. */
export function Attendance() {
  const { roundTable, mayPreside } = useRoundTable();
  const { seats } = roundTable;
  const record = useAction(FacilitatorCallAttendanceDocument);
  const report = useReportChange();
  const status = useUndo();
  const takeBack = useTakeBackPresence();
  const people = usePeople();
  const [search, setSearch] = useState("");
  const found = seats.filter(({ delegation }) => searchable(nameOf(delegation)).includes(searchable(search.trim())));
  const set = (delegationId: string, isPresent: boolean) =>
    record.run({ input: { roundTableId: roundTable.id, entries: [{ delegationId, isPresent }] } });
  const change = async ({ delegation, isPresent }: Seat): Promise<void> => {
    const outcome = await set(delegation.id, !isPresent);
    // In the status line, because the top of a long list is out of sight.
    if (outcome && outcome.kind !== "done") status.report({ text: outcome.message, undo: null, isRefusal: true });
    if (outcome?.kind !== "done") return;
    const name = nameOf(delegation);
    if (isPresent) report(t("presence.nowAbsent", { name }), () => set(delegation.id, true));
    else report(t("presence.nowPresent", { name }), () => takeBack([delegation.id]));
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
            {(people ?? mayPreside) && <SeatPeople delegation={seat.delegation} people={people?.get(seat.id) ?? []} />}
          </li>
        ))}
      </ul>
    </>
  );
}

function SeatPeople(seat: SeatProps) {
  const first = seat.people.find((delegate) => delegate.function === "HEAD") ?? seat.people[0];
  return (
    <>
      <span className="seat-person small quiet">
        <bdi>{first?.participation.displayName}</bdi>
      </span>
      <ActionMenu
        subject={nameOf(seat.delegation)}
        actions={[
          useFloorAloud(nameOf(seat.delegation)),
          useCorrectAttendance(seat.delegation),
          ...useSeatActions()(seat),
        ]}
      />
      {first && seat.people.every((delegate) => delegate.function === "ADVISER") && <MakeHead {...seat} />}
    </>
  );
}

/** A head can leave for another country. Advisers alone look present, and cannot vote. */
function MakeHead({ people }: SeatProps) {
  const { act } = useAct();
  if (useNeeds().notOver) return null;
  return (
    <div className="notice is-warning small seat-headless">
      <p>{t("mend.noHead")}</p>
      {people.map(({ id: toDelegateId, participation }) => (
        <button
          key={toDelegateId}
          type="button"
          className="button is-small"
          onClick={() => void act(PeopleMakeHeadDocument, { input: { toDelegateId } })}
        >
          {t("mend.makeHead", { name: participation.displayName })}
        </button>
      ))}
    </div>
  );
}

const changesPeople = ofType(/^(Delegate(?!Checked)|AdmissionEnded|HeadHandedOver|PersonRenamed)/);

/** The people by the id of their seat; null for a chair who does not admit people. */
function usePeople(): ReadonlyMap<string, SeatProps["people"]> | null {
  const { id } = useRoundTable().roundTable;
  const pause = !useJoining();
  const { data } = useRoundTableQuery(PeopleOfSeatsDocument, { id }, { pause, changedBy: changesPeople });
  return pause ? null : new Map(data?.roundTable?.seats.map((seat) => [seat.id, seat.delegation.delegates]));
}

function presenceOf({ seats, state, quorum }: RoundTable): string {
  if (state === "CLOSED") return t("delegations.title");
  if (seats.length === 0) return t("presence.nobody");
  const present = quorum.presentCount;
  const figure = t(quorum.isMet ? "presence.enough" : "presence.short", { present, missing: -quorum.margin });
  return withObservers(figure, seats);
}
