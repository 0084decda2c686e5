import "../hall/hall.css";
import "./watch-page.css";
import { HallRoundTableDocument } from "../../api/generated/hall.js";
import { t } from "../../messages/messages.js";
import { FeedProvider, useApp } from "../../parts/app-context.js";
import { VisitorStrip } from "../../parts/strip.js";
import { useRoomFeed } from "../../parts/use-round-table-feed.js";
import { HallScreen } from "../hall/hall-screen.js";
import { Contributions } from "./contributions.js";

/** The hall screen of the live meeting, beside what the delegations write. The tab is signed in as that screen. */
export default function WatchPage({ id }: { readonly id: string }) {
  const { session } = useApp();
  const feed = useRoomFeed(HallRoundTableDocument, id, { withVoters: true });
  return (
    <div className="watch">
      <VisitorStrip />
      {feed ? (
        <FeedProvider value={feed}>
          <HallScreen leave={() => session.clear()} />
          <Contributions roundTableId={id} />
        </FeedProvider>
      ) : (
        <p className="first-words">{t("page.loading")}</p>
      )}
    </div>
  );
}
