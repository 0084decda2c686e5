// Covers: schema/schema.graphql event-log/ domain/feed/ domain/split/read-places.ts
import { randomUUID } from "node:crypto";
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import { openBreakout, postIdea } from "../support/breakout.js";
import { Client } from "../support/client.js";
import { buildConference } from "../support/conference.js";
import { PersonScreen } from "../support/live-round-table/person-screen.js";
import { countsArePublished, LiveScreen, WITHOUT_REFRESH } from "../support/live-round-table/screen.js";
import { openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { openPoll, openPresentation } from "../support/presentation.js";
import { volume } from "../support/quick.mjs";
import { rulesWith } from "../support/rules.js";
import { optionsOf } from "../support/secret-ballots.js";
import { readSeed } from "../support/seed.js";
import { SeededRandom } from "../support/seeded-random.js";
import { openServer, type OpenServer, useServer } from "../support/server.js";
import { type ChairsPage, nextSteps, otherSteps, readChairsPage } from "../support/sitting-walk/chair.js";
import { answerTo, readAsked } from "../support/sitting-walk/delegation.js";
import { happen } from "../support/sitting-walk/room.js";
import { attempt, type Move, type Walk } from "../support/sitting-walk/walk.js";
import { rank, type RegionalItem } from "../support/split.js";
import { change, read } from "../support/structure.js";

const STEPS = volume({ full: 400, quick: 120 });
/** The sitting goes on until each of these has changed on a screen. */
const EXPECTED = `AgendaItem.state Seat.isPresent SpeakersList.interventions Breakout.ideaCount Ranking.answerCount
  Poll.answerCount StrawPoll.counts Recommendation.amendments CommentConnection.totalCount Recommendation.motions
  Turnout.voted Tally.for Ballot.decision RoundTable.splitItem`.split(/\s+/);
/** And until a person's screen has shown each of these. */
const EXPECTED_OF_PEOPLE = [
  "REGIONAL in a split",
  "REGIONAL",
  "PLENARY",
  "nowhere",
  "an own vote",
  "a secret ballot",
  "a return",
];

const server = useServer({}, WITHOUT_REFRESH);
let other: OpenServer;
const screens = new Map<string, LiveScreen>();
const people = new Map<string, PersonScreen>();
beforeAll(async () => {
  other = await openServer({ DATABASE_URL: server.databaseUrl, KEY_DIR: server.keyDir }, WITHOUT_REFRESH);
}, 120_000);
afterAll(async () => {
  for (const screen of [...screens.values(), ...people.values()]) await screen.close();
  await other?.close();
});

it("after each step of a random sitting with splits on two nodes, the live results of each role equal its queries", async () => {
  const rules = rulesWith({ code: "LIVE" });
  const conference = await buildConference(server, { rules, africanDelegations: 4, furtherItems: 8 });
  const table = await openRoundTable(conference);
  const plenary = await openRoundTable(conference, "plenary", ["head-ca"]);
  const { accessCode } = await table.chair.mutate("openHallScreen", { roundTableId: table.id }, "accessCode");
  const codes = new Map([...conference.codes, ["hall", accessCode]]);
  const signIn = (ref: string, index: number) => new Client([server, other][index % 2]!.url).signIn(codes.get(ref)!);
  for (const [index, ref] of ["head-zm", "facilitator-africa", "observer-africa", "hall"].entries())
    screens.set(ref, new LiveScreen(server, await signIn(ref, index), table.id, table.agendaItemId));

  for (const [index, ref] of ["head-zm", "head-ke", "head-ca", "facilitator-africa", "secretariat"].entries())
    people.set(ref, new PersonScreen(server, await signIn(ref, index + 1), conference.id));

  const missing = new Set([...EXPECTED, ...EXPECTED_OF_PEOPLE]);
  let steps = 0;
  const compare = async (name: string) => {
    await countsArePublished(server);
    const comparisons = [...screens].map(([ref, screen]) => screen.expectCurrent(`${steps}: ${name}, for ${ref}`));
    for (const field of (await Promise.all(comparisons)).flat()) missing.delete(field);
    const results = [...people].map(([ref, screen]) => screen.expectCurrent(`${steps}: ${name}, following ${ref}`));
    for (const shown of (await Promise.all(results)).flatMap(whatIsShown)) missing.delete(shown);
    if (name === "returnToPlenary") missing.delete("a return");
    steps += 1;
  };
  const actors = await Promise.all(["secretariat", "facilitator-africa", ...conference.africanHeads].map(signIn));
  const [secretariat, chair, ...heads] = actors.map((actor) => afterEachSuccess(actor, compare));
  const walk: Walk = {
    id: table.id,
    chair: chair!,
    heads,
    random: new SeededRandom(readSeed()),
    draftId: null,
    log: [],
  };
  await compare("the start");
  await takeRareSteps(walk, table);
  for (let turn = 0; turn < 2_000 && steps < (missing.size > 0 ? 500 : STEPS); turn += 1) {
    const page = await readChairsPage(walk, null);
    await walk.random.pick([preside, preside, answer, answer, happen, discuss])(walk, page);
    if (walk.random.maybe(0.08)) await movePeople(walk, secretariat!, plenary);
  }
  // Another seed need not reach them.
  if (!process.env.TEST_SEED) expect([...missing]).toEqual([]);
}, 1_500_000);

function afterEachSuccess(client: Client, check: (name: string) => Promise<void>): Client {
  const mutate = client.mutate.bind(client);
  client.mutate = async (name, ...rest) => {
    const result = await mutate(name, ...rest);
    if (!result.code) await check(name);
    return result;
  };
  return client;
}

/** A random sitting can go on for hundreds of steps without a vote that is shown, or an answer to a ranking or a poll. */
async function takeRareSteps(
  { chair, heads: [head] }: Walk,
  { agendaItemId, recommendationId }: OpenRoundTable,
): Promise<void> {
  for (const terms of [{ mode: "SECRET" }, { mode: "RECORDED", tallyVisibility: "LIVE" }]) {
    const ballotId = (await change(chair, "openBallot", { recommendationId, ...terms }, "ballot { id }")).ballot.id;
    if (terms.mode === "RECORDED") await change(head!, "castVote", { ballotId, choice: "FOR" });
    await change(chair, "cancelBallot", { ballotId, reason: "A trial." });
  }
  const pollId = await openPoll(chair, await openPresentation(chair, agendaItemId));
  await change(head!, "answerPoll", { pollId, choices: [1] });
  await change(chair, "closePoll", { pollId });
  const breakoutId = await openBreakout(chair, agendaItemId);
  await postIdea(head!, breakoutId, "Few boats.");
  await rank(chair, head!, { breakoutId } as RegionalItem, ["Boats", "Ports"]);
}

function whatIsShown({ roundTable, myVotes }: any): string[] {
  if (!roundTable) return ["nowhere"];
  return [
    roundTable.splitItem ? `${roundTable.kind} in a split` : roundTable.kind,
    ...(myVotes.length > 0 ? ["an own vote"] : []),
    ...(roundTable.openBallots.some(({ mode }: any) => mode === "SECRET") ? ["a secret ballot"] : []),
  ];
}

/** Splits the plenary, brings it back, or lets somebody enter or leave it. The server may refuse. */
async function movePeople(walk: Walk, secretariat: Client, { id, agendaItemId }: OpenRoundTable): Promise<void> {
  const { heads, random } = walk;
  if (random.maybe(0.4))
    return void (await attempt(walk, random.pick(heads), [random.pick(["checkIn", "checkOut"]), { roundTableId: id }]));
  const { splitItem } = await read(secretariat, "roundTable", id, "splitItem { id }");
  const refusal = await attempt(walk, secretariat, [splitItem ? "returnToPlenary" : "splitByRegion", { agendaItemId }]);
  // The return has checked everybody out of the region, whose own sitting goes on.
  if (splitItem && !refusal)
    for (const head of heads) await attempt(walk, head, ["checkIn", { roundTableId: walk.id }]);
}

/** Takes a step that the chair's page offers, with any secrecy. */
async function preside(walk: Walk, page: ChairsPage): Promise<void> {
  const { random } = walk;
  const [next, ...beside] = nextSteps(page);
  const others = [...beside, ...otherSteps(page)].filter(({ name }) => !/^end|^withdraw/.test(name));
  const { name, moves } = others.length > 0 && random.maybe(0.3) ? random.pick(others) : next!;
  if (name === "closeSitting") return;
  const terms: Record<string, object> = {
    openBallot: random.pick([{}, { mode: "SECRET" }, { tallyVisibility: "HIDDEN" }]),
    openBreakout: { hidesNames: random.maybe(0.5) },
  };
  const varied = moves.map((move): Move => (move[0] in terms ? [move[0], { ...terms[move[0]], ...move[1] }] : move));
  await attempt(walk, walk.chair, ...varied);
}

async function answer(walk: Walk, page: ChairsPage): Promise<void> {
  const head = walk.random.pick(walk.heads);
  const [asked] = (await readAsked(walk, head)).asked;
  let move = asked && answerTo(walk, page, asked);
  if (asked?.kind === "VOTE" && page.ballot?.mode === "SECRET") {
    const optionId = (await optionsOf(head, page.ballot.id)).FOR;
    move = ["castSecretVote", { ballotId: page.ballot.id, optionId, idempotencyKey: randomUUID() }];
  }
  if (move) await attempt(walk, head, move);
}

async function discuss(walk: Walk, { item, text }: ChairsPage): Promise<void> {
  if (!item) return;
  const { chair, heads, random } = walk;
  const ofItem = { agendaItemId: item.id };
  const comment = { recommendationId: text?.id, body: "Noted.", audience: random.pick(["BODY", "PUBLIC"]) };
  if (text && random.maybe(0.5)) await attempt(walk, random.pick(heads), ["postComment", comment]);
  else if (random.maybe(0.5))
    await attempt(walk, random.pick(heads), ["requestFloor", { ...ofItem, kind: "STATEMENT" }]);
  else await attempt(walk, chair, [random.pick(["openSpeakersList", "callSpeaker"]), ofItem]);
}
