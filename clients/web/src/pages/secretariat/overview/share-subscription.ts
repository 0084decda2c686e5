import type { DocumentNode } from "graphql";
import type { Message, Payload, Sink, Subscribe } from "../../../../../sdk/live.js";
import type { Api } from "../../../live/client.js";
import { SecretariatEventsDocument } from "../../../api/generated/secretariat.js";
import type { SecretariatEventsSubscription } from "../../../api/generated/types.js";

/** Feeds that start within this many milliseconds cause one new subscription. */
const GATHER = 100;

/** The feeds of round tables with their variables. The SDK keeps `after` at the last event. */
type Feeds = Map<Sink, Payload<DocumentNode>["variables"]>;

/**
 * Returns a transport for the feeds of all round tables of a conference, which serves them with one `conferenceEvents`. A
 * conference can have more round tables than a connection may have subscriptions. Each feed still checks and
 * keeps its own cursor. `onNewRoundTable` is called when a chair forms a drafting group.
 */
export function shareSubscription(
  api: Api,
  conferenceId: string,
  onNewRoundTable: () => void,
): Subscribe<DocumentNode> {
  const feeds: Feeds = new Map();
  let timer: ReturnType<typeof setTimeout> | undefined;
  let unsubscribe: (() => void) | undefined;
  const subscribeAgain = (): void => {
    timer = undefined;
    unsubscribe?.();
    unsubscribe = serve(api, conferenceId, new Map(feeds), onNewRoundTable);
  };
  return ({ variables }, sink) => {
    feeds.set(sink, variables);
    timer ??= setTimeout(subscribeAgain, GATHER);
    return () => {
      feeds.delete(sink);
      if (feeds.size > 0) return;
      clearTimeout(timer);
      unsubscribe?.();
      timer = unsubscribe = undefined;
    };
  };
}

/** Subscribes for these feeds. Returns a function that unsubscribes. A feed that has ended ignores what it is sent. */
function serve({ subscribe }: Api, conferenceId: string, feeds: Feeds, onNewRoundTable: () => void): () => void {
  const forAll = (call: (sink: Sink) => void): void => [...feeds.keys()].forEach(call);
  const after = [...feeds.values()].map((variables) => variables["after"]);
  const unsubscribe = subscribe(
    { query: SecretariatEventsDocument, variables: { conferenceId, after } },
    {
      next: (message) => {
        if (eventOf(message)?.__typename === "DraftingGroupFormedEvent") onNewRoundTable();
        return recipientsOf(message, feeds).filter((sink) => sink.next(message)).length > 0;
      },
      error: (error) => forAll((sink) => sink.error(error)),
      complete: () => forAll((sink) => sink.complete()),
      opened: () => forAll((sink) => sink.opened()),
      lost: (event) => forAll((sink) => sink.lost(event)),
    },
  );
  return () => {
    // Unsubscribing calls `complete`, which must not end the feeds.
    feeds.clear();
    unsubscribe();
  };
}

/** An event without data belongs to the feed whose cursor it follows, and an error of the subscription to all. */
function recipientsOf(message: Message, feeds: Feeds): Sink[] {
  const id = eventOf(message)?.roundTable.id;
  const previous = (message.extensions as { live?: { previous: string } } | undefined)?.live?.previous;
  return [...feeds]
    .filter(([, { roundTableId, after }]) => (id ? roundTableId === id : !previous || after === previous))
    .map(([sink]) => sink);
}

const eventOf = ({ data }: Message) => (data as SecretariatEventsSubscription | null | undefined)?.roundTableEvents;
