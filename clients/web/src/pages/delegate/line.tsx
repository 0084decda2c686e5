import type { ReactNode } from "react";
import { enumLabel } from "../../parts/forms/action.js";
import { Countdown } from "../../parts/time/countdown.js";
import { Icon, type IconName } from "../../parts/icon.js";
import { interruptedBy } from "../../parts/round-table/interrupted.js";
import { nameOf } from "../../parts/names.js";
import { t } from "../../messages/messages.js";
import type { Viewer } from "../../features/delegation/viewer.js";

interface LineProps {
  readonly icon: IconName;
  readonly title: string;
  readonly children?: ReactNode;
  readonly onOpen?: () => void;
}

/** A fact in one line. If it leads somewhere, it is a button. */
export function Line({ icon, title, children, onOpen }: LineProps) {
  const content = (
    <>
      <Icon name={icon} />
      <span>
        <strong dir="auto">{title}</strong>
        <span className="small quiet">{children}</span>
      </span>
    </>
  );
  return (
    <li data-icon={icon}>
      {onOpen ? (
        <button type="button" onClick={onOpen}>
          {content}
          <Icon name="forward" />
        </button>
      ) : (
        <div>{content}</div>
      )}
    </li>
  );
}

export function SpeakerLine({ speaker }: { readonly speaker: Viewer["roundTable"]["speaker"] }) {
  if (!speaker) return null;
  const interrupted = interruptedBy(speaker);
  return (
    <Line icon="speaker" title={t("delegate.floor.has", { name: nameOf(speaker.delegation) })}>
      {enumLabel("intervention", speaker.kind)}
      {interrupted && ` · ${t("speakers.interrupted", { name: nameOf(interrupted.delegation) })}`}
      {speaker.endsAt && (
        <>
          {" · "}
          <Countdown until={speaker.endsAt} label={t("delegate.floor.timeLeft")} />
        </>
      )}
    </Line>
  );
}
