import type { Transactions } from "../../../event-log/transactions.js";
import { findIn } from "../../../platform/graphql/row-loaders.js";
import type { Viewer } from "../../identity/viewer.policy.js";
import { ReadMarkQueue } from "../../round-table/read-marks/read-mark-queue.js";
import type { Breakout } from "../breakout.entity.js";
import { breakoutById, ideaById } from "../breakout.loaders.js";

export class IdeaReadingService {
  private readonly readMarks: ReadMarkQueue<Breakout>;

  constructor(transactions: Transactions) {
    this.readMarks = new ReadMarkQueue(transactions, async (tx, id) => {
      const idea = await findIn(tx, ideaById, id);
      return idea && { subject: (await findIn(tx, breakoutById, idea.breakoutId))! };
    });
  }

  /** Remembers that the viewer has read up to an idea, also if it was withdrawn since. */
  markRead(viewer: Viewer, ideaId: string): Promise<Breakout> {
    return this.readMarks.mark(viewer, ideaId);
  }
}
