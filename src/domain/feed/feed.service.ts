import { parseCursor, validateCursor } from "../../event-log/cursor.js";
import { kindOf } from "../../event-log/declared-event.js";
import type { RecheckRequest } from "../../event-log/hub.js";
import { HEAD, type HeadRow, toHead } from "../../event-log/journal.js";
import type { TopicHead } from "../../event-log/live-event.js";
import {
  type Attributes,
  type EventFilter,
  LiveSource,
  type SubscriptionGrant,
} from "../../event-log/subscription.types.js";
import type { Database } from "../../platform/database/database.js";
import { queryPrepared } from "../../platform/database/prepared-statements.js";
import { RequestError } from "../../platform/graphql/errors.js";
import { BatchQueue } from "../../platform/kernel/batch-queue.js";
import { isUuid } from "../../platform/kernel/ids.js";
import { VoteCastEvent, VoteChangedEvent } from "../ballot/ballot.events.js";
import { TurnoutChangedEvent } from "../ballot/secret/secret.events.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { type AdmissionRow, admissionsOf, cohortAttributes, toAdmission } from "../round-table/admission.policy.js";
import { MotionTurnoutChangedEvent, MotionVoteRecordedEvent } from "../ballot/motion.events.js";

/** The events of votes that are not secret. Each tells its own time, so staff can get it at once. */
export const OPEN_VOTE_KINDS = new Set([
  kindOf(VoteCastEvent),
  kindOf(VoteChangedEvent),
  kindOf(MotionVoteRecordedEvent),
]);

/** With the turnout of secret ballots. They come in crowds, so they may wait a moment to share a write. */
export const VOTE_KINDS = new Set([...OPEN_VOTE_KINDS, kindOf(TurnoutChangedEvent), kindOf(MotionTurnoutChangedEvent)]);

export function nothingToSubscribeTo(): RequestError {
  return new RequestError(
    "NOT_FOUND",
    "There is nothing with this id that you can subscribe to. Check the id and the account that you are signed in with.",
  );
}

/** A subscription that a viewer wants to start. */
interface StartRequest {
  readonly accountId: string;
  readonly topicId: string;
  /** False: the topic is a round table. */
  readonly isBallot: boolean;
  /** The `seq` of the client's cursor; null without a cursor. */
  readonly cursorSeq: number | null;
}

interface SubscriptionStart {
  readonly topic: TopicHead;
  /** The mark of the event at the cursor. It is read from the next event, because the event itself may be deleted. */
  readonly storedMark: number | null;
  readonly attributes: Attributes;
}

interface StartRow extends AdmissionRow, HeadRow {
  /** Position in the list of requests, from 1. */
  position: string;
  stored_mark: number | null;
}

// The admission and the head must be read by one statement: a revocation that it does not see is then newer than the head
// and ends the subscription. The parent of a ballot's topic is its round table. `forEachKey()` explains the subqueries.
const STARTS = `
  SELECT i.position, a.*, ${HEAD}, (SELECT prior FROM live_event WHERE topic_id = l.topic_id AND seq = i.cursor_seq + 1) AS stored_mark
  FROM unnest((SELECT $1::uuid[]), (SELECT $2::uuid[]), (SELECT $3::boolean[]), (SELECT $4::bigint[]))
    WITH ORDINALITY AS i(account_id, topic_id, is_ballot, cursor_seq, position)
  CROSS JOIN LATERAL (
    SELECT * FROM live_topic WHERE topic_id = i.topic_id AND (NOT i.is_ballot OR (SELECT true FROM ballot WHERE id = i.topic_id)) OFFSET 0
  ) l
  CROSS JOIN LATERAL (
    ${admissionsOf("p.account_id = i.account_id AND t.id = CASE WHEN i.is_ballot THEN l.parent_id ELSE l.topic_id END")} OFFSET 0
  ) a`;

/** Starts subscriptions and checks whether viewers may continue them. */
export class FeedService {
  /** Subscriptions that start while the previous query runs are checked together. Caches nothing. */
  private readonly starts: BatchQueue<StartRequest, SubscriptionStart | null>;

  constructor(private readonly database: Database) {
    this.starts = new BatchQueue(
      async (_key, requests) => {
        const starts = await this.readStarts(requests);
        return starts.map((value) => ({ value }));
      },
      { maximumBatchSize: 500 },
    );
  }

  /**
   * Returns the events of a round table after the cursor `after`, or from the next event on if it is null. Throws
   * NOT_FOUND if the viewer is not admitted.
   */
  async roundTable(
    viewer: Viewer,
    roundTableId: string,
    after: string | null,
    filter?: EventFilter,
  ): Promise<LiveSource> {
    const grant = await this.grantAfter(viewer, roundTableId, after);
    if (!grant) throw nothingToSubscribeTo();
    return new LiveSource({ ...grant, filter });
  }

  /** Returns the current state of a ballot and then its changes. A slow client receives only the newest state. */
  async ballot(viewer: Viewer, ballotId: string): Promise<LiveSource> {
    const start = await this.start(viewer, ballotId, true, null);
    if (!start) throw nothingToSubscribeTo();
    return new LiveSource({ ...grantAtHead(viewer, start), newestOnly: true });
  }

  /** Like `roundTable`, but returns null if the viewer is not admitted. */
  async grantAfter(viewer: Viewer, roundTableId: string, after: string | null): Promise<SubscriptionGrant | null> {
    const cursor = after === null ? null : parseCursor(after);
    const start = await this.start(viewer, roundTableId, false, cursor?.seq ?? null);
    if (!start) return null;
    if (after === null) return grantAtHead(viewer, start);
    const seq = validateCursor(cursor, start.topic, start.storedMark);
    return { ...grantAtHead(viewer, start), after: seq, mark: cursor!.mark! };
  }

  /** The same from a stored event on, which the server has chosen. */
  async grantFrom(viewer: Viewer, roundTableId: string, seq: number): Promise<SubscriptionGrant | null> {
    const start = await this.start(viewer, roundTableId, false, seq - 1);
    if (!start) return null;
    const grant = grantAtHead(viewer, start);
    return start.storedMark === null ? grant : { ...grant, after: seq - 1, mark: start.storedMark };
  }

  /** Returns the current attributes of each subscriber at its round table; null if it is no longer admitted. */
  async recheck(requests: readonly RecheckRequest[]): Promise<(Attributes | null)[]> {
    const pairs = requests.map(({ principalId, attributes }) => ({
      principalId,
      roundTableId: attributes["roundTableId"]!,
    }));
    const rows: (AdmissionRow & { account_id: string })[] = await this.database.read((tx) =>
      tx.query(admissionsOf("(p.account_id, t.id) IN (SELECT * FROM unnest($1::uuid[], $2::uuid[]))"), [
        pairs.map((pair) => pair.principalId),
        pairs.map((pair) => pair.roundTableId),
      ]),
    );
    const byPair = new Map(
      rows.map((row) => [`${row.account_id} ${row.round_table_id}`, cohortAttributes(toAdmission(row))]),
    );
    return pairs.map(({ principalId, roundTableId }) => byPair.get(`${principalId} ${roundTableId}`) ?? null);
  }

  /** Returns null if the viewer is not admitted to the round table or ballot. */
  private async start(
    { accountId }: Viewer,
    topicId: string,
    isBallot: boolean,
    cursorSeq: number | null,
  ): Promise<SubscriptionStart | null> {
    return isUuid(topicId) ? this.starts.run("", { accountId, topicId, isBallot, cursorSeq }) : null;
  }

  /** Returns null for viewers who are not admitted. */
  private async readStarts(requests: readonly StartRequest[]): Promise<(SubscriptionStart | null)[]> {
    const readAt = performance.now();
    const rows = await this.database.read((tx) =>
      queryPrepared<StartRow>(tx, "start_subscriptions", STARTS, [
        requests.map(({ accountId }) => accountId),
        requests.map(({ topicId }) => topicId),
        requests.map(({ isBallot }) => isBallot),
        requests.map(({ cursorSeq }) => cursorSeq),
      ]),
    );
    const starts = requests.map((): SubscriptionStart | null => null);
    for (const row of rows)
      starts[Number(row.position) - 1] = {
        topic: toHead(row, readAt),
        storedMark: row.stored_mark,
        attributes: cohortAttributes(toAdmission(row)),
      };
    return starts;
  }
}

function grantAtHead({ accountId }: Viewer, { topic, attributes }: SubscriptionStart): SubscriptionGrant {
  return { topic, after: topic.head, mark: topic.mark, principalId: accountId, attributes, newestOnly: false };
}
