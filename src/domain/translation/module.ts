import type { DomainModule } from "../domain-module.js";
import { StoredTranslation } from "./translation.entity.js";
import * as events from "./translation.events.js";
import {
  AgendaItemLanguageResolver,
  RoundTableTranslationsResolver,
  TRANSLATED_OBJECT_RESOLVERS,
} from "./translation.fields.js";

/**
 * A translation is visible exactly when its original is. An edit outdates it and hides that of removed words. A
 * withdrawal deletes it.
 *
 * A translation is stored with the words that it translates. Comparing these with the original says whether it is out
 * of date, so editing needs no code for translations. Readers follow one event, which is executed once for each
 * language.
 */
export const translationModule: DomainModule = {
  entities: [StoredTranslation],
  events: [events],
  create: () => ({
    resolvers: [
      new RoundTableTranslationsResolver(),
      new AgendaItemLanguageResolver(),
      ...TRANSLATED_OBJECT_RESOLVERS.map((Resolver) => new Resolver() as object),
    ],
  }),
};
