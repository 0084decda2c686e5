import type { GraphQLResolveInfo, GraphQLSchema } from "graphql";
import type { EventDeclaration } from "../event-log/declared-event.js";
import type { Transaction, Transactions } from "../event-log/transactions.js";
import type { IdentityProvider } from "../platform/auth/identity-provider.js";
import type { Keys } from "../platform/auth/keys.js";
import type { Database } from "../platform/database/database.js";
import type { Context, Principal } from "../platform/graphql/context.js";
import type { Find } from "../platform/graphql/node.js";
import type { HttpRoute } from "../platform/http/routes.js";
import type { Encryption } from "../platform/http/network.js";
import type { KeyStore } from "../platform/sealing/key-store.js";
import type { ImportedConference } from "./conference-import/loading/import-conference.js";
import type { ImportedParticipants } from "./conference-import/loading/import-participants.js";
import type { AppointmentHook } from "./round-table/chair/appointment.service.js";
import type { ConferenceChangeHook } from "./conference/conference.service.js";
import type { TextMoveHook } from "./forwarding/move.service.js";
import type { AccessCodeService } from "./identity/access-code.service.js";
import type { ApiTokenService } from "./identity/api-token.service.js";
import type { SignedIn, SignInService } from "./identity/sign-in.service.js";
import type { Viewer } from "./identity/viewer.policy.js";
import type { ProgrammeService } from "./programme/programme.service.js";
import type { AgendaItemHook } from "./round-table/agenda-items/agenda.service.js";
import type { SittingEndHook } from "./round-table/sitting.service.js";
import type { EngineSettings } from "./translation-desk/engine/engine-settings.rules.js";

/** What a folder of src/domain/ or src/extensions/ adds to the server. Its `module.ts` exports it, and server/modules.ts lists it. */
export interface DomainModule<Needed extends Dependencies = Dependencies> extends ModuleDeclarations {
  /** Must not use the dependencies yet, because the schema is also built without a database. */
  readonly create: (dependencies: Needed) => ModuleParts;
}

/** What a module declares without dependencies. */
export interface ModuleDeclarations {
  readonly entities?: readonly (new () => object)[];
  /** Its `.events.ts` files, each imported as a whole. */
  readonly events?: readonly object[];
  readonly hooks?: Partial<Hooks>;
  /** How `node` finds objects, by their table, or by `table.column` if their id is not in the column `id`. */
  readonly nodes?: Readonly<Record<string, Find>>;
  /** For repeated requests: the types in results that `node` does not find, or no longer finds after a mutation. */
  readonly resultTypes?: Readonly<Record<string, Find>>;
  /**
   * For repeated requests: the fields of results that are not stored, by `Type.field`. A report on the work of a request
   * is empty, because a repeat does no work, and the report could quote names and texts.
   */
  readonly resultFields?: Readonly<Record<string, Derive>>;
  /** For repeated requests: the successes with tokens, by type. They sign in again before any other field is found. */
  readonly resultSignIns?: Readonly<Record<string, SignInAgain>>;
}

/** Gets the stored fields as `found`. Returns null if the object is gone, or if the viewer may not read it now. */
export type Derive = (context: Context, input: never, found: never) => unknown;

/** `ids` has the ids of the stored fields. Returns null for a success without tokens. */
export type SignInAgain = (
  context: Context,
  input: never,
  ids: never,
  info: GraphQLResolveInfo,
) => Promise<SignedIn | null>;

/** What later modules do in the transaction of an earlier one, which may not import them. The last module runs first. */
export interface Hooks {
  readonly onConferenceChange: ConferenceChangeHook;
  /** Runs before the conference is locked, and may lock its round tables. */
  readonly onConferenceClose: (tx: Transaction, conferenceId: string, hooks: Hooks) => Promise<void>;
  readonly onSittingEnd: SittingEndHook;
  readonly onItemEnd: AgendaItemHook;
  readonly onItemReopen: AgendaItemHook;
  /** Runs before any lock when the viewer is about to add an item to an agenda. The viewer's rights are not checked yet. */
  readonly onNewItem: (means: ChangeMeans, roundTableId: string) => Promise<void>;
  readonly onTextMove: TextMoveHook;
  readonly onAppointment: AppointmentHook;
  /** Adapts what depends on when and where people are expected. */
  readonly onProgrammeChange: ConstructorParameters<typeof ProgrammeService>[1];
  /** Runs before delegations join, move to another region or leave. The conference and its round tables are locked. */
  readonly onDelegationsChange: (tx: Transaction, conferenceId: string) => Promise<void>;
  /** Stores a module's part of a conference file, after the people, the round tables and their texts. */
  readonly onConferenceImport: (
    tx: Transaction,
    imported: ImportedConference,
    participants: ImportedParticipants,
  ) => Promise<void>;
}

/** What a change of the structure is made with. */
export interface ChangeMeans {
  readonly tx: Transaction;
  readonly viewer: Viewer;
  readonly codes: AccessCodeService;
  readonly hooks: Hooks;
}

export interface ModuleParts {
  /** One instance of each resolver class. */
  readonly resolvers: readonly object[];
  /** What resolvers and the server can get from `Context.services`. */
  readonly services?: readonly object[];
  /** Addresses outside of GraphQL. */
  readonly routes?: (api: Api) => readonly HttpRoute[];
  readonly jobs?: readonly Job[];
  /** Runs once, before the server accepts requests. */
  readonly prepare?: () => Promise<void>;
  /** While this is true, people and addresses that send many operations at once are slowed. */
  readonly hasPriorityWork?: () => boolean;
}

/** With it, a route can run GraphQL operations as the viewer. */
export interface Api {
  readonly schema: GraphQLSchema;
  readonly contextOf: (principal: Principal) => Context;
}

/** Work that each server repeats in the background. */
export interface Job {
  readonly name: string;
  /** The pause between two runs in milliseconds, unless `Dependencies.intervals` has one under the job's name. */
  readonly interval: number;
  readonly run: () => Promise<unknown>;
  /** Ends work that goes on between runs. */
  readonly stop?: () => Promise<void>;
}

/** What the server and the commands open at their start. */
export interface Resources {
  readonly database: Database;
  readonly transactions: Transactions;
  readonly keys: Keys;
  /** The keys of secret ballots; null if this server cannot store any. */
  readonly keyStore: KeyStore | null;
  /** Null while single sign-on is off. */
  readonly identityProvider: IdentityProvider | null;
  /** True: secret ballots are allowed only if the database never loses committed data. */
  readonly isDurable: boolean;
  /** How many comments a delegation can post at a round table in ten minutes. */
  readonly commentRate: number;
  /** How many texts a delegation can write at a round table. */
  readonly textQuota: number;
  /** Null unless TRANSLATION_URL is set. */
  readonly translationEngine: EngineSettings | null;
  /** Returns the origin at which phones reach the web app, without a final slash; null if the server does not know it. */
  readonly publicOrigin: () => string | null;
  /** True under `rotunda meeting`, whose only administrator is the person at the laptop. */
  readonly isMeeting: boolean;
  readonly encryption: Encryption;
  readonly signIns: SignInService;
  readonly codes: AccessCodeService;
  readonly apiTokens: ApiTokenService;
}

export interface Dependencies extends Resources {
  readonly log: (message: string, error?: unknown) => void;
  /** Runs the hooks of all modules. */
  readonly hooks: Hooks;
  /** All modules, in their order. */
  readonly modules: readonly ModuleDeclarations[];
  /** The events of all modules, by their stored name. */
  readonly events: ReadonlyMap<string, EventDeclaration>;
  /** Intervals and timeouts in milliseconds that replace those of the modules. Tests set shorter ones. */
  readonly intervals: Readonly<Record<string, number>>;
}
