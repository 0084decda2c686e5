import type { DomainModule } from "../domain-module.js";
import {
  BallotFilesResolver,
  ConferenceFilesResolver,
  ConsultationFilesResolver,
  RecommendationFilesResolver,
  RoundTableFilesResolver,
} from "./file.fields.js";
import { FileService } from "./file.service.js";
import { SummaryNote } from "./summary-record/summary-note.entity.js";
import { SummaryNoteMutations } from "./summary-record/summary-note.mutations.js";
import { SummaryNoteService } from "./summary-record/summary-note.service.js";
import {
  RoundTableRecordResolver,
  SummaryRecordResolver,
  SummarySectionResolver,
} from "./summary-record/summary-record.fields.js";

export const documentsModule: DomainModule = {
  entities: [SummaryNote],
  create: ({ transactions }) => ({
    resolvers: [
      new ConferenceFilesResolver(),
      new RoundTableFilesResolver(),
      new BallotFilesResolver(),
      new RecommendationFilesResolver(),
      new ConsultationFilesResolver(),
      new RoundTableRecordResolver(),
      new SummaryRecordResolver(),
      new SummarySectionResolver(),
      new SummaryNoteMutations(new SummaryNoteService(transactions)),
    ],
    routes: ({ schema, contextOf }) => [new FileService(schema, contextOf).route],
  }),
};
