import type { ReactNode } from "react";
import { TextsRoundTableDocument } from "../../../api/generated/texts.js";
import type { TextsRoundTableQuery } from "../../../api/generated/types.js";
import type { RoundTableEvent } from "../../../live/event-subjects.js";
import { locale } from "../../../messages/messages.js";
import { FeedProvider, useFeed, useFeedState } from "../../../parts/app-context.js";
import { useQuery } from "../../../parts/requests/use-query.js";
import { useRoundTableFeed } from "../../../parts/requests/use-round-table-feed.js";
import { Loading } from "../../../parts/frame/loading.js";

export type RoundTable = NonNullable<TextsRoundTableQuery["roundTable"]>;

interface FollowedRoundTableProps {
  readonly id: string;
  readonly children: (roundTable: RoundTable) => ReactNode;
}

/** Follows the events of a round table, so that `useRoundTableQuery` works inside. */
export function FollowedRoundTable({ id, children }: FollowedRoundTableProps) {
  const feed = useRoundTableFeed(TextsRoundTableDocument, id);
  return (
    feed && (
      <FeedProvider value={feed}>
        <Loaded id={id}>{children}</Loaded>
      </FeedProvider>
    )
  );
}

function Loaded({ id, children }: FollowedRoundTableProps) {
  const feed = useFeed();
  const { isLoaded, error } = useFeedState();
  const [{ data }] = useQuery({
    query: TextsRoundTableDocument,
    variables: { id, locale: locale() },
    requestPolicy: "cache-first",
    pause: !isLoaded,
  });
  return data?.roundTable ? (
    children(data.roundTable)
  ) : (
    <Loading error={error ?? undefined} retry={() => feed.restart()} />
  );
}

const CHANGES_TEXTS = new Set([
  "TranslationFiledEvent",
  "RecommendationProposedEvent",
  "RecommendationDraftedEvent",
  "RecommendationRevisedEvent",
  "RecommendationReceivedEvent",
  "RecommendationForwardedEvent",
  "RecommendationsMergedEvent",
  "RecommendationWithdrawnEvent",
  "DecisionDeclaredEvent",
  "BallotAnnulledEvent",
  "CorrigendumIssuedEvent",
]);

/** Whether texts can be others after the event, or have other wordings or translations. */
export const changesTexts = ({ __typename }: RoundTableEvent): boolean =>
  CHANGES_TEXTS.has(__typename) || __typename.startsWith("Amendment");
