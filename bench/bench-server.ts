import { writeFileSync } from "node:fs";
import { Session } from "node:inspector/promises";
import { setImmediate as nextTurn } from "node:timers/promises";
import { type BenchEvent, FIRST_SEQ, makeEvent } from "./events.js";
import { childOptions } from "./settings.js";
import type { ChildMessage, CommandMessage, Emitted, ServerCommand, Usage } from "./messages.js";

/** A measured server that is listening. */
export interface BenchServer {
  readonly port: number;
  /**
   * Sends the events to all subscribers in one tick. May return the `process.hrtime.bigint()` from which the events
   * count as sent, or a promise for it. The default is the time of the call.
   */
  emit?(events: readonly BenchEvent[]): void | bigint | Promise<bigint | void>;
  /** Removes everything that the server created outside of its process. */
  close?(): Promise<void>;
}

const send = (message: ChildMessage): void => void process.send?.(message);
const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

/** Runs a server process: starts the server, reports its port and executes the runner's commands. Ends with the runner. */
export function serve<O>(start: (options: O) => Promise<BenchServer>): void {
  process.on("disconnect", () => process.exit(0));
  start(childOptions<O>()).then(
    (server) => {
      handleCommands(server);
      send({ ready: true, port: server.port });
    },
    (error: unknown) => send({ failed: messageOf(error) }),
  );
}

/** Tells the runner that a process other than a server has started. It ends with the runner. */
export function reportReady(port = 0): void {
  process.on("disconnect", () => process.exit(0));
  send({ ready: true, port });
}

function handleCommands(server: BenchServer): void {
  let seq = FIRST_SEQ;
  const inspector = new Session();
  const execute = async (command: ServerCommand): Promise<unknown> => {
    if (command.do === "usage") return usage(command.gc);
    if (command.do === "startProfile") return startProfile(inspector);
    if (command.do === "saveProfile") return saveProfile(inspector, command.file);
    if (command.do === "close") return (await server.close?.()) ?? null;
    const calledAt = process.hrtime.bigint();
    const events = Array.from({ length: command.count }, () => makeEvent(seq++, command.text));
    const at = events.length > 0 ? await server.emit?.(events) : calledAt;
    return { at: String(at ?? calledAt) } satisfies Emitted;
  };
  answerCommands(execute);
}

/** Sends the runner the result of each of its commands. */
export function answerCommands<Command>(execute: (command: Command) => Promise<unknown>): void {
  process.on("message", ({ id, command }: CommandMessage<Command>) => {
    execute(command).then(
      (result) => send({ id, result }),
      (error: unknown) => send({ id, error: messageOf(error) }),
    );
  });
}

async function startProfile(inspector: Session): Promise<void> {
  inspector.connect();
  await inspector.post("Profiler.enable");
  await inspector.post("Profiler.start");
}

async function saveProfile(inspector: Session, file: string): Promise<void> {
  writeFileSync(file, JSON.stringify((await inspector.post("Profiler.stop")).profile));
  inspector.disconnect();
}

/** Collects garbage twice if `gc` is set, because finalizers of the first pass release memory for the second. */
async function usage(gc: boolean): Promise<Usage> {
  for (let pass = 0; gc && pass < 2; pass += 1) {
    globalThis.gc?.();
    await nextTurn();
  }
  const { user, system } = process.cpuUsage();
  const { rss, heapUsed, external } = process.memoryUsage();
  return { user, system, rss, inUse: heapUsed + external };
}
