import { idempotencyKey } from "./idempotency-key.js";
import { tryToStore } from "./try-to-store.js";

export interface Draft {
  readonly text: string;
  /** What the field contained before the user began to type. */
  readonly before: string;
  /** An idempotency key for sending the text. It changes with the text, but not when the page is reloaded. */
  readonly key: string;
}

/** What the browser stores. */
interface Entry extends Draft {
  /** In milliseconds since 1970, by the clock of the device. */
  readonly writtenAt: number;
}

const OWNER_KEY = "rotunda.draft-owner";
/** Begins the key of each stored draft: after it come the owner and the name of the draft. */
const PREFIX = "rotunda.draft.";
/** The server keeps an idempotency key for 8 days, which must cover this and the 12 hours of a sign-in. */
const WEEK = 7 * 24 * 60 * 60 * 1000;

/**
 * Texts that the user has typed and not sent, by name. They survive live updates, a closed tab and a new sign-in of the
 * same person, until the person signs out or has not changed them for a week. The tab stores whose drafts it shows, and
 * `lasting` stores each draft under a key of its own. Nothing about a vote may be stored here.
 */
export class Drafts {
  private owner: string | null;
  private drafts: ReadonlyMap<string, Entry>;
  private readonly listeners = new Set<() => void>();

  constructor(
    private readonly tab: Storage,
    private readonly lasting: Storage,
  ) {
    this.owner = tab.getItem(OWNER_KEY);
    this.drafts = this.read();
    globalThis.addEventListener?.("storage", ({ key, newValue }) => this.followOtherTab(key, newValue));
  }

  /** For `useSyncExternalStore`. */
  readonly subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  };

  get(name: string): Draft | undefined {
    return this.drafts.get(name);
  }

  /** Returns the names of all drafts as one text, which changes only when a draft begins or ends. */
  readonly names = (): string => [...this.drafts.keys()].join("\n");

  /** Stores what the user has typed; null if nothing remains of it. */
  write(name: string, text: string | null, before = ""): void {
    const drafts = new Map(this.drafts);
    const key = this.ownPrefix + name;
    if (text === null) {
      drafts.delete(name);
      this.lasting.removeItem(key);
    } else {
      const entry: Entry = { text, before, key: idempotencyKey(), writtenAt: Date.now() };
      drafts.set(name, entry);
      if (this.owner !== null) tryToStore(this.lasting, key, JSON.stringify(entry));
    }
    this.show(drafts);
  }

  /** Removes a draft that was sent with this key, unless the user has changed the text since. */
  remove(name: string, key: string): void {
    if (this.get(name)?.key === key) this.write(name, null);
  }

  /** Shows the drafts of the person who has signed in. */
  open(accountId: string): void {
    if (this.owner === accountId) return this.show(new Map([...this.drafts].filter(([, entry]) => !hasEnded(entry))));
    this.owner = accountId;
    this.tab.removeItem(OWNER_KEY);
    tryToStore(this.tab, OWNER_KEY, accountId);
    this.show(this.read());
  }

  /** Deletes the drafts of the person who signs out, in all tabs. */
  clear(): void {
    for (const key of keysIn(this.lasting)) if (key.startsWith(this.ownPrefix)) this.lasting.removeItem(key);
    // Other tabs can have drafts that did not fit into the storage. An entry that exists for a moment tells them.
    tryToStore(this.lasting, this.ownPrefix, "");
    this.lasting.removeItem(this.ownPrefix);
    this.tab.removeItem(OWNER_KEY);
    this.owner = null;
    this.show(new Map());
  }

  private get ownPrefix(): string {
    return `${PREFIX}${this.owner}.`;
  }

  /** Another tab has changed an entry of the storage, or removed it. The key is null if it has removed all. */
  private followOtherTab(key: string | null, value: string | null): void {
    if (key === null || key === this.ownPrefix) return this.show(new Map());
    if (!key.startsWith(this.ownPrefix)) return;
    const drafts = new Map(this.drafts);
    const name = key.slice(this.ownPrefix.length);
    const entry = parse(value);
    if (entry) drafts.set(name, entry);
    else drafts.delete(name);
    this.show(drafts);
  }

  /** Returns the stored drafts of the owner, and removes the drafts of everybody that have ended. */
  private read(): ReadonlyMap<string, Entry> {
    const drafts = new Map<string, Entry>();
    for (const key of keysIn(this.lasting)) {
      if (!key.startsWith(PREFIX)) continue;
      const entry = parse(this.lasting.getItem(key));
      if (!entry || hasEnded(entry)) this.lasting.removeItem(key);
      else if (key.startsWith(this.ownPrefix)) drafts.set(key.slice(this.ownPrefix.length), entry);
    }
    return drafts;
  }

  private show(drafts: ReadonlyMap<string, Entry>): void {
    this.drafts = drafts;
    for (const listener of this.listeners) listener();
  }
}

const hasEnded = ({ writtenAt }: Entry): boolean => Date.now() - writtenAt > WEEK;

const keysIn = (storage: Storage): string[] =>
  Array.from({ length: storage.length }, (_, place) => storage.key(place)!);

/** Returns null if the stored data is damaged. */
function parse(value: string | null): Entry | null {
  try {
    return JSON.parse(value ?? "null") as Entry | null;
  } catch {
    return null;
  }
}
