import { randomUUID } from "node:crypto";
import type { Client } from "./client.js";
import { followRoundTable, type OpenRoundTable } from "./open-round-table.js";

/**
 * Returns all events of a round table that a subscriber, by default its chair, receives while `work` runs. A public
 * comment that is posted afterwards shows that nothing else arrived. `selection` is selected on each event in addition
 * to its type.
 */
export async function eventsDuring(
  { chair, id, recommendationId }: OpenRoundTable,
  work: () => Promise<unknown>,
  selection = "",
  subscriber: Client = chair,
): Promise<any[]> {
  const lastComment = `Last event: ${randomUUID()}`;
  const comment = "... on CommentPostedEvent { comment { body } }";
  const watch = await followRoundTable(subscriber, id, `__typename ${comment} ${selection}`);
  await work();
  await chair.execute("PostComment", { recommendationId, body: lastComment, audience: "PUBLIC" });
  const events: any[] = [];
  for (;;) {
    await watch.until(events.length + 1);
    const event = watch.messages[events.length].data.roundTableEvents;
    if (event.comment?.body === lastComment) break;
    events.push(event);
  }
  watch.stop();
  return events;
}
