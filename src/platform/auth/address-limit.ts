import { RateLimiterPostgres, RateLimiterRes } from "rate-limiter-flexible";
import type { Database } from "../database/database.js";
import type { Keys } from "./keys.js";

const WINDOW_SECONDS = 60;

/** Counts how often each client address does something in a minute, for all nodes together. It stores only hashes of addresses. */
export class AddressLimit {
  private readonly limiter: RateLimiterPostgres;

  constructor(
    private readonly database: Database,
    private readonly keys: Keys,
    /** Tells this limit from others. */
    private readonly purpose: string,
    private readonly allowed: number,
  ) {
    this.limiter = new RateLimiterPostgres({
      storeClient: database.source,
      storeType: "typeorm",
      tableName: "failed_attempt",
      tableCreated: true,
      keyPrefix: "",
      points: allowed,
      duration: WINDOW_SECONDS,
      inMemoryBlockOnConsumed: allowed, // further counts on this node cause no queries
    });
  }

  /** Counts one more. Returns how many seconds the client should wait; 0 while it is within the limit. */
  async count(address: string): Promise<number> {
    return (await this.countEach(address, 1))[0]!;
  }

  /** Counts several with one statement, and returns for each what `count` would. */
  async countEach(address: string, times: number): Promise<number[]> {
    const waits = new Array<number>(times).fill(0);
    try {
      if (times > 0) await this.database.read(() => this.limiter.consume(this.keyOf(address), times));
      return waits;
    } catch (error) {
      if (!(error instanceof RateLimiterRes)) throw error;
      // For an address that is blocked in memory, the library reports no points.
      const excess = error.consumedPoints > this.allowed ? error.consumedPoints - this.allowed : times;
      return waits.fill(secondsOf(error), Math.max(0, times - excess));
    }
  }

  /** Returns what `count` would, and counts nothing. */
  async waitOf(address: string): Promise<number> {
    const state = await this.database.read(() => this.limiter.get(this.keyOf(address)));
    return state && state.consumedPoints >= this.allowed ? secondsOf(state) : 0;
  }

  private keyOf(address: string): string {
    return this.keys.hash(this.purpose, address).toString("base64url");
  }
}

/** The library uses the clock of the server, which may have been set back since the window began. */
const secondsOf = ({ msBeforeNext }: RateLimiterRes): number =>
  Math.min(Math.ceil(msBeforeNext / 1000), WINDOW_SECONDS);
