import { type DestinationStream, type Logger, pino } from "pino";
import { loggableError } from "./loggable-error.js";

/** Returns the log of a server. Pass errors in the field `err`, which shows only what is safe to show. */
export function createLog(level: string, destination: DestinationStream): Logger {
  const err = (error: unknown): unknown => (error == null ? undefined : loggableError(error));
  return pino({ level, serializers: { err } }, destination);
}
