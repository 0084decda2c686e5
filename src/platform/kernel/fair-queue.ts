import type { EventEmitter } from "node:events";

export interface FairQueueOptions {
  /** Returns how much work of a key runs at the same time. */
  readonly limitFor: (key: string) => number;
  /** While this returns true, work that had to wait runs alone and gets at most a fifth of the time. */
  readonly hasPriorityWork: () => boolean;
}

/** The work of one key. */
interface Line {
  running: number;
  readonly waiting: (() => void)[];
  /** Waiting work starts at this time at the earliest, in milliseconds of `performance.now()`. */
  resumeAt: number;
  timer: NodeJS.Timeout | null;
}

const PAUSE_FACTOR = 4;
const MAX_PAUSE_MS = 1_000;
/** A pause ends at most so long after the priority work. */
const RECHECK_MS = 50;

/**
 * Shares the server between keys, which are people or client addresses. Of each key, only a few pieces of work run at
 * the same time. The others wait in order of arrival, and nothing else waits for them. Nothing is rejected.
 */
export class FairQueue {
  private readonly lines = new Map<string, Line>();

  constructor(private readonly options: FairQueueOptions) {}

  /**
   * Runs the work when it is its turn. If `client` emits "close" before that, the work is forgotten and the promise never
   * settles, so that clients that disconnect leave nothing in memory.
   */
  async run<T>(key: string, client: EventEmitter, work: (hasWaited: boolean) => Promise<T>): Promise<T> {
    let line = this.lines.get(key);
    if (!line) this.lines.set(key, (line = { running: 0, waiting: [], resumeAt: 0, timer: null }));
    const mustWait = line.running >= this.options.limitFor(key) || line.waiting.length > 0;
    if (mustWait) await waitForTurn(line, client);
    else line.running += 1;
    const startedAt = performance.now();
    try {
      return await work(mustWait);
    } finally {
      line.running -= 1;
      this.startNext(key, line, performance.now() - startedAt);
    }
  }

  private startNext(key: string, line: Line, lastDuration: number): void {
    const { waiting } = line;
    if (waiting.length === 0) {
      if (line.running === 0 && !line.timer) this.lines.delete(key);
      return;
    }
    const isPaused = this.options.hasPriorityWork();
    const now = performance.now();
    if (isPaused) line.resumeAt = Math.max(line.resumeAt, now) + Math.min(lastDuration * PAUSE_FACTOR, MAX_PAUSE_MS);
    else line.resumeAt = 0;
    if (line.timer) return;
    if (isPaused && line.resumeAt > now) {
      line.timer = setTimeout(
        () => {
          line.timer = null;
          this.startNext(key, line, 0);
        },
        Math.min(line.resumeAt - now, RECHECK_MS),
      );
      return;
    }
    const limit = isPaused ? 1 : this.options.limitFor(key);
    while (line.running < limit && waiting.length > 0) {
      line.running += 1;
      waiting.shift()!();
    }
  }
}

function waitForTurn({ waiting }: Line, client: EventEmitter): Promise<void> {
  return new Promise((resolve) => {
    const leave = (): void => void waiting.splice(waiting.indexOf(start), 1);
    const start = (): void => {
      client.off("close", leave);
      resolve();
    };
    waiting.push(start);
    client.once("close", leave);
  });
}
