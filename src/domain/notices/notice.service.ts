import type { Database } from "../../platform/database/database.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { requireId } from "../../platform/graphql/input.js";
import { refuse } from "../../platform/kernel/refusal.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { noticesOf } from "./notice.loaders.js";

/** Read marks are private: they publish no event, use no idempotency key and store no time. */
export class NoticeService {
  constructor(private readonly database: Database) {}

  /** Marks a notice as read, and all older ones if asked. Safe to repeat. */
  markRead({ accountId }: Viewer, noticeId: string, includeOlder: boolean): Promise<void> {
    const id = requireId(noticeId);
    return this.database.transaction(async (tx) => {
      const [notices = []] = await noticesOf({ read: (work) => work(tx) }, [accountId]);
      const index = notices.findIndex((notice) => notice.id === id);
      if (index < 0) refuse(new NotFound());
      const marked = notices.slice(index, includeOlder ? undefined : index + 1);
      // Two devices lock the rows in the same order.
      await tx.query(
        `UPDATE notice SET is_read = true
         WHERE id = ANY(ARRAY(SELECT id FROM notice WHERE id = ANY($1) AND NOT is_read ORDER BY id FOR NO KEY UPDATE))`,
        [marked.map((notice) => notice.id)],
      );
    });
  }
}
