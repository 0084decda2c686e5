import { type Client } from "urql";
import { WebServerTimeDocument } from "../api/generated/session.js";

const SAMPLES = 5;
/** After a round trip this short, in milliseconds, the time is wrong by at most half of it. That is enough for a countdown. */
const SHORT_TRIP = 300;
const INTERVAL = 5 * 60_000;
/** Small corrections are spread out, by at most this many milliseconds per second, so that a countdown never jumps. */
const SLEW = 100;
/**
 * A larger error, in milliseconds, means that the monotonic clock stopped while the device slept. It is corrected at
 * once.
 */
const JUMP = 5_000;

/**
 * The server's time, which decides when ballots close. The clock of the device may be wrong by hours. The server is
 * asked up to five times, and the response with the shortest round trip counts. Between measurements, the device's monotonic
 * clock is used.
 */
export class ServerClock {
  /** Server time minus the device's monotonic time, in milliseconds: the measured value and the value in use. */
  private measuredOffset: number | null = null;
  private offset = 0;
  private usedAt = 0;
  private timer: ReturnType<typeof setInterval> | undefined;
  private measuring: Promise<void> | null = null;

  constructor(private readonly urql: Client) {}

  start(): void {
    void this.measure();
    this.timer = setInterval(() => void this.measure(), INTERVAL);
  }

  stop(): void {
    clearInterval(this.timer);
  }

  /** Returns the server's time in milliseconds since 1970. Returns the device's time until the server has responded. */
  now(): number {
    const ticks = performance.now();
    if (this.measuredOffset === null) return Date.now();
    const reach = ((ticks - this.usedAt) / 1000) * SLEW;
    const gap = this.measuredOffset - this.offset;
    this.offset += Math.sign(gap) * Math.min(Math.abs(gap), reach);
    this.usedAt = ticks;
    return ticks + this.offset;
  }

  /**
   * Measures again. Must be called after every interruption, because the device may have slept and its monotonic clock
   * may have stopped.
   */
  measure(): Promise<void> {
    return (this.measuring ??= this.sample().finally(() => (this.measuring = null)));
  }

  private async sample(): Promise<void> {
    let best: { trip: number; offset: number } | null = null;
    for (let sample = 0; sample < SAMPLES; sample += 1) {
      const sent = performance.now();
      const { data } = await this.urql.query(WebServerTimeDocument, {}, { requestPolicy: "network-only" }).toPromise();
      const received = performance.now();
      if (!data) continue;
      const offset = Date.parse(data.serverTime) - (sent + received) / 2;
      if (!best || received - sent < best.trip) best = { trip: received - sent, offset };
      if (best.trip <= SHORT_TRIP) break;
    }
    if (!best) return;
    if (this.measuredOffset === null || Math.abs(best.offset - this.offset) > JUMP) this.offset = best.offset;
    this.measuredOffset = best.offset;
    this.usedAt = performance.now();
  }
}
