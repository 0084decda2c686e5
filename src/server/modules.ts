import { declarationsIn } from "../event-log/declared-event.js";
import { accreditationModule } from "../domain/accreditation/module.js";
import { auditTrailModule } from "../domain/audit-trail/module.js";
import { ballotModule } from "../domain/ballot/module.js";
import { breakoutModule } from "../domain/breakout/module.js";
import { commentsModule } from "../domain/comments/module.js";
import { conclusionsModule } from "../domain/conclusions/module.js";
import { conferenceModule } from "../domain/conference/module.js";
import { conferenceImportModule } from "../domain/conference-import/module.js";
import { corrigendaModule } from "../domain/corrigenda/module.js";
import { documentsModule } from "../domain/documents/module.js";
import type { DomainModule } from "../domain/domain-module.js";
import { draftingModule } from "../domain/drafting/module.js";
import { feedModule } from "../domain/feed/module.js";
import { forwardingModule } from "../domain/forwarding/module.js";
import { identityModule } from "../domain/identity/module.js";
import { joiningModule } from "../domain/joining/module.js";
import { nodesModule } from "../domain/nodes/module.js";
import { noticesModule } from "../domain/notices/module.js";
import { personalDataModule } from "../domain/personal-data/module.js";
import { presentationsModule } from "../domain/presentations/module.js";
import { programmeModule } from "../domain/programme/module.js";
import { recommendationModule } from "../domain/recommendation/module.js";
import { repeatingModule } from "../domain/repeating/module.js";
import { roundTableModule } from "../domain/round-table/module.js";
import { speakersListModule } from "../domain/speakers-list/module.js";
import { splitModule } from "../domain/split/module.js";
import { spokenEntriesModule } from "../domain/spoken-entries/module.js";
import { strawPollsModule } from "../domain/straw-polls/module.js";
import { structureModule } from "../domain/structure/module.js";
import { translationModule } from "../domain/translation/module.js";
import { translationDeskModule } from "../domain/translation-desk/module.js";
import { bilateralsModule } from "../extensions/bilaterals/module.js";
import { consultationModule } from "../extensions/consultation/module.js";
import type { ExtensionDependencies } from "../extensions/extension-dependencies.js";
import { followUpModule } from "../extensions/follow-up/module.js";
import { mailModule } from "../extensions/mail/module.js";
import { rehearsalModule } from "../extensions/rehearsal/module.js";
import { searchModule } from "../extensions/search/module.js";
import { singleSignOnModule } from "../extensions/single-sign-on/module.js";
import { textFilesModule } from "../extensions/text-files/module.js";
import { webhooksModule } from "../extensions/webhooks/module.js";

/**
 * Each module may import only those before it. Hooks run from the last to the first. .dependency-cruiser.cjs reads this
 * list as text, and so does the API reference, which takes its headings from the comments.
 */
export const MODULES: readonly DomainModule<ExtensionDependencies>[] = [
  // People and rooms
  identityModule,
  conferenceModule,
  roundTableModule,
  noticesModule,
  spokenEntriesModule,
  translationModule,

  // Preparation
  programmeModule,
  accreditationModule,

  // Texts
  recommendationModule,
  commentsModule,
  corrigendaModule,
  forwardingModule,
  conclusionsModule,

  // The sitting
  presentationsModule,
  breakoutModule,
  strawPollsModule,
  ballotModule,
  draftingModule,
  speakersListModule,
  translationDeskModule,

  // Results
  documentsModule,
  auditTrailModule,
  personalDataModule,

  // Ways in and out
  conferenceImportModule,
  structureModule,
  splitModule,
  joiningModule,
  feedModule,
  nodesModule,
  repeatingModule,

  // Extensions
  consultationModule,
  bilateralsModule,
  mailModule,
  singleSignOnModule,
  followUpModule,
  searchModule,
  textFilesModule,
  webhooksModule,
  rehearsalModule,
];

/** The tables of the event log and of the audit trail are plain SQL and have no entities. */
export const ENTITIES = MODULES.flatMap(({ entities = [] }) => entities);

export const EVENTS = declarationsIn(MODULES.flatMap(({ events = [] }) => events));
