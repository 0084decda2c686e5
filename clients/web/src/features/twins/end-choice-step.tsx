import {
  FacilitatorCloseBallotDocument,
  FacilitatorDeclareDecisionDocument,
} from "../../api/generated/facilitator-actions.js";
import { t } from "../../messages/messages.js";
import { NextButton } from "../chair/next-button.js";
import type { Ballot } from "../chair/types.js";
import { useAct } from "../chair/use-act.js";
import { shortWordingsOf } from "../drafting/labels.js";

/** Ends a choice between two wordings in which everybody has voted. If the second request fails, "Announce" follows. */
export function EndChoiceStep({ ballot }: { readonly ballot: Ballot }) {
  const { act, report } = useAct();
  const input = { ballotId: ballot.id };
  const end = async (): Promise<void> => {
    const { kept, proposed } = shortWordingsOf(ballot.amendment!);
    if (!(await act(FacilitatorCloseBallotDocument, { input }))) return;
    const outcome = (await act(FacilitatorDeclareDecisionDocument, { input }))?.ballot.decision?.outcome;
    if (outcome === "ADOPTED") report(t("drafting.roomChose", { words: proposed }), null);
    if (outcome === "NOT_ADOPTED") report(t("drafting.stays", { words: kept }), null);
  };
  return <NextButton label={t("steps.closeAndAnnounce")} onPress={end} />;
}
