import { Resolver } from "type-graphql";
import { InvalidInput, InvalidState } from "../../../platform/graphql/domain-errors.js";
import {
  input,
  mutation,
  mutationResult,
  NEW_SECRET,
  notRepeatable,
  safeToRepeat,
} from "../../../platform/graphql/mutation.js";
import { ApiToken } from "../../identity/api-token.entity.js";
import { currentViewer, type Viewer } from "../../identity/viewer.policy.js";
import { CreateApiTokenInput, RevokeApiTokenInput } from "./api-tokens.inputs.js";
import type { ConferenceApiTokenService } from "./api-tokens.service.js";

const CreateApiToken = mutationResult(
  "createApiToken",
  "The API token was created.",
  {
    apiToken: [ApiToken, "Its name, scopes and expiry."],
    token: [String, "The token, for `Authorization: Bearer …`. It can be read only in this response."],
  },
  [InvalidInput, InvalidState],
);

const RevokeApiToken = mutationResult("revokeApiToken", "The API token no longer works.", {
  apiToken: [ApiToken, "The API token."],
});

@Resolver()
export class ApiTokenMutations {
  constructor(private readonly apiTokens: ConferenceApiTokenService) {}

  @notRepeatable(NEW_SECRET)
  @mutation(
    CreateApiToken,
    "Creates a token for a program. It is revoked when the access codes of the person who created it are replaced or revoked. Only the secretariat may do this.",
  )
  async createApiToken(@input(CreateApiTokenInput) request: CreateApiTokenInput, @currentViewer viewer: Viewer) {
    return CreateApiToken.success(await this.apiTokens.create(viewer, request));
  }

  @safeToRepeat
  @mutation(RevokeApiToken, "Revokes an API token and ends its subscriptions. Only the secretariat may do this.")
  async revokeApiToken(@input(RevokeApiTokenInput) { apiTokenId }: RevokeApiTokenInput, @currentViewer viewer: Viewer) {
    return RevokeApiToken.success({ apiToken: await this.apiTokens.revoke(viewer, apiTokenId) });
  }
}
