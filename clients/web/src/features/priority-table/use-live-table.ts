import { useEffect, useState } from "react";
import type { CombinedError, TypedDocumentNode } from "urql";
import { resume } from "../../../../sdk/live.js";
import { overUrql } from "../../../../sdk/urql.js";
import type { Locale } from "../../api/generated/types.js";
import { responseOf } from "../../live/late-responses.js";
import { RETRY_AFTER_REFUSAL } from "../../live/round-table-feed.js";
import { locale } from "../../messages/messages.js";
import { useApp } from "../../parts/app-context.js";

type Variables = { id: string; locale: Locale };
type Events<Plenary> = {
  readonly roundTableEvents: { readonly __typename: string; readonly roundTable?: Plenary };
};

export interface LiveTable<Plenary> {
  readonly plenary?: Plenary | undefined;
  /** Why the last attempt to load has failed. */
  readonly error?: CombinedError | undefined;
  readonly reload: () => void;
}

/** Loads the plenary with its table once, and follows it while the component is shown. Each change brings the whole table. */
export function useLiveTable<Plenary>(
  id: string,
  query: TypedDocumentNode<{ readonly roundTable: (NoInfer<Plenary> & { liveCursor: string }) | null }, Variables>,
  subscription: TypedDocumentNode<Events<Plenary>, Variables>,
): LiveTable<Plenary> {
  const { urql, sockets } = useApp().api;
  const [state, setState] = useState<Omit<LiveTable<Plenary>, "reload">>({});
  const [attempt, setAttempt] = useState(0);
  const language = locale();
  useEffect(() => {
    const variables = { id, locale: language };
    let retryTimer: ReturnType<typeof setTimeout> | undefined;
    const live = resume<Events<Plenary>, typeof subscription>({
      subscribe: overUrql(urql, sockets),
      query: subscription,
      variables,
      load: async (): Promise<string | null> => {
        const result = await urql.query(query, variables, { requestPolicy: "network-only" }).toPromise();
        const { data, error } = result;
        if (live.state === "ended") return null;
        setState((last) => ({ plenary: data?.roundTable ?? last.plenary, error }));
        if (!data || error) throw error ?? new Error("The table could not be loaded.");
        return responseOf(result).roundTable?.liveCursor ?? null;
      },
      onEvent: ({ data }) => {
        const plenary = data?.roundTableEvents.roundTable;
        if (plenary) setState({ plenary });
      },
    });
    void live.ended.then(({ reason }) => {
      if (reason === "REFUSED") retryTimer = setTimeout(() => setAttempt(attempt + 1), RETRY_AFTER_REFUSAL);
    });
    return () => {
      clearTimeout(retryTimer);
      live.stop();
    };
  }, [urql, sockets, query, subscription, id, language, attempt]);
  return { ...state, reload: () => setAttempt(attempt + 1) };
}
