import { useCallback, useEffect, useState } from "react";
import { CombinedError, type OperationResult } from "urql";
import { SecretariatParticipantsDocument } from "../../../api/generated/secretariat.js";
import type {
  SecretariatParticipantsQuery,
  SecretariatParticipantsQueryVariables,
} from "../../../api/generated/types.js";
import { t } from "../../../messages/messages.js";
import { useApp } from "../../../parts/app-context.js";

type Page = NonNullable<NonNullable<SecretariatParticipantsQuery["conference"]>["participants"]>;
export type Participant = Page["edges"][number]["node"];

interface Participants {
  /** Null until all have loaded. */
  readonly participants: readonly Participant[] | null;
  /** Why the last attempt to load them has failed. */
  readonly error: CombinedError | undefined;
  readonly reload: () => void;
}

/** Loads all participants of the conference, page by page. */
export function useParticipants(conferenceId: string): Participants {
  const { api } = useApp();
  const [participants, setParticipants] = useState<readonly Participant[] | null>(null);
  const [error, setError] = useState<CombinedError>();
  const [count, setCount] = useState(0);
  useEffect(() => {
    let isWanted = true;
    setError(undefined);
    void (async () => {
      const found: Participant[] = [];
      let after: string | null = null;
      do {
        const variables: SecretariatParticipantsQueryVariables = { id: conferenceId, first: 100, after };
        const request = api.urql.query(SecretariatParticipantsDocument, variables, { requestPolicy: "network-only" });
        const result: OperationResult<SecretariatParticipantsQuery> = await request.toPromise();
        const page = result.data?.conference?.participants;
        if (!isWanted) return;
        if (!page) return setError(result.error ?? new CombinedError({ graphQLErrors: [t("refusal.NOT_FOUND")] }));
        found.push(...page.edges.map(({ node }) => node));
        after = page.pageInfo.hasNextPage ? page.pageInfo.endCursor : null;
      } while (after !== null);
      setParticipants(found);
    })();
    return () => void (isWanted = false);
  }, [api, conferenceId, count]);
  return { participants, error, reload: useCallback(() => setCount((earlier) => earlier + 1), []) };
}
