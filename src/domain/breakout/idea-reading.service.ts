import type { Transactions } from "../../event-log/transactions.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { requireId } from "../../platform/graphql/input.js";
import { refuse } from "../../platform/kernel/refusal.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { findAdmission } from "../round-table/access.js";
import { moveReadMark } from "../round-table/read-marks.js";
import { Breakout } from "./breakout.entity.js";
import { Idea } from "./idea.entity.js";

export class IdeaReadingService {
  constructor(private readonly transactions: Transactions) {}

  /** Remembers that the viewer has read up to an idea, also if it was withdrawn since. Nobody else is affected, so it takes no lock. */
  async markRead(viewer: Viewer, ideaId: string): Promise<Breakout> {
    const id = requireId(ideaId);
    return this.transactions.run(viewer, async (tx) => {
      const idea = await tx.findOneBy(Idea, { id });
      const admission = idea && (await findAdmission(tx, viewer, idea.roundTableId));
      if (!idea || !admission) return refuse(new NotFound());
      const { participationId } = admission;
      await moveReadMark(tx, { participationId, subjectId: idea.breakoutId, lastReadId: id });
      return tx.findOneByOrFail(Breakout, { id: idea.breakoutId });
    });
  }
}
