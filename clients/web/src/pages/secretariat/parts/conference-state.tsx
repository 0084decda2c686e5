import { useState } from "react";
import {
  SecretariatCloseConferenceDocument,
  SecretariatOpenConferenceDocument,
} from "../../../api/generated/secretariat.js";
import { enumLabel, useAction } from "../../../parts/action.js";
import { Dialog } from "../../../parts/dialog.js";
import { Problem } from "../../../parts/problem.js";
import { t } from "../../../messages/messages.js";
import type { Conference } from "./types.js";

/** The state of the conference. The secretariat can open it, and close it after a question. */
export function ConferenceState({ conference }: { readonly conference: Conference }) {
  const close = useAction(SecretariatCloseConferenceDocument);
  const [isDialogOpen, setDialogOpen] = useState(false);
  const input = { conferenceId: conference.id };
  const isSecretariat = conference.myParticipation?.isSecretariat ?? false;
  const finish = async (): Promise<void> => {
    if ((await close.run({ input }))?.kind === "done") setDialogOpen(false);
  };
  return (
    <div className="desk-buttons" role="group" aria-label={t("desk.state")}>
      <span className="state-mark" data-state={conference.state}>
        {enumLabel("conferenceState", conference.state)}
      </span>
      <OpenConference conference={conference} />
      {isSecretariat && conference.state === "IN_SESSION" && (
        <button type="button" className="button" onClick={() => setDialogOpen(true)}>
          {t("desk.closeConference")} …
        </button>
      )}
      {isDialogOpen && (
        <Dialog
          title={t("desk.closeConference")}
          onClose={() => setDialogOpen(false)}
          actions={
            <>
              <button type="button" className="button" onClick={() => setDialogOpen(false)}>
                {t("page.cancel")}
              </button>
              <button type="button" className="button is-grave" disabled={close.isBusy} onClick={() => void finish()}>
                {t("desk.closeConference")}
              </button>
            </>
          }
        >
          <p>{t("desk.closeWords")}</p>
          <Problem message={close.problem} />
        </Dialog>
      )}
    </div>
  );
}

interface OpenConferenceProps {
  readonly conference: Conference;
  readonly className?: string;
}

/** The button with which the secretariat opens a planned conference; nothing for others and afterwards. */
export function OpenConference({ conference, className = "button is-main" }: OpenConferenceProps) {
  const open = useAction(SecretariatOpenConferenceDocument);
  if (!conference.myParticipation?.isSecretariat || conference.state !== "PLANNED") return null;
  const run = (): void => void open.run({ input: { conferenceId: conference.id } });
  return (
    <>
      <button type="button" className={className} disabled={open.isBusy} onClick={run}>
        {t("desk.openConference")}
      </button>
      <Problem message={open.problem} />
    </>
  );
}
