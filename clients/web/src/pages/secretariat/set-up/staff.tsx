import { list } from "../../../messages/formats.js";
import { type Key, t } from "../../../messages/messages.js";
import { enumLabel } from "../../../parts/forms/action.js";
import type { Closable } from "../../../parts/forms/form-dialog.js";
import { Icon } from "../../../parts/icon.js";
import { AddStaffDialog } from "./add-staff-dialog.js";
import { DialogButton, ViewDialog } from "./dialog-button.js";
import { describeAppointment, PersonDialog } from "./person-dialog.js";
import { Entry } from "./places.js";
import { type Person, useStructure } from "./structure.js";

interface Team {
  readonly label: Key;
  readonly has: (person: Person) => boolean;
}

const TEAMS: readonly Team[] = [
  { label: "staff.chairs", has: ({ appointments }) => Boolean(appointments?.length) },
  { label: "staff.office", has: ({ isSecretariat, isCredentialsOfficer }) => isSecretariat || isCredentialsOfficer },
  { label: "staff.translators", has: ({ translatedRoundTableIds }) => Boolean(translatedRoundTableIds?.length) },
];

interface StaffProps {
  readonly viewerId: string | undefined;
}

/** The people with a function. Only the secretariat sees them. */
export function Staff({ viewerId }: StaffProps) {
  const { staff } = useStructure().conference;
  if (!staff) return null;
  return (
    <section aria-label={t("staff.title")}>
      <div className="structure-heading">
        <h2>{t("staff.title")}</h2>
      </div>
      <div className="sheet">
        <ul className="structure-entries">
          {TEAMS.map((team) => (
            <Entry
              key={team.label}
              name={t(team.label)}
              words={t("people.count", { count: staff.filter(team.has).length })}
              dialog={(close) => <TeamDialog team={team} viewerId={viewerId} onClose={close} />}
            />
          ))}
        </ul>
        <div className="structure-additions">
          <DialogButton className="button is-plain is-small" dialog={(close) => <AddStaffDialog onClose={close} />}>
            <Icon name="plus" /> {t("staff.add")}
          </DialogButton>
        </div>
      </div>
    </section>
  );
}

function TeamDialog({ team, viewerId, onClose }: Closable & StaffProps & { readonly team: Team }) {
  const { conference } = useStructure();
  const people = (conference.staff ?? []).filter(team.has);
  const describe = (person: Person): string => {
    const functions = list([
      ...(person.isSecretariat ? [enumLabel("role", "SECRETARIAT")] : []),
      ...(person.isCredentialsOfficer ? [enumLabel("role", "CREDENTIALS_OFFICER")] : []),
      ...(person.translatedRoundTableIds?.length ? [enumLabel("role", "TRANSLATOR")] : []),
      ...(person.appointments ?? []).map((one) => describeAppointment(one, conference)),
    ]);
    return person.hasAccessCode ? functions : `${functions} · ${t("staff.noCode")}`;
  };
  return (
    <ViewDialog title={t(team.label)} onClose={onClose}>
      {people.length === 0 && <p>{t("staff.none")}</p>}
      <ul className="structure-entries">
        {people.map((person) => (
          <Entry
            key={person.id}
            name={person.displayName}
            words={describe(person)}
            dialog={(close) => <PersonDialog first={person} isViewer={person.id === viewerId} onClose={close} />}
          />
        ))}
      </ul>
    </ViewDialog>
  );
}
