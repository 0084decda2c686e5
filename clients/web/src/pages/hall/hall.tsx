import "./hall.css";
import "./phone.css";
import { HallRoundTableDocument } from "../../api/generated/hall.js";
import { MyAdmissionDocument } from "../../api/generated/session.js";
import { useRoomFeed } from "../../parts/requests/use-round-table-feed.js";
import { FeedProvider } from "../../parts/app-context.js";
import { t } from "../../messages/messages.js";
import { causeOf } from "../../parts/failure.js";
import { HallScreen } from "./hall-screen.js";
import { useQuery } from "../../parts/requests/use-query.js";
import { ObserverRequired } from "./observer-required.js";

/**
 * The screen in the hall. It signs in as an observer, and the API gives observers only what everybody in the hall may
 * see. For a user who may see more, it queries nothing and explains how to sign the screen in.
 */
export default function Hall({ id }: { readonly id: string }) {
  const [{ data, error, fetching }, refetch] = useQuery({
    query: MyAdmissionDocument,
    variables: { id },
    requestPolicy: "network-only",
  });
  const standing = data?.roundTable?.myAdmission.standing;
  if (standing === "OBSERVER") return <FollowedHall id={id} leave={() => refetch({ requestPolicy: "network-only" })} />;
  if (standing) return <ObserverRequired id={id} />;
  return (
    <main className="page">
      <p role="status">{error ? causeOf(error) : fetching ? t("page.loading") : t("connection.notAdmitted")}</p>
    </main>
  );
}

function FollowedHall({ id, leave }: { readonly id: string; readonly leave: () => void }) {
  const feed = useRoomFeed(HallRoundTableDocument, id, { withVoters: true });
  if (!feed) return null;
  return (
    <FeedProvider value={feed}>
      <HallScreen leave={leave} />
    </FeedProvider>
  );
}
