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
 *
 * If each session named its conference instead, one forgotten check would open another conference. The secretariat's
 * first code works more than once, because the secretariat could otherwise be locked out.
 *
 * A refresh token works until one of the new tokens is used, and for one more minute, so that a lost response signs
 * nobody out (as in FAPI 2.0). A later use is only rejected: ending the session (RFC 9700) would let anybody with an
 * old token sign the person out. A fixed overlap would be too short for some network failure and too long for a thief.
 *
 * An API token has an account of its own in each conference, so policies, limits and the audit trail need no second
 * kind of viewer, and cannot take it for its creator. It is a row, so it can be revoked. Each scope lists its
 * mutations, because a token with all of them could issue a code and vote. A suffix names its conference, because
 * browsers cannot set headers on WebSockets.
 */
export const identityModule: DomainModule = {
  entities: [Account, ApiToken, AccessCode, OneTimeCode, StarterSecret, SignInSession, RefreshToken, UsedKey],
  events: [apiTokenEvents],
  create: ({ signIns }) => ({ resolvers: [new IdentityResolver(signIns)] }),
};
