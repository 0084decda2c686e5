import "./set-up.css";
import { useEffect } from "react";
import { days, list, zoneName } from "../../../messages/formats.js";
import { t } from "../../../messages/messages.js";
import { enumLabel } from "../../../parts/forms/action.js";
import { announceNow } from "../../../parts/announcer.js";
import { Dialogs, useDialogs } from "../../../parts/forms/dialog.js";
import { Icon } from "../../../parts/icon.js";
import { LoadingContent } from "../../../parts/frame/loading.js";
import type { Conference } from "../parts/types.js";
import { AddStaffDialog } from "./add-staff-dialog.js";
import { ConferenceState } from "./conference-state.js";
import { Delegations } from "./delegations.js";
import { DetailsDialog } from "./details-dialog.js";
import { DialogButton } from "./dialog-button.js";
import { Download } from "./download.js";
import { Places } from "./places.js";
import { Rules } from "./rules.js";
import { Staff } from "./staff.js";
import { type Structure, StructureContext, titleOf, useStructure } from "./structure.js";
import { useLiveStructure } from "./use-live-structure.js";

interface SetUpProps {
  readonly conference: Conference;
  /** Whether the page opens with the dialog that adds a member of the staff. */
  readonly addsStaff: boolean;
}

/** The structure of a conference: its details, regions, round tables, delegations, staff and rules. */
export function SetUp({ conference, addsStaff }: SetUpProps) {
  const { loaded, error, reload } = useLiveStructure(conference.id);
  if (!loaded) return <LoadingContent error={error} retry={reload} />;
  const isSecretariat = conference.myParticipation?.isSecretariat ?? false;
  const structure: Structure = {
    ...loaded,
    isSecretariat,
    mayRearrange: isSecretariat && loaded.conference.state !== "CLOSED",
    onChanged: () => {
      reload();
      announceNow(t("change.done"));
    },
  };
  return (
    <StructureContext value={structure}>
      <Dialogs>
        {addsStaff && isSecretariat && <AddingStaff />}
        <div className="structure">
          <Details />
          <div className="structure-side">
            <Places />
            <Staff viewerId={conference.myParticipation?.id} />
            {isSecretariat && <Download />}
          </div>
          <div className="structure-main">
            <Delegations />
            <Rules />
            <ConferenceState conference={conference} />
          </div>
        </div>
      </Dialogs>
    </StructureContext>
  );
}

function AddingStaff(): null {
  const openDialog = useDialogs();
  useEffect(() => openDialog((close) => <AddStaffDialog isSecondPerson onClose={close} />), [openDialog]);
  return null;
}

function Details() {
  const { conference, isSecretariat } = useStructure();
  const { theme, city, startsOn, endsOn, timeZone, workingLanguages, series } = conference;
  const facts = [
    [t("details.theme"), theme],
    [t("form.city"), city],
    [t("details.days"), days(startsOn, endsOn)],
    [t("form.timeZone"), zoneName(timeZone)],
    [t("details.languages"), list(workingLanguages.map((one) => enumLabel("language", one)))],
    [t("form.code"), `${series.code}/${conference.number}`],
    [t("form.series"), conference.seriesTitle === conference.title ? null : conference.seriesTitle],
  ].filter(([, value]) => value);
  return (
    <div className="structure-title">
      <div>
        <h1 dir="auto">{titleOf(conference)}</h1>
        <dl className="structure-facts">
          {facts.map(([label, value]) => (
            <div key={label}>
              <dt>{label}</dt>
              <dd>
                <bdi>{value}</bdi>
              </dd>
            </div>
          ))}
        </dl>
      </div>
      {isSecretariat && (
        <DialogButton dialog={(close) => <DetailsDialog onClose={close} />}>
          <Icon name="pen" /> {t("details.edit")}
        </DialogButton>
      )}
    </div>
  );
}
