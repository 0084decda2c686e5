// Written by clients/web/generate.mjs from schema/: edit the operations there, not this file.
import { gql } from "urql";
import type * as Types from "./types.js";

export const SecretariatApiTokensDocument = /* @__PURE__ */ gql<
  Types.SecretariatApiTokensQuery,
  Types.SecretariatApiTokensQueryVariables
>(
  "query SecretariatApiTokens($id:ID!){serverTime conference(id:$id){id apiTokens(first:100){nodes{id name scopes isForAllConferences creator{id displayName}expiresAt revokedAt lastUsedAt}}}}",
);
export const SecretariatCreateApiTokenDocument = /* @__PURE__ */ gql<
  Types.SecretariatCreateApiTokenMutation,
  Types.SecretariatCreateApiTokenMutationVariables
>(
  "mutation SecretariatCreateApiToken($input:CreateApiTokenInput!){createApiToken(input:$input){...on CreateApiTokenSuccess{token}...ErrorFields}}fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}",
);
export const SecretariatRevokeApiTokenDocument = /* @__PURE__ */ gql<
  Types.SecretariatRevokeApiTokenMutation,
  Types.SecretariatRevokeApiTokenMutationVariables
>(
  "mutation SecretariatRevokeApiToken($input:RevokeApiTokenInput!){revokeApiToken(input:$input){...on RevokeApiTokenSuccess{apiToken{id revokedAt}}...ErrorFields}}fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}",
);
