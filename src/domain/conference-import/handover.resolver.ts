import { Args, Ctx, FieldResolver, Int, Resolver, Root } from "type-graphql";
import { connectionOf, loadPage, type Page, PageArgs } from "../../platform/graphql/connection.js";
import { type Context, orderByKey } from "../../platform/graphql/context.js";
import { input, mutation, mutationResult } from "../../platform/graphql/mutation.js";
import { Conference } from "../conference/conference.entity.js";
import { participationsOf } from "../conference/conference.loaders.js";
import { mayManage } from "../conference/conference.policy.js";
import { currentViewer, type Viewer, viewerOf } from "../identity/viewer.policy.js";
import { RevokeEarlierAccessCodesInput } from "./administration.inputs.js";
import { EarlierAccessCode } from "./administration.types.js";
import { EARLIER_CODES, earlierCodes, type HandoverService } from "./handover.service.js";

const EarlierAccessCodeConnection = connectionOf(EarlierAccessCode, "EarlierAccessCode");

const RevokeEarlierAccessCodes = mutationResult("revokeEarlierAccessCodes", "The codes no longer work.", {
  revokedCount: [Int, "The number of codes that this request has revoked."],
});

@Resolver(() => Conference)
export class HandoverResolver {
  constructor(private readonly handover: HandoverService) {}

  @FieldResolver(() => EarlierAccessCodeConnection, {
    nullable: true,
    description:
      "The valid codes that were issued in the viewer's name before the viewer's own codes were replaced, for example by the administrator who imported the conference, and the codes that their owners have issued since. Those of the secretariat come first, also if they have expired, because API tokens and webhooks outlive them. Null unless the viewer is a person in the secretariat.",
  })
  async earlierAccessCodes(
    @Root() { id }: Conference,
    @Args(() => PageArgs) args: PageArgs,
    @Ctx() context: Context,
  ): Promise<Page<EarlierAccessCode> | null> {
    const viewer = viewerOf(context);
    const own = (await context.load(participationsOf, viewer.accountId)).find(
      ({ conferenceId }) => conferenceId === id,
    );
    if (viewer.apiToken || !own || !mayManage(own)) return null;
    return loadPage(context, args, {
      name: "Conference.earlierAccessCodes",
      from: EARLIER_CODES,
      parameters: [viewer.accountId, viewer.sessionId],
      orderBy: "(NOT p.is_secretariat)::int",
      byId: async (reader, ids) =>
        orderByKey(ids, await reader.read((tx) => earlierCodes(tx, viewer, ids)), (code) => code.id),
    });
  }

  @mutation(
    RevokeEarlierAccessCodes,
    "Revokes codes in `Conference.earlierAccessCodes`. This ends the sign-ins made with them, and the API tokens and webhooks that their owners have created. Other codes of the same people stay valid. Only for the secretariat.",
  )
  async revokeEarlierAccessCodes(
    @input(RevokeEarlierAccessCodesInput) request: RevokeEarlierAccessCodesInput,
    @currentViewer viewer: Viewer,
  ) {
    return RevokeEarlierAccessCodes.success({ revokedCount: await this.handover.revokeEarlierCodes(viewer, request) });
  }
}
