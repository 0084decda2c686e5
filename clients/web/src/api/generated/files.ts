// Written by clients/web/generate.mjs from schema/: edit the operations there, not this file.
import { gql } from "urql";
import type * as Types from "./types.js";

export const FilesPageDocument = /* @__PURE__ */ gql<Types.FilesPageQuery, Types.FilesPageQueryVariables>(
  "query FilesPage($id:ID!$locale:Locale!){viewer{id displayName}conference(id:$id){id title files(locale:$locale){kind format path}followUp{number}roundTables{id title(locale:$locale)files(locale:$locale){kind format path}}consultations{id title(locale:$locale)files(locale:$locale){kind format path}}}}",
);
export const RecordPageDocument = /* @__PURE__ */ gql<Types.RecordPageQuery, Types.RecordPageQueryVariables>(
  "query RecordPage($id:ID!$locale:Locale!){viewer{id displayName}roundTable(id:$id){id state title(locale:$locale)conference{id title city timeZone}files(locale:$locale){kind format path}summaryRecord(locale:$locale){...RecordFields}}}fragment RecordFields on SummaryRecord{mayWriteNotes sections{title agendaItem{id}noteVersion note{locale text}sentences{text source{__typename id ...on Amendment{recommendation{id}}}}}}",
);
export const RecordSaveNoteDocument = /* @__PURE__ */ gql<
  Types.RecordSaveNoteMutation,
  Types.RecordSaveNoteMutationVariables
>(
  "fragment RecordFields on SummaryRecord{mayWriteNotes sections{title agendaItem{id}noteVersion note{locale text}sentences{text source{__typename id ...on Amendment{recommendation{id}}}}}}mutation RecordSaveNote($input:SaveSummaryNoteInput!$locale:Locale!){saveSummaryNote(input:$input){...on SaveSummaryNoteSuccess{roundTable{id summaryRecord(locale:$locale){...RecordFields}}}...ErrorFields}}fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}",
);
