import { useState } from "react";
import { AloudSponsorDocument, AloudWithdrawSponsorshipDocument } from "../../../api/generated/said-aloud.js";
import { action, type ChairAction, unless, useNeeds } from "../../../features/chair/actions.js";
import { EntryDialog } from "../../../features/chair/entry-dialog.js";
import { useProgress } from "../../../features/chair/progress.js";
import { isUndecided } from "../../../features/chair/questions.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import type { TextDetails } from "../../../features/chair/types.js";
import { useOpening } from "../../../features/chair/use-opening.js";
import { list } from "../../../messages/formats.js";
import { t } from "../../../messages/messages.js";
import type { Closable } from "../../../parts/forms/form-dialog.js";
import { nameOf } from "../../../parts/names.js";
import { useSend } from "../../../parts/forms/use-send.js";
import { useCurrentText } from "../ballot/ballot-terms.js";

export function useSponsorAloud(): ChairAction {
  const text = useProgress().shownText;
  const { draftId } = useRoundTable();
  const opening = useOpening();
  const lack =
    useNeeds().notOver ??
    unless(text && !draftId, "noText") ??
    unless(text!.state === "DRAFT" || isUndecided(text!), "decided") ??
    unless(!text!.isChairsText, "chairsText");
  return action("sponsorAloud", lack, opening(SponsorDialog, { text: text! }));
}

function SponsorDialog({ text: shown, onClose }: Closable & { readonly text: TextDetails }) {
  const send = useSend();
  const text = useCurrentText(shown);
  const recommendationId = text.id;
  // A version that arrives while the dialog is open is refused once, so that the chair learns of it.
  const [expectedVersion, setExpectedVersion] = useState(shown.currentVersion.number);
  const enter = (onBehalfOfId: string) => {
    setExpectedVersion(text.currentVersion.number);
    return send(AloudSponsorDocument, { input: { recommendationId, expectedVersion, onBehalfOfId } });
  };
  return (
    <EntryDialog
      title={t("aloud.sponsor")}
      enter={enter}
      takeBack={(onBehalfOfId) => send(AloudWithdrawSponsorshipDocument, { input: { recommendationId, onBehalfOfId } })}
      onClose={onClose}
    >
      <p>
        <bdi>{text.title}</bdi> ·{" "}
        {t("text.sponsors", { names: list(text.sponsors.map(({ delegation }) => nameOf(delegation))) })}
      </p>
    </EntryDialog>
  );
}
