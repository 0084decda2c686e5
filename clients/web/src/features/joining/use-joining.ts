import { createContext, use, useEffect, useState } from "react";
import { JoiningDeskDocument } from "../../api/generated/joining-state.js";
import type { JoiningDeskFieldsFragment } from "../../api/generated/types.js";
import { locale } from "../../messages/messages.js";
import { usePolledQuery } from "../../parts/requests/use-polled-query.js";

export type JoinRequest = NonNullable<JoiningDeskFieldsFragment["joinRequests"]>[number];

/** Joining as the secretariat sees it. */
export interface Joining {
  readonly conferenceId: string;
  /** Where admitted people are checked in; null at the secretariat's desk. */
  readonly roundTableId: string | null;
  readonly terms: JoiningDeskFieldsFragment["joining"];
  readonly requests: readonly JoinRequest[];
  /** Those who can be admitted together. */
  readonly firsts: readonly JoinRequest[];
}

export const JoiningContext = createContext<Joining | null>(null);

/** Null while it loads, and for a chair who does not belong to the secretariat. */
export const useJoining = (): Joining | null => use(JoiningContext);

/** Requests have no events, so this asks every two seconds while there can be any. */
export function useLoadedJoining(conferenceId: string, roundTableId: string | null, isWanted = true) {
  const [isActive, setActive] = useState(false);
  const variables = { id: conferenceId, locale: locale() };
  const { data, error, reload } = usePolledQuery(JoiningDeskDocument, variables, isWanted ? (isActive ? 2 : 0) : null);
  const { joining: terms, joinRequests: requests } = data?.conference ?? {};
  const hasWork = Boolean(terms?.isOpen || requests?.length);
  useEffect(() => setActive(hasWork), [hasWork]);
  const joining: Joining | null =
    isWanted && terms && requests
      ? { conferenceId, roundTableId, terms, requests, firsts: requests.filter(({ obstacle }) => !obstacle) }
      : null;
  return { joining, error, reload };
}
