// Covers: domain/ballot/ features/breakout/board/board-situation.ts features/chair/ features/delegation/asked
// Covers: features/drafting/ domain/repeating/
import { expect, it } from "@jest/globals";
import { buildConference } from "../support/conference.js";
import { Repeater } from "../support/repeater.js";
import { rulesWith } from "../support/rules.js";
import { readSeed } from "../support/seed.js";
import { SeededRandom } from "../support/seeded-random.js";
import { useServer } from "../support/server.js";
import { type ChairsPage, nextSteps, type Offered, otherSteps, readChairsPage } from "../support/sitting-walk/chair.js";
import { answerTo, awaitedBy, readAsked } from "../support/sitting-walk/delegation.js";
import { happen } from "../support/sitting-walk/room.js";
import { attempt, fail, type Walk } from "../support/sitting-walk/walk.js";

const server = useServer();
const TURNS = 300;

const USUAL = rulesWith({ code: "WALK-1", rounds: { maximum: 2, after: ["TIE"] } });
const STRICT = rulesWith({
  code: "WALK-2",
  quorum: { numerator: 1, denominator: 2, strict: true, at: ["OPEN_SITTING"] },
  texts: { minimumSponsors: 2, subAmendments: true },
});

it.each([
  ["a region", "africa", USUAL, 1, ["discuss", "drafting: agree", "closeStrawPoll", "reportPriorities", "POSITION"]],
  [
    "a region with strict rules",
    "africa",
    STRICT,
    2,
    ["quorum", "sponsors", "VOTE", "STRAW_POLL", "POLL", "PRIORITIES"],
  ],
  ["the plenary", "plenary", USUAL, 3, ["languages", "hidePriorities", "closeRanking", "closePoll", "showText"]],
])(
  "in random states of %s, the server accepts each offered step, and each delegation is shown what is asked of it",
  async (_, name, rules, offset, expected) => {
    const conference = await buildConference(server, { rules, africanDelegations: 4, furtherItems: 10 });
    const refs = [...conference.africanHeads, ...(name === "plenary" ? ["head-ca"] : [])];
    const walk: Walk = {
      id: conference.roundTableIds.get(name)!,
      chair: await conference.as(`facilitator-${name}`),
      heads: await Promise.all(refs.map((ref) => conference.as(ref))),
      random: new SeededRandom(readSeed() + offset),
      ...(rules === STRICT && { repeater: new Repeater() }),
      draftId: null,
      log: [],
    };
    const seen = new Set<string>();
    let chosen: string | null = null;
    const missing = () => expected.filter((step) => !seen.has(step));
    // Each change of the steps leads the walk elsewhere, so it goes on until it has met what it is for.
    for (let turn = 0; turn < (missing().length > 0 ? 3 * TURNS : TURNS); turn += 1) {
      const page = await readChairsPage(walk, chosen);
      if (page.roundTable.state === "CLOSED") break;
      const answered = walk.random.maybe(0.5) && (await answerWhatIsAsked(walk, page));
      const step = answered ? null : chooseStep(walk, page);
      if (step) await take(walk, step);
      seen.add(answered || (step!.obstacle ?? step!.name));
      if (step?.chooses !== undefined && !step.obstacle) [chosen, walk.draftId] = [step.chooses, null];
      if (step?.opens) [chosen, walk.draftId] = [null, step.opens];
      for (let count = walk.random.int(0, 2); count > 0; count -= 1) await happen(walk, page);
      if (walk.random.maybe(0.02))
        [chosen, walk.draftId] = [walk.random.pick<any>(page.roundTable.agendaItems).id, null];
    }
    // A draft that has been proposed no longer exists, so a late repeat cannot return it.
    const refused = (await walk.repeater?.repeatAll()) ?? [];
    expect(refused.filter((refusal) => refusal !== "createPrivateDraft: NOT_FOUND")).toEqual([]);
    // Another seed need not reach them.
    if (!process.env.TEST_SEED) expect(missing()).toEqual([]);
  },
  600_000,
);

/** Mostly the filled button. A chair who is held up looks for another step more often. */
function chooseStep(walk: Walk, page: ChairsPage): Offered {
  const [next, ...beside] = nextSteps(page);
  if (!next) fail(walk, "The chair has no next step.");
  const { roundTable, ballot, openPoll } = page;
  if (roundTable.openStrawPoll && !ballot) expect(next.name).toBe("closeStrawPoll");
  // The poll of a presentation can be open while the sitting is suspended.
  else if (openPoll && !ballot && roundTable.state === "OPEN") expect(next.name).toBe("closePoll");
  const others = [...beside, ...otherSteps(page)].filter(
    ({ name }) => !name.startsWith("end") || walk.random.maybe(0.2),
  );
  const isIdle = next.obstacle || next.name === "nextItem" || next.name === "askForIdeas";
  return others.length > 0 && walk.random.maybe(isIdle ? 0.6 : 0.15) ? walk.random.pick(others) : next;
}

/** The server accepts a step exactly if the page names no obstacle. */
async function take(walk: Walk, { name, moves, obstacle }: Offered): Promise<void> {
  const refusal = await attempt(walk, walk.chair, ...moves);
  if (refusal && !obstacle) fail(walk, `The chair was offered "${name}", but the server refuses it: ${refusal}.`);
  if (obstacle && !refusal) fail(walk, `"${name}" was held back because of "${obstacle}", but the server accepts it.`);
}

/** One delegation is called for all that the chair waits for, can answer the first of it, and is then no longer called for that. */
async function answerWhatIsAsked(walk: Walk, page: ChairsPage): Promise<string | null> {
  const head = walk.random.pick(walk.heads);
  const { asked, delegationId } = await readAsked(walk, head);
  for (const id of await awaitedBy(walk, page, delegationId))
    if (asked.every((one) => one.id !== id)) fail(walk, `The chair waits, but the page asks ${JSON.stringify(asked)}.`);
  const first = asked[0];
  const answer = first && answerTo(walk, page, first);
  if (!answer) return null;
  const refusal = await attempt(walk, head, answer);
  if (refusal) fail(walk, `The page asks for ${first.kind}, but the server refuses the answer: ${refusal}.`);
  if ((await readAsked(walk, head)).asked.some(({ kind, id }) => kind === first.kind && id === first.id))
    fail(walk, `The page still asks for ${first.kind} after the answer.`);
  return first.kind;
}
