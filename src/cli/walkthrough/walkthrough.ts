/**
 * `rotunda walkthrough`: plays a debate with several votes on a running server and prints what each person sees. It
 * uses only the public API: HTTP requests with fetch, live events with graphql-ws, and the documents in
 * schema/operations/.
 */
import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { type Feed, Person, requireServer, requireSuccess, WalkthroughError } from "./people.js";
import { amendAndForward, type Delegate } from "./amendment-and-consensus.js";
import {
  type AgendaItem,
  type Ballot,
  counts,
  type DomainError,
  EventPrinter,
  type RoundTable,
  say,
} from "./output.js";

// schema/operations/ has no document for this query.
const AGENDA =
  "query Agenda($roundTableId: ID!) { roundTable(id: $roundTableId) { agendaItems { id title kind state } } }";

const REGIONS = ["africa", "americas", "asia-south-pacific", "europe", "middle-east-north-africa"];
const OUTSIDERS = ["zm", "ca"]; // at least one of them belongs to another region than the round table

let steps = 0;
const step = (title: string): void => console.log(`\n${(steps += 1)}. ${title}`);

/** The open round table and its people. */
interface Sitting {
  readonly facilitator: Person;
  readonly secretariat: Person;
  readonly roundTable: RoundTable;
  readonly item: AgendaItem;
  readonly feed: Feed;
  readonly lines: EventPrinter;
}

/** Finds a regional round table that is open or can be opened, subscribes to it, opens it and starts an agenda item. */
async function openRoundTable(url: string): Promise<Sitting> {
  step("A facilitator signs in and opens a round table");
  const reasons: string[] = [];
  for (const region of REGIONS) {
    const facilitator = await Person.signIn(url, `demo-facilitator-${region}`);
    const { viewer } = await facilitator.data<{ viewer: { facilitatedRoundTables: { id: string; title: string }[] } }>(
      "Me",
    );
    const chaired = viewer.facilitatedRoundTables[0];
    const roundTable = chaired ? await facilitator.loadRoundTable(chaired.id) : null;
    if (!roundTable)
      throw new WalkthroughError(
        `demo-facilitator-${region} chairs no round table on this server, because its demo data was changed.`,
      );
    const delegations = `${roundTable.seats.length} delegations`;
    say(
      `${facilitator.name} signs in with demo-facilitator-${region} and sees: ${roundTable.title}, ${roundTable.state}, ${delegations}.`,
    );
    const problem = await startSitting(facilitator, roundTable);
    if (typeof problem !== "string") return problem;
    say(`This round table cannot be used: ${problem} Trying the next region.`);
    reasons.push(`${region}: ${problem}`);
  }
  throw new WalkthroughError(
    `None of the five regional round tables can be opened now (${reasons.join(" ")}) Start a server with an empty DATA_DIR.`,
  );
}

/** Opens the round table. Returns a sentence with the reason if that is not possible. */
async function startSitting(facilitator: Person, roundTable: RoundTable): Promise<Sitting | string> {
  if (roundTable.state !== "SCHEDULED" && roundTable.state !== "OPEN") return `it is ${roundTable.state}.`;
  const loaded = await facilitator.data<{ roundTable: { agendaItems: AgendaItem[] } }>(
    "Agenda",
    { roundTableId: roundTable.id },
    AGENDA,
  );
  const items = loaded.roundTable.agendaItems.filter(({ kind, state }) => kind === "DECISION" && state !== "CLOSED");
  const item = items.find(({ state }) => state === "UNDER_DISCUSSION") ?? items[0];
  if (!item) return "it has no open agenda item that needs a decision.";
  const secretariat = await Person.signIn(facilitator.url, "demo-secretariat");
  const lines = new EventPrinter();
  const feed = secretariat.watch(roundTable.id, roundTable.liveCursor, lines.show);
  const giveUp = ({ message }: DomainError): string => {
    secretariat.leave();
    return message;
  };
  say(
    `${secretariat.name} subscribes to the events of this round table. They appear below as “live”, with their numbers.`,
  );
  if (roundTable.state === "OPEN") say("The round table is already open.");
  else {
    const opened = await facilitator.mutate("OpenRoundTable", { roundTableId: roundTable.id });
    if ("code" in opened) return giveUp(opened as DomainError);
    await feed.waitFor("RoundTableOpenedEvent");
  }
  const taken = await facilitator.mutate("TakeUpAgendaItem", { agendaItemId: item.id });
  if ("code" in taken) return giveUp(taken as DomainError);
  if (item.state === "UNDER_DISCUSSION") say(`“${item.title}” is already under discussion.`);
  else await feed.waitFor("AgendaItemTakenUpEvent");
  return { facilitator, secretariat, roundTable, item, feed, lines };
}

/** Checks in as many heads of delegation as the quorum requires, starting with those who are already present. */
async function checkInDelegations({ roundTable, feed, lines, secretariat }: Sitting): Promise<Delegate[]> {
  step("Delegations check in");
  const quorum = Math.floor(roundTable.seats.length / 2) + 1;
  const ordered = roundTable.seats
    .filter((seat) => seat.delegation.country)
    .sort((a, b) => Number(b.isPresent) - Number(a.isPresent));
  const chosen = ordered.slice(0, quorum);
  const code = `demo-delegate-${chosen[0]!.delegation.country!.code.toLowerCase()}`;
  say(`A vote needs a quorum: ${quorum} of the ${roundTable.seats.length} delegations must be present.`);
  say(`Heads of delegation sign in with access codes such as ${code} and check in.`);
  const delegates: Delegate[] = [];
  for (let at = 0; at < chosen.length; at += 5) {
    const arriving = chosen.slice(at, at + 5).map(async ({ delegation }): Promise<Delegate> => {
      const country = delegation.country!;
      const person = await Person.signIn(secretariat.url, `demo-delegate-${country.code.toLowerCase()}`);
      requireSuccess(await person.mutate("CheckIn", { roundTableId: roundTable.id }), `Checking in ${country.name}`);
      return { country, person };
    });
    delegates.push(...(await Promise.all(arriving)));
  }
  const arrived = chosen.filter((seat) => !seat.isPresent).length;
  await feed.waitFor("DelegateCheckedInEvent", arrived);
  lines.flush();
  if (arrived < chosen.length) say(`${chosen.length - arrived} of them had already checked in.`);
  return delegates;
}

/** Shows that people who are not admitted cannot see the round table. */
async function showPrivacy({ roundTable, secretariat }: Sitting): Promise<void> {
  step("People who are not admitted");
  const seated = new Set(roundTable.seats.map((seat) => seat.delegation.country?.code.toLowerCase()));
  const outsider = OUTSIDERS.find((code) => !seated.has(code))!;
  for (const code of [`demo-delegate-${outsider}`, "demo-observer"]) {
    const person = await Person.signIn(secretariat.url, code);
    const seen = await person.loadRoundTable(roundTable.id);
    if (seen !== null)
      throw new WalkthroughError(`${person.name} can see the round table although the person is not admitted.`);
    const ended = await person.watch(roundTable.id, roundTable.liveCursor).ended;
    say(`${person.name} (${code}) queries the round table and gets null. A subscription ends with ${ended}.`);
    person.leave();
  }
  say("The result is the same for a round table that does not exist.");
}

interface Text {
  readonly id: string;
  readonly symbol: string;
}

async function propose(sitting: Sitting, delegates: readonly Delegate[], run: string): Promise<Text> {
  const [proposer, second, third] = delegates;
  step("A recommendation and comments");
  say(
    `${proposer!.country.name} proposes a recommendation. ${second!.country.name} and ${third!.country.name} comment.`,
  );
  const { recommendation } = requireSuccess(
    await proposer!.person.mutate<{ recommendation: Text }>("ProposeRecommendation", {
      agendaItemId: sitting.item.id,
      title: "A duty officer for urgent requests",
      text: "The Heads of Bureau,\n\n1. Recommend that every bureau name an officer on duty who answers urgent requests within two hours, on every day of the year.",
      idempotencyKey: `${run}-propose`,
    }),
    "Proposing",
  );
  await sitting.feed.waitFor("RecommendationProposedEvent");
  const remarks: [Delegate, string][] = [
    [second!, "We have had such an officer since last year and support this."],
    [third!, "Small bureaus will need help to staff the nights."],
  ];
  for (const [at, [{ person, country }, body]] of remarks.entries()) {
    const input = { recommendationId: recommendation.id, body, idempotencyKey: `${run}-comment-${at}` };
    requireSuccess(await person.mutate("PostComment", input), `The comment of ${country.name}`);
    await sitting.feed.waitFor("CommentPostedEvent", at + 1);
  }
  return recommendation;
}

const CHOICES = ["FOR", "FOR", "AGAINST", "FOR", "ABSTAIN"];

/** Opens a ballot. All delegations but the last one vote. Shows that a vote counts once and cannot be replaced. */
async function vote(
  { facilitator, feed }: Sitting,
  delegates: readonly Delegate[],
  text: Text,
  run: string,
  pace: number,
): Promise<Ballot> {
  step("The vote");
  const opening = { recommendationId: text.id, idempotencyKey: `${run}-ballot` };
  const { ballot } = requireSuccess(
    await facilitator.mutate<{ ballot: Ballot }>("OpenBallot", opening),
    "Opening the ballot",
  );
  say(`${facilitator.name} opens a ballot: ${ballot.question}`);
  await feed.waitFor("BallotOpenedEvent");
  const cast = ({ person }: Delegate, choice: string, key: string): Promise<object | DomainError> =>
    person.mutate("CastVote", { ballotId: ballot.id, choice, idempotencyKey: `${run}-${key}` });
  const voters = delegates.slice(0, -1);
  for (const [at, delegate] of voters.entries()) {
    const choice = CHOICES[at % CHOICES.length]!;
    requireSuccess((await cast(delegate, choice, `vote-${at}`)) as DomainError, `The vote of ${delegate.country.name}`);
    await feed.waitFor("VoteCastEvent", at + 1);
    await sleep(pace);
  }
  const first = voters[0]!;
  requireSuccess((await cast(first, CHOICES[0]!, "vote-0")) as DomainError, "Sending the same vote again");
  say(
    `${first.country.name} sends the same vote again, as after a lost connection. It gets the same result and is counted once.`,
  );
  const other = (await cast(first, "AGAINST", "second-thoughts")) as DomainError;
  say(`${first.country.name} tries to vote AGAINST as well and gets ${other.code}.`);
  return ballot;
}

async function decide(
  { facilitator, feed, roundTable }: Sitting,
  delegates: readonly Delegate[],
  open: Ballot,
): Promise<Ballot> {
  step("The decision");
  const { ballot } = requireSuccess(
    await facilitator.mutate<{ ballot: Ballot }>("CloseBallot", { ballotId: open.id }),
    "Closing",
  );
  await feed.waitFor("BallotClosedEvent");
  const late = delegates.at(-1)!;
  const rejected = (await late.person.mutate("CastVote", { ballotId: open.id, choice: "FOR" })) as DomainError;
  say(`${late.country.name} votes too late and gets ${rejected.code}: ${rejected.message}`);
  say(`The result is ${ballot.decision!.outcome}.`);
  say(ballot.decision!.explanation);
  requireSuccess(await facilitator.mutate("DeclareDecision", { ballotId: open.id }), "Declaring the decision");
  if (!(await feed.waitFor("DecisionDeclaredEvent")))
    throw new WalkthroughError("The event DecisionDeclaredEvent did not arrive.");
  const first = delegates[0]!;
  const seen = (await first.person.loadRoundTable(roundTable.id))?.agendaItems
    .flatMap((item) => item.recommendations)
    .flatMap((one) => one.ballots);
  const own = seen?.find(({ id }) => id === open.id)?.myVote?.choice;
  say(`${first.country.name} loads the round table again and sees its own vote: ${own}.`);
  return ballot;
}

/** Checks that two subscribers received the same events in the same order, without a gap. */
function compare(feed: Feed, other: Feed): string {
  const numbers = feed.events.map((event) => event.seq);
  const isGapless = numbers.every((seq, at) => at === 0 || seq === numbers[at - 1]! + 1);
  const from = other.events[0]?.seq ?? Infinity;
  const to = Math.min(numbers.at(-1)!, other.events.at(-1)?.seq ?? 0);
  const [mine, theirs] = [feed, other].map(({ events }) =>
    events.filter(({ seq }) => seq >= from && seq <= to).map(({ seq, __typename }) => `${seq} ${__typename}`),
  );
  if (!isGapless || mine!.length === 0 || mine!.join() !== theirs!.join())
    throw new WalkthroughError("Two subscribers did not receive the same events in the same order.");
  return `${numbers.length} live events, #${numbers[0]} to #${numbers.at(-1)} without a gap`;
}

async function walk(url: string, pace: number): Promise<void> {
  const started = Date.now();
  const run = randomUUID(); // the start of all idempotency keys of this run
  await requireServer(url);
  const sitting = await openRoundTable(url);
  const delegates = await checkInDelegations(sitting);
  await showPrivacy(sitting);
  const watcher = delegates[1]!;
  const cursor = (await watcher.person.loadRoundTable(sitting.roundTable.id))!.liveCursor;
  const second = watcher.person.watch(sitting.roundTable.id, cursor);
  const text = await propose(sitting, delegates, run);
  const ballot = await decide(sitting, delegates, await vote(sitting, delegates, text, run, pace));
  const { facilitator, item, feed } = sitting;
  const ending = await amendAndForward({ facilitator, agendaItemId: item.id, feed, delegates, run, pace, step });
  await second.waitFor("RecommendationForwardedEvent");
  const watched = compare(sitting.feed, second);
  sitting.secretariat.leave();
  watcher.person.leave();
  console.log(`\nDone in ${((Date.now() - started) / 1000).toFixed(1)} s.`);
  say(`${text.symbol}: ${ballot.decision!.outcome}, ${counts(ballot.tally!)}.`);
  say(ending);
  say(
    `${sitting.secretariat.name} received ${watched}. ${watcher.country.name} subscribed before the proposal and received the same events.`,
  );
  say(`To look around, open ${url} in a browser and sign in with demo-secretariat. You can run this command again.`);
}

/** Returns the address of the API. Adds /graphql if the address has no path. */
function addressOf(given: string): string {
  if (!URL.canParse(given) || !/^https?:/.test(given))
    throw new WalkthroughError(`${given} is not an address such as http://127.0.0.1:4000/graphql.`);
  const url = new URL(given);
  if (url.pathname === "/") url.pathname = "/graphql";
  return url.href;
}

export async function walkthrough({ url, pace }: { url: string; pace: number }): Promise<void> {
  try {
    await walk(addressOf(url), pace);
  } catch (error) {
    console.error(error instanceof WalkthroughError ? error.message : `The walkthrough failed: ${String(error)}`);
    process.exit(1); // open WebSockets would keep the process running
  }
}
