import type { DomainModule } from "../../domain/domain-module.js";
import { amendedFileRoute } from "./amendments/amended-file-route.js";
import { textFileRoute } from "./text-file-route.js";

/**
 * An uploaded file is read in a process with limits on time and memory, and is not stored. Each of its visible words is
 * in a paragraph or set apart; words whose order cannot be trusted are set apart, or their file is refused.
 *
 * A file becomes a text that could have been pasted, so no mutation takes files. No rule names an organisation, and
 * labels are Rotunda's own, because amendments, references and translations must count paragraphs in one way.
 *
 * Libraries only decode. mammoth gives no automatic numbers, docx-preview loses moved text, and LibreOffice or poppler
 * would have to be installed. The text of PDF.js has guessed spaces, reversed ligatures and no trace of struck words,
 * so the reader uses its drawing operators. These are no stable interface: run `npm test -- text-files` after an update
 * of unpdf.
 *
 * Each file gets a new process, so that it can leave nothing behind for the next. A thread watches its resident memory,
 * because the limit of the heap does not count buffers.
 */
export const textFilesModule: DomainModule = {
  create: ({ database }) => ({
    resolvers: [],
    routes: () => [textFileRoute(database), amendedFileRoute(database)],
  }),
};
