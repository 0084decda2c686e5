import { useState } from "react";
import { MarkOwnNoticesReadDocument } from "../../api/generated/notices.js";
import { outcomeOf } from "../../parts/forms/action.js";
import { useApp, useTimes } from "../../parts/app-context.js";
import type { NoticeFeed } from "./notice-feed.js";
import { type Notice, rowsOf } from "./notice-list.js";

interface ReadMarks {
  readonly markRead: (notice: Notice, includeOlder?: boolean) => void;
  /** Why the last mark could not be saved. */
  readonly problem: string | null;
}

/** Unlike with `useAction`, several marks can be on their way at once, so that no quick tap is lost. */
export function useReadMarks(feed: NoticeFeed): ReadMarks {
  const { urql } = useApp().api;
  const times = useTimes();
  const [problem, setProblem] = useState<string | null>(null);
  const send = async ({ id: noticeId }: Notice, includeOlder = false): Promise<void> => {
    const ids = rowsOf(feed.state).map(({ id }) => id);
    const { data } = await urql.mutation(MarkOwnNoticesReadDocument, { input: { noticeId, includeOlder } }).toPromise();
    const outcome = outcomeOf(data, undefined, times);
    // A refusal means that the notice has gone meanwhile, which the next message shows.
    setProblem(outcome.kind === "unanswered" ? outcome.message : null);
    if (outcome.kind === "done") feed.showAsRead(includeOlder ? ids.slice(ids.indexOf(noticeId)) : [noticeId]);
  };
  return { markRead: (notice, includeOlder) => void send(notice, includeOlder), problem };
}
