import type { Transactions } from "../../event-log/transactions.js";
import {
  BallotFilesResolver,
  ConferenceFilesResolver,
  ConsultationFilesResolver,
  RoundTableFilesResolver,
} from "./file.fields.js";
import { SummaryNoteMutations } from "./summary-record/summary-note.mutations.js";
import { SummaryNoteService } from "./summary-record/summary-note.service.js";
import {
  RoundTableRecordResolver,
  SummaryRecordResolver,
  SummarySectionResolver,
} from "./summary-record/summary-record.fields.js";

/** Creates the resolvers of files and of the summary record. */
export const documentResolvers = ({ transactions }: { readonly transactions: Transactions }): object[] => [
  new ConferenceFilesResolver(),
  new RoundTableFilesResolver(),
  new BallotFilesResolver(),
  new ConsultationFilesResolver(),
  new RoundTableRecordResolver(),
  new SummaryRecordResolver(),
  new SummarySectionResolver(),
  new SummaryNoteMutations(new SummaryNoteService(transactions)),
];
