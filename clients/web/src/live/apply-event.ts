import type { Cache, Data } from "@urql/exchange-graphcache";
import { gql } from "urql";
import type { RoundTableEvent } from "./event-subjects.js";

type EventWith<Field extends string> = Extract<RoundTableEvent, Record<Field, unknown>>;

/** The voters and seats of the events that the throttle has dropped before this one. */
interface Dropped {
  readonly voters?: readonly Data[];
  readonly seats?: readonly Data[];
}

const fragment = (type: string, fields: string) => gql(`fragment _ on ${type} { ${fields} }`);

const TURNOUT = fragment("Ballot", "id turnout { voted eligible present }");
const TALLY = fragment("Ballot", "id tally { for against abstain }");
const CALLS = fragment("Ballot", "id calledDelegations { number calledAt delegation { id } }");
const VOTER = fragment("EligibleDelegation", "id hasVoted vote { choice }");
const QUORUM = fragment(
  "RoundTable",
  "id presentCount quorum { baseCount requiredCount presentCount withoutVoteCount margin isMet }",
);
const SEATS = fragment("RoundTable", "id seats { id delegation { id } }");
const SEAT = fragment("Seat", "id isPresent");
const ITEM = fragment("AgendaItem", "id state");
const STRAW_POLL = fragment("RoundTable", "id openStrawPoll { id }");
const EDGE = fragment("CommentEdge", "node { id }");

const ADDS_TEXT = /^Recommendations?(Drafted|Proposed|Received|Merged)/;

/**
 * Copies the values that belong to an event, such as the turnout, to the objects that they describe, and adds new objects
 * to their lists. An event can be applied twice, and after a response that already contains it.
 */
export function applyEvent(cache: Cache, event: RoundTableEvent & Dropped, roundTableId: string): void {
  const roundTable = { __typename: "RoundTable", id: roundTableId };
  for (const voter of event.voters ?? []) cache.writeFragment(VOTER, voter);
  for (const seat of event.seats ?? []) cache.writeFragment(SEAT, seat);
  if ("turnout" in event) updateTurnout(cache, event);
  if ("number" in event) addCall(cache, event);
  if ("agendaItem" in event && "state" in event.agendaItem && event.agendaItem.state === "UNDER_DISCUSSION")
    endDiscussion(cache, roundTable, event.agendaItem.id);
  if (event.__typename === "RoundTableClosedEvent") endDiscussion(cache, roundTable);
  if ("attendanceCall" in event) updatePresence(cache, roundTable, event);
  if ("quorum" in event && event.quorum) {
    const { presentCount: withVote, withoutVoteCount } = event.quorum;
    const presentCount = "presentCount" in event ? event.presentCount : withVote + withoutVoteCount;
    cache.writeFragment(QUORUM, { ...roundTable, presentCount, quorum: event.quorum });
  }
  if ("presidingOfficer" in event) cache.link(roundTable, "presidingOfficer", event.presidingOfficer);
  if ("recommendation" in event && ADDS_TEXT.test(event.__typename))
    append(cache, event.recommendation.agendaItem, "recommendations", `Recommendation:${event.recommendation.id}`);
  if (event.__typename === "StrawPollOpenedEvent" || event.__typename === "StrawPollClosedEvent") {
    const poll = { __typename: "StrawPoll", id: event.strawPollId };
    const openStrawPoll = event.__typename === "StrawPollOpenedEvent" ? poll : null;
    cache.writeFragment(STRAW_POLL, { ...roundTable, openStrawPoll });
  }
  if ("recommendationId" in event) removeText(cache, event);
  if (event.__typename === "CommentPostedEvent" && event.comment)
    addComment(cache, event.comment.recommendationId, event.comment.id);
}

/** Adds a comment to the last page of the comments on its text, if that page is loaded. */
export function addComment(cache: Cache, textId: string, id: string): void {
  const [text, edge] = [`Recommendation:${textId}`, `CommentEdge:${id}`];
  const pages = cache
    .inspectFields(text)
    .flatMap(({ fieldName, fieldKey }) => (fieldName === "comments" ? [cache.resolve(text, fieldKey) as string] : []));
  if (pages.some((page) => listOf(cache, page, "edges")?.includes(edge))) return;
  cache.writeFragment(EDGE, { __typename: "CommentEdge", node: { __typename: "Comment", id } });
  for (const page of pages)
    if (!cache.resolve(cache.resolve(page, "pageInfo") as string, "hasNextPage")) append(cache, page, "edges", edge);
}

const listOf = (cache: Cache, owner: Data | string, field: string) =>
  cache.resolve(owner, field) as string[] | undefined;

/** Adds an object to a list, unless the list has it or is not loaded. */
function append(cache: Cache, owner: Data | string, field: string, key: string): void {
  const list = listOf(cache, owner, field);
  if (list && !list.includes(key)) cache.link(owner, field, [...list, key]);
}

function removeText(cache: Cache, { agendaItem, recommendationId }: EventWith<"recommendationId">): void {
  const all = listOf(cache, agendaItem, "recommendations") ?? [];
  const others = all.filter((key) => !key.endsWith(recommendationId));
  if (others.length < all.length) cache.link(agendaItem, "recommendations", others);
}

/** The item under discussion becomes pending when another one is taken up, or the round table closes. */
function endDiscussion(cache: Cache, roundTable: Data, nextId?: string): void {
  for (const key of listOf(cache, roundTable, "agendaItems") ?? []) {
    const id = cache.resolve(key, "id");
    if (id !== nextId && cache.resolve(key, "state") === "UNDER_DISCUSSION")
      cache.writeFragment(ITEM, { __typename: "AgendaItem", id, state: "PENDING" });
  }
}

/** An attendance call lists delegations, but the pages show seats. */
function updatePresence(cache: Cache, roundTable: Data, { attendanceCall }: EventWith<"attendanceCall">): void {
  const cached = cache.readFragment(SEATS, roundTable) as {
    seats?: { id: string; delegation: { id: string } }[];
  } | null;
  const seats = new Map(cached?.seats?.map((seat) => [seat.delegation.id, seat.id]));
  for (const { isPresent, delegation } of attendanceCall.entries) {
    const id = seats.get(delegation.id);
    if (id) cache.writeFragment(SEAT, { __typename: "Seat", id, isPresent });
  }
}

/** The number of votes never goes down. An event with a lower turnout is older than what a query has already returned. */
function updateTurnout(cache: Cache, event: EventWith<"turnout">): void {
  const { ballot, turnout } = event;
  const cached = cache.readFragment(TURNOUT, ballot) as { turnout?: { voted: number } } | null;
  if (cached?.turnout && cached.turnout.voted > turnout.voted) return;
  cache.writeFragment(TURNOUT, { ...ballot, turnout });
  if ("tally" in event && event.tally) cache.writeFragment(TALLY, { ...ballot, tally: event.tally });
}

/** The calls of a roll-call vote are numbered from 1. After a missed one, the list is being loaded again. */
function addCall(cache: Cache, { ballot, number, at, delegation }: EventWith<"number">): void {
  const calls = (cache.readFragment(CALLS, ballot) as { calledDelegations?: Data[] } | null)?.calledDelegations;
  if (calls?.length !== number - 1) return;
  const call = { __typename: "CalledDelegation", number, calledAt: at, delegation };
  cache.writeFragment(CALLS, { ...ballot, calledDelegations: [...calls, call] });
}
