/** The totals of a simulated conference. */
export interface Summary {
  readonly seconds: number;
  readonly requests: number;
  readonly requestsPerSecond: number;
  /** Response times in milliseconds. */
  readonly p50: number;
  readonly p95: number;
  readonly mutations: number;
  readonly votes: number;
  readonly ballots: number;
  readonly events: number;
  /** How often each domain error came. They also happen in real conferences. */
  readonly refusals: Readonly<Record<string, number>>;
  /** Unexpected errors by message, with their counts. */
  readonly errors: Readonly<Record<string, number>>;
}

/** Counts what happens while a simulated conference runs. */
export class Statistics {
  mutations = 0;
  votes = 0;
  ballots = 0;
  events = 0;
  private readonly started = performance.now();
  private readonly latencies: number[] = [];
  private readonly refusals = new Map<string, number>();
  private readonly errors = new Map<string, number>();

  addLatency(milliseconds: number): void {
    this.latencies.push(milliseconds);
  }

  addRefusal(code: string): void {
    add(this.refusals, code);
  }

  addError(message: string): void {
    add(this.errors, message);
  }

  summary(): Summary {
    const seconds = (performance.now() - this.started) / 1_000;
    const sorted = [...this.latencies].sort((a, b) => a - b);
    const at = (share: number): number => rounded(sorted[Math.floor(sorted.length * share)] ?? 0);
    const { mutations, votes, ballots, events } = this;
    return {
      seconds: rounded(seconds),
      requests: sorted.length,
      requestsPerSecond: rounded(sorted.length / seconds),
      p50: at(0.5),
      p95: at(0.95),
      mutations,
      votes,
      ballots,
      events,
      refusals: Object.fromEntries([...this.refusals].sort()),
      errors: Object.fromEntries(this.errors),
    };
  }
}

function add(counts: Map<string, number>, key: string): void {
  counts.set(key, (counts.get(key) ?? 0) + 1);
}

function rounded(value: number): number {
  return Math.round(value * 10) / 10;
}
