import { type Cache, cacheExchange, type Data, type Variables } from "@urql/exchange-graphcache";
import { composeExchanges, type Exchange, gql, mapExchange, type Operation, type OperationResult } from "urql";
import { KEYLESS, POSSIBLE_TYPES } from "./generated/types.js";

type Event = Data & {
  readonly __typename: string;
  readonly turnout?: Data & { voted: number; eligible: number };
  readonly tally?: Data | null;
  readonly ballot?: Data & { id: string };
  readonly presentCount?: number;
  readonly quorum?: (Data & { presentCount: number }) | null;
  readonly presidingOfficer?: (Data & { id: string }) | null;
  readonly comment?: (Data & { id: string; recommendation: { id: string } }) | null;
  readonly eligibleDelegation?: Data | null;
  readonly agendaItem?: Data & { id: string; state?: string };
  readonly intervention?: Data & { id: string; state: string };
  readonly attendanceCall?: Data & { entries: readonly { isPresent: boolean; delegation: { id: string } }[] };
  /** The voters and seats of the events that the throttle has dropped before this one (see live/throttle.ts). */
  readonly voters?: readonly Data[];
  readonly seats?: readonly Data[];
};

const TURNOUT = gql`
  fragment _ on Ballot {
    id
    turnout {
      voted
      eligible
      present
    }
  }
`;
const TALLY = gql`
  fragment _ on Ballot {
    id
    tally {
      for
      against
      abstain
    }
  }
`;
const QUORUM = gql`
  fragment _ on RoundTable {
    id
    presentCount
    quorum {
      basis
      baseCount
      requiredCount
      presentCount
      margin
      isMet
    }
  }
`;
const PRESIDING = gql`
  fragment _ on RoundTable {
    id
    presidingOfficer {
      id
    }
  }
`;
const SPEAKER = gql`
  fragment _ on RoundTable {
    id
    speaker {
      id
    }
  }
`;
const AGENDA = gql`
  fragment _ on RoundTable {
    id
    agendaItems {
      id
      state
    }
  }
`;
const ITEM = gql`
  fragment _ on AgendaItem {
    id
    state
  }
`;
const SEATS = gql`
  fragment _ on RoundTable {
    id
    seats {
      id
      isPresent
      delegation {
        id
      }
    }
  }
`;
const SEAT = gql`
  fragment _ on Seat {
    id
    isPresent
  }
`;
const VOTER = gql`
  fragment _ on EligibleDelegation {
    id
    hasVoted
    vote {
      choice
    }
  }
`;

/** The fields of Query whose results can contain objects that events change. */
const FIELDS_WITH_LIVE_DATA = [
  "roundTable",
  "ballot",
  "recommendation",
  "amendment",
  "conference",
  "viewer",
  "node",
  "nodes",
];

/**
 * Creates the cache of the web app. Graphcache stores the objects in an event by itself. Values that belong to the
 * event, such as the turnout, are copied to the object that they describe here.
 */
export const createCache = (): Exchange => composeExchanges([createGraphcache(), collectEventsDuringRequests()]);

const createGraphcache = () =>
  cacheExchange({
    possibleTypes: POSSIBLE_TYPES,
    keys: {
      // The list only prevents warnings during development, so the built app does without it. Jest has no `env`.
      ...Object.fromEntries((import.meta.env?.PROD ? [] : KEYLESS).map((type) => [type, () => null])),
      // The pages load these only together with their parent objects.
      Paragraph: () => null,
      Vote: () => null,
    },
    resolvers: {
      Query: {
        roundTable: (_parent, { id }) => ({ __typename: "RoundTable", id }),
        ballot: (_parent, { id }) => ({ __typename: "Ballot", id }),
        recommendation: (_parent, { id }) => ({ __typename: "Recommendation", id }),
        conference: (_parent, { id }) => ({ __typename: "Conference", id }),
      },
      Recommendation: {
        // Events about new texts have only the original title, because nobody has translated it yet.
        title: (_parent, args, cache, { parentKey }) =>
          (cache.resolve(parentKey, "title", args) ?? cache.resolve(parentKey, "title")) as string | undefined,
      },
    },
    updates: {
      Query: Object.fromEntries(FIELDS_WITH_LIVE_DATA.map((field) => [field, repeatEvents])),
      Mutation: new Proxy({}, { get: () => repeatEvents }), // for every mutation
      Subscription: {
        roundTableEvents: (result, variables, cache) => {
          const event = result["roundTableEvents"] as Event | null;
          if (event) applyEvent(cache, event, variables);
        },
      },
    },
  });

/** Adds to the response of each query and mutation the events that have arrived since it was sent. */
function collectEventsDuringRequests(): Exchange {
  const running = new Map<Operation, OperationResult[]>();
  return mapExchange({
    onOperation(operation) {
      if (operation.kind === "query" || operation.kind === "mutation") running.set(operation, []);
      if (operation.kind === "teardown")
        for (const request of running.keys()) if (request.key === operation.key) running.delete(request);
    },
    onResult(result) {
      const { operation, data } = result;
      if (operation.kind === "subscription" && data) for (const events of running.values()) events.push(result);
      const events = running.get(operation);
      running.delete(operation);
      // An event without values can make earlier events outdated. Repeating those here would overwrite the query that
      // loaded the new values, because Graphcache always writes the response of a mutation last.
      if (operation.kind === "mutation" && events?.some(hasNoValues)) return result;
      return data && events?.length ? { ...result, data: { ...data, eventsDuringRequest: events } } : result;
    },
  });
}

/** Returns whether an event has only `__typename`, `seq` and `at`. */
const hasNoValues = ({ data }: OperationResult<Record<string, object>>): boolean =>
  Object.keys(data?.["roundTableEvents"] ?? {}).length <= 3;

/**
 * Graphcache lets a response overwrite the events that arrived during its request, although the response may be older.
 * A vote would then disappear from the page for good. So these events are written again, as a part of the response.
 */
function repeatEvents(response: Data, _arguments: Variables, cache: Cache): void {
  for (const { operation, data } of (response["eventsDuringRequest"] ?? []) as unknown as OperationResult[])
    cache.updateQuery({ query: operation.query, variables: operation.variables }, () => data as Data);
}

function applyEvent(cache: Cache, event: Event, variables: Variables): void {
  const roundTableId = variables["roundTableId"] as string;
  for (const voter of event.voters ?? []) cache.writeFragment(VOTER, voter);
  for (const seat of event.seats ?? []) cache.writeFragment(SEAT, seat);
  if (event.ballot && event.turnout) updateTurnout(cache, event.ballot.id, event);
  if (event.agendaItem?.state === "UNDER_DISCUSSION") updateAgenda(cache, roundTableId, event.agendaItem.id);
  if (event.intervention) updateSpeaker(cache, roundTableId, event.intervention);
  if (event.attendanceCall) updatePresence(cache, roundTableId, event.attendanceCall);
  if (event.quorum)
    cache.writeFragment(QUORUM, {
      __typename: "RoundTable",
      id: roundTableId,
      presentCount: event.presentCount ?? event.quorum.presentCount,
      quorum: event.quorum,
    });
  if (event.presidingOfficer !== undefined)
    cache.writeFragment(PRESIDING, {
      __typename: "RoundTable",
      id: roundTableId,
      presidingOfficer: event.presidingOfficer,
    });
}

/** Only one agenda item is under discussion at a time, so the previous one becomes pending. */
function updateAgenda(cache: Cache, roundTableId: string, id: string): void {
  const roundTable = cache.readFragment(AGENDA, { __typename: "RoundTable", id: roundTableId }) as {
    agendaItems?: readonly { id: string; state: string }[];
  } | null;
  for (const item of roundTable?.agendaItems ?? [])
    if (item.state === "UNDER_DISCUSSION" && item.id !== id)
      cache.writeFragment(ITEM, { __typename: "AgendaItem", id: item.id, state: "PENDING" });
}

/** An attendance call lists delegations, but the pages show seats. */
function updatePresence(cache: Cache, roundTableId: string, { entries }: NonNullable<Event["attendanceCall"]>): void {
  const roundTable = cache.readFragment(SEATS, { __typename: "RoundTable", id: roundTableId }) as {
    seats?: readonly { id: string; delegation: { id: string } }[];
  } | null;
  const seats = new Map(roundTable?.seats?.map((seat) => [seat.delegation.id, seat.id]));
  for (const { isPresent, delegation } of entries) {
    const id = seats.get(delegation.id);
    if (id) cache.writeFragment(SEAT, { __typename: "Seat", id, isPresent });
  }
}

const HAS_FLOOR = ["CALLED", "SPEAKING", "PAUSED"];

/** The last speaker who was called has the floor until the speech is over. */
function updateSpeaker(cache: Cache, roundTableId: string, intervention: NonNullable<Event["intervention"]>): void {
  const roundTable = { __typename: "RoundTable", id: roundTableId };
  const cached = cache.readFragment(SPEAKER, roundTable) as { speaker?: { id: string } | null } | null;
  if (HAS_FLOOR.includes(intervention.state)) cache.writeFragment(SPEAKER, { ...roundTable, speaker: intervention });
  else if (cached?.speaker?.id === intervention.id) cache.writeFragment(SPEAKER, { ...roundTable, speaker: null });
}

/**
 * The number of votes never goes down. An event with a lower turnout is older than what a query has already returned.
 */
function updateTurnout(cache: Cache, id: string, { turnout, tally }: Event): void {
  const cached = cache.readFragment(TURNOUT, { __typename: "Ballot", id }) as Event | null;
  if (cached?.turnout && cached.turnout.voted > turnout!.voted) return;
  cache.writeFragment(TURNOUT, { __typename: "Ballot", id, turnout });
  if (tally) cache.writeFragment(TALLY, { __typename: "Ballot", id, tally });
}
