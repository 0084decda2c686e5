import { Field, ID, InputType, Resolver } from "type-graphql";
import { InvalidInput, InvalidState } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../platform/graphql/mutation.js";
import { ApiToken } from "../identity/api-token.entity.js";
import { ApiTokenScope } from "../identity/api-token.enums.js";
import { currentViewer, type Viewer } from "../identity/viewer.policy.js";
import type { ConferenceApiTokenService } from "./api-tokens.service.js";

@InputType({ description: "Input for creating an API token." })
export class CreateApiTokenInput {
  @Field(() => ID, { description: "The conference that the token opens." })
  conferenceId!: string;

  @Field(() => String, { description: "Name of the program, up to 100 characters." })
  name!: string;

  @Field(() => [ApiTokenScope], { defaultValue: [], description: "What the program may change. By default nothing." })
  scopes!: ApiTokenScope[];

  @Field(() => Date, { nullable: true, description: "When it stops working: by default in 14 days, at most in 366." })
  expiresAt?: Date | null;
}

const CreateApiToken = mutationResult(
  "createApiToken",
  "The API token was created.",
  {
    apiToken: [ApiToken, "Its name, scopes and expiry."],
    token: [String, "The token, for `Authorization: Bearer …`. It can be read only in this response."],
  },
  [InvalidInput, InvalidState],
);

@InputType({ description: "Input for revoking an API token." })
class RevokeApiTokenInput {
  @Field(() => ID, { description: "The API token." })
  apiTokenId!: string;
}

const RevokeApiToken = mutationResult("revokeApiToken", "The API token no longer works.", {
  apiToken: [ApiToken, "The API token."],
});

@Resolver()
export class ApiTokenMutations {
  constructor(private readonly apiTokens: ConferenceApiTokenService) {}

  @mutation(
    CreateApiToken,
    "Creates a token for a program. It is revoked when the access codes of the person who created it are replaced or revoked. Only the secretariat may do this.",
  )
  async createApiToken(@input(CreateApiTokenInput) request: CreateApiTokenInput, @currentViewer viewer: Viewer) {
    return CreateApiToken.success(await this.apiTokens.create(viewer, request));
  }

  @mutation(
    RevokeApiToken,
    "Revokes an API token and ends its subscriptions. Safe to repeat. Only the secretariat may do this.",
  )
  async revokeApiToken(@input(RevokeApiTokenInput) { apiTokenId }: RevokeApiTokenInput, @currentViewer viewer: Viewer) {
    return RevokeApiToken.success({ apiToken: await this.apiTokens.revoke(viewer, apiTokenId) });
  }
}
