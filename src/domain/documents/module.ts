import type { DomainModule } from "../domain-module.js";
import { ConclusionsItemAdoptionResolver } from "./adoption.fields.js";
import {
  AttendanceRecordResolver,
  RecordedSeatResolver,
  RoundTableAttendanceResolver,
} from "./attendance/attendance-record.fields.js";
import {
  BallotFilesResolver,
  BreakoutFilesResolver,
  ConferenceFilesResolver,
  RecommendationFilesResolver,
  RoundTableFilesResolver,
} from "./file.fields.js";
import { FileService } from "./file.service.js";
import { Renderer } from "./formats/renderer.js";
import { Emblem } from "./masthead/emblem.entity.js";
import { FormerVenue } from "./masthead/former-venue.entity.js";
import { ConferenceMastheadResolver, EmblemResolver } from "./masthead/masthead.fields.js";
import { MastheadMutations } from "./masthead/masthead.mutations.js";
import { MastheadService } from "./masthead/masthead.service.js";
import { BallotVenueResolver, ConferenceVenueResolver } from "./masthead/venue.fields.js";
import { RecommendationAdoptedTextResolver } from "./summary-record/adopted-text.fields.js";
import { SummaryNote } from "./summary-record/summary-note.entity.js";
import { SummaryNoteMutations } from "./summary-record/summary-note.mutations.js";
import { SummaryNoteService } from "./summary-record/summary-note.service.js";
import {
  RoundTableRecordResolver,
  SummaryRecordResolver,
  SummarySectionResolver,
  SummarySentenceResolver,
} from "./summary-record/summary-record.fields.js";

/**
 * A file is read through the GraphQL schema as the viewer, so it shows nothing that the API hides. What only some of its
 * readers may see is in a kind of its own, whose file name begins with `internal`. An emblem is stored only after it was
 * decoded and written again.
 *
 * SQL for each file would repeat every policy. The types of the queries are not generated, so tests download every kind
 * in every format. A process renders the files, because a thread in native code cannot be stopped, and its crash would
 * end the server. Typst lays out Arabic without a browser; it receives texts as data, never as markup. The cache is
 * keyed by the hash of the content, so it needs no invalidation and no access rules.
 */
export const documentsModule: DomainModule = {
  entities: [SummaryNote, Emblem, FormerVenue],
  create: ({ transactions, hooks }) => {
    const renderer = new Renderer();
    const mastheads = new MastheadService(transactions, renderer, hooks.onConferenceChange);
    return {
      resolvers: [
        new ConferenceFilesResolver(),
        new RoundTableFilesResolver(),
        new BallotFilesResolver(),
        new RecommendationFilesResolver(),
        new BreakoutFilesResolver(),
        new RoundTableAttendanceResolver(),
        new AttendanceRecordResolver(),
        new RecordedSeatResolver(),
        new RoundTableRecordResolver(),
        new SummaryRecordResolver(),
        new SummarySectionResolver(),
        new SummarySentenceResolver(),
        new RecommendationAdoptedTextResolver(),
        new ConclusionsItemAdoptionResolver(),
        new ConferenceMastheadResolver(),
        new EmblemResolver(),
        new ConferenceVenueResolver(),
        new BallotVenueResolver(),
        new MastheadMutations(mastheads),
        new SummaryNoteMutations(new SummaryNoteService(transactions)),
      ],
      routes: ({ schema, contextOf }) => [new FileService(schema, contextOf, renderer).route, mastheads.route],
    };
  },
};
