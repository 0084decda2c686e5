import { randomUUID } from "node:crypto";
import type { Transaction } from "../../event-log/transactions.js";
import { RoundTable } from "../round-table/round-table.entity.js";
import { PresentationFeed } from "./presentation-feed.entity.js";
import { Presentation } from "./presentation.entity.js";
import { PollsChangedEvent } from "./presentation.events.js";

/** Tells the subscribers of `presentationPolls` and `openPolls` that the polls of a presentation have changed. */
export async function tellPresenters(tx: Transaction, presentationId: string): Promise<void> {
  tx.publish(PollsChangedEvent, await presenterTopicOf(tx, presentationId), {});
}

/** Returns the id of the topic of `presentationPolls`. Creates the topic if the presentation has none yet. */
export async function presenterTopicOf(tx: Transaction, presentationId: string): Promise<string> {
  const feed = await tx.findOneBy(PresentationFeed, { presentationId });
  if (feed) return feed.presenterTopicId;
  const topicId = randomUUID();
  const inserted: unknown[] = await tx.query(
    "INSERT INTO presentation_feed (presentation_id, presenter_topic_id) VALUES ($1, $2) ON CONFLICT DO NOTHING RETURNING 1",
    [presentationId, topicId],
  );
  if (inserted.length === 0) return (await tx.findOneByOrFail(PresentationFeed, { presentationId })).presenterTopicId;
  const { roundTableId } = await tx.findOneByOrFail(Presentation, { id: presentationId });
  const { conferenceId } = await tx.findOneByOrFail(RoundTable, { id: roundTableId });
  await tx.createTopic(topicId, conferenceId, roundTableId);
  return topicId;
}
