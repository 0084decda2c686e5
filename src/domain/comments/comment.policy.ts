import { DelegationKind } from "../conference/delegations/delegation.entity.js";
import type { Admission, ViewerRole } from "../round-table/admission.policy.js";
import { mayPreside, viewerRoleOf } from "../round-table/admission.policy.js";
import { type Comment, CommentAudience } from "./comment.entity.js";

/** Observers can read only public comments. Everybody else who is admitted to the round table can read all comments. */
export function mayReadComment(viewerRole: ViewerRole | null, comment: Pick<Comment, "audience">): boolean {
  return viewerRole !== null && (comment.audience === CommentAudience.PUBLIC || viewerRole !== "OBSERVER");
}

/** Everybody who is admitted to the round table may comment, except observers. */
export function mayComment(admission: Admission): boolean {
  return viewerRoleOf(admission) !== "OBSERVER";
}

/** Authors may withdraw their own comments. The chair and the secretariat may withdraw any comment. */
export function mayWithdrawComment(admission: Admission, comment: Pick<Comment, "authorId">): boolean {
  return comment.authorId === admission.participationId || mayPreside(admission);
}

/** Only authors may edit their comments, and only while they may still comment. */
export function mayEditComment(admission: Admission, comment: Pick<Comment, "authorId">): boolean {
  return comment.authorId === admission.participationId && mayComment(admission);
}

/** Staff may resolve and reopen any thread, and authors their own. */
export function mayResolveComment(admission: Admission, comment: Pick<Comment, "authorId">): boolean {
  return viewerRoleOf(admission) === "STAFF" || mayEditComment(admission, comment);
}

/** Returns the member delegation for which the viewer may support comments; null if there is none. */
export function supportingDelegationId({ seat }: Admission): string | null {
  return seat?.kind === DelegationKind.MEMBER ? seat.delegationId : null;
}
