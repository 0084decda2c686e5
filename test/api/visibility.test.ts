import { setTimeout as sleep } from "node:timers/promises";
import { beforeAll, describe, expect, it } from "@jest/globals";
import {
  admitted,
  people,
  PEOPLE,
  type Person,
  signInViewers,
  type ViewerGroup,
  type Viewers,
} from "../support/viewers.js";
import type { Watch } from "../support/client.js";
import { participationOf } from "../support/delegations.js";
import { eventually } from "../support/eventually.js";
import { followRoundTable, openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { ask, openPresentation } from "../support/presentation.js";
import { useServer } from "../support/server.js";

// Tests what participants of a round table see and may do. test/soak/private-round-table.test.ts shows that others cannot find
// the round table.

const VISIBILITIES = ["LIVE", "TURNOUT", "HIDDEN"] as const;
type Visibility = (typeof VISIBILITIES)[number];
const PHASES = ["OPEN", "CLOSED", "DECLARED", "CANCELLED"] as const;
type Phase = (typeof PHASES)[number];

/**
 * The table "Who sees what" for a recorded ballot. Fields that are not listed are null. Everyone always sees the
 * turnout.
 */
const WHO_SEES_WHAT: Record<Visibility, Record<Phase, Record<Exclude<ViewerGroup, "outsider">, string>>> = {
  LIVE: {
    OPEN: { staff: "tally votes", delegate: "tally votes", observer: "tally" },
    CLOSED: { staff: "tally votes decision", delegate: "tally votes decision", observer: "tally decision" },
    DECLARED: { staff: "tally votes decision", delegate: "tally votes decision", observer: "tally votes decision" },
    CANCELLED: { staff: "", delegate: "", observer: "" },
  },
  TURNOUT: {
    OPEN: { staff: "", delegate: "", observer: "" },
    CLOSED: { staff: "tally votes decision", delegate: "", observer: "" },
    DECLARED: { staff: "tally votes decision", delegate: "tally votes decision", observer: "tally votes decision" },
    CANCELLED: { staff: "", delegate: "", observer: "" },
  },
  HIDDEN: {
    OPEN: { staff: "", delegate: "", observer: "" },
    CLOSED: { staff: "tally votes decision", delegate: "", observer: "" },
    DECLARED: { staff: "tally votes decision", delegate: "tally votes decision", observer: "tally votes decision" },
    CANCELLED: { staff: "", delegate: "", observer: "" },
  },
};

/** In each of these ballots three delegations vote, in this order. */
const VOTES = [
  ["ZM", "FOR"],
  ["KE", "FOR"],
  ["NG", "AGAINST"],
] as const;
const RESULT = {
  tally: { for: 2, against: 1, abstain: 0 },
  votes: [
    { choice: "FOR", delegation: { country: { code: "KE" } } },
    { choice: "AGAINST", delegation: { country: { code: "NG" } } },
    { choice: "FOR", delegation: { country: { code: "ZM" } } },
  ],
  decision: { outcome: "ADOPTED", tally: { for: 2, against: 1 } },
};
/** The delegations that may vote, by name. TZ is the United Republic of Tanzania. */
const ELIGIBLE = ["GH", "KE", "NG", "UG", "TZ", "ZM"];

const VOTER = "hasVoted vote { choice } delegation { country { code } }";
const BALLOT = `id state turnout { voted } tally { for against abstain } votes { choice delegation { country { code } } } decision { outcome tally { for against } } eligibleDelegations { ${VOTER} }`;
const COMMENT = "id body audience parent { body }";
const EVENT = `__typename seq
  ... on VoteCastEvent { actor { id } turnout { voted } tally { for against abstain } eligibleDelegation { ${VOTER} } ballot { ${BALLOT} } }
  ... on BallotClosedEvent { ballot { ${BALLOT} } }
  ... on DecisionDeclaredEvent { ballot { ${BALLOT} } }
  ... on BallotCancelledEvent { ballot { ${BALLOT} } }
  ... on CommentPostedEvent { comment { ${COMMENT} } }
  ... on CommentWithdrawnEvent { comment { ${COMMENT} } }`;

/**
 * Returns an eligible delegation as a person sees it. The staff always sees who has voted; others see it only if they see
 * the votes, or if `showsTurnout` is true.
 */
function voterFor(country: string, person: Person, showsVotes: boolean, showsTurnout = false): object {
  const choice = VOTES.find(([code]) => code === country)?.[1];
  return {
    hasVoted: PEOPLE[person] === "staff" || showsVotes || showsTurnout ? choice !== undefined : null,
    vote: showsVotes && choice ? { choice } : null,
    delegation: { country: { code: country } },
  };
}

/** Returns the ballot as a person sees it according to the table above. */
function visibleBallot(visibility: Visibility, phase: Phase, person: Person): object {
  const shown = WHO_SEES_WHAT[visibility][phase][PEOPLE[person] as "staff"].split(" ");
  const result = Object.entries(RESULT).map(([name, value]) => [name, shown.includes(name) ? value : null]);
  const showsTurnout = visibility === "TURNOUT" && phase !== "CANCELLED";
  const eligibleDelegations = ELIGIBLE.map((country) =>
    voterFor(country, person, shown.includes("votes"), showsTurnout),
  );
  return { state: phase, turnout: { voted: 3 }, ...Object.fromEntries(result), eligibleDelegations };
}

/** Creates one value for each participant, so that a test compares all of them at once. */
function forEachParticipant<T>(value: (person: Person) => T): Record<string, T> {
  return Object.fromEntries(admitted.map((person) => [person, value(person)]));
}

async function expectSuccess(answer: Promise<any>): Promise<any> {
  const result = await answer;
  expect(result.__typename).toMatch(/Success$/);
  return result;
}

const server = useServer();
let viewers: Viewers;
let roundTable: OpenRoundTable;
/**
 * A ballot on the first text, which stays open and has no votes. Because of it, many mutations return an error about
 * the state to everyone who may use them.
 */
let openBallotId: string;
/** The subscription of each person to the round table, from before the first comment and vote. */
const events = new Map<Person, Watch>();
const eventsOf = (person: Person): any[] => events.get(person)!.messages.map(({ data }) => data.roundTableEvents);

beforeAll(async () => {
  viewers = await signInViewers(server);
  roundTable = await openRoundTable(viewers.conference);
  openBallotId = await openBallot(roundTable);
  for (const person of admitted) events.set(person, await followRoundTable(viewers.as[person], roundTable.id, EVENT));
}, 40_000);

/** Sends a mutation as each of these people, and returns the types of the results. */
async function tryAll(mutation: string, input: object, tried: readonly Person[] = admitted): Promise<object> {
  const results: Record<string, string> = {};
  for (const person of tried) results[person] = (await viewers.as[person].mutate(mutation, input)).__typename;
  return results;
}

async function propose(title = "A text"): Promise<string> {
  const input = { agendaItemId: roundTable.agendaItemId, title, text: "Its words." };
  return (await expectSuccess(viewers.as.delegate.execute("ProposeRecommendation", input))).recommendation.id;
}

describe("a recorded ballot", () => {
  type Ballots = Record<Visibility, string>;
  /** Ballots that end with a declared decision. */
  let declared: Ballots;
  let cancelled: Ballots;
  /** The cursor before the first event of these ballots. */
  let startCursor: string;
  /** By phase and person: the ballots as a query returns them, with the person's own vote and the state of the text. */
  const queried = new Map<Phase, Record<string, Record<Visibility, any>>>();
  /** The same ballots as subscriptions to the tally return them. */
  const updated = new Map<Phase, Record<string, Record<Visibility, any>>>();
  const tallies = new Map<string, Watch>();

  beforeAll(async () => {
    const { data } = await viewers.as.facilitator.send("query($id: ID!) { roundTable(id: $id) { liveCursor } }", {
      id: roundTable.id,
    });
    startCursor = data.roundTable.liveCursor;
    declared = await openAll();
    cancelled = await openAll();
    const subscription = `subscription($id: ID!) { ballotTally(ballotId: $id) { ballot { ${BALLOT} } } }`;
    for (const person of admitted)
      for (const visibility of VISIBILITIES)
        tallies.set(
          `${person} ${visibility}`,
          viewers.as[person].subscribe(subscription, { id: declared[visibility] }),
        );
    for (const [country, choice] of VOTES) {
      const head = roundTable.heads.get(`head-${country.toLowerCase()}`)!;
      for (const ballotId of [...Object.values(declared), ...Object.values(cancelled)])
        await expectSuccess(head.execute("CastVote", { ballotId, choice }));
    }
    await recordViews("OPEN", declared);
    for (const ballotId of Object.values(declared))
      await expectSuccess(roundTable.chair.mutate("closeBallot", { ballotId }));
    await recordViews("CLOSED", declared);
    for (const ballotId of Object.values(declared))
      await expectSuccess(roundTable.chair.mutate("declareDecision", { ballotId }));
    await recordViews("DECLARED", declared);
    for (const ballotId of Object.values(cancelled))
      await expectSuccess(roundTable.chair.mutate("cancelBallot", { ballotId, reason: "Put again" }));
    await recordViews("CANCELLED", cancelled);
    // A replay shares the rows of a live event for half a second, and its result for another half.
    await sleep(1_000);
  }, 40_000);

  /** Opens one ballot for each visibility, each on its own text. */
  async function openAll(): Promise<Ballots> {
    const ids: Partial<Ballots> = {};
    for (const tallyVisibility of VISIBILITIES)
      ids[tallyVisibility] = await openBallot(
        { ...roundTable, recommendationId: await propose() },
        { tallyVisibility },
      );
    return ids as Ballots;
  }

  async function recordViews(phase: Phase, ids: Ballots): Promise<void> {
    const fields = VISIBILITIES.map((one) => `${one}: ballot(id: $${one}) { ...Seen }`);
    const query = `query(${VISIBILITIES.map((one) => `$${one}: ID!`).join(" ")}) { ${fields.join(" ")} }
      fragment Seen on Ballot { ${BALLOT} myVote { choice delegation { country { code } } } recommendation { state } }`;
    const seen = await Promise.all(
      admitted.map(async (person) => {
        const { data, errors } = await viewers.as[person].send(query, ids);
        expect(errors).toBeUndefined();
        return [person, data] as const;
      }),
    );
    queried.set(phase, Object.fromEntries(seen));
    if (phase === "CANCELLED") return;
    const newest = (person: Person, visibility: Visibility): any =>
      tallies.get(`${person} ${visibility}`)!.messages.at(-1)?.data.ballotTally.ballot;
    for (const person of admitted)
      for (const visibility of VISIBILITIES)
        await eventually(() => {
          const ballot = newest(person, visibility);
          return ballot?.state === phase && ballot.turnout.voted === VOTES.length;
        });
    const updates = (person: Person) => VISIBILITIES.map((visibility) => [visibility, newest(person, visibility)]);
    updated.set(
      phase,
      forEachParticipant((person) => Object.fromEntries(updates(person))),
    );
  }

  const cells = VISIBILITIES.flatMap((visibility) => PHASES.map((phase) => ({ visibility, phase })));

  it.each(cells)(
    "with the visibility $visibility shows each person the permitted fields while $phase",
    ({ visibility, phase }) => {
      const expected = forEachParticipant((person) => visibleBallot(visibility, phase, person));
      expect(forEachParticipant((person) => queried.get(phase)![person]![visibility])).toMatchObject(expected);
      if (phase === "CANCELLED") return;
      expect(forEachParticipant((person) => updated.get(phase)![person]![visibility])).toMatchObject(expected);
    },
  );

  it.each(VISIBILITIES)("with the visibility %s reveals no more in its events than in queries", async (visibility) => {
    const last = Object.values(cancelled).at(-1);
    const isLast = (event: any): boolean => event.__typename === "BallotCancelledEvent" && event.ballot.id === last;
    const ofThis = (all: readonly any[], kind: string): any[] =>
      all.filter((event) => event.__typename === kind && event.ballot.id === declared[visibility]);
    const tallyAfterEachVote = [
      { for: 1, against: 0, abstain: 0 },
      { for: 2, against: 0, abstain: 0 },
      { for: 2, against: 1, abstain: 0 },
    ];
    for (const person of admitted) {
      await eventually(() => eventsOf(person).some(isLast));
      const votes = ofThis(eventsOf(person), "VoteCastEvent");
      const isLive = visibility === "LIVE";
      const showsVotes = isLive && PEOPLE[person] !== "observer";
      const showsVoters = showsVotes || PEOPLE[person] === "staff";
      expect([person, votes.map(({ tally }) => tally)]).toEqual([
        person,
        isLive ? tallyAfterEachVote : [null, null, null],
      ]);
      expect([person, votes.map(({ eligibleDelegation }) => eligibleDelegation)]).toEqual([
        person,
        VOTES.map(([country]) => (showsVoters ? voterFor(country, person, showsVotes) : null)),
      ]);
      expect([person, votes.map(({ actor }) => actor !== null)]).toEqual([person, VOTES.map(() => showsVoters)]);
      expect(votes.map(({ ballot }) => ballot.decision)).toEqual([null, null, null]);
      expect([person, ofThis(eventsOf(person), "BallotClosedEvent")]).toMatchObject([
        person,
        [{ ballot: visibleBallot(visibility, "CLOSED", person) }],
      ]);
      expect([person, ofThis(eventsOf(person), "DecisionDeclaredEvent")]).toMatchObject([
        person,
        [{ ballot: visibleBallot(visibility, "DECLARED", person) }],
      ]);
    }
  });

  it.each(admitted)("shows the %s in replayed events what is visible at the time of the replay", async (person) => {
    const replay = viewers.as[person].subscribe(
      `subscription($id: ID!, $after: String) { roundTableEvents(roundTableId: $id, after: $after) { ${EVENT} } }`,
      { id: roundTable.id, after: startCursor },
    );
    const replayed = (): any[] => replay.messages.map(({ data }) => data.roundTableEvents);
    const votesOn = (ballotId: string): any[] =>
      replayed().filter((event) => event.__typename === "VoteCastEvent" && event.ballot.id === ballotId);
    await eventually(() => replayed().some((event) => event.__typename === "BallotCancelledEvent"));
    replay.stop();
    for (const visibility of VISIBILITIES) {
      const votes = votesOn(declared[visibility]);
      expect(votes.map(({ tally }) => tally)).toEqual([
        { for: 1, against: 0, abstain: 0 },
        { for: 2, against: 0, abstain: 0 },
        { for: 2, against: 1, abstain: 0 },
      ]);
      expect(votes.map(({ eligibleDelegation }) => eligibleDelegation)).toEqual(
        VOTES.map(([country]) => voterFor(country, person, true)),
      );
      expect(votes.at(-1).ballot).toMatchObject(visibleBallot(visibility, "DECLARED", person));
    }
  });

  it.each(VISIBILITIES)(
    "with the visibility %s changes the state of its text only when everyone may know the decision",
    (visibility) => {
      const stateOfText = (phase: Phase): object =>
        forEachParticipant((person) => queried.get(phase)![person]![visibility].recommendation.state);
      const early = visibility === "LIVE" ? "ADOPTED" : "UNDER_CONSIDERATION";
      expect(stateOfText("CLOSED")).toEqual(forEachParticipant(() => early));
      expect(stateOfText("DECLARED")).toEqual(forEachParticipant(() => "ADOPTED"));
    },
  );

  it.each(VISIBILITIES)(
    "with the visibility %s shows a delegation its own vote, which others do not get as theirs",
    (visibility) => {
      const own = { choice: "FOR", delegation: { country: { code: "ZM" } } };
      for (const phase of ["OPEN", "CLOSED", "DECLARED"] as const)
        expect(forEachParticipant((person) => queried.get(phase)![person]![visibility].myVote)).toEqual(
          forEachParticipant((person) => (PEOPLE[person] === "delegate" ? own : null)),
        );
    },
  );
});

describe("a round table", () => {
  const ROUND_TABLE = `query($id: ID!) { roundTable(id: $id) { title state presentCount myAdmission { standing mayPreside mayTakeChair delegation { country { code } } }
    seats { isPresent delegation { country { code } } } appointments { role }
    agendaItems { title recommendations { id title versions { text } ballots { turnout { voted } } } } } }`;

  it("shows all participants its seats, attendance, agenda, texts and turnouts, and their own rights", async () => {
    const presiding: Person[] = ["facilitator", "vice-chair", "secretariat"];
    for (const person of admitted) {
      const { data } = await viewers.as[person].send(ROUND_TABLE, { id: roundTable.id });
      const table = data.roundTable;
      expect([person, table.myAdmission]).toEqual([
        person,
        {
          standing: PEOPLE[person].toUpperCase(),
          mayPreside: presiding.includes(person),
          mayTakeChair: presiding.includes(person) && person !== "secretariat",
          delegation: PEOPLE[person] === "delegate" ? { country: { code: "ZM" } } : null,
        },
      ]);
      expect(table).toMatchObject({ title: "Africa", state: "OPEN", presentCount: 6 });
      expect(table.seats).toHaveLength(6);
      expect(table.seats).toContainEqual({ isPresent: true, delegation: { country: { code: "ZM" } } });
      expect(table.appointments).toHaveLength(4);
      expect(table.agendaItems[0].recommendations[0]).toMatchObject({
        title: "Africa access",
        versions: [{ text: "Grant frontline officers access." }],
        ballots: [{ turnout: { voted: 0 } }],
      });
    }
  });

  /** null: the person cannot find the conference. */
  const LISTED: Record<Person, readonly string[] | null> = {
    facilitator: ["Africa"],
    "vice-chair": ["Africa", "Plenary"],
    rapporteur: ["Africa"],
    secretariat: ["Africa", "Americas", "Plenary"],
    delegate: ["Africa", "Plenary"],
    alternate: ["Africa", "Plenary"],
    adviser: ["Africa", "Plenary"],
    observer: ["Africa"],
    "delegate of another region": ["Americas", "Plenary"],
    "facilitator of another region": ["Americas"],
    "observer of the plenary": ["Plenary"],
    "secretariat of another conference": null,
    "delegate of another conference": null,
  };

  it("is listed in the conference only for people whom it admits", async () => {
    const query =
      "query($id: ID!) { conference(id: $id) { roundTables { title } } conferences { edges { node { id roundTables { title } } } } }";
    const titles = (conference: any): string[] | null => conference?.roundTables.map((one: any) => one.title) ?? null;
    for (const person of people) {
      const { data } = await viewers.as[person].send(query, { id: viewers.conference.id });
      const listed = data.conferences.edges
        .map(({ node }: any) => node)
        .find(({ id }: any) => id === viewers.conference.id);
      expect([person, titles(data.conference), titles(listed)]).toEqual([person, LISTED[person], LISTED[person]]);
    }
  });
});

describe("comments", () => {
  const COMMENTS = [
    { body: "for the round table", audience: "BODY", parent: null },
    { body: "for everybody here", audience: "PUBLIC", parent: null },
    {
      body: "a public reply to a comment for the round table",
      audience: "PUBLIC",
      parent: { body: "for the round table" },
    },
  ];
  // Observers do not see the comment to which a public reply belongs either.
  const FOR_OBSERVERS = COMMENTS.slice(1).map((comment) => ({ ...comment, parent: null }));
  const visible = (person: Person): object[] => (PEOPLE[person] === "observer" ? FOR_OBSERVERS : COMMENTS);

  async function comment(input: object): Promise<string> {
    return (await expectSuccess(viewers.as.delegate.mutate("postComment", input, "comment { id }"))).comment.id;
  }

  async function commentsFor(person: Person, id: string): Promise<any[]> {
    const query =
      "query($id: ID!) { recommendation(id: $id) { comments { edges { node { body audience parent { body } } } } } }";
    const { data } = await viewers.as[person].send(query, { id });
    return data.recommendation.comments.edges.map(({ node }: any) => node);
  }

  it("for delegates are hidden from observers, in queries and in events, which have the same numbers for everyone", async () => {
    const recommendationId = await propose();
    const ids: string[] = [];
    for (const { body, audience, parent } of COMMENTS)
      ids.push(await comment({ recommendationId, body, audience, ...(parent ? { parentId: ids[0] } : {}) }));
    const numbers = new Set<string>();
    for (const person of admitted) {
      expect([person, await commentsFor(person, recommendationId)]).toEqual([person, visible(person)]);
      await eventually(() => eventsOf(person).some((event) => event.comment?.id === ids[2]));
      const end = eventsOf(person).findIndex((event) => event.comment?.id === ids[2]);
      const posted = eventsOf(person).slice(end - 2, end + 1);
      const withoutId = posted.map((event) => event.comment && { ...event.comment, id: undefined });
      expect([person, withoutId]).toEqual([
        person,
        PEOPLE[person] === "observer" ? [null, ...FOR_OBSERVERS] : COMMENTS,
      ]);
      numbers.add(JSON.stringify(posted.map(({ seq }) => seq)));
    }
    expect(numbers.size).toBe(1);
  });

  it("have one level of replies", async () => {
    const recommendationId = await propose();
    const first = await comment({ recommendationId, body: "first" });
    const reply = await comment({ recommendationId, body: "reply", parentId: first });
    await comment({ recommendationId, body: "reply to the reply", parentId: reply });
    const parents = (await commentsFor("delegate", recommendationId)).map(({ parent }) => parent?.body);
    expect(parents).toEqual([undefined, "first", "first"]);
  });

  it("keep their position but lose their text when they are withdrawn", async () => {
    const recommendationId = await propose();
    const commentId = await comment({ recommendationId, body: "Not for long", audience: "PUBLIC" });
    await expectSuccess(viewers.as.facilitator.mutate("withdrawComment", { commentId }));
    for (const person of admitted)
      expect([person, await commentsFor(person, recommendationId)]).toEqual([
        person,
        [{ body: null, audience: "PUBLIC", parent: null }],
      ]);
    const withdrawn = (): any =>
      eventsOf("observer").find(
        (event) => event.__typename === "CommentWithdrawnEvent" && event.comment.id === commentId,
      );
    await eventually(() => withdrawn() !== undefined);
    expect(withdrawn().comment).toEqual({ id: commentId, body: null, audience: "PUBLIC", parent: null });
  });
});

describe("mutations", () => {
  const CHAIRS: readonly Person[] = ["facilitator", "vice-chair", "secretariat"];
  const DELEGATION: readonly Person[] = ["delegate", "alternate", "adviser"];
  const SPONSORS: readonly Person[] = ["delegate", "alternate"];
  /** Expects `answer` for these people and NotEntitled for all other participants. */
  const only = (answer: string, allowed: readonly Person[]): Record<string, string> =>
    forEachParticipant((person) => (allowed.includes(person) ? answer : "NotEntitled"));

  const all = () => ({ conferenceId: viewers.conference.id });
  const table = () => ({ roundTableId: roundTable.id });
  const item = () => ({ agendaItemId: roundTable.agendaItemId });
  const text = () => ({ recommendationId: roundTable.recommendationId });
  const ballot = () => ({ ballotId: openBallotId });
  const inOneHour = new Date(Date.now() + 3_600_000).toISOString();

  // Most of these mutations are forbidden by the state of the round table. People who may use them get an error about
  // the state, so the test changes nothing.
  it.each<[mutation: string, input: () => object, answers: Record<string, string>]>([
    ["openBallot", () => ({ ...text(), closesAt: inOneHour }), only("BallotAlreadyOpen", CHAIRS)],
    ["declareDecision", ballot, only("InvalidState", CHAIRS)],
    ["stopCountdown", ballot, only("StopCountdownSuccess", CHAIRS)],
    ["extendBallot", () => ({ ...ballot(), seconds: 0 }), only("InvalidInput", CHAIRS)],
    ["takeUpAgendaItem", item, only("TakeUpAgendaItemSuccess", CHAIRS)],
    ["closeAgendaItem", item, only("InvalidState", CHAIRS)],
    ["deferAgendaItem", item, only("InvalidState", CHAIRS)],
    ["suspendAgendaItem", item, only("InvalidState", CHAIRS)],
    ["reopenAgendaItem", item, only("ReopenAgendaItemSuccess", CHAIRS)],
    ["changeAgenda", () => ({ ...table(), expectedVersion: 0, items: [] }), only("StaleVersion", CHAIRS)],
    ["changeProgramme", () => ({ ...all(), expectedVersion: 0, sittings: [] }), only("StaleVersion", ["secretariat"])],
    ["arrangeBilateralMeetings", all, only("ArrangeBilateralMeetingsSuccess", ["secretariat"])],
    ["openRoundTable", table, only("InvalidState", CHAIRS)],
    ["undoRoundTableOpening", table, only("InvalidState", CHAIRS)],
    ["suspendRoundTable", table, only("InvalidState", CHAIRS)],
    ["resumeRoundTable", table, only("InvalidState", CHAIRS)],
    ["closeRoundTable", table, only("InvalidState", CHAIRS)],
    ["cancelRoundTable", () => ({ ...table(), reason: "No room" }), only("InvalidState", CHAIRS)],
    ["forwardRecommendation", text, only("InvalidState", CHAIRS)],
    [
      "mergeRecommendations",
      () => ({ ...item(), recommendationIds: [roundTable.recommendationId, roundTable.agendaItemId], title: "One" }),
      only("InvalidState", CHAIRS),
    ],
    [
      "appoint",
      () => ({ ...table(), participationId: roundTable.agendaItemId, role: "OBSERVER" }),
      only("NotFound", ["secretariat"]),
    ],
    [
      "fileTranslation",
      () => ({ ...text(), text: "Texte", locale: "FR", expectedVersion: 9, isConformed: true }),
      only("StaleVersion", ["secretariat"]),
    ],
    [
      "proposeRecommendation",
      () => ({ ...item(), title: "Title", text: "Text" }),
      only("ProposeRecommendationSuccess", SPONSORS),
    ],
    ["reviseRecommendation", () => ({ ...text(), text: "New", expectedVersion: 9 }), only("InvalidState", SPONSORS)],
    ["withdrawRecommendation", text, only("InvalidState", SPONSORS)],
    [
      "postComment",
      () => ({ ...text(), body: "A word" }),
      only("PostCommentSuccess", [...CHAIRS, "rapporteur", ...DELEGATION]),
    ],
  ])("%s can be used only by people with the right to it", async (mutation, input, answers) => {
    const results: Record<string, string> = {};
    for (const person of admitted) results[person] = (await viewers.as[person].mutate(mutation, input())).__typename;
    expect(results).toEqual(answers);
  });

  it.each(["closeBallot", "cancelBallot"])("%s can be used only by people who may preside", async (mutation) => {
    const input = { ballotId: await openBallot({ ...roundTable, recommendationId: await propose() }) };
    const answer = async (person: Person): Promise<string> =>
      (await viewers.as[person].mutate(mutation, mutation === "cancelBallot" ? { ...input, reason: "Why" } : input))
        .__typename;
    for (const person of admitted.filter((one) => !CHAIRS.includes(one)))
      expect([person, await answer(person)]).toEqual([person, "NotEntitled"]);
    expect(await answer("vice-chair")).toMatch(/Success$/);
  });

  it("withdrawComment can be used by the author and those who may preside, and observers find no comment for delegates", async () => {
    const comment = async (audience: string): Promise<object> => {
      const input = { ...text(), body: "A remark", audience };
      return {
        commentId: (await expectSuccess(viewers.as.delegate.mutate("postComment", input, "comment { id }"))).comment.id,
      };
    };
    const open = await comment("PUBLIC");
    const results: Record<string, string> = {};
    for (const person of admitted)
      results[person] = (await viewers.as[person].mutate("withdrawComment", open)).__typename;
    expect(results).toEqual(only("WithdrawCommentSuccess", [...CHAIRS, "delegate"]));
    expect(await viewers.as.observer.mutate("withdrawComment", await comment("BODY"))).toMatchObject({
      __typename: "NotFound",
    });
  });

  it("castVote can be used by delegates and alternates who are present, and each delegation has one vote", async () => {
    const ballotId = await openBallot({ ...roundTable, recommendationId: await propose() });
    const results: Record<string, string> = {};
    for (const person of [...admitted.filter((one) => one !== "delegate"), "delegate" as const])
      results[person] = (await viewers.as[person].mutate("castVote", { ballotId, choice: "FOR" })).__typename;
    expect(results).toEqual({ ...only("CastVoteSuccess", ["delegate"]), alternate: "NotPresent" });

    const alternate = await viewers.conference.as("alternate-ke");
    await expectSuccess(alternate.execute("CheckIn", table()));
    await expectSuccess(alternate.mutate("castVote", { ballotId, choice: "AGAINST" }));
    expect(await roundTable.heads.get("head-ke")!.mutate("castVote", { ballotId, choice: "FOR" })).toMatchObject({
      __typename: "AlreadyVoted",
    });
  });

  it("checkIn can be used only by delegations", async () => {
    const results: Record<string, string> = {};
    // The alternate does not check in, because another test needs a person who is not present.
    for (const person of admitted.filter((one) => one !== "alternate"))
      results[person] = (await viewers.as[person].mutate("checkIn", table())).__typename;
    expect({ ...results, alternate: "CheckInSuccess" }).toEqual(only("CheckInSuccess", DELEGATION));
  });

  it("with the idempotency key of a colleague are checked for the person who sends them", async () => {
    const ballotId = await openBallot({ ...roundTable, recommendationId: await propose() });
    const vote = { ballotId, choice: "FOR", idempotencyKey: "1" };
    await expectSuccess(viewers.as.delegate.mutate("castVote", vote));
    expect((await viewers.as.adviser.mutate("castVote", vote)).__typename).toBe("NotEntitled");
    expect((await viewers.as.alternate.mutate("castVote", vote)).__typename).toBe("AlreadyVoted");
  });
});

describe("a presentation", () => {
  const CHAIRS: readonly Person[] = ["facilitator", "vice-chair", "secretariat"];
  /** The alternate is a speaker, and so may run polls. */
  const RUNNERS: readonly Person[] = [...CHAIRS, "alternate"];
  let presentationId: string;
  let agendaItemId: string;

  beforeAll(async () => {
    const { facilitator, alternate } = viewers.as;
    const query = "query($id: ID!) { roundTable(id: $id) { agendaItems { id } } }";
    const { data } = await facilitator.send(query, { id: roundTable.id });
    agendaItemId = data.roundTable.agendaItems[1].id;
    const speakers = [{ participationId: await participationOf(alternate) }];
    presentationId = await openPresentation(facilitator, agendaItemId, { speakers });
  });

  const only = (answer: string, allowed: readonly Person[], otherwise = "NotEntitled"): object =>
    forEachParticipant((person) => (allowed.includes(person) ? answer : otherwise));
  const seenByAll = async (fields: string): Promise<Record<string, any>> => {
    const query = `query($id: ID!) { node(id: $id) { ... on Presentation { ${fields} } } }`;
    const seen = admitted.map(async (person) => {
      const { data, errors } = await viewers.as[person].send(query, { id: presentationId });
      expect(errors).toBeUndefined();
      return [person, data.node] as const;
    });
    return Object.fromEntries(await Promise.all(seen));
  };

  it("is set by people who may preside, who also open its list of questions", async () => {
    const content = { agendaItemId, form: "PANEL", speakers: [], expectedVersion: 9 };
    expect(await tryAll("setPresentation", content)).toEqual(only("StaleVersion", CHAIRS));
    expect(await tryAll("closeQuestions", { presentationId })).toEqual(only("CloseQuestionsSuccess", CHAIRS));
    expect(await tryAll("openQuestions", { presentationId })).toEqual(only("OpenQuestionsSuccess", CHAIRS));
    expect(await seenByAll("mayRun isTakingQuestions")).toEqual(
      forEachParticipant((person) => ({ mayRun: RUNNERS.includes(person), isTakingQuestions: true })),
    );
  });

  it("takes questions and support from everybody, and only people who may preside settle them", async () => {
    const question = { presentationId, text: "Who sees this?", isNamed: false };
    expect(await tryAll("askQuestion", question)).toEqual(only("AskQuestionSuccess", admitted));
    const input = { questionId: await ask(viewers.as.delegate, presentationId, "Whose?", false) };
    expect(await tryAll("supportQuestion", input)).toEqual(only("SupportQuestionSuccess", admitted));
    expect(await tryAll("withdrawQuestionSupport", input)).toEqual(only("WithdrawQuestionSupportSuccess", admitted));
    const into = await ask(viewers.as.delegate, presentationId, "Into which?");
    for (const [step, more] of [
      ["showQuestion", {}],
      ["hideQuestion", {}],
      ["markQuestionAnswered", {}],
      ["reopenQuestion", {}],
      ["mergeQuestion", { intoQuestionId: into }],
      ["reopenQuestion", {}],
    ] as const) {
      const success = `${step[0]!.toUpperCase()}${step.slice(1)}Success`;
      expect([step, await tryAll(step, { ...input, ...more })]).toEqual([step, only(success, CHAIRS)]);
    }

    // After the first chair has set it aside, it does not exist for people who may not see it.
    await expectSuccess(viewers.as.facilitator.mutate("setQuestionAside", { ...input, reason: "A test" }));
    const aside = { ...input, reason: "Another test" };
    expect(await tryAll("setQuestionAside", aside)).toEqual({
      ...only("SetQuestionAsideSuccess", CHAIRS, "NotFound"),
      rapporteur: "NotEntitled",
    });
    const fields = `questions(filterBy: { state: [SET_ASIDE] }) { nodes { reason author { id } } } myQuestions { state }`;
    const seen = await seenByAll(fields);
    expect(forEachParticipant((person) => seen[person].questions.nodes)).toEqual(
      forEachParticipant((person) => (PEOPLE[person] === "staff" ? [{ reason: "Another test", author: null }] : [])),
    );
    expect(forEachParticipant((person) => seen[person].myQuestions.map(({ state }: any) => state))).toEqual(
      forEachParticipant((person) => (person === "delegate" ? ["OPEN", "SET_ASIDE", "OPEN"] : ["OPEN"])),
    );
    await expectSuccess(viewers.as.facilitator.mutate("reopenQuestion", input));
    const others = admitted.filter((person) => person !== "delegate");
    const refused = Object.fromEntries(others.map((person) => [person, "NotEntitled"]));
    expect(await tryAll("withdrawQuestion", input, others)).toEqual(refused);
    await expectSuccess(viewers.as.delegate.mutate("withdrawQuestion", input));
  });

  it("has polls that its speakers run, and whose results nobody sees before they are shown", async () => {
    const poll = { presentationId, kind: "CHOICE", question: "Who sees this?", options: ["All", "Some"] };
    expect(await tryAll("preparePoll", poll)).toEqual(only("PreparePollSuccess", RUNNERS));
    const prepared = (await seenByAll("preparedPolls { id }")) as Record<Person, any>;
    expect(forEachParticipant((person) => prepared[person].preparedPolls.length)).toEqual(
      forEachParticipant((person) => (RUNNERS.includes(person) ? 4 : 0)),
    );
    const [first, second] = prepared.facilitator.preparedPolls.map(({ id }: any) => ({ pollId: id as string }));
    const others = admitted.filter((person) => !RUNNERS.includes(person));
    const unknown = Object.fromEntries(others.map((person) => [person, "NotFound"]));
    expect(await tryAll("deletePoll", first, others)).toEqual(unknown);
    await expectSuccess(viewers.as.alternate.mutate("deletePoll", first));
    expect(await tryAll("openPoll", second, others)).toEqual(unknown);
    expect(await tryAll("openPoll", second, RUNNERS)).toEqual(
      Object.fromEntries(RUNNERS.map((one) => [one, "OpenPollSuccess"])),
    );
    expect(await tryAll("answerPoll", { ...second, choices: [1] })).toEqual(only("AnswerPollSuccess", admitted));

    const fields = "polls { answerCount results { count } myAnswer { choices } }";
    const own = { choices: [1] };
    expect(await seenByAll(fields)).toEqual(
      forEachParticipant(() => ({ polls: [{ answerCount: admitted.length, results: null, myAnswer: own }] })),
    );
    expect(await tryAll("closePoll", second)).toEqual(only("ClosePollSuccess", RUNNERS));
    expect(await seenByAll(fields)).toEqual(
      forEachParticipant(() => ({ polls: [{ answerCount: admitted.length, results: null, myAnswer: null }] })),
    );
    expect(await tryAll("showPollResults", second)).toEqual(only("ShowPollResultsSuccess", RUNNERS));
    const results = [{ count: admitted.length }, { count: 0 }];
    expect(await seenByAll(fields)).toEqual(
      forEachParticipant(() => ({ polls: [{ answerCount: admitted.length, results, myAnswer: null }] })),
    );
  });
});
