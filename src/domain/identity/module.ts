import type { DomainModule } from "../domain-module.js";
import { AccessCode } from "./access-code.entity.js";
import { Account } from "./account.entity.js";
import { ApiToken } from "./api-token.entity.js";
import * as apiTokenEvents from "./api-token.events.js";
import { IdentityResolver } from "./identity.resolver.js";
import { OneTimeCode } from "./one-time-code.entity.js";
import { RefreshToken, SignInSession } from "./sign-in-session.entity.js";
import { StarterSecret } from "./starter-secret.entity.js";
import { UsedKey } from "./used-key.entity.js";

/**
 * Codes and tokens are stored only as hashes. An account takes part in one conference, and an administrator in none.
 */
export const identityModule: DomainModule = {
  entities: [Account, ApiToken, AccessCode, OneTimeCode, StarterSecret, SignInSession, RefreshToken, UsedKey],
  events: [apiTokenEvents],
  create: ({ signIns }) => ({ resolvers: [new IdentityResolver(signIns)] }),
};
