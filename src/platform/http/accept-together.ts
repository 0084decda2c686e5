import type { Server, Socket } from "node:net";

/**
 * How many connections the system keeps until the server accepts them. When the Wi-Fi of a hall returns, each device opens
 * several. Beyond Node's default of 511, they would be dropped and tried again only after seconds.
 */
export const BACKLOG = 4_096;

/** The longest time for which a connection waits for further ones, in milliseconds. */
const LONGEST_WAIT_MS = 250;

/**
 * Reads from new connections only when no further one is waiting. Node accepts one connection in each turn of the event loop. If
 * the first ones made these turns long, the others would time out, and their requests could not share statements.
 */
export function acceptTogether<S extends Server>(server: S): S {
  const accepted: Socket[] = [];
  const resumeWhenQuiet = (deadline: number, countBefore: number): void => {
    if (accepted.length > countBefore && performance.now() < deadline)
      setImmediate(resumeWhenQuiet, deadline, accepted.length);
    else for (const socket of accepted.splice(0)) socket.resume();
  };
  // An option of `net`, which `http.createServer` does not pass on.
  return Object.assign(server, { pauseOnConnect: true }).on("connection", (socket: Socket) => {
    if (accepted.push(socket) === 1) setImmediate(resumeWhenQuiet, performance.now() + LONGEST_WAIT_MS, 0);
  });
}
