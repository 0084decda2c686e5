import type { DomainModule } from "../domain-module.js";
import { ErasureService } from "./erasure.service.js";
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

/** Triggers and verifier accept only an erasure that is recorded. A text that had a ballot is never erased. */
export const personalDataModule: DomainModule = {
  entities: [PersonalDataRecord, DeletedConference, PracticeCopy, CopiedPerson],
  events: [events],
  create: ({ database, transactions, codes }) => ({
    resolvers: [
      new PersonalDataMutations(new PersonService(transactions, codes), new ErasureService(transactions)),
      new ConferencePersonalDataResolver(),
      new ErasableTextResolver(),
      new PersonalDataRecordResolver(),
    ],
    routes: () => [ownDataRoute(database)],
  }),
};
