import { SecretariatCloseConferenceDocument } from "../../../api/generated/secretariat.js";
import type { RoundTableState } from "../../../api/generated/types.js";
import { ChangeDialog } from "../../../features/structure/change-dialog.js";
import type { Effect } from "../../../features/structure/effects.js";
import { list } from "../../../messages/formats.js";
import { type Key, t } from "../../../messages/messages.js";
import { enumLabel } from "../../../parts/forms/action.js";
import type { Closable } from "../../../parts/forms/form-dialog.js";
import { isBetweenSplits } from "../../../parts/round-table/round-table-state.js";
import { useSend } from "../../../parts/forms/use-send.js";
import { OpenConference } from "../parts/open-conference.js";
import type { Conference } from "../parts/types.js";
import { DialogButton } from "./dialog-button.js";
import { shortNameOf, titleOf, useStructure } from "./structure.js";
import { ReopeningNote } from "../../../features/structure/reopening-note.js";
import { ReopenButton } from "../../../features/structure/reopen-button.js";

/** The state of the conference. The secretariat can open it, close it and reopen it. */
export function ConferenceState({ conference }: { readonly conference: Conference }) {
  const { conference: full, isSecretariat } = useStructure();
  const { id, state } = conference;
  return (
    <section aria-label={t("desk.state")}>
      <div className="structure-heading">
        <h2>{t("desk.state")}</h2>
      </div>
      <div className="panel desk-buttons">
        <span className="state-mark" data-state={state}>
          {enumLabel("conferenceState", state)}
        </span>
        <OpenConference conference={conference} />
        {isSecretariat && state === "IN_SESSION" && (
          <DialogButton
            dialog={(close) => <CloseDialog isFinal={conference.conclusionsPublishedAt !== null} onClose={close} />}
          >
            {t("desk.closeConference")} …
          </DialogButton>
        )}
        {isSecretariat && state === "CLOSED" && !conference.conclusionsPublishedAt && (
          <ReopenButton kind="conference" id={id} name={titleOf(full)} />
        )}
        <ReopeningNote id={id} state={state} />
      </div>
    </section>
  );
}

function CloseDialog({ isFinal, onClose }: Closable & { readonly isFinal: boolean }) {
  const { conference, onChanged } = useStructure();
  const mutate = useSend();
  const warning = (states: readonly RoundTableState[], title: Key, words: Key): Effect[] => {
    // Regions that wait for the next split close with the conference.
    const names = conference.roundTables
      .filter((roundTable) => states.includes(roundTable.state) && !isBetweenSplits(roundTable))
      .map((roundTable) => shortNameOf(roundTable, conference));
    return names.length > 0 ? [{ icon: "warning", title: t(title, { names: list(names) }), words: t(words) }] : [];
  };
  const effects: Effect[] = [
    ...warning(["OPEN", "SUSPENDED"], "closing.inSession", "closing.inSessionWords"),
    ...warning(["SCHEDULED"], "closing.notMet", "closing.notMetWords"),
    { icon: "minus", title: t("closing.effect"), words: t(isFinal ? "closing.finalWords" : "closing.effectWords") },
  ];
  return (
    <ChangeDialog
      isGrave
      title={t("desk.closeConference")}
      label={t("desk.closeConference")}
      effects={effects}
      send={() => mutate(SecretariatCloseConferenceDocument, { input: { conferenceId: conference.id } })}
      onDone={onChanged}
      onClose={onClose}
    />
  );
}
