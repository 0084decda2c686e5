/** The volumes of `conference`. */
export const FULL = {
  phones: 315,
  /** The countries at each round table: 145, in the proportions of the demo conference's regions. */
  countries: [37, 37, 30, 28, 13],
  arrivingAtOnce: 60,
  /** What all rooms together do in a busy minute, beside one ballot each. */
  minute: { milliseconds: 60_000, ideas: 60, supports: 240, comments: 30 },
  /** How often the quiet room goes through its share of that minute, and the least time between its taps. */
  quiet: { rounds: 2, milliseconds: 120 },
  /** How many conferences play the busy minute on one node at the same time, in each step. */
  conferences: [1, 6, 10],
  /** The time between the votes that a browser or a live query shows, and how many the latter gets. */
  loneVotes: { milliseconds: 500, inLiveQuery: 15 },
  /** How often a slow phone opens its link. */
  links: 5,
  /** How many copies of all rows make the database large, and how often each job runs on it. */
  large: { copies: 100, rounds: 5 },
  /** `delegations` answer a straw poll and a ranking. */
  bursts: { rounds: 6, ideas: 150, comments: 50, delegations: 190 },
  /** How long votes are measured without anything beside them. */
  quietVoteMilliseconds: 4_000,
  signIns: { rounds: 3, people: 60 },
  /** `voters` are there before the `people` who come during a ballot. */
  joining: { people: 200, voters: 40 },
  /** The time over which the phones spread a query after an event, as in the web app. */
  spreadMilliseconds: 2_000,
  /** For each busy minute of a split, whether the wall is open. The rooms fill up, so the order is symmetric. */
  wall: [true, false, false, true],
  /** How long the server gets to finish its background work before and after a measurement. */
  settlingMilliseconds: 1_000,
};

export type Plan = typeof FULL;

export const SHORT: Plan = {
  phones: 12,
  countries: [4, 4],
  arrivingAtOnce: 6,
  minute: { milliseconds: 1_500, ideas: 4, supports: 8, comments: 2 },
  quiet: { rounds: 1, milliseconds: 10 },
  conferences: [1, 2],
  loneVotes: { milliseconds: 10, inLiveQuery: 2 },
  links: 1,
  large: { copies: 1, rounds: 1 },
  bursts: { rounds: 1, ideas: 6, comments: 4, delegations: 5 },
  quietVoteMilliseconds: 200,
  signIns: { rounds: 1, people: 4 },
  joining: { people: 3, voters: 3 },
  spreadMilliseconds: 50,
  wall: [true, false],
  settlingMilliseconds: 50,
};
