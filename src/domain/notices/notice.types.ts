import { Ctx, Field, ID, Int, ObjectType } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { Notice } from "./notice.entity.js";
import { type ListedNotice, loadNotices } from "./notice.loaders.js";

@ObjectType({ description: "How the viewer's notices have changed since the previous message of the subscription." })
@guard(inherited)
export class NoticeChanges {
  private readonly added: readonly ListedNotice[];

  @Field(() => Boolean, {
    description:
      "True for the first message, which has only `unreadCount`. A client that shows the list loads `Viewer.notices` after it, also after a lost connection.",
  })
  readonly isFirst: boolean;

  @Field(() => Int, { description: "`Viewer.unreadNoticeCount` after these changes." })
  readonly unreadCount: number;

  @Field(() => [ID], { description: "The notices that were marked as read." })
  readonly readIds: string[];

  @Field(() => [ID], { description: "The notices that have left the list." })
  readonly removedIds: string[];

  /** `before` is null for the first message. */
  constructor(before: readonly ListedNotice[] | null, now: readonly ListedNotice[]) {
    const earlier = new Map((before ?? now).map((notice) => [notice.id, notice]));
    const remaining = new Set(now.map(({ id }) => id));
    this.isFirst = before === null;
    this.unreadCount = now.filter(({ isRead }) => !isRead).length;
    this.added = now.filter(
      ({ id, sittings, author }) =>
        earlier.get(id)?.sittings !== sittings || earlier.get(id)?.author?.name !== author?.name,
    );
    this.readIds = now.filter(({ id, isRead }) => isRead && earlier.get(id)?.isRead === false).map(({ id }) => id);
    this.removedIds = [...earlier.keys()].filter((id) => !remaining.has(id));
  }

  get isEmpty(): boolean {
    return !this.isFirst && this.added.length + this.readIds.length + this.removedIds.length === 0;
  }

  @Field(() => [Notice], {
    description:
      "The notices that have entered the list, newest first. A notice comes again if a change of the viewer's admissions changes its sittings, and if the name of its comment's author is corrected or erased.",
  })
  notices(@Ctx() context: Context): Promise<Notice[]> {
    return loadNotices(context, this.added);
  }
}
