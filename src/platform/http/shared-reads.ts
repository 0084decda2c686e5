import { setImmediate } from "node:timers/promises";
import {
  type DocumentNode,
  execute,
  type ExecutionResult,
  getVariableValues,
  GraphQLError,
  type GraphQLSchema,
  Kind,
  type OperationDefinitionNode,
  type VariableDefinitionNode,
} from "graphql";
import type { Database, SnapshotReader } from "../database/database.js";
import { isTemporary, sqlState } from "../database/errors.js";
import type { Context, Loaders } from "../graphql/context.js";
import { invalidToken } from "../graphql/errors.js";
import { planRead, type ReadPlan } from "../graphql/read-plan.js";
import { BatchQueue } from "../kernel/batch-queue.js";
import { canonicalJson, type Json } from "../kernel/json.js";
import { ResponseTemplate } from "./response-template.js";

export interface SharedReadsOptions {
  readonly schema: GraphQLSchema;
  readonly database: Database;
  /** Returns those of the given sessions that have ended. */
  readonly endedSessions: (sessionIds: readonly string[], snapshot: SnapshotReader) => Promise<readonly string[]>;
  readonly log: (message: string, error: unknown) => void;
}

/** A query of a signed-in viewer. Apollo has validated its document. */
export interface ReadRequest {
  readonly document: DocumentNode;
  readonly operation: OperationDefinitionNode;
  readonly queryHash: string;
  readonly variables: Readonly<Record<string, unknown>>;
  readonly context: Context;
  readonly acceptsGzip: boolean;
}

/** The encoded response, or a result if viewers share nothing but the loaded rows. */
export type ReadResponse = { readonly body: Buffer; readonly isCompressed: boolean } | ExecutionResult;

/** A request that waits for a shared read. */
interface Waiting extends ReadRequest {
  readonly plan: ReadPlan;
  /** The first variable of the type `Locale`, as JSON. The requests of a read can differ only in this one. */
  readonly language: string;
  /** True: another read was running, so the session may have ended since the server checked it. */
  readonly hasWaited: boolean;
  /** Null: the request has to be executed separately. */
  readonly respond: (response: ReadResponse | null | Promise<never>) => void;
}

/** What the requests of a read have in common. */
interface Read {
  readonly snapshot: SnapshotReader;
  readonly loaders: Loaders;
  /** The shared part of the response by the language and attributes of its viewers; null if it has errors. */
  readonly sharedParts: Map<string, Promise<SharedPart | null>>;
}

interface SharedPart {
  readonly template: ResponseTemplate;
  /** How many rows its execution has loaded. */
  readonly rows: number;
}

/** An earlier statement of the snapshot has failed. Only separate executions can show whose fault it was. */
const TRANSACTION_ABORTED = "25P02";
const MAX_REQUESTS = 1_000;
/** After this many responses, the event loop handles other requests, such as votes. Each group loads its personal rows. */
const GROUP_SIZE = 48;

/**
 * Answers queries that arrive together from one snapshot of the database. Requests with the same document and variables,
 * apart from the language, wait while a read for them is running. The next read then serves all of them: it executes the
 * shared part of the document once for each role and language, and the personal part for each viewer. Nothing is kept
 * after the read, so a response is never older than its request.
 */
export class SharedReads {
  /** `separate`: requests that were executed separately because of an error, for example a wrong `@shareable`. */
  readonly counters = { reads: 0, responses: 0, separate: 0 };
  private readonly plans = new WeakMap<OperationDefinitionNode, ReadPlan | null>();
  private readonly queue = new BatchQueue<Waiting, void>(
    async (_key, requests) => {
      await this.respondToAll(requests);
      return requests.map(() => ({ value: undefined }));
    },
    // `Database` limits how many snapshots are open at the same time.
    { maximumBatchSize: MAX_REQUESTS, parallelBatches: Infinity },
  );

  constructor(private readonly options: SharedReadsOptions) {}

  /**
   * Returns null if the request has to be executed separately: if the document cannot be shared, if the viewer may not see
   * the object, and after errors in a part of the document, so that their text is always the same.
   */
  async respondTo(request: ReadRequest): Promise<ReadResponse | null> {
    const { operation, queryHash, variables, context } = request;
    const plan = context.isSignedIn ? this.planFor(request) : null;
    if (!plan) return null;
    const definitions = operation.variableDefinitions ?? [];
    // Apollo rejects invalid variables. Valid ones are never nested too deeply for `canonicalJson`.
    if (!getVariableValues(this.options.schema, definitions, variables).coerced) return null;
    // A variable that is null differs from one that is missing, which can have a default value.
    const valuesOf = (some: readonly VariableDefinitionNode[]): string =>
      canonicalJson(
        Object.fromEntries(some.map(({ variable: { name } }) => [name.value, variables[name.value]])) as Json,
      );
    const ofLanguage = definitions.find(isLanguage);
    const language = valuesOf(ofLanguage ? [ofLanguage] : []);
    const key = `${queryHash} ${operation.name?.value} ${valuesOf(definitions.filter((other) => other !== ofLanguage))}`;
    return new Promise((respond, reject) => {
      const hasWaited = this.queue.isProcessing(key);
      this.queue.run(key, { ...request, plan, language, hasWaited, respond }).catch((error: Error) => {
        // Errors of the execution have status 200, so these have it as well.
        reject(new GraphQLError(error.message, { originalError: error, extensions: { http: { status: 200 } } }));
      });
    });
  }

  private planFor({ document, operation }: ReadRequest): ReadPlan | null {
    let plan = this.plans.get(operation);
    if (plan === undefined) this.plans.set(operation, (plan = planRead(this.options.schema, document, operation)));
    return plan;
  }

  /** Repeats a failed read once, because otherwise hundreds of requests would be sent again at the same moment. */
  private async respondToAll(requests: readonly Waiting[]): Promise<void> {
    const unanswered = new Set(requests);
    try {
      await this.read(unanswered).catch((error: unknown) => {
        if (!isTemporary(error)) throw error;
        return this.read(unanswered, true);
      });
    } catch (error) {
      if (isTemporary(error)) throw error;
      this.options.log("a shared read failed", error);
      this.counters.separate += unanswered.size;
      for (const request of unanswered) request.respond(null);
    }
  }

  private async read(unanswered: Set<Waiting>, isRepetition = false): Promise<void> {
    this.counters.reads += 1;
    const read: Read = { snapshot: this.options.database.snapshot(), loaders: new Map(), sharedParts: new Map() };
    try {
      const requests = await this.withActiveSession(unanswered, isRepetition, read);
      const viewers = await settleAll(
        requests.map(async (request) => {
          const context = request.context.withLoaders(read.loaders, read.snapshot);
          return { request, context, attributes: await request.plan.attributesOf(context, request.variables) };
        }),
      );
      for (let start = 0; start < viewers.length; start += GROUP_SIZE) {
        const group = viewers.slice(start, start + GROUP_SIZE).map(async ({ request, context, attributes }) => {
          const response = attributes && (await this.responseFor(request, context, attributes, read));
          unanswered.delete(request);
          if (attributes) this.counters[response ? "responses" : "separate"] += 1;
          request.respond(response);
        });
        await settleAll(group);
        await setImmediate();
      }
    } finally {
      await read.snapshot.release();
    }
  }

  /** Rejects the requests whose session has ended while they waited, and returns the others. */
  private async withActiveSession(
    unanswered: Set<Waiting>,
    haveAllWaited: boolean,
    { snapshot }: Read,
  ): Promise<Waiting[]> {
    const sessionOf = ({ context }: Waiting): string => context.principal!.sessionId;
    const waited = [...unanswered].filter(({ hasWaited }) => hasWaited || haveAllWaited);
    if (waited.length === 0) return [...unanswered];
    const ended = new Set(await this.options.endedSessions(waited.map(sessionOf), snapshot));
    for (const request of waited) {
      if (ended.has(sessionOf(request)) && unanswered.delete(request)) request.respond(Promise.reject(invalidToken()));
    }
    return [...unanswered];
  }

  private async responseFor(
    { plan, language, operation, variables, acceptsGzip }: Waiting,
    context: Context,
    attributes: Readonly<Record<string, string>>,
    read: Read,
  ): Promise<ReadResponse | null> {
    if (!plan.shared) {
      const result = await this.execute(plan.personal!, operation, variables, context);
      return result.data === undefined ? null : result; // Apollo sets the status for invalid variables.
    }
    const key = language + JSON.stringify(attributes);
    let sharedPart = read.sharedParts.get(key);
    if (!sharedPart) {
      const sharedContext = context.forCohort(attributes, read.loaders, read.snapshot);
      sharedPart = this.execute(plan.shared, operation, variables, sharedContext).then(({ data, errors }) =>
        errors ? null : { template: new ResponseTemplate(data), rows: sharedContext.rows.total },
      );
      read.sharedParts.set(key, sharedPart);
    }
    const shared = await sharedPart;
    if (!shared) return null;
    // Both parts together may load as many rows as one operation.
    context.rows.total += shared.rows;
    const personal = plan.personal && (await this.execute(plan.personal, operation, variables, context));
    if (personal?.errors) return null;
    const isCompressed = acceptsGzip && shared.template.isCompressible;
    const body = isCompressed
      ? await shared.template.fillCompressed(personal?.data)
      : shared.template.fill(personal?.data);
    return { body, isCompressed };
  }

  /** Throws if the database does not respond. Other errors are in the result. */
  private async execute(
    document: DocumentNode,
    { name }: OperationDefinitionNode,
    variableValues: ReadRequest["variables"],
    contextValue: Context,
  ): Promise<ExecutionResult> {
    const { schema } = this.options;
    const result = await execute({ schema, document, operationName: name?.value, variableValues, contextValue });
    const failure = result.errors?.find(
      ({ originalError }) => isTemporary(originalError) && sqlState(originalError) !== TRANSACTION_ABORTED,
    );
    if (failure) throw failure.originalError!;
    return result;
  }
}

function isLanguage({ type }: VariableDefinitionNode): boolean {
  const nullable = type.kind === Kind.NON_NULL_TYPE ? type.type : type;
  return nullable.kind === Kind.NAMED_TYPE && nullable.name.value === "Locale";
}

/** Like `Promise.all`, but waits for all even if one fails, so that nothing uses the snapshot after its end. */
async function settleAll<T>(work: readonly Promise<T>[]): Promise<T[]> {
  await Promise.allSettled(work);
  return Promise.all(work);
}
