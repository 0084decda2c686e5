import type { DomainModule } from "../domain-module.js";
import { ErasureService } from "./erasure.service.js";
import { NameMentionsResolver } from "./names/name-mention.fields.js";
import { ownDataRoute } from "./own-data.route.js";
import { PersonService } from "./person.service.js";
import { DeletedConference, PersonalDataRecord } from "./personal-data.entity.js";
import * as events from "./personal-data.events.js";
import {
  ConferencePersonalDataResolver,
  ErasableTextResolver,
  PersonalDataRecordResolver,
} from "./personal-data.fields.js";
import { PersonalDataMutations } from "./personal-data.mutations.js";
import { CopiedPerson, PracticeCopy } from "./practice-copy.entity.js";

/**
 * Triggers and verifier accept only an erasure that is recorded. A text that had a ballot is never erased.
 *
 * An erasure replaces words, because deleting rows would break threads, numbers and foreign keys. A key for each text
 * would also reach backups, but PostgreSQL could not search the texts. The triggers stay on, because disabling them
 * locks their tables and would stop the votes of other conferences. Deleting a conference finds its tables in
 * PostgreSQL's catalogue, so that it cannot miss a new one.
 *
 * If the first entry of a trail has only one hash for each table, an erasure also records this hash before and after
 * it. The verifier follows these only from the hash that it expects, so an erasure cannot hide an earlier change.
 */
export const personalDataModule: DomainModule = {
  entities: [PersonalDataRecord, DeletedConference, PracticeCopy, CopiedPerson],
  events: [events],
  create: ({ database, transactions, codes, hooks }) => ({
    resolvers: [
      new PersonalDataMutations(
        new PersonService(transactions, codes, hooks.onConferenceChange),
        new ErasureService(transactions),
      ),
      new ConferencePersonalDataResolver(),
      new NameMentionsResolver(),
      new ErasableTextResolver(),
      new PersonalDataRecordResolver(),
    ],
    routes: () => [ownDataRoute(database)],
  }),
};
