import { median } from "../statistics.js";
import { Joining } from "./joining.js";
import type { Room, WithId } from "./room.js";
import { type RunningBallot, type VotesBeside, withRunningBallot } from "./running-ballot.js";
import type { Venue } from "./venue.js";

/** Requests that a room sends in one moment. */
interface Burst {
  send(): Promise<unknown>[];
  end?(): Promise<unknown>;
}

/**
 * Measures the votes of the second region during bursts in other rooms. Each burst runs six times, and the first vote
 * leaves at another moment each time. The votes of all rounds count together; failed requests are those of the worst
 * round. `addedWait` sums how much longer than a quiet vote each vote of a round takes. Compare commits by it too: a
 * shorter burst meets fewer votes, which raises their median.
 */
export async function measureBursts(venue: Venue): Promise<void> {
  const { bursts } = venue.plan;
  const [region, voting] = (await venue.regions()) as [Room, Room];
  const plenary = await venue.room("plenary");
  const topicIds = await createTopics(plenary);
  const inRegion = (length: number, post: "postIdea" | "postComment"): Burst => ({
    send: () => Array.from({ length }, (_, index) => region[post](region.phone(index))),
  });
  await withRunningBallot(venue, voting, async (ballot) => {
    const measure = (name: string, prepare: () => Burst | Promise<Burst>): Promise<void> =>
      venue.cluster.profiled(name, () => measureBurst(venue, ballot, name, bursts.rounds, prepare));
    await measure(`${bursts.ideas} ideas`, () => inRegion(bursts.ideas, "postIdea"));
    await measure(`${bursts.comments} comments`, () => inRegion(bursts.comments, "postComment"));
    await measure(`${bursts.delegations} poll answers`, () => openStrawPoll(plenary));
    await measure(`${bursts.delegations} rankings`, () => openRanking(plenary, topicIds));
  });
}

/**
 * The same during requests to join. It has one round, because an address may ask only so often in a minute. The phones
 * do not poll.
 */
export async function measureJoinRequests(venue: Venue): Promise<void> {
  const [, voting] = await venue.regions();
  const desk = await Joining.open(venue, await venue.room("joinable"));
  const name = `${venue.plan.joining.people} requests to join`;
  const burst: Burst = { send: () => desk.ask(), end: () => desk.refuseAll() };
  await withRunningBallot(venue, voting!, (ballot) =>
    venue.cluster.profiled(name, () => measureBurst(venue, ballot, name, 1, () => burst)),
  );
}

async function measureBurst(
  venue: Venue,
  ballot: RunningBallot,
  name: string,
  count: number,
  prepare: () => Burst | Promise<Burst>,
): Promise<void> {
  const rounds: VotesBeside[] = [];
  let failed = 0;
  while (rounds.length < count) {
    const burst = await prepare();
    await venue.cluster.settle();
    const send = async (): Promise<void> => {
      const results = await Promise.all(burst.send().map((request) => venue.attempt(request)));
      failed = Math.max(failed, results.filter((result) => result === null).length);
    };
    // A burst lasts only a few votes. With the same phase in each round, they could all miss its busiest moment.
    rounds.push(await ballot.voteDuring(send, (rounds.length + 0.5) / count));
    await burst.end?.();
  }
  venue.measurements.push({
    table: "Bursts: votes in another room, in ms",
    labels: { burst: name },
    values: { seconds: median(rounds.map(({ seconds }) => seconds)), failed, ...ballot.figuresOf(rounds) },
  });
}

async function openStrawPoll({ chair, pages, heads, place }: Room): Promise<Burst> {
  const input = { agendaItemId: place.agendaItemId, question: "Shall we go on?", options: ["Yes", "No"], locale: "EN" };
  const { id } = (await chair.device.mutate<{ strawPoll: WithId }>("FacilitatorOpenStrawPoll", input)).strawPoll;
  await Promise.all(pages.map(({ device }) => device.send("StrawPoll", { id, locale: device.locale })));
  return {
    send: () =>
      heads.map((phone, index) =>
        phone.mutate("DelegateAnswerStrawPoll", { strawPollId: id, option: 1 + (index % 2) }),
      ),
    end: () => chair.device.mutate("FacilitatorCloseStrawPoll", { strawPollId: id }),
  };
}

export async function createTopics({ chair, ideaIds, place }: Room): Promise<string[]> {
  const ids: string[] = [];
  for (const ideaId of ideaIds.slice(0, 6)) {
    const input = { breakoutId: place.breakoutId, title: `Topic ${ids.length + 1}`, locale: "EN", ideaIds: [ideaId] };
    ids.push((await chair.device.mutate<{ topic: WithId }>("BoardCreateIdeaTopic", input)).topic.id);
  }
  return ids;
}

export async function openRanking({ chair, heads, place }: Room, topicIds: readonly string[]): Promise<Burst> {
  const input = { breakoutId: place.breakoutId, priorityCount: 3 };
  const rankingId = (await chair.device.mutate<{ ranking: WithId }>("BoardOpenRanking", input)).ranking.id;
  const choiceOf = (index: number): string[] => [0, 1, 2].map((rank) => topicIds[(index + rank) % topicIds.length]!);
  return {
    send: () =>
      heads.map((phone, index) => phone.mutate("BreakoutNamePriorities", { rankingId, topicIds: choiceOf(index) })),
    end: () => chair.device.mutate("BoardCloseRanking", { rankingId }),
  };
}
