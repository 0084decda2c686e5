import type { ServerResponse } from "node:http";

/**
 * Calls back once, when the response is sent or its connection is closed. The event "close" of the response is not enough:
 * Node does not emit it for a response that waits behind another one (pipelining).
 */
export function whenEnded(response: ServerResponse, callback: () => void): void {
  const { socket } = response.req;
  let hasEnded = false;
  const end = (): void => {
    if (hasEnded) return;
    hasEnded = true;
    socket.off("close", end);
    callback();
  };
  if (socket.destroyed) return end();
  socket.on("close", end);
  response.on("finish", end);
}
