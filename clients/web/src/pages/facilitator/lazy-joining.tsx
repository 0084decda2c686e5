import { lazy, type ReactNode, Suspense, useEffect } from "react";
import { useRoundTable } from "../../features/chair/round-table-context.js";
import { JoiningContext, useJoining, useLoadedJoining } from "../../features/joining/use-joining.js";
import { withMessages } from "../../messages/messages.js";
import { useFeed } from "../../parts/app-context.js";
import type { JoiningPlace } from "./joining.js";

const load = () => withMessages("joining", import("./joining.js"));
const Part = lazy(load);

export const JoiningDialog = lazy(async () => ({ default: (await load()).JoiningDialog }));

/** Follows joining for a chair who also belongs to the secretariat. Others of the secretariat have a page for it. */
export function JoiningProvider({ children }: { readonly children: ReactNode }) {
  const { id, conference, myAdmission } = useRoundTable().roundTable;
  const admits =
    Boolean(conference.myParticipation?.isSecretariat) && (myAdmission.isPresiding || myAdmission.mayTakeChair);
  const { joining, reload } = useLoadedJoining(conference.id, id, admits);
  const feed = useFeed();
  useEffect(
    () => feed.onEvent(({ __typename }) => admits && __typename.startsWith("Joining") && reload()),
    [feed, admits, reload],
  );
  return <JoiningContext value={joining}>{children}</JoiningContext>;
}

/** Whether joining fills the page: before the sitting, while people can ask or wait. */
export function useIsGathering(): boolean {
  const joining = useJoining();
  const { state } = useRoundTable().roundTable;
  return state === "SCHEDULED" && joining !== null && (joining.terms.isOpen || joining.requests.length > 0);
}

export function JoiningPart({ place }: { readonly place: JoiningPlace }) {
  const joining = useJoining();
  return <Suspense>{joining && <Part place={place} joining={joining} />}</Suspense>;
}
