/** Thrown when work could not start or end in time. Its code is PostgreSQL's code for too many connections. */
export class Overloaded extends Error {
  readonly code = "53300";
  constructor() {
    super("The server is overloaded; the work was not done");
    this.name = "Overloaded";
  }
}

/** After so much urgent work in a row, other work gets a turn, so that it cannot starve. */
const URGENT_IN_A_ROW = 3;

/**
 * Limits how much work runs at the same time. Further work waits in order of arrival, for a limited time. Waiting work
 * uses no connection and no lock.
 */
export class Semaphore {
  private readonly waiting: (() => void)[] = [];
  private readonly waitingUrgently: (() => void)[] = [];
  private acquired = 0;
  private overtakings = 0;

  constructor(
    private readonly limit: number,
    private readonly timeoutMilliseconds: number,
  ) {}

  get waitingCount(): number {
    return this.waiting.length + this.waitingUrgently.length;
  }

  get isIdle(): boolean {
    return this.acquired === 0;
  }

  /** Runs the work when there is room; urgent work before other work. Rejects with `Overloaded` after the timeout. */
  async run<T>(work: () => Promise<T>, isUrgent = false): Promise<T> {
    const release = await this.acquire(isUrgent);
    try {
      return await work();
    } finally {
      release();
    }
  }

  /** Waits until there is room. Returns a function that must be called when the work is done. */
  async acquire(isUrgent = false, timeoutMilliseconds = this.timeoutMilliseconds): Promise<() => void> {
    if (this.acquired < this.limit) this.acquired += 1;
    else await this.waitForTurn(isUrgent, timeoutMilliseconds);
    return this.releaseOnce();
  }

  /** Like `acquire`, but returns null instead of waiting. */
  tryAcquire(): (() => void) | null {
    if (this.acquired >= this.limit) return null;
    this.acquired += 1;
    return this.releaseOnce();
  }

  private releaseOnce(): () => void {
    let isReleased = false;
    return () => {
      if (isReleased) return;
      isReleased = true;
      // Starts the next waiting work directly, so that later work cannot overtake it.
      const next = this.takeNext();
      if (next) next();
      else this.acquired -= 1;
    };
  }

  private takeNext(): (() => void) | undefined {
    const { waiting, waitingUrgently } = this;
    const overtakes = waiting.length > 0 && waitingUrgently.length > 0 && this.overtakings < URGENT_IN_A_ROW;
    this.overtakings = overtakes ? this.overtakings + 1 : 0;
    return overtakes ? waitingUrgently.shift() : (waiting.shift() ?? waitingUrgently.shift());
  }

  private waitForTurn(isUrgent: boolean, timeoutMilliseconds: number): Promise<void> {
    const waiting = isUrgent ? this.waitingUrgently : this.waiting;
    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => {
        waiting.splice(waiting.indexOf(admit), 1);
        reject(new Overloaded());
      }, timeoutMilliseconds);
      const admit = (): void => {
        clearTimeout(timer);
        resolve();
      };
      waiting.push(admit);
    });
  }
}
