import type { DomainModule } from "../../domain/domain-module.js";
import { amendedFileRoute } from "./amendments/amended-file-route.js";
import { textFileRoute } from "./text-file-route.js";

/**
 * An uploaded file is read in a process with limits on time and memory, and is not stored. Each of its visible words is
 * in a paragraph or set apart; words whose order cannot be trusted are set apart, or their file is refused.
 */
export const textFilesModule: DomainModule = {
  create: ({ database }) => ({
    resolvers: [],
    routes: () => [textFileRoute(database), amendedFileRoute(database)],
  }),
};
