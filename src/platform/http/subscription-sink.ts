import { framesLength, prefixOf } from "./frames.js";
import type { Socket } from "./socket.js";

/** Writes the messages of one subscription to its socket, within the limits of the socket's send window. */
export class SubscriptionSink {
  private readonly prefix: Buffer;

  constructor(
    readonly socket: Socket,
    id: string,
  ) {
    this.prefix = prefixOf(id);
  }

  isReady(): boolean {
    return this.socket.window.availableBytes() > 0;
  }

  write(payloads: readonly Buffer[]): boolean {
    const bytes = framesLength(this.prefix, payloads);
    const available = this.socket.window.availableBytes();
    // A single message may exceed the limit. Otherwise a message larger than the window could never be sent.
    if (available < bytes && (available <= 0 || payloads.length > 1)) return false;
    this.socket.writeFrames(this.prefix, payloads, bytes);
    return true;
  }

  whenReady(callback: () => void): void {
    this.socket.window.whenReady(callback);
  }

  whenClosed(callback: () => void): () => void {
    return this.socket.whenClosed(callback);
  }
}
