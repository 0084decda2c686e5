import { useEffect, useState } from "react";
import { followState } from "../../../../sdk/live.js";
import { overUrql } from "../../../../sdk/urql.js";
import { PresentationPollsDocument } from "../../api/generated/presentation-actions.js";
import type { PresentationPollsSubscription } from "../../api/generated/types.js";
import { useApp } from "../../parts/app-context.js";
import type { Poll, Presentation } from "./use-presentation.js";

/** Returns the polls as the people who run them see them: also the prepared ones, and how many have answered. */
export function usePolls(presentation: Presentation): readonly Poll[] {
  const { urql, sockets } = useApp().api;
  const { id, version } = presentation;
  const [newest, setNewest] = useState<PresentationPollsSubscription["presentationPolls"]>();
  // A new version can have other speakers, which ends the subscription of one who was removed and added again.
  useEffect(() => {
    const live = followState<PresentationPollsSubscription, typeof PresentationPollsDocument>({
      subscribe: overUrql(urql, sockets),
      query: PresentationPollsDocument,
      variables: { id },
      onEvent: ({ data }) => data && setNewest(data.presentationPolls),
    });
    return () => live.stop();
  }, [urql, sockets, id, version]);
  const { polls, preparedPolls } = newest?.id === id ? newest : presentation;
  return [...polls, ...preparedPolls];
}
