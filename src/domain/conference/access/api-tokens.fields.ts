import { Args, Ctx, FieldResolver, Resolver, Root } from "type-graphql";
import { connectionOf, loadPage, type Page, PageArgs } from "../../../platform/graphql/connection.js";
import type { Context } from "../../../platform/graphql/context.js";
import { guard, type Policy } from "../../../platform/graphql/policy.js";
import { rowBy, rowsBy } from "../../../platform/graphql/row-loaders.js";
import { VALID_API_TOKEN } from "../../identity/api-token-viewers.js";
import { ApiToken } from "../../identity/api-token.entity.js";
import { viewerOf } from "../../identity/viewer.policy.js";
import { ViewerObject } from "../../identity/viewer.types.js";
import { Conference } from "../conference.entity.js";
import { conferenceById, participationIn, participationsOf, seriesById } from "../conference.loaders.js";
import { mayManage } from "../conference.policy.js";
import { Participation } from "../participation.entity.js";

const ApiTokenConnection = connectionOf(ApiToken, "ApiToken");
const apiTokenById = rowBy(ApiToken, "id");
const participationsOfToken = rowsBy(Participation, "apiTokenId", { orderBy: "conference_id" });

const secretariatOnly: Policy<Conference> = {
  name: "maySeeApiTokens",
  otherwise: "null",
  check: async (context, { id }) => !viewerOf(context).apiToken && mayManage(await participationIn(context, id)),
};

@Resolver(() => Conference)
export class ConferenceApiTokensResolver {
  @guard(secretariatOnly)
  @FieldResolver(() => ApiTokenConnection, {
    nullable: true,
    description:
      "The API tokens of the conference: first those that work, then expired and revoked ones. Null unless the viewer is a person of the secretariat.",
  })
  apiTokens(
    @Root() { id }: Conference,
    @Args(() => PageArgs) args: PageArgs,
    @Ctx() context: Context,
  ): Promise<Page<ApiToken>> {
    return loadPage(context, args, {
      name: "Conference.apiTokens",
      from: `(SELECT t.id, p.conference_id, ${VALID_API_TOKEN} AS is_valid FROM api_token t JOIN participation p ON p.api_token_id = t.id) item
        WHERE conference_id = $1`,
      parameters: [id],
      orderBy: "(NOT item.is_valid)::int",
      byId: apiTokenById,
    });
  }
}

@Resolver(() => ViewerObject)
export class ViewerApiTokenResolver {
  @FieldResolver(() => ApiToken, { nullable: true, description: "The API token of this request; null for a person." })
  async apiToken(@Ctx() context: Context): Promise<ApiToken | null> {
    const { apiToken } = viewerOf(context);
    return apiToken ? context.load(apiTokenById, apiToken.id) : null;
  }
}

@Resolver(() => ApiToken)
export class ApiTokenResolver {
  @FieldResolver(() => Participation, {
    nullable: true,
    description: "The person who created it; null if a command on the server did.",
  })
  async creator(@Root() { creatorId }: ApiToken, @Ctx() context: Context): Promise<Participation | null> {
    return creatorId ? (await context.load(participationsOf, creatorId))[0]! : null;
  }

  @guard<ApiToken>({
    name: "isOwnApiToken",
    otherwise: "null",
    check: (context, { id }) => viewerOf(context).apiToken?.id === id,
  })
  @FieldResolver(() => [String], {
    nullable: true,
    description:
      "The conferences that it opens, such as HNCB/15. A request works in the last one, or in the one that follows the token: `Bearer TOKEN/HNCB/15`. Null unless the request was sent with this token.",
  })
  async conferences(@Root() { id }: ApiToken, @Ctx() context: Context): Promise<string[]> {
    const participations = await context.load(participationsOfToken, id);
    return Promise.all(
      participations.map(async ({ conferenceId }) => {
        const { seriesId, number } = (await context.load(conferenceById, conferenceId))!;
        return `${(await context.load(seriesById, seriesId))!.code}/${number}`;
      }),
    );
  }
}
