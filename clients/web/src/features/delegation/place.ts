import { useSyncExternalStore } from "react";
import { useFeed } from "../../parts/app-context.js";

export type Tab = "now" | "text" | "agenda" | "floor" | "delegation";

/** Where the user is on the delegate page. Each entry of the browser's history has one, so that Back stays in the meeting. */
export interface Place {
  readonly tab: Tab;
  /** Null: the text under discussion. */
  readonly text: string | null;
  /** The item that was under discussion when the user chose the text. */
  readonly itemId?: string | undefined;
  /** The forms and views that are open in the tab, by name. */
  readonly views?: Readonly<Record<string, string | null>> | undefined;
  /** The view that this entry of the history has opened. */
  readonly opened?: string | undefined;
}

/** A form or view that Back closes. */
export interface View {
  /** What it is about; null while it is closed. */
  readonly value: string | null;
  /** Adds an entry to the history. */
  readonly open: (value: string | null) => void;
  /** Adds no entry. */
  readonly replace: (value: string | null) => void;
  /** Also leaves the entry that `open` has added. */
  readonly close: () => void;
}

export const openViews = ({ views = {} }: Place): string[] => Object.keys(views).filter((name) => views[name]);

export function useView(name: string): View {
  const places = placesAt(useFeed().roundTableId);
  const value = useSyncExternalStore(places.subscribe, () => places.current.views?.[name] ?? null);
  const having = (next: string | null): Place => ({
    ...places.current,
    views: { ...places.current.views, [name]: next },
  });
  return {
    value,
    open: (next) => places.push({ ...having(next), opened: name }),
    replace: (next) => places.replace(having(next)),
    close: () => (places.current.opened === name ? places.back(having(null)) : places.replace(having(null))),
  };
}

/** They outlive the page, because a change of the language draws it anew. */
const all = new Map<string, Places>();

export function placesAt(roundTableId: string): Places {
  if (!all.has(roundTableId)) all.set(roundTableId, new Places(roundTableId));
  return all.get(roundTableId)!;
}

const linkOf = ({ tab, text, views }: Place): string | undefined =>
  (tab === "text" ? text : views?.["breakout"]) ?? undefined;

class Places {
  current: Place = { tab: "now", text: null };
  /** The text or breakout in the address. Null before the page is drawn for the first time. */
  private link: string | undefined | null = null;
  /** Set until the browser has gone back: how the current place is then written. */
  private waiting: "pushState" | "replaceState" | null = null;
  private readonly listeners = new Set<() => void>();

  constructor(private readonly id: string) {}

  /**
   * Must be called before the page is drawn. `first` counts for a new `link` to a text, and after a load of the app unless a
   * view was open.
   */
  enter(first: Place, link: string | undefined): void {
    const last = link && link !== this.link ? first : { ...this.current, views: undefined, opened: undefined };
    const stored = this.stored();
    this.current = this.link !== null ? (stored ?? last) : stored && openViews(stored).length > 0 ? stored : first;
    this.link = link;
    this.waiting = null;
  }

  /** Follows Back and Forward. Returns a function that stops it. */
  follow(): () => void {
    const arrive = (): void => {
      const [stored, method] = [this.stored(), this.waiting];
      this.waiting = null;
      if (method === "replaceState") this.replace({ ...this.current, opened: stored?.opened });
      else if (method) this.push(this.current);
      else if (stored) this.show(stored);
    };
    // Any other state is a link that is still to be opened.
    if (!history.state || this.stored()) this.replace(this.current);
    addEventListener("popstate", arrive);
    return () => removeEventListener("popstate", arrive);
  }

  readonly subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener);
    return () => void this.listeners.delete(listener);
  };

  push(place: Place): void {
    // The new entry has no `#comment-ID`, which would scroll to the comment again.
    if (this.waiting) this.waiting = "pushState";
    else history.pushState({ [this.id]: place }, "", this.pathOf(place));
    this.show(place);
  }

  replace(place: Place): void {
    if (!this.waiting) history.replaceState({ [this.id]: place }, "", this.pathOf(place) + location.hash);
    this.show(place);
  }

  /** Shows the place at once, instead of the entry before this one. */
  back(place: Place): void {
    this.replace({ ...place, opened: undefined });
    if (!this.waiting) history.back();
    this.waiting = "replaceState";
  }

  /** The address follows the place, so that a reload or a copied address shows the same text. */
  private pathOf(place: Place): string {
    const link = linkOf(place);
    return location.pathname.replace(new RegExp(`(/table/${this.id})(/text/[^/]+)?$`), link ? `$1/text/${link}` : "$1");
  }

  private stored(): Place | undefined {
    return (history.state as Record<string, Place> | null)?.[this.id];
  }

  private show(place: Place): void {
    this.current = place;
    this.link = linkOf(place);
    this.listeners.forEach((listener) => listener());
  }
}
