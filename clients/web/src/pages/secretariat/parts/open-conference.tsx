import { SecretariatOpenConferenceDocument } from "../../../api/generated/secretariat.js";
import { useAction } from "../../../parts/action.js";
import { Icon, type IconName } from "../../../parts/icon.js";
import { Problem } from "../../../parts/problem.js";
import { t } from "../../../messages/messages.js";
import type { Conference } from "./types.js";

interface OpenConferenceProps {
  readonly conference: Conference;
  readonly className?: string;
  readonly icon?: IconName;
}

/** The button with which the secretariat opens a planned conference; nothing for others and afterwards. */
export function OpenConference({ conference, className = "button is-main", icon }: OpenConferenceProps) {
  const open = useAction(SecretariatOpenConferenceDocument);
  if (!conference.myParticipation?.isSecretariat || conference.state !== "PLANNED") return null;
  const run = (): void => void open.run({ input: { conferenceId: conference.id } });
  return (
    <>
      <button type="button" className={className} disabled={open.isBusy} onClick={run}>
        {icon && <Icon name={icon} />}
        {t("desk.openConference")}
      </button>
      <Problem message={open.problem} />
    </>
  );
}
