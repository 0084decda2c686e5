import { readHeads } from "../../event-log/journal.js";
import { LiveSource } from "../../event-log/subscription.types.js";
import type { Transactions } from "../../event-log/transactions.js";
import type { Context } from "../../platform/graphql/context.js";
import { viewerOf } from "../identity/viewer.policy.js";
import { attributesAt } from "../round-table/admission.policy.js";
import type { Presentation } from "./presentation.entity.js";
import { presenterTopicOf } from "./presenter-topic.js";

/** Starts the subscriptions `presentationPolls` and `openPolls`. */
export class PollFeed {
  constructor(private readonly transactions: Transactions) {}

  /** Follows the changes of the polls. The caller must have checked that the viewer is admitted. */
  async follow(context: Context, presentation: Presentation): Promise<LiveSource> {
    const [topic] = await this.transactions.run(null, async (tx) =>
      readHeads(tx, [await presenterTopicOf(tx, presentation.id)]),
    );
    return new LiveSource({
      topic: topic!,
      after: topic!.head,
      mark: topic!.mark,
      principalId: viewerOf(context).accountId,
      attributes: (await attributesAt(context, presentation.roundTableId))!,
      newestOnly: true,
    });
  }
}
