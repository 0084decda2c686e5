import { fstatSync, writeSync } from "node:fs";
import { type DestinationStream, pino } from "pino";

const STDERR = 2;

/**
 * Returns the destination of the log, which is stderr. If that is a file on a full disk, lines are dropped, and a later line says
 * how many. With pino's own destination, the process would fail at the first line, and then hang while it tries to write the
 * line before it exits.
 */
export function logDestination(): DestinationStream {
  // Otherwise a console.log() that cannot be written ends the process.
  for (const stream of [process.stdout, process.stderr]) stream.on("error", () => undefined);
  const stderr = fstatSync(STDERR);
  // The reader of a pipe or socket may be slow. pino's destination does not wait for it, and drops lines beyond this buffer.
  if (stderr.isFIFO() || stderr.isSocket()) return pino.destination({ dest: STDERR, maxLength: 16_000_000 });
  let dropped = 0;
  return {
    write: (line) => {
      const isWritten = tryWrite(dropped > 0 ? noticeOf(dropped) + line : line);
      dropped = isWritten ? 0 : dropped + 1;
    },
  };
}

/** Starts with a line break, because the last line before may be incomplete. */
function noticeOf(dropped: number): string {
  const msg = "the log could not be written, so lines were dropped";
  return `\n${JSON.stringify({ level: pino.levels.values["warn"], time: Date.now(), pid: process.pid, dropped, msg })}\n`;
}

function tryWrite(text: string): boolean {
  try {
    return writeSync(STDERR, text) === Buffer.byteLength(text);
  } catch {
    return false;
  }
}
