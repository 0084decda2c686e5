import { openChannel } from "./broadcast.js";

/** The parts of a browser's document that are needed here. Node.js has none. */
type Page = EventTarget & { readonly hidden: boolean };

const page = (globalThis as { document?: Page }).document;

/**
 * Over HTTP/1.1, all tabs of a browser share six connections to a host, and each stream keeps one. With six tabs, a vote
 * would wait for ever. So a hidden tab gives up its stream when a visible one needs one, until it is visible again.
 */
class TabTurns {
  /** A tab that is opened in the background must not take connections either. */
  isWaiting = page?.hidden ?? false;
  private readonly onYield = new Set<() => void>();
  private readonly onTurn: (() => void)[] = [];
  private readonly channel = page && openChannel("rotunda.streams");

  constructor() {
    this.channel?.addEventListener("message", () => {
      if (!page!.hidden || this.isWaiting) return;
      this.isWaiting = true;
      for (const callback of [...this.onYield]) callback();
    });
    page?.addEventListener("visibilitychange", () => this.claim());
  }

  /** Says that this tab uses streams. `giveUp` is called when it must end them. Returns a function that takes this back. */
  enter(giveUp: () => void): () => void {
    this.onYield.add(giveUp);
    this.claim();
    return () => void this.onYield.delete(giveUp);
  }

  /** Resolves when this tab may open a stream. */
  async turn(): Promise<void> {
    if (this.isWaiting) await new Promise<void>((resolve) => this.onTurn.push(resolve));
  }

  private claim(): void {
    if (page?.hidden) return;
    if (this.onYield.size > 0) this.channel?.postMessage(null);
    this.isWaiting = false;
    for (const callback of this.onTurn.splice(0)) callback();
  }
}

export const tabTurns = new TabTurns();
