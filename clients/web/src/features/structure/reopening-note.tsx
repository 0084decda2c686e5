import { LastReopeningDocument } from "../../api/generated/reopening.js";
import type { ConferenceState, RoundTableState } from "../../api/generated/types.js";
import { t } from "../../messages/messages.js";
import { useTimes } from "../../parts/app-context.js";
import { useQuery } from "../../parts/requests/use-query.js";

interface ReopeningNoteProps {
  /** A round table or a conference. */
  readonly id: string;
  readonly state: RoundTableState | ConferenceState;
}

/** Tells staff when and why something was reopened, until it is closed or cancelled again. */
export function ReopeningNote({ id, state }: ReopeningNoteProps) {
  const times = useTimes();
  // The end of the pause loads the new reason.
  const pause = state === "CLOSED" || state === "CANCELLED";
  const [{ data }] = useQuery({
    query: LastReopeningDocument,
    variables: { id },
    requestPolicy: "network-only",
    pause,
  });
  const last = !pause && data?.node && "lastReopening" in data.node && data.node.lastReopening;
  if (!last) return null;
  return (
    <p className="small quiet">
      {t("reopen.last", { at: times.moment(last.reopenedAt) })} <bdi className="words">{last.reason}</bdi>
    </p>
  );
}
