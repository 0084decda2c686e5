import { declarationsIn } from "../event-log/declared-event.js";
import { accreditationModule } from "./accreditation/module.js";
import { auditTrailModule } from "./audit-trail/module.js";
import { ballotModule } from "./ballot/module.js";
import { bilateralsModule } from "./bilaterals/module.js";
import { breakoutModule } from "./breakout/module.js";
import { commentsModule } from "./comments/module.js";
import { conclusionsModule } from "./conclusions/module.js";
import { conferenceModule } from "./conference/module.js";
import { conferenceImportModule } from "./conference-import/module.js";
import { consultationModule } from "./consultation/module.js";
import { corrigendaModule } from "./corrigenda/module.js";
import { documentsModule } from "./documents/module.js";
import type { DomainModule } from "./domain-module.js";
import { draftingModule } from "./drafting/module.js";
import { feedModule } from "./feed/module.js";
import { followUpModule } from "./follow-up/module.js";
import { forwardingModule } from "./forwarding/module.js";
import { identityModule } from "./identity/module.js";
import { joiningModule } from "./joining/module.js";
import { mailModule } from "./mail/module.js";
import { nodesModule } from "./nodes/module.js";
import { noticesModule } from "./notices/module.js";
import { personalDataModule } from "./personal-data/module.js";
import { presentationsModule } from "./presentations/module.js";
import { programmeModule } from "./programme/module.js";
import { recommendationModule } from "./recommendation/module.js";
import { rehearsalModule } from "./rehearsal/module.js";
import { repeatingModule } from "./repeating/module.js";
import { roundTableModule } from "./round-table/module.js";
import { searchModule } from "./search/module.js";
import { singleSignOnModule } from "./single-sign-on/module.js";
import { speakersListModule } from "./speakers-list/module.js";
import { splitModule } from "./split/module.js";
import { spokenEntriesModule } from "./spoken-entries/module.js";
import { strawPollsModule } from "./straw-polls/module.js";
import { structureModule } from "./structure/module.js";
import { textFilesModule } from "./text-files/module.js";
import { translationModule } from "./translation/module.js";
import { translationDeskModule } from "./translation-desk/module.js";
import { webhooksModule } from "./webhooks/module.js";

/**
 * Each module may import only those before it. Hooks run from the last to the first. .dependency-cruiser.cjs reads this
 * list as text, and so does the API reference, which takes its headings from the comments.
 */
export const MODULES: readonly DomainModule[] = [
  // People and rooms
  identityModule,
  conferenceModule,
  roundTableModule,
  noticesModule,
  spokenEntriesModule,
  translationModule,

  // Preparation
  programmeModule,
  consultationModule,
  bilateralsModule,
  mailModule,
  accreditationModule,
  singleSignOnModule,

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
  followUpModule,
  searchModule,
  documentsModule,
  auditTrailModule,
  personalDataModule,

  // Ways in and out
  textFilesModule,
  conferenceImportModule,
  structureModule,
  splitModule,
  joiningModule,
  webhooksModule,
  rehearsalModule,
  feedModule,
  nodesModule,
  repeatingModule,
];

/** The tables of the event log and of the audit trail are plain SQL and have no entities. */
export const ENTITIES = MODULES.flatMap(({ entities = [] }) => entities);

export const EVENTS = declarationsIn(MODULES.flatMap(({ events = [] }) => events));
