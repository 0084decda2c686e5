import { RequestError } from "../platform/graphql/errors.js";
import { marksMatch, type TopicHead } from "./live-event.js";

const FORM = /^(\d{1,9})\.(\d{1,15})\.([0-9a-z]{1,7})\.([0-9a-f]{8})$/;

/** Returns the part of a topic's id that its cursors contain. */
export const tagOf = (topicId: string): string => topicId.replaceAll("-", "").slice(-8);

/** The parts of a cursor from a client. They are not validated yet. */
export interface ParsedCursor {
  readonly epoch: number;
  readonly seq: number;
  /** The mark of the event with that `seq`. */
  readonly mark: number;
  /** The last eight digits of the topic's id. */
  readonly tag: string;
}

/** The position of an event in a topic. */
export type TopicPosition = Pick<TopicHead, "topicId" | "epoch" | "mark"> & { readonly seq: number };

/**
 * Returns an opaque cursor: the epoch, the `seq` and mark of an event, and eight digits of the topic's id. The mark and
 * the digits reveal cursors of another topic or from before a restore of the database.
 */
export function encodeCursor({ topicId, epoch, seq, mark }: TopicPosition): string {
  return Buffer.from(`${epoch}.${seq}.${mark.toString(36)}.${tagOf(topicId)}`).toString("base64url");
}

/** Returns the parts of a cursor; null if the text is not a cursor. */
export function parseCursor(cursor: string): ParsedCursor | null {
  const match = FORM.exec(cursor.length <= 64 ? Buffer.from(cursor, "base64url").toString("latin1") : "");
  if (!match || Buffer.from(match[0]).toString("base64url") !== cursor) return null;
  const [, epoch, seq, mark, topicTag] = match;
  return { epoch: Number(epoch), seq: Number(seq), mark: parseInt(mark!, 36), tag: topicTag! };
}

/**
 * Returns the `seq` after which the subscription continues. `storedMark` is the mark of the event that has this `seq`
 * in the database now; null if the event is deleted. Throws `BAD_USER_INPUT` if this is not a cursor of the topic, and
 * `EPOCH_CHANGED`, `CURSOR_AHEAD` or `CURSOR_EXPIRED` if the client must reload.
 */
export function validateCursor(cursor: ParsedCursor | null, topic: TopicHead, storedMark: number | null): number {
  if (cursor?.tag !== tagOf(topic.topicId))
    throw new RequestError(
      "BAD_USER_INPUT",
      "after: this is not a cursor of this subscription. Send a liveCursor or the cursor of an event, unchanged.",
    );
  const { seq, mark } = cursor;
  if (cursor.epoch !== topic.epoch) throw epochChanged();
  // This is also a security check: with a forged cursor from the future, a client could skip the end of its own access.
  if (seq > topic.head)
    throw new RequestError(
      "CURSOR_AHEAD",
      "This cursor is newer than the newest event. Load the snapshot again, then subscribe from its liveCursor.",
    );
  const currentMark = seq === topic.head ? topic.mark : storedMark;
  if (currentMark === null || seq < topic.low - 1) throw cursorExpired({ earliest: topic.low, head: topic.head });
  if (!marksMatch(currentMark, mark)) throw epochChanged();
  return seq;
}

/** The error when events after a cursor were already deleted. */
export function cursorExpired(details: { readonly earliest?: number; readonly head?: number } = {}): RequestError {
  return new RequestError(
    "CURSOR_EXPIRED",
    "Events after this cursor are no longer stored. Load the snapshot again, then subscribe from its liveCursor.",
    details,
  );
}

/** The error when the database was restored or the topic restarted, so that the client's cursor may name other events. */
export function epochChanged(): RequestError {
  return new RequestError(
    "EPOCH_CHANGED",
    "The database was restored or a cancelled round table reopened, so this cursor is no longer valid. Load the snapshot again, then subscribe from its liveCursor.",
  );
}
