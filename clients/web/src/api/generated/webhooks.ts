// Written by clients/web/generate.mjs from schema/: edit the operations there, not this file.
import { gql } from "urql";
import type * as Types from "./types.js";

export const SecretariatWebhooksDocument = /* @__PURE__ */ gql<
  Types.SecretariatWebhooksQuery,
  Types.SecretariatWebhooksQueryVariables
>("query SecretariatWebhooks($id:ID!){conference(id:$id){id allowsWebhooks webhooks{id url eventTypes}}}");
export const SecretariatDeliveriesDocument = /* @__PURE__ */ gql<
  Types.SecretariatDeliveriesQuery,
  Types.SecretariatDeliveriesQueryVariables
>(
  "query SecretariatDeliveries($id:ID!$webhookId:ID!$after:String){conference(id:$id){id webhooks(id:$webhookId){id deliveries(first:10 after:$after){nodes{id eventType createdAt state attemptCount nextAttemptAt responseStatus failure payload}pageInfo{hasNextPage endCursor}}}}}",
);
export const SecretariatCreateWebhookDocument = /* @__PURE__ */ gql<
  Types.SecretariatCreateWebhookMutation,
  Types.SecretariatCreateWebhookMutationVariables
>(
  "fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}mutation SecretariatCreateWebhook($input:CreateWebhookInput!){createWebhook(input:$input){...on CreateWebhookSuccess{secret}...ErrorFields}}",
);
export const SecretariatRedeliverWebhookDocument = /* @__PURE__ */ gql<
  Types.SecretariatRedeliverWebhookMutation,
  Types.SecretariatRedeliverWebhookMutationVariables
>(
  "fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}mutation SecretariatRedeliverWebhook($input:RedeliverWebhookInput!){redeliverWebhook(input:$input){...on RedeliverWebhookSuccess{delivery{id state nextAttemptAt}}...ErrorFields}}",
);
export const SecretariatDeleteWebhookDocument = /* @__PURE__ */ gql<
  Types.SecretariatDeleteWebhookMutation,
  Types.SecretariatDeleteWebhookMutationVariables
>(
  "fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}mutation SecretariatDeleteWebhook($input:DeleteWebhookInput!){deleteWebhook(input:$input){...on DeleteWebhookSuccess{conference{id webhooks{id}}}...ErrorFields}}",
);
