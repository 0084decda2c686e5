// Written by clients/web/generate.mjs from schema/: edit the operations there, not this file.
import { gql } from "urql";
import type * as Types from "./types.js";

export const SecretariatLinkIdentitiesDocument = /* @__PURE__ */ gql<
  Types.SecretariatLinkIdentitiesMutation,
  Types.SecretariatLinkIdentitiesMutationVariables
>(
  "fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}mutation SecretariatLinkIdentities($input:LinkIdentitiesInput!){linkIdentities(input:$input){...on LinkIdentitiesSuccess{linkedCount}...ErrorFields}}",
);
export const SecretariatUnlinkIdentityDocument = /* @__PURE__ */ gql<
  Types.SecretariatUnlinkIdentityMutation,
  Types.SecretariatUnlinkIdentityMutationVariables
>(
  "fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}mutation SecretariatUnlinkIdentity($input:UnlinkIdentityInput!){unlinkIdentity(input:$input){...ErrorFields}}",
);
