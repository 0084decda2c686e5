import { useEffect, useMemo, useState } from "react";
import { LiveRegionalSittingDocument, LiveRegionDocument } from "../../api/generated/regions.js";
import type { LiveRegionSubscription } from "../../api/generated/types.js";
import { Store } from "../../live/stores.js";
import { uncachedSubscribe } from "../../live/uncached-subscribe.js";
import { locale } from "../../messages/messages.js";
import { useApp } from "../../parts/app-context.js";
import { useDialogs } from "../../parts/forms/dialog.js";
import { useSecretObstacle } from "../limits/use-secret-obstacle.js";
import { type Guidance, type RegionStep, regionStep, votesInSecret } from "../region-step/region-step.js";
import { StepDialog } from "../region-step/step-dialog.js";
import { asksFirst } from "../region-step/step-words.js";
import { useServerTime } from "../region-step/use-server-time.js";
import { type Attempt, useSteps } from "../region-step/use-steps.js";
import type { Region } from "./card.js";

/** Each card is a live query, and a person can have ten different ones. */
export const CARDS_ON_PAGE = 8;

/** A round table. With `isSplit`, its card shows the item of the split, and otherwise the one under discussion. */
interface Watched {
  readonly id: string;
  readonly isSplit: boolean;
}

export interface Followed extends Watched {
  readonly store: Store<LiveRegionSubscription>;
}

/** A region whose card has loaded. */
export interface Loaded extends Followed {
  readonly name: string;
  readonly region: Region;
  /** Null outside of a split. */
  readonly guidance: Guidance | null;
  readonly attempt: Attempt;
}

export interface WallState {
  /** The regions of the page. */
  readonly cards: readonly (Followed | Loaded)[];
  /** The regions of all pages. */
  readonly count: number;
  readonly page: number;
  readonly setPage: (page: number) => void;
  /** The server's time, in milliseconds. */
  readonly now: number;
  /** Takes a step in each of these regions, after one confirmation if any needs it. `label` is that of the pressed button. */
  readonly take: (label: string, steps: readonly { id: string; name: string; step: RegionStep }[]) => void;
}

/** Follows the regions of one page of the wall. The server sends only what the viewer may read there. */
export function useWall(regions: readonly Watched[]): WallState {
  const [chosen, setPage] = useState(0);
  const page = Math.max(0, Math.min(chosen, Math.ceil(regions.length / CARDS_ON_PAGE) - 1));
  const followed = useFollowed(regions.slice(page * CARDS_ON_PAGE, (page + 1) * CARDS_ON_PAGE));
  const loaded = followed.map(({ store }) => store.getState().data?.table).find(Boolean);
  const secretObstacle = useSecretObstacle(loaded?.conference.id ?? "", votesInSecret(loaded));
  const now = useServerTime();
  const steps = useSteps();
  const openDialog = useDialogs();
  const cards = followed.map((card): Followed | Loaded => {
    const region = card.store.getState().data?.table;
    if (!region) return card;
    const guidance = card.isSplit ? regionStep({ ...region, secretObstacle }, now) : null;
    const attempt = steps.attemptAt(card.id, guidance?.step ?? null);
    return { ...card, name: region.region?.name ?? region.title, region, guidance, attempt };
  });
  const take: WallState["take"] = (label, wanted) => {
    const send = (): void => wanted.forEach(({ id, step }) => void steps.take(id, step));
    if (!wanted.some(({ step }) => asksFirst(step))) return send();
    openDialog((close) => <StepDialog label={label} steps={wanted} onConfirm={send} onClose={close} />);
  };
  return { cards, count: regions.length, page, setPage, now, take };
}

export const isLoaded = (card: Followed | Loaded): card is Loaded => "region" in card;

/** A region keeps its subscription when others come or go. */
function useFollowed(regions: readonly Watched[]): Followed[] {
  const { api } = useApp();
  const known = useMemo(
    () => ({ stores: new Map<string, Followed["store"]>(), subscribe: uncachedSubscribe(api) }),
    [api],
  );
  const followed = regions.map(({ id, isSplit }) => {
    const { stores, subscribe } = known;
    const key = `${id} ${isSplit}`;
    const query = isSplit ? LiveRegionDocument : LiveRegionalSittingDocument;
    if (!stores.has(key))
      stores.set(key, new Store({ subscription: { subscribe, query, variables: { id, locale: locale() } } }));
    return { id, isSplit, store: stores.get(key)! };
  });
  const [, render] = useState({});
  const [watched] = useState(() => new Map<Followed["store"], () => void>());
  useEffect(() => {
    const wanted = followed.map(({ store }) => store);
    for (const [store, stop] of watched) if (!wanted.includes(store) && watched.delete(store)) stop();
    for (const store of wanted)
      if (!watched.has(store))
        watched.set(
          store,
          store.watch(() => render({})),
        );
  });
  useEffect(() => () => watched.forEach((stop) => stop()), [watched]);
  return followed;
}
