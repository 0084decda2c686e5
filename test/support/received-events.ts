import { query } from "./chaos-database.js";
import { eventKind } from "./event-kinds.mjs";

/** An event that a subscriber received, or that the log contains. */
export interface ReceivedEvent {
  readonly seq: number;
  readonly kind: string;
  readonly at: string;
  /** The text of the comment, the number of delegations present, or the participation whose admission changed. */
  readonly about: string | null;
}

export const seqOf = (cursor: string): number => Number(Buffer.from(cursor, "base64url").toString().split(".")[1]);

export const EVENTS_SUBSCRIPTION = `
  subscription F($id: ID!, $after: String) {
    roundTableEvents(roundTableId: $id, after: $after) {
      seq cursor at __typename
      ... on CommentPostedEvent { comment { body } }
      ... on DelegateCheckedInEvent { presentCount }
      ... on DelegateCheckedOutEvent { presentCount }
      ... on AdmissionGrantedEvent { participation { id } }
      ... on AdmissionEndedEvent { participation { id } }
    }
  }`;

/** Converts an event of this subscription. */
export function toReceivedEvent(event: any): ReceivedEvent {
  const { seq, at, __typename: type, comment, presentCount, participation } = event;
  return {
    seq,
    kind: eventKind(type),
    at,
    about: comment?.body ?? (presentCount === undefined ? participation?.id : String(presentCount)) ?? null,
  };
}

/** Returns the events of a round table after number `after`, as the log contains them. */
export async function eventsInLog(databaseUrl: string, topicId: string, after = 0): Promise<ReceivedEvent[]> {
  const rows = await query<Omit<ReceivedEvent, "at"> & { at: Date }>(
    databaseUrl,
    `SELECT e.seq::int, coalesce(e.body->>'ballotEventKind', e.kind) AS kind, e.at,
       coalesce(c.body, e.body->>'present', CASE WHEN e.kind LIKE 'ADMISSION%' THEN e.body->>'participationId' END) AS about
     FROM live_event e LEFT JOIN comment c ON c.id = (e.body->>'commentId')::uuid
     WHERE e.topic_id = $1 AND e.seq > $2 ORDER BY e.seq`,
    [topicId, after],
  );
  return rows.map((row) => ({ ...row, at: row.at.toISOString() }));
}

/** Returns the events as an observer receives them, without comments for delegates. */
export function asSeenByObserver(events: readonly ReceivedEvent[]): ReceivedEvent[] {
  return events.map((event) => (event.kind === "COMMENT_POSTED" ? { ...event, about: null } : event));
}

/**
 * Describes the first difference between received events and the log; null if they are equal. Jest would need minutes
 * to compare thousands.
 */
export function firstDifference(received: readonly ReceivedEvent[], log: readonly ReceivedEvent[]): string | null {
  const describe = (event: ReceivedEvent | undefined): string =>
    event ? [event.seq, event.kind, event.at, event.about].join(" ") : "nothing";
  for (let index = 0; index < Math.max(received.length, log.length); index += 1)
    if (describe(received[index]) !== describe(log[index]))
      return `${describe(received[index])} instead of ${describe(log[index])}`;
  return null;
}
