import { createContext, type ReactNode, use, useMemo, useSyncExternalStore } from "react";
import type { Api } from "../live/client.js";
import type { Session } from "../api/session.js";
import type { ServerClock } from "../live/clock.js";
import type { FeedState, RoundTableFeed } from "../live/round-table-feed.js";
import { ConferenceTimes } from "../messages/formats.js";

/** What every page can use once the user is signed in. */
export interface App {
  readonly session: Session;
  readonly api: Api;
  readonly clock: ServerClock;
}

const AppContext = createContext<App | null>(null);
const FeedContext = createContext<RoundTableFeed | null>(null);
/** Until a conference is known, times are in UTC and say so. */
const TimesContext = createContext(new ConferenceTimes({ timeZone: "UTC", city: "UTC" }));

export const AppProvider = AppContext.Provider;
export const FeedProvider = FeedContext.Provider;

export function useApp(): App {
  const app = use(AppContext);
  if (!app) throw new Error("useApp() needs an AppProvider.");
  return app;
}

export function useFeed(): RoundTableFeed {
  const feed = use(FeedContext);
  if (!feed) throw new Error("useFeed() needs a FeedProvider.");
  return feed;
}

/** Whether the component is on a page that follows a round table. */
export const useIsInSitting = (): boolean => use(FeedContext) !== null;

export function useFeedState(): FeedState {
  const feed = useFeed();
  return useSyncExternalStore(feed.subscribe, feed.getState);
}

interface TimesProviderProps {
  /** Undefined until it has loaded. */
  readonly conference: { readonly timeZone: string; readonly city: string } | undefined;
  readonly children: ReactNode;
}

/** Everything inside shows the times of this conference. */
export function TimesProvider({ conference, children }: TimesProviderProps) {
  const { timeZone, city } = conference ?? { timeZone: "UTC", city: "UTC" };
  const times = useMemo(() => new ConferenceTimes({ timeZone, city }), [timeZone, city]);
  return <TimesContext value={times}>{children}</TimesContext>;
}

/** Returns the formats for times of the conference that the page shows. */
export const useTimes = (): ConferenceTimes => use(TimesContext);
