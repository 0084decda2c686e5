import { describe, expect, it } from "@jest/globals";
import { CONNECTION_LIMITS } from "../../src/platform/http/limits.js";
import { SendWindow } from "../../src/platform/http/send-window.js";
import fc from "../support/fast-check.js";

const { windowBytes, bufferedBytes, pingBytes } = CONNECTION_LIMITS;

function createWindow(): { window: SendWindow; pings: string[]; connection: { writableLength: number } } {
  const pings: string[] = [];
  const connection = { writableLength: 0 };
  return { window: new SendWindow({ ping: (payload) => void pings.push(payload) }, connection), pings, connection };
}

type Step = { write: number } | { pong: "oldest" | "all" | "forged" | "stale" | "noise" };
const steps = fc.array(
  fc.oneof(
    fc.integer({ min: 1, max: 90_000 }).map((write): Step => ({ write })),
    fc.constantFrom("oldest", "all", "forged", "stale", "noise").map((pong): Step => ({ pong: pong as "oldest" })),
  ),
  { maxLength: 200 },
);

describe("SendWindow", () => {
  it("never allows more unread bytes than its size and one frame, whatever the client sends", async () => {
    await fc.assert(
      fc.property(steps, (all) => {
        const { window, pings } = createWindow();
        let largest = 0;
        let sent = 0;
        let trulyRead = 0;
        for (const step of all) {
          if ("write" in step) {
            if (window.availableBytes() <= 0) continue;
            window.recordSent(step.write);
            sent += step.write;
            largest = Math.max(largest, step.write);
          } else if (step.pong === "oldest" || step.pong === "all") {
            const answered = step.pong === "all" ? pings.splice(0) : pings.splice(0, 1);
            for (const payload of answered) {
              trulyRead = Math.max(trulyRead, Number(payload));
              window.pong(payload);
            }
          } else window.pong({ forged: String(sent + 1_000_000), stale: "0", noise: "-1e9" }[step.pong]);
          // Only correct responses to pings count. Forged pongs do not free space.
          expect(window.inFlight).toBe(sent - trulyRead);
          expect(window.inFlight).toBeLessThanOrEqual(windowBytes + largest);
        }
      }),
      { numRuns: 500 },
    );
  });

  it("sends a ping after a number of bytes, and opens again when the client responds", () => {
    const { window, pings } = createWindow();
    let ready = 0;
    while (window.availableBytes() > 0) window.recordSent(pingBytes / 2);
    expect(pings.length).toBe(windowBytes / pingBytes);
    window.whenReady(() => (ready += 1));
    window.notifyWaiting();
    expect(ready).toBe(0);
    window.pong(pings[0]!);
    expect(ready).toBe(1);
    expect(window.availableBytes()).toBe(pingBytes);
  });

  it("is closed while too many bytes wait in this process", () => {
    const { window, connection } = createWindow();
    connection.writableLength = bufferedBytes + 1;
    expect(window.availableBytes()).toBe(0);
    connection.writableLength = 0;
    expect(window.availableBytes()).toBe(windowBytes);
  });
});
