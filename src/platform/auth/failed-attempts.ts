import { RateLimiterPostgres, RateLimiterRes } from "rate-limiter-flexible";
import type { Database } from "../database/database.js";
import type { Keys } from "./keys.js";

const ALLOWED = 20;
const WINDOW_SECONDS = 60;

/**
 * Counts failed sign-ins per client address, for all nodes together. It never blocks a correct access code: one person
 * must not lock out 320 others who share the address. The database contains only hashes of addresses.
 */
export class FailedAttempts {
  private readonly limiter: RateLimiterPostgres;

  constructor(
    private readonly database: Database,
    private readonly keys: Keys,
  ) {
    this.limiter = new RateLimiterPostgres({
      storeClient: database.source,
      storeType: "typeorm",
      tableName: "failed_attempt",
      tableCreated: true,
      keyPrefix: "",
      points: ALLOWED,
      duration: WINDOW_SECONDS,
      inMemoryBlockOnConsumed: ALLOWED, // further failures on this node cause no queries
    });
  }

  /** Records a failure. Returns how many seconds the client should wait; 0 while it is within the limit. */
  async recordFailure(address: string): Promise<number> {
    const key = this.keys.hash("client-address", address).toString("base64url");
    try {
      await this.database.read(() => this.limiter.consume(key));
      return 0;
    } catch (error) {
      // The library uses the clock of the server, which may have been set back since the window began.
      if (error instanceof RateLimiterRes) return Math.min(Math.ceil(error.msBeforeNext / 1000), WINDOW_SECONDS);
      throw error;
    }
  }
}
