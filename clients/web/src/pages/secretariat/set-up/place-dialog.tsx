import { Link } from "wouter";
import { StructureAgendaDocument } from "../../../api/generated/structure.js";
import { locale, t } from "../../../messages/messages.js";
import { enumLabel } from "../../../parts/forms/action.js";
import { isBetweenSplits, stateLabelOf } from "../../../parts/round-table/round-table-state.js";
import { useTimes } from "../../../parts/app-context.js";
import type { Closable } from "../../../parts/forms/form-dialog.js";
import { Loading } from "../../../parts/frame/loading.js";
import { usePolledQuery } from "../../../parts/requests/use-polled-query.js";
import { AppointmentsDialog } from "../parts/appointments-dialog.js";
import { DialogButton, ViewDialog } from "./dialog-button.js";
import { HallScreenDialog } from "./hall-screen-dialog.js";
import { RegionDialog, RemoveRegionDialog } from "./region-dialogs.js";
import {
  CancelRoundTableDialog,
  NewRoundTableDialog,
  RemoveRoundTableDialog,
  RenameRoundTableDialog,
} from "./round-table-dialogs.js";
import { RoundTableSeatsDialog } from "./seat-dialogs.js";
import { isLoneRoundTable, nameOfRegion, type Region, type RoundTable, titleOf, useStructure } from "./structure.js";
import { ReopeningNote } from "../../../features/structure/reopening-note.js";
import { ReopenButton } from "../../../features/structure/reopen-button.js";

interface PlaceDialogProps extends Closable {
  readonly roundTableId?: string;
  readonly regionId?: string | undefined;
}

/** A round table, a region, or both, with everything that can be done with them. */
export function PlaceDialog({ roundTableId, regionId, onClose }: PlaceDialogProps) {
  const { conference } = useStructure();
  const roundTable = conference.roundTables.find(({ id }) => id === roundTableId);
  const region = conference.regions.find(({ id }) => id === regionId);
  const title = roundTable ? titleOf(roundTable) : region ? nameOfRegion(region) : t("refusal.NOT_FOUND");
  return (
    <ViewDialog title={title} onClose={onClose}>
      {roundTable && <Facts roundTable={roundTable} />}
      {roundTable && <ReopeningNote id={roundTable.id} state={roundTable.state} />}
      {roundTable && <RoundTableSteps roundTable={roundTable} />}
      {roundTable && <Agenda roundTable={roundTable} />}
      {region && <RegionSteps region={region} hasRoundTable={roundTable !== undefined} />}
    </ViewDialog>
  );
}

interface OfRoundTable {
  readonly roundTable: RoundTable;
}

function Facts({ roundTable }: OfRoundTable) {
  const { id, kind, state, startsAt, quorum } = roundTable;
  const { conference, seats } = useStructure();
  const times = useTimes();
  const size = t("place.size", { count: seats.get(id)?.size ?? 0, quorum: quorum.requiredCount });
  const facts = [
    !isLoneRoundTable(conference) && enumLabel("tableKind", kind),
    size,
    startsAt && times.moment(startsAt),
  ];
  return (
    <p>
      <span className="state-mark" data-state={isBetweenSplits(roundTable) ? "CLOSED" : state}>
        {stateLabelOf(roundTable)}
      </span>{" "}
      <span className="quiet">{facts.filter(Boolean).join(" · ")}</span>
    </p>
  );
}

function RoundTableSteps({ roundTable }: OfRoundTable) {
  const { conference, isSecretariat, mayRearrange } = useStructure();
  const { id, state } = roundTable;
  const title = titleOf(roundTable);
  const reopens = mayRearrange && conference.conclusionsPublishedAt === null;
  return (
    <div className="desk-buttons">
      {reopens && state === "CLOSED" && <ReopenButton kind="roundTable" id={id} name={title} />}
      {reopens && state === "CANCELLED" && <ReopenButton kind="cancelled" id={id} name={title} />}
      {mayRearrange && state !== "CANCELLED" && (
        <DialogButton dialog={(close) => <RoundTableSeatsDialog roundTable={roundTable} onClose={close} />}>
          {t("seats.title")} …
        </DialogButton>
      )}
      {isSecretariat && (
        <>
          <DialogButton dialog={(close) => <RenameRoundTableDialog roundTable={roundTable} onClose={close} />}>
            {t("place.rename")} …
          </DialogButton>
          <DialogButton
            dialog={(close) => (
              <AppointmentsDialog conferenceId={conference.id} roundTableId={id} name={title} onClose={close} />
            )}
          >
            {t("appointment.open")}
          </DialogButton>
        </>
      )}
      <DialogButton dialog={(close) => <HallScreenDialog roundTableId={id} title={title} onClose={close} />}>
        {t("glance.screen")} …
      </DialogButton>
      {mayRearrange && state === "SCHEDULED" && (
        <DialogButton dialog={(close) => <CancelRoundTableDialog roundTable={roundTable} onClose={close} />}>
          {t("cancelTable.send")} …
        </DialogButton>
      )}
      {mayRearrange && (state === "SCHEDULED" || state === "CANCELLED") && (
        <DialogButton
          className="button is-grave"
          dialog={(close) => <RemoveRoundTableDialog roundTable={roundTable} onClose={close} />}
        >
          {t("form.removeTable")} …
        </DialogButton>
      )}
    </div>
  );
}

function Agenda({ roundTable: { id, state } }: OfRoundTable) {
  const { conference, mayRearrange } = useStructure();
  const { data, error, reload } = usePolledQuery(StructureAgendaDocument, { id, locale: locale() }, 0);
  const items = data?.roundTable?.agendaItems;
  return (
    <>
      <h3 className="structure-part">{t("form.agenda")}</h3>
      {!items && <Loading error={error} retry={reload} />}
      {items?.length === 0 && <p className="quiet">{t("task.agendaWords")}</p>}
      <ol>
        {items?.map(({ id: itemId, position, title, plannedMinutes: minutes }) => (
          <li key={itemId} className="numbered">
            <span className="number">{position}.</span>
            <span>
              <bdi>{title}</bdi>
              {minutes !== null && <span className="quiet"> · {t("setUp.minutes", { minutes })}</span>}
            </span>
          </li>
        ))}
      </ol>
      {mayRearrange && state !== "CLOSED" && state !== "CANCELLED" && (
        <div className="desk-buttons">
          <Link className="button" href={`/table/${id}/agenda`}>
            {t("place.agenda")}
          </Link>
          <Link className="button" href={`/conference/${conference.id}/programme`}>
            {t("lobby.programmeWords")}
          </Link>
        </div>
      )}
    </>
  );
}

function RegionSteps({ region, hasRoundTable }: { readonly region: Region; readonly hasRoundTable: boolean }) {
  const { delegations, isSecretariat, mayRearrange } = useStructure();
  const count = delegations.filter((one) => one.region?.id === region.id).length;
  return (
    <>
      {hasRoundTable ? (
        <h3 className="structure-part">
          {t("effect.value", { label: t("form.region"), value: nameOfRegion(region) })}
        </h3>
      ) : (
        <p className="quiet">{t("place.bare", { count })}</p>
      )}
      <div className="desk-buttons">
        {mayRearrange && !hasRoundTable && (
          <DialogButton dialog={(close) => <NewRoundTableDialog region={region} onClose={close} />}>
            {t("form.addTable")} …
          </DialogButton>
        )}
        {isSecretariat && (
          <DialogButton dialog={(close) => <RegionDialog region={region} onClose={close} />}>
            {t("region.rename")} …
          </DialogButton>
        )}
        {mayRearrange && !hasRoundTable && (
          <DialogButton
            className="button is-grave"
            dialog={(close) => <RemoveRegionDialog region={region} onClose={close} />}
          >
            {t("region.remove")} …
          </DialogButton>
        )}
      </div>
    </>
  );
}
