import {
  createSourceEventStream,
  type ExecutionArgs,
  type ExecutionResult,
  type GraphQLError,
  type GraphQLFormattedError,
} from "graphql";
import type { Context, Loaders } from "../platform/graphql/context.js";
import { RequestError } from "../platform/graphql/errors.js";
import { type DocumentSharing, sharingOf, variablesKey } from "../platform/graphql/sharing.js";
import { renderEvent } from "../platform/graphql/render-event.js";
import type { Hub } from "./hub.js";
import type { LiveQueries } from "./live-queries/live-queries.js";
import { LiveQuerySource } from "./live-queries/source.js";
import { resumeAfter, startCursorsOf } from "./resume-after.js";
import { SubscriberGroup } from "./subscriber-group.js";
import { SubscriptionEnd } from "./subscription-end.js";
import {
  type Attributes,
  type CohortDefinition,
  type CohortSelector,
  LiveSource,
  PolledSource,
  type Sink,
} from "./subscription.types.js";

export interface SubscribeOptions {
  readonly hub: Hub;
  /** Needed only if the schema has live queries. */
  readonly liveQueries?: LiveQueries;
  readonly maskErrors: (errors: readonly GraphQLError[]) => GraphQLFormattedError[];
}

export interface SubscriptionArgs extends ExecutionArgs {
  /** The `extensions` of the request. */
  readonly extensions?: unknown;
}

const analysed = new WeakMap<object, Map<string, DocumentSharing>>();

/**
 * Starts a subscription. Its resolver runs once, for the viewer, and checks the permission and the cursor. Then the hub
 * writes the events directly to `sink`. Returns errors if the subscription is rejected. Otherwise returns an iterator
 * that yields nothing and only ends when the subscription ends.
 */
export async function subscribeToEvents(
  { extensions, ...args }: SubscriptionArgs,
  sink: Sink,
  { hub, liveQueries, maskErrors }: SubscribeOptions,
): Promise<SubscriptionEnd | ExecutionResult> {
  const source = await createSourceEventStream({ ...args, document: resumeAfter(args, sink.position?.cursors ?? []) });
  if (!(Symbol.asyncIterator in source)) return source;
  if (source instanceof PolledSource) return startPolled(source, args, sink, maskErrors);
  try {
    if (liveQueries && source instanceof LiveQuerySource) {
      const { patches, gzip } = (extensions ?? {}) as Readonly<Record<string, unknown>>;
      const accepts = { patches: patches === true, gzip: gzip === true };
      return liveQueries.follow(source.terms, { args, documentKey: documentSharing(args).key, sink, accepts });
    }
    if (!(source instanceof LiveSource)) throw new Error("A subscription's resolver must return a LiveSource");
    const end = new SubscriptionEnd();
    const { grant } = source;
    sink.position?.report(startCursorsOf(source));
    const selector = cohortSelectorFor(args, ("grants" in grant ? grant.grants[0]! : grant).principalId, maskErrors);
    const subscriber =
      "grants" in grant ? new SubscriberGroup(grant, hub, selector, sink, end) : hub.join(grant, selector, sink, end);
    end.leave = () => subscriber.leave();
    return end;
  } catch (error) {
    if (error instanceof RequestError) return { errors: [error] };
    throw error;
  }
}

function startPolled(
  source: PolledSource,
  { contextValue, rootValue: _root, ...operation }: ExecutionArgs,
  sink: Sink,
  maskErrors: SubscribeOptions["maskErrors"],
): SubscriptionEnd {
  const end = new SubscriptionEnd();
  const contextFor = (rows: Loaders): Context => (contextValue as Context).withLoaders(rows);
  let hasLeft = false;
  const stop = source.start({
    isReady: () => sink.isReady(),
    position: sink.position,
    async send(root, cursor) {
      try {
        const json = await renderEvent(operation, root, { contextFor, maskErrors });
        const extensions = cursor ? `,"extensions":${JSON.stringify({ live: { cursor, previous: null } })}` : "";
        return !hasLeft && sink.write([Buffer.from(`${json.slice(0, -1)}${extensions}}}`)]);
      } catch (error) {
        end.leave();
        end.fail(error as Error);
        return false;
      }
    },
  });
  const releaseSink = sink.whenClosed(stop);
  end.leave = () => {
    hasLeft = true;
    stop();
    releaseSink();
  };
  return end;
}

/**
 * Decides who shares an execution. If every field of the document is marked as shareable, all subscribers with equal
 * attributes form a cohort. Otherwise each account gets a cohort of its own.
 */
function cohortSelectorFor(
  args: ExecutionArgs,
  principalId: string,
  maskErrors: SubscribeOptions["maskErrors"],
): CohortSelector {
  const { contextValue, rootValue: _root, ...operation } = args;
  const context = contextValue as Context;
  const { isShareable, key, cursorVariable } = documentSharing(args);
  const variables = variablesKey(args.variableValues ?? {}, cursorVariable);
  const cohortOf = (
    members: string,
    contextFor: Parameters<typeof renderEvent>[2]["contextFor"],
  ): CohortDefinition => ({
    key: `${key}\0${variables}\0${members}`,
    render: (event, isUrgent) => renderEvent(operation, event, { contextFor, maskErrors, isUrgent }),
  });
  return {
    cohortFor: (attributes: Attributes, alone: boolean) =>
      isShareable && !alone
        ? cohortOf(`shared ${JSON.stringify(attributes)}`, (rows) => context.forCohort(attributes, rows))
        : cohortOf(`one ${principalId} ${JSON.stringify(attributes)}`, (rows) => context.withLoaders(rows)),
  };
}

function documentSharing({ schema, document, operationName }: ExecutionArgs): DocumentSharing {
  let byOperation = analysed.get(document);
  if (!byOperation) analysed.set(document, (byOperation = new Map()));
  const name = operationName ?? "";
  let sharing = byOperation.get(name);
  if (!sharing) byOperation.set(name, (sharing = sharingOf(schema, document, operationName)));
  return sharing;
}
