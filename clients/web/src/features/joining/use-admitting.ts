import { JoiningAdmitDocument, JoiningUndoDocument } from "../../api/generated/joining.js";
import type { AdmitJoinRequestsInput } from "../../api/generated/types.js";
import { list } from "../../messages/formats.js";
import { locale, t } from "../../messages/messages.js";
import { useAction } from "../../parts/forms/action.js";
import { useSend } from "../../parts/forms/use-send.js";
import { useReportChange } from "../chair/undo.js";
import type { Joining, JoinRequest } from "./use-joining.js";

/** What the secretariat decides on one request alone. */
export type Choice = Pick<AdmitJoinRequestsInput, "function" | "participationId" | "asTranslator">;

/** More countries are only counted. */
const MOST_NAMED = 3;

/** Admits exactly the given requests, and offers to undo it. */
export function useAdmitting({ conferenceId, roundTableId: checkInAt }: Joining) {
  const action = useAction(JoiningAdmitDocument);
  const send = useSend();
  const report = useReportChange();
  const admit = async (requests: readonly JoinRequest[], choice: Choice = {}): Promise<void> => {
    const input = { conferenceId, joinRequestIds: requests.map(({ id }) => id), ...choice, checkInAt };
    const outcome = await action.run({ input, locale: locale() });
    // The request may leave the list, and its row with it.
    if (outcome && outcome.kind !== "done") report(outcome.message, null);
    if (outcome?.kind !== "done") return;
    const admitted = outcome.success.joinRequests;
    const joinRequestIds = admitted.map(({ id }) => id);
    const undo = async () => {
      const undone = await send(JoiningUndoDocument, {
        input: { conferenceId, joinRequestIds },
        locale: locale(),
      });
      if (undone.kind === "done") report(t(choice.participationId ? "joining.newPhoneUndone" : "joining.undone"), null);
      return undone;
    };
    if (choice.participationId) return report(t("joining.newPhoneDone", { name: admitted[0]!.country.name }), undo);
    report(
      admitted.length > MOST_NAMED
        ? t("joining.admittedCount", { count: admitted.length })
        : t("joining.admitted", { names: list(admitted.map(({ country }) => country.name)) }),
      undo,
    );
  };
  return { admit, isBusy: action.isBusy };
}
