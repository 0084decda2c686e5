import type { DomainModule, Job } from "../domain-module.js";
import { DeskFeed } from "./desk-feed.service.js";
import { ReadingLanguage, TranslationClaim, TranslationRequest, Translator } from "./desk.entity.js";
import * as events from "./desk.events.js";
import { RoundTableTranslatorsResolver, TranslationDeskResolver, TranslatorResolver } from "./desk.fields.js";
import { DeskMutations } from "./desk.mutations.js";
import { DeskService } from "./desk.service.js";
import { ConsentService } from "./machine/consent.service.js";
import { MachineTranslator } from "./machine/machine-translator.service.js";
import { TranslationConsent, TranslationJob, TranslationScan } from "./machine/machine.entity.js";
import { MachineTranslationResolver } from "./machine/machine.resolver.js";
import { TextTranslationMutations } from "./text-translation.mutations.js";
import { TextTranslationService } from "./text-translation.service.js";

/**
 * A translator is not admitted to the round table, and reads at the desk only what all its member delegations read. No words go
 * to an engine before the secretariat has agreed, and no machine's words become part of a text.
 *
 * The queue is computed from what lacks a translation. Only the machine has stored jobs, which are derived from the
 * event log, so no mutation or reader waits for the engine. After a crash, its requests are repeated when their two
 * minutes are over.
 *
 * A machine's answer with other figures is dropped, because readers would see it at once. Engines differ in their
 * fields, so one setting adjusts the request, and there is no adapter for each service. Consent names the engine's
 * address, so it does not carry over to another one.
 */
export const translationDeskModule: DomainModule = {
  entities: [
    Translator,
    TranslationClaim,
    TranslationRequest,
    ReadingLanguage,
    TranslationConsent,
    TranslationScan,
    TranslationJob,
  ],
  events: [events],
  create({ database, transactions, translationEngine, log }) {
    const feed = new DeskFeed(database);
    const jobs: Job[] = [{ name: "checkTranslationDesks", interval: 300, run: () => feed.check() }];
    if (translationEngine) {
      const machine = new MachineTranslator(transactions, translationEngine, log);
      jobs.push({ name: "translateByMachine", interval: 500, run: () => machine.run(), stop: () => machine.stop() });
      jobs.push({ name: "retryMachineTranslations", interval: 30_000, run: () => machine.retryFailed() });
    }
    return {
      resolvers: [
        new DeskMutations(new DeskService(transactions)),
        new TextTranslationMutations(new TextTranslationService(transactions)),
        new TranslationDeskResolver(),
        new RoundTableTranslatorsResolver(translationEngine),
        new TranslatorResolver(),
        new MachineTranslationResolver(new ConsentService(transactions, translationEngine)),
      ],
      services: [feed],
      jobs,
    };
  },
};
