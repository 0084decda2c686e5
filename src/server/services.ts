import { HeadSigner } from "../audit-trail/head-signer.js";
import { accreditationResolvers } from "../domain/accreditation/resolvers.js";
import { ConferenceTrailResolver, TrailResolver } from "../domain/audit-trail/trail.fields.js";
import { cancelImpossibleMeetings } from "../domain/bilaterals/availability.js";
import { bilateralResolvers } from "../domain/bilaterals/resolvers.js";
import { BallotClosingService } from "../domain/ballot/ballot-closing.service.js";
import { ballotResolvers } from "../domain/ballot/resolvers.js";
import { KeyCleanupService } from "../domain/ballot/secret/key-cleanup.service.js";
import { SealingService } from "../domain/ballot/secret/sealing.service.js";
import { SecretVotingService } from "../domain/ballot/secret/secret-voting.service.js";
import { VotingService } from "../domain/ballot/voting.service.js";
import { ConferenceImportResolver } from "../domain/conference-import/conference-import.fields.js";
import { ConferenceImportMutations } from "../domain/conference-import/conference-import.mutations.js";
import { ConferenceImportService } from "../domain/conference-import/conference-import.service.js";
import { ConferenceLoader } from "../domain/conference-import/conference-loader.service.js";
import { conferenceResolvers } from "../domain/conference/resolvers.js";
import { consultationResolvers } from "../domain/consultation/resolvers.js";
import { documentResolvers } from "../domain/documents/resolvers.js";
import { FeedResolver } from "../domain/feed/feed.resolver.js";
import { FeedService } from "../domain/feed/feed.service.js";
import { followUpResolvers } from "../domain/follow-up/resolvers.js";
import { IdentityResolver } from "../domain/identity/identity.resolver.js";
import { DomainErrorResolver, NodeResolver } from "../domain/nodes/node.fields.js";
import { closePollsOf } from "../domain/presentations/poll.service.js";
import { calendarRoute } from "../domain/programme/calendar.route.js";
import { CalendarService } from "../domain/programme/calendar.service.js";
import { cancelSittingsOf } from "../domain/programme/programme.service.js";
import { programmeResolvers } from "../domain/programme/resolvers.js";
import { presentationResolvers } from "../domain/presentations/resolvers.js";
import { SlidesService } from "../domain/presentations/slides.service.js";
import { recommendationResolvers } from "../domain/recommendation/resolvers.js";
import { RehearsalResolver } from "../domain/rehearsal/rehearsal.resolver.js";
import { type RehearsalRunner, RehearsalService } from "../domain/rehearsal/rehearsal.service.js";
import { roundTableResolvers } from "../domain/round-table/resolvers.js";
import { RoundTableState } from "../domain/round-table/round-table.entity.js";
import { singleSignOnResolvers } from "../domain/single-sign-on/resolvers.js";
import { singleSignOnRoutes } from "../domain/single-sign-on/single-sign-on.route.js";
import { clearFloorOfItem, clearFloorOfSitting, restoreFloorOfItem } from "../domain/speakers-list/clear-floor.js";
import { speakersListResolvers } from "../domain/speakers-list/resolvers.js";
import { webhookResolvers } from "../domain/webhooks/resolvers.js";
import type { Transaction } from "../event-log/transactions.js";
import type { Services } from "../platform/graphql/context.js";
import type { HttpRoute } from "../platform/http/routes.js";
import type { Infrastructure } from "./infrastructure.js";

/** The resolvers of the server, and the services that app.ts uses directly. */
export interface ServerServices extends Services {
  /** One instance of each resolver class. */
  readonly resolvers: readonly object[];
  /** Addresses outside of GraphQL. */
  readonly routes: readonly HttpRoute[];
  readonly closing: BallotClosingService;
  readonly wiping: KeyCleanupService;
  readonly sealing: SealingService;
  /** Whether votes are being recorded, or were a moment ago. */
  isVoting(): boolean;
}

/** Creates all services and resolvers. Without `rehearsals`, simulated conferences are refused. */
export function createServices(
  infrastructure: Infrastructure,
  log: (message: string, error?: unknown) => void,
  rehearsals: RehearsalRunner | null,
): ServerServices {
  const { database, transactions, codes, keys, keyStore } = infrastructure;
  const feed = new FeedService(database);
  const sealing = new SealingService(transactions, keyStore, log, infrastructure.isDurable);
  const closing = new BallotClosingService(transactions, sealing);
  const voting = new VotingService(transactions);
  const secretVoting = new SecretVotingService(transactions, keys, sealing);
  const calendars = new CalendarService(transactions, keys);
  const loader = new ConferenceLoader(transactions, codes);
  return {
    resolvers: [
      new IdentityResolver(infrastructure.signIns),
      ...conferenceResolvers(infrastructure),
      ...roundTableResolvers({ ...infrastructure, ...hooks }),
      ...programmeResolvers({ transactions, calendars, onProgrammeChange: cancelImpossibleMeetings }),
      ...presentationResolvers(infrastructure),
      ...consultationResolvers(infrastructure),
      ...bilateralResolvers(infrastructure),
      ...accreditationResolvers(infrastructure),
      ...singleSignOnResolvers(infrastructure),
      ...recommendationResolvers(infrastructure),
      ...followUpResolvers(infrastructure),
      new ConferenceImportResolver(transactions),
      new ConferenceImportMutations(new ConferenceImportService(transactions, loader)),
      ...ballotResolvers({ transactions, keys, sealing, closing, voting, secretVoting }),
      ...speakersListResolvers(infrastructure),
      ...documentResolvers(infrastructure),
      ...webhookResolvers(infrastructure),
      new TrailResolver(new HeadSigner(keys)),
      new ConferenceTrailResolver(),
      new RehearsalResolver(new RehearsalService(database, rehearsals)),
      new FeedResolver(),
      new NodeResolver(),
      new DomainErrorResolver(),
    ],
    routes: [
      calendarRoute(calendars),
      ...new SlidesService(transactions).routes,
      ...singleSignOnRoutes(infrastructure, log),
    ],
    closing,
    sealing,
    wiping: new KeyCleanupService(transactions, keyStore, log),
    isVoting: () => voting.isBusy || secretVoting.isBusy,
    get<T>(type: abstract new (...args: never[]) => T): T {
      if (feed instanceof type) return feed;
      throw new Error(`${type.name} is not available in the context of operations.`);
    },
  };
}

/** What later modules do when a sitting or an agenda item ends. */
const hooks = {
  onSittingEnd: async (tx: Transaction, roundTableId: string, state: RoundTableState): Promise<void> => {
    const isOver = state !== RoundTableState.SUSPENDED;
    await clearFloorOfSitting(tx, roundTableId, isOver);
    if (isOver) await closePollsOf(tx, roundTableId);
    if (state === RoundTableState.CANCELLED) await cancelSittingsOf(tx, roundTableId);
  },
  onItemEnd: clearFloorOfItem,
  onItemReopen: restoreFloorOfItem,
};
