import { Args, Ctx, FieldResolver, Int, Resolver, Root } from "type-graphql";
import { connectionOf, type Page, PageArgs, pageOf, pageRequest } from "../../platform/graphql/connection.js";
import type { Context } from "../../platform/graphql/context.js";
import { rowBy } from "../../platform/graphql/row-loaders.js";
import { Ballot } from "../ballot/ballot.entity.js";
import { BilateralRequest } from "../../extensions/bilaterals/bilateral-request.entity.js";
import { Breakout } from "../breakout/breakout.entity.js";
import { Idea } from "../breakout/ideas/idea.entity.js";
import { Delegation } from "../conference/delegations/delegation.entity.js";
import { delegationById } from "../conference/delegations/delegation.loaders.js";
import { ViewerObject } from "../identity/viewer.types.js";
import { Sitting } from "../programme/sitting.entity.js";
import { QUOTAS } from "../quotas.rules.js";
import { Amendment } from "../recommendation/amendments/amendment.entity.js";
import { Comment } from "../comments/comment.entity.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";
import { admissionOf } from "../round-table/admission.policy.js";
import { RoundTable } from "../round-table/round-table.entity.js";
import { roundTableById } from "../round-table/round-table.loaders.js";
import { Announcement } from "./announcement.entity.js";
import { Notice } from "./notice.entity.js";
import { announcementById, loadNotices, noticesOfViewer } from "./notice.loaders.js";

const NoticeConnection = connectionOf(Notice, "Notice");

/** One change of the programme can move hundreds of sittings, and its notice goes to all phones. */
const SHOWN_SITTINGS = 5;

@Resolver(() => ViewerObject)
export class ViewerNoticesResolver {
  @FieldResolver(() => NoticeConnection, {
    description: `What is new for the person, newest first. Of each kind, the last ${QUOTAS.noticesOfKind} are kept, and one for each bilateral request. \`myNotices\` sends the changes.`,
  })
  async notices(@Args(() => PageArgs) args: PageArgs, @Ctx() context: Context): Promise<Page<Notice>> {
    const request = pageRequest(args, "notices", (key) => /^\d{16} [\da-f-]{36}$/.test(key));
    const { after, before, fromEnd, limit } = request;
    const all = await noticesOfViewer(context);
    const between = all.filter(({ key }) => (after === null || key < after) && (before === null || key > before));
    const listed = (fromEnd ? between.toReversed() : between).slice(0, limit);
    const keys = new Map(listed.map(({ id, key }) => [id, key]));
    return pageOf(
      await loadNotices(context, listed),
      request,
      ({ id }) => keys.get(id)!,
      async () => all.length,
    );
  }

  @FieldResolver(() => Int, { description: "The number of `notices` that are not marked as read." })
  async unreadNoticeCount(@Ctx() context: Context): Promise<number> {
    return (await noticesOfViewer(context)).filter(({ isRead }) => !isRead).length;
  }
}

// The modules of these tables come later, so their loaders cannot be imported.
const commentById = rowBy(Comment, "id");
const amendmentById = rowBy(Amendment, "id");
const recommendationById = rowBy(Recommendation, "id");
const breakoutById = rowBy(Breakout, "id");
const ideaById = rowBy(Idea, "id");
const ballotById = rowBy(Ballot, "id");
const sittingById = rowBy(Sitting, "id");
const requestById = rowBy(BilateralRequest, "id");

@Resolver(() => Notice)
export class NoticeResolver {
  @FieldResolver(() => RoundTable, {
    nullable: true,
    description: "The round table of its subject; null if that belongs to none.",
  })
  roundTable(@Root() { roundTableId }: Notice, @Ctx() context: Context): Promise<RoundTable | null> | null {
    return roundTableId === null ? null : context.load(roundTableById, roundTableId);
  }

  @FieldResolver(() => Comment, {
    nullable: true,
    description: "For MENTION, REPLY and COMMENT_EDITED; otherwise null.",
  })
  comment(@Root() { commentId: id }: Notice, @Ctx() context: Context): Promise<Comment | null> | null {
    return id === null ? null : context.load(commentById, id);
  }

  @FieldResolver(() => Breakout, {
    nullable: true,
    description: "For IDEA_EDITED and PRIORITY_REMOVED; otherwise null.",
  })
  breakout(@Root() { breakoutId }: Notice, @Ctx() context: Context): Promise<Breakout | null> | null {
    return breakoutId === null ? null : context.load(breakoutById, breakoutId);
  }

  @FieldResolver(() => Idea, { nullable: true, description: "For IDEA_EDITED; otherwise null." })
  idea(@Root() { ideaId }: Notice, @Ctx() context: Context): Promise<Idea | null> | null {
    return ideaId === null ? null : context.load(ideaById, ideaId);
  }

  @FieldResolver(() => Ballot, { nullable: true, description: "For ANNULMENT_PROPOSED; otherwise null." })
  ballot(@Root() { ballotId }: Notice, @Ctx() context: Context): Promise<Ballot | null> | null {
    return ballotId === null ? null : context.load(ballotById, ballotId);
  }

  @FieldResolver(() => Amendment, {
    nullable: true,
    description: "For AMENDMENT and CHANGED_BY_STAFF, and for ENTERED_BY_STAFF if that is about one; otherwise null.",
  })
  amendment(@Root() { amendmentId }: Notice, @Ctx() context: Context): Promise<Amendment | null> | null {
    return amendmentId === null ? null : context.load(amendmentById, amendmentId);
  }

  @FieldResolver(() => Recommendation, {
    nullable: true,
    description:
      "For GROUP_FORMED, GROUP_RETURNED and CORRIGENDUM_PROPOSED, and for ENTERED_BY_STAFF if that is about a text; otherwise null.",
  })
  recommendation(@Root() { recommendationId }: Notice, @Ctx() context: Context): Promise<Recommendation | null> | null {
    return recommendationId === null ? null : context.load(recommendationById, recommendationId);
  }

  @FieldResolver(() => Announcement, { nullable: true, description: "For ANNOUNCEMENT; otherwise null." })
  announcement(@Root() { announcementId }: Notice, @Ctx() context: Context): Promise<Announcement | null> | null {
    return announcementId === null ? null : context.load(announcementById, announcementId);
  }

  @FieldResolver(() => Delegation, {
    nullable: true,
    description: "For BILATERAL_REQUEST: the delegation that has asked. Otherwise null.",
  })
  async requester(@Root() { bilateralRequestId }: Notice, @Ctx() context: Context): Promise<Delegation | null> {
    const request = bilateralRequestId === null ? null : await context.load(requestById, bilateralRequestId);
    return request && context.load(delegationById, request.requesterId);
  }

  @FieldResolver(() => Int, { description: "The number of changed sittings; 0 except for SITTINGS_CHANGED." })
  async sittingCount(@Root() notice: Notice, @Ctx() context: Context): Promise<number> {
    return (await visibleSittings(context, notice)).length;
  }

  @FieldResolver(() => [Sitting], {
    description: `For SITTINGS_CHANGED: the first ${SHOWN_SITTINGS} of the changed sittings in the order of time, as they are now. Otherwise empty. A further change replaces an unread notice by one with the sittings of both.`,
  })
  async sittings(@Root() notice: Notice, @Ctx() context: Context): Promise<Sitting[]> {
    const timeOf = ({ startsAt }: Sitting): number => startsAt?.getTime() ?? Number.MAX_SAFE_INTEGER;
    const sittings = await visibleSittings(context, notice);
    return sittings.sort((a, b) => timeOf(a) - timeOf(b) || a.id.localeCompare(b.id)).slice(0, SHOWN_SITTINGS);
  }
}

async function visibleSittings(context: Context, { sittingIds }: Notice): Promise<Sitting[]> {
  // Sittings are deleted with a round table that is removed.
  const found = await Promise.all((sittingIds ?? []).map((id) => context.load(sittingById, id)));
  const sittings = found.filter((sitting) => sitting !== null);
  const roundTableIds = [...new Set(sittings.flatMap(({ roundTableId }) => roundTableId ?? []))];
  const admissions = await Promise.all(roundTableIds.map((id) => admissionOf(context, id)));
  const admitted = new Set(admissions.map((admission) => admission?.roundTableId));
  return sittings.filter(({ roundTableId }) => roundTableId === null || admitted.has(roundTableId));
}
