import { endsLoading, problem, type Problem, problemOf } from "./error-handling.js";
import { pauseAfter, timeLimitAfter } from "./store-timing.js";

interface LoaderOptions<Result> {
  readonly load: (signal: AbortSignal, extend: () => void) => Promise<Result>;
  /** If it throws, the attempt has failed. */
  readonly loaded: (result: Result) => void;
  readonly failed: (problem: Problem) => void;
}

/** Runs one query at a time, with a time limit, until one succeeds that was sent after the last call of `plan`. */
export class Loader<Result> {
  /** The pause before the next query, in milliseconds; null if none is wanted. */
  private planned: number | null = null;
  private running: AbortController | null = null;
  private timer: ReturnType<typeof setTimeout> | undefined;
  private isActive = false;
  private failures = 0;
  private timeouts = 0;

  constructor(private readonly options: LoaderOptions<Result>) {}

  get isRunning(): boolean {
    return this.running !== null;
  }

  get isDue(): boolean {
    return this.isRunning || this.planned !== null;
  }

  /** Asks for a query. The pause begins when the running one has ended, and one that has begun is kept. */
  plan(pause: number): void {
    this.planned ??= pause;
    if (this.isActive && !this.running) this.timer ??= setTimeout(() => this.run(), this.planned);
  }

  /** Sends a query that is due at once. */
  start(): void {
    this.stop();
    this.isActive = true;
    if (this.isDue) this.run();
  }

  /** A query that was running stays due. */
  stop(): void {
    this.isActive = false;
    if (this.running) this.planned = 0;
    this.running?.abort();
    this.clear();
  }

  private run(): void {
    const attempt = (this.running = new AbortController());
    this.planned = null;
    const fail = (cause: Problem): void => {
      attempt.abort();
      this.clear();
      this.planned = null;
      if (!endsLoading(cause)) this.plan(pauseAfter((this.failures += 1), cause));
      this.options.failed(cause);
    };
    const extend = (): void => {
      if (this.running !== attempt) return;
      const limit = timeLimitAfter(this.timeouts);
      clearTimeout(this.timer);
      this.timer = setTimeout(() => {
        this.timeouts += 1;
        fail(problem("NO_RESPONSE", `No response within ${limit} ms.`));
      }, limit);
    };
    extend();
    new Promise<Result>((resolve) => resolve(this.options.load(attempt.signal, extend)))
      .then((result) => {
        if (attempt.signal.aborted) return;
        this.clear();
        if (this.planned !== null) this.plan(this.planned);
        this.options.loaded(result);
        this.failures = this.timeouts = 0;
      })
      .catch((error: unknown) => attempt.signal.aborted || fail(problemOf(error)));
  }

  private clear(): void {
    clearTimeout(this.timer);
    this.timer = undefined;
    this.running = null;
  }
}
