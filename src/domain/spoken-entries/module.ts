import type { DomainModule } from "../domain-module.js";
import { SpokenEntry } from "./spoken-entry.entity.js";
import { NoticeSpokenEntryResolver, SpokenEntryResolver } from "./spoken-entry.fields.js";

/**
 * What staff enter for a delegation names who entered it, is in the audit trail, and is told to the delegation. It never
 * replaces what the delegation has sent itself. The mutations belong to the modules of the subjects.
 */
export const spokenEntriesModule: DomainModule = {
  entities: [SpokenEntry],
  create: () => ({ resolvers: [new NoticeSpokenEntryResolver(), new SpokenEntryResolver()] }),
};
