import { DeclaredEvent, eventKind } from "../../event-log/declared-event.js";
import type { ApiTokenScope } from "./api-token.enums.js";

/** For the audit trail of each conference that the token opens. */
export type ApiTokenPayload = {
  apiTokenId: string;
  accountId: string;
  scopes: readonly ApiTokenScope[];
  isForAllConferences: boolean;
  expiresAt: string;
};

@eventKind("API_TOKEN_CREATED")
export class ApiTokenCreatedEvent extends DeclaredEvent<ApiTokenPayload> {}

@eventKind("API_TOKEN_REVOKED")
export class ApiTokenRevokedEvent extends DeclaredEvent<ApiTokenPayload> {}
