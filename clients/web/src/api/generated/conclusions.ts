// Written by clients/web/generate.mjs from schema/: edit the operations there, not this file.
import { gql } from "urql";
import type * as Types from "./types.js";

export const ConclusionsSheetDocument = /* @__PURE__ */ gql<
  Types.ConclusionsSheetQuery,
  Types.ConclusionsSheetQueryVariables
>(
  "query ConclusionsSheet($id:ID!$locale:Locale!){conference(id:$id){id title city timeZone startsOn endsOn files(locale:$locale){kind format path}conclusionsDocument{publishedAt hash preamble(locale:$locale)items{number symbol title(locale:$locale)origins paragraphs(locale:$locale){kind number text}original:paragraphs{text}}}}}",
);
export const ConclusionsDraftDocument = /* @__PURE__ */ gql<
  Types.ConclusionsDraftQuery,
  Types.ConclusionsDraftQueryVariables
>(
  "query ConclusionsDraft($id:ID!){conference(id:$id){id conclusionsDocument{...ConclusionsDraftFields}}}fragment ConclusionsDraftFields on Conclusions{version publishedAt preambles{locale text}items{symbol}}",
);
export const ConclusionsArrangeDocument = /* @__PURE__ */ gql<
  Types.ConclusionsArrangeMutation,
  Types.ConclusionsArrangeMutationVariables
>(
  "fragment ConclusionsDraftFields on Conclusions{version publishedAt preambles{locale text}items{symbol}}mutation ConclusionsArrange($input:ArrangeConclusionsInput!){arrangeConclusions(input:$input){...on ArrangeConclusionsSuccess{conclusions{...ConclusionsDraftFields}}...ErrorFields}}fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}",
);
export const ConclusionsPublishDocument = /* @__PURE__ */ gql<
  Types.ConclusionsPublishMutation,
  Types.ConclusionsPublishMutationVariables
>(
  "mutation ConclusionsPublish($input:PublishConclusionsInput!){publishConclusions(input:$input){...on PublishConclusionsSuccess{conclusions{publishedAt}}...ErrorFields}}fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}",
);
