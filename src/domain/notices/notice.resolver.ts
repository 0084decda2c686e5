import { Resolver, Root, Subscription } from "type-graphql";
import type { PolledSource } from "../../event-log/subscription.types.js";
import type { Context } from "../../platform/graphql/context.js";
import { input, mutation, mutationResult, safeToRepeat } from "../../platform/graphql/mutation.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { guard, signedIn } from "../../platform/graphql/policy.js";
import { confidential } from "../../platform/monitoring/operation.js";
import { currentViewer, type Viewer, viewerOf } from "../identity/viewer.policy.js";
import { ViewerObject } from "../identity/viewer.types.js";
import { NoticeFeed } from "./notice-feed.service.js";
import { MarkNoticesReadInput } from "./notice.inputs.js";
import type { NoticeService } from "./notice.service.js";
import { NoticeChanges } from "./notice.types.js";

const MarkNoticesRead = mutationResult(
  "markNoticesRead",
  "The notices are marked as read.",
  { viewer: [ViewerObject, "The viewer, with `unreadNoticeCount`."] },
  { only: [NotFound] },
);

@Resolver()
export class MyNoticesResolver {
  constructor(private readonly notices: NoticeService) {}

  // The log must not show that two people read a notice just after a bilateral request.
  @confidential
  @safeToRepeat
  @mutation(MarkNoticesRead, "Marks a notice as read, on all devices of the viewer. Nobody else learns it.")
  async markNoticesRead(
    @input(MarkNoticesReadInput) { noticeId, includeOlder }: MarkNoticesReadInput,
    @currentViewer viewer: Viewer,
  ) {
    await this.notices.markRead(viewer, noticeId, includeOlder);
    return MarkNoticesRead.success({ viewer: new ViewerObject(viewer) });
  }

  @guard(signedIn)
  @Subscription(() => NoticeChanges, {
    description:
      "The number of the viewer's unread notices, and then each change of `Viewer.notices`. New notices and read marks usually arrive within a second. It takes up to half a minute to report a notice that the viewer may no longer see. The messages have no cursor, and a slow client gets several changes in one.",
    subscribe: ({ context }: { context: Context }): PolledSource =>
      context.services.get(NoticeFeed).sourceFor(viewerOf(context).accountId),
  })
  myNotices(@Root() changes: NoticeChanges): NoticeChanges {
    return changes;
  }
}
