import { useState } from "react";
import { SecretariatOpenConferenceDocument } from "../../../api/generated/secretariat.js";
import { useAction } from "../../../parts/forms/action.js";
import { useTimes } from "../../../parts/app-context.js";
import { Confirmation } from "../../../parts/forms/confirmation.js";
import { Icon, type IconName } from "../../../parts/icon.js";
import { Problem } from "../../../parts/problem.js";
import { useNow } from "../../../parts/use-now.js";
import { day } from "../../../messages/formats.js";
import { t } from "../../../messages/messages.js";
import type { Conference } from "./types.js";

interface OpenConferenceProps {
  readonly conference: Conference;
  readonly className?: string;
  readonly icon?: IconName;
}

/** The button with which the secretariat opens a planned conference; nothing for others and afterwards. Before the first day it asks. */
export function OpenConference({ conference, className = "button is-main", icon }: OpenConferenceProps) {
  const open = useAction(SecretariatOpenConferenceDocument);
  const [isAsking, setAsking] = useState(false);
  const isEarly = useTimes().date(useNow()) < conference.startsOn;
  if (!conference.myParticipation?.isSecretariat || conference.state !== "PLANNED") return null;
  const run = (): void => void open.run({ input: { conferenceId: conference.id } });
  if (isAsking)
    return (
      <Confirmation label={t("desk.openEarly")} action={open} onCancel={() => setAsking(false)} onConfirm={run}>
        {t("desk.openEarlyWords", { day: day(conference.startsOn) })}
      </Confirmation>
    );
  return (
    <>
      <button
        type="button"
        className={className}
        disabled={open.isBusy}
        onClick={isEarly ? () => setAsking(true) : run}
      >
        {icon && <Icon name={icon} />}
        {t("desk.openConference")}
      </button>
      <Problem message={open.problem} />
    </>
  );
}
