import { CONNECTION_LIMITS, type CONNECTION_INTERVALS } from "./limits.js";

const { windowBytes, bufferedBytes, pingBytes } = CONNECTION_LIMITS;

export interface PingSender {
  ping(payload: string): void;
}

export interface WriteBuffer {
  /** Bytes that wait in this process. */
  readonly writableLength: number;
}

/**
 * Limits how many bytes may be on their way to a client. The operating system can buffer megabytes that Node does not
 * see. Therefore each ping contains the number of bytes sent so far. The client returns this number in its pong, which
 * shows how much it has read.
 */
export class SendWindow {
  private sent = 0;
  private pinged = 0;
  private acknowledged = 0;
  /** Since when a pong is missing, counted from the last progress; null if no pong is missing. */
  private waitingSince: number | null = null;
  private waiting: (() => void)[] | null = null;

  constructor(
    private readonly socket: PingSender,
    private readonly connection: WriteBuffer,
  ) {}

  /** How many more bytes may be sent now. */
  availableBytes(): number {
    return this.connection.writableLength > bufferedBytes ? 0 : windowBytes - (this.sent - this.acknowledged);
  }

  /** How many bytes the client has not confirmed yet. */
  get inFlight(): number {
    return this.sent - this.acknowledged;
  }

  recordSent(bytes: number): void {
    this.sent += bytes;
    if (this.sent - this.pinged >= pingBytes) this.ping();
  }

  /** Handles a pong. Ignores numbers that were never sent in a ping. */
  pong(payload: string): void {
    const read = /^\d{1,15}$/.test(payload) ? Number(payload) : -1;
    if (read < this.acknowledged || read > this.pinged) return;
    this.acknowledged = read;
    this.waitingSince = read === this.pinged ? null : performance.now();
    this.notifyWaiting();
  }

  whenReady(callback: () => void): void {
    (this.waiting ??= []).push(callback);
  }

  /** Calls the waiting callbacks if bytes may be sent again. */
  notifyWaiting(): void {
    const callbacks = this.waiting;
    if (!callbacks || this.availableBytes() <= 0) return;
    this.waiting = null;
    for (const callback of callbacks) callback();
  }

  /**
   * Called every few seconds. Sends a ping if `sendPing`, and returns whether the client reads too slowly or is gone.
   */
  heartbeat(sendPing: boolean, intervals: typeof CONNECTION_INTERVALS): "fine" | "stalled" | "gone" {
    this.notifyWaiting();
    const waited = this.waitingSince === null ? 0 : performance.now() - this.waitingSince;
    const isBehind = this.inFlight > 0 || this.connection.writableLength > 0;
    if (isBehind && waited > intervals.stalledAfter) return "stalled";
    if (!isBehind && waited > intervals.pongWait) return "gone";
    if (sendPing) this.ping();
    return "fine";
  }

  private ping(): void {
    this.pinged = this.sent;
    this.waitingSince ??= performance.now();
    this.socket.ping(String(this.sent));
  }
}
