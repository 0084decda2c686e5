import { use, useEffect, useMemo, useRef } from "react";
import { CombinedError } from "urql";
import { SecretariatParticipantsDocument } from "../../../api/generated/secretariat.js";
import type {
  SecretariatParticipantsQuery,
  SecretariatParticipantsQueryVariables,
} from "../../../api/generated/types.js";
import { ask, Store } from "../../../live/stores.js";
import { t } from "../../../messages/messages.js";
import { useApp } from "../../../parts/app-context.js";
import { useStore } from "../../../parts/use-store.js";
import { StructureVersion } from "./structure-version.js";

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
  const { urql } = useApp().api;
  const store = useMemo(() => {
    const load = async (signal: AbortSignal, extend: () => void): Promise<{ data: Participant[] }> => {
      const found: Participant[] = [];
      let after: string | null = null;
      do {
        extend();
        const variables: SecretariatParticipantsQueryVariables = { id: conferenceId, first: 100, after };
        const page = (await ask(urql, SecretariatParticipantsDocument, variables, signal)).conference?.participants;
        if (!page) throw new CombinedError({ graphQLErrors: [t("refusal.NOT_FOUND")] });
        found.push(...page.edges.map(({ node }) => node));
        after = page.pageInfo.hasNextPage ? page.pageInfo.endCursor : null;
      } while (after !== null);
      return { data: found };
    };
    return new Store({ load });
  }, [urql, conferenceId]);
  const version = use(StructureVersion);
  const firstVersion = useRef(version);
  useEffect(() => void (version !== firstVersion.current && store.reload()), [store, version]);
  const { data = null, error } = useStore(store);
  return { participants: data, error, reload: store.reload };
}
