import { isTemporary } from "../../../src/platform/database/errors.js";
import { Refusal } from "../../../src/platform/kernel/refusal.js";
import { Locale } from "../../../src/platform/graphql/locale.js";
import type { Viewer } from "../../../src/domain/identity/viewer.policy.js";
import type { SeededRandom } from "../../support/seeded-random.js";
import type { RandomConference, Services } from "./random-conference.js";
import { MotionKind } from "../../../src/domain/ballot/motions/motion.enums.js";

/** The ids that earlier actions have returned. */
interface KnownIds {
  readonly texts: string[];
  readonly amendments: string[];
  readonly motions: string[];
  readonly ballots: string[];
  readonly readIns: string[];
  readonly secret: SecretVotes;
}

/** The confirmed votes in secret ballots: choices by ballot and delegation. Only this test has them. */
export type SecretVotes = Map<string, Map<string, string>>;

/** How often each action succeeded or was rejected, by name. */
export type ActionCounts = Map<string, number>;

type Action = () => Promise<unknown>;

/** The name for actions that the database could not execute in time. */
export const UNAVAILABLE = "unavailable";

/** Runs several random actions at the same time, `waves` times. Throws if an action fails with anything but a domain error. */
export async function runRandomActions(
  services: Services,
  conference: RandomConference,
  random: SeededRandom,
  waves: number,
  counts: ActionCounts,
): Promise<SecretVotes> {
  const knownIds: KnownIds = { texts: [], amendments: [], motions: [], ballots: [], readIns: [], secret: new Map() };
  for (let wave = 0; wave < waves; wave += 1) {
    const mutations = Array.from({ length: random.int(1, 6) }, () =>
      pickAction(services, conference, random, knownIds),
    );
    await Promise.all(mutations.map(([name, mutation]) => runAction(name, mutation, counts)));
  }
  // Close all open ballots, so that each ballot is decided or cancelled.
  for (const id of knownIds.ballots)
    await runAction("last close", () => services.closing.close(conference.chair, id), counts);
  return knownIds.secret;
}

async function runAction(name: string, mutation: Action, counts: ActionCounts): Promise<void> {
  const count = (key: string): void => void counts.set(key, (counts.get(key) ?? 0) + 1);
  try {
    if ((await mutation()) !== SKIPPED) count(name);
  } catch (error) {
    // The database may be temporarily unavailable. Clients can retry, but it must be rare.
    if (isTemporary(error)) return count(UNAVAILABLE);
    if (!(error instanceof Refusal)) throw new Error(`${name}: ${String(error)}`, { cause: error });
    count(`${name} refused`);
  }
}

/** How many delegations were called, by the id of the ballot. */
const callCounts = new Map<string, number>();
const CHOICES = ["FOR", "AGAINST", "ABSTAIN"] as const;

function pickAction(
  services: Services,
  conference: RandomConference,
  random: SeededRandom,
  knownIds: KnownIds,
): [string, Action] {
  const group = random.int(1, 100);
  const kinds =
    group <= 16 ? DELEGATION_ACTIONS : group <= 45 || knownIds.ballots.length === 0 ? TEXT_ACTIONS : BALLOT_ACTIONS;
  const [name, make] = random.pick(kinds);
  return [name, make({ services, conference, random, knownIds, ...pickPeople(conference, random) })];
}

function pickPeople(conference: RandomConference, random: SeededRandom) {
  const delegation = random.pick(conference.delegations);
  const person = random.maybe(0.7) ? delegation.people[0]! : random.pick(delegation.people);
  return {
    delegation,
    person,
    conductor: random.pick([conference.chair, conference.chair, conference.vice, conference.secretary]),
  };
}

type ActionContext = {
  services: Services;
  conference: RandomConference;
  random: SeededRandom;
  knownIds: KnownIds;
} & ReturnType<typeof pickPeople>;
type ActionKind = readonly [string, (context: ActionContext) => Action];

const SKIPPED = Symbol("skipped");
const nothing: Action = async () => SKIPPED;
const mostlyLast = <T>(of: readonly T[], random: SeededRandom): T => (random.maybe(0.7) ? of.at(-1)! : random.pick(of));

/** Actions on recommendations and amendments. */
const TEXT_KINDS: readonly ActionKind[] = [
  [
    "propose",
    ({ services, conference, random, knownIds, person }) =>
      async () => {
        const texts = Array.from({ length: random.int(1, 4) }, (_, index) => ({
          kind: "OPERATIVE" as never,
          text: `Paragraph ${index} of ${random.int(0, 999)}.`,
        }));
        const made = await services.proposing.propose(person.viewer, {
          agendaItemId: conference.itemId,
          title: "Text",
          paragraphs: texts,
          locale: Locale.EN,
        });
        knownIds.texts.push(made.recommendation.id);
      },
  ],
  [
    "amend",
    ({ services, random, knownIds, person }) =>
      knownIds.texts.length === 0
        ? nothing
        : async () => {
            const made = await proposeAmendment(services, person.viewer, mostlyLast(knownIds.texts, random), random);
            if (made) knownIds.amendments.push(made);
          },
  ],
  [
    "rule",
    ({ services, random, knownIds, conductor }) =>
      knownIds.amendments.length === 0
        ? nothing
        : () =>
            services.amendments.rule(conductor, {
              amendmentId: mostlyLast(knownIds.amendments, random),
              isInOrder: random.maybe(0.85),
              reason: "So ruled.",
            }),
  ],
  [
    "accept",
    ({ services, random, knownIds, person }) =>
      knownIds.amendments.length === 0
        ? nothing
        : () => services.amendments.accept(person.viewer, { amendmentId: mostlyLast(knownIds.amendments, random) }),
  ],
  [
    "withdraw amendment",
    ({ services, random, knownIds, person }) =>
      knownIds.amendments.length === 0
        ? nothing
        : () => services.amendments.withdraw(person.viewer, { amendmentId: mostlyLast(knownIds.amendments, random) }),
  ],
  [
    "sponsor",
    ({ services, random, knownIds, person }) =>
      knownIds.texts.length === 0
        ? nothing
        : () => services.sponsoring.sponsor(person.viewer, { recommendationId: mostlyLast(knownIds.texts, random) }),
  ],
  [
    "open",
    ({ services, random, knownIds, conductor, conference }) =>
      knownIds.texts.length === 0
        ? nothing
        : async () => {
            const recommendationId = mostlyLast(knownIds.texts, random);
            const amendmentId =
              knownIds.amendments.length > 0 && random.maybe(0.4) ? mostlyLast(knownIds.amendments, random) : null;
            const mode = random.pick(["RECORDED", "RECORDED", "ROLL_CALL", "CONSENSUS", "SECRET"] as never[]);
            const names = conference.rules["bodies"].REGIONAL.majorities as string[];
            const majorityName =
              (mode as string) === "CONSENSUS" || random.maybe(0.3)
                ? null
                : random.pick(names.filter((name) => name !== "CONSENSUS"));
            const tallyVisibility = random.pick([null, "LIVE", "TURNOUT", "HIDDEN"] as never[]);
            const closesAt = random.maybe(0.1) ? new Date(Date.now() + 300) : null;
            const { ballot } = await services.opening.open(conductor, {
              recommendationId,
              expectedVersion: await services.versionOf(recommendationId),
              amendmentId,
              mode,
              majorityName,
              tallyVisibility,
              closesAt,
            });
            knownIds.ballots.push(ballot.id);
          },
  ],
  ["move", (context) => (context.knownIds.texts.length === 0 ? nothing : () => openMotion(context))],
  ["decide a motion", (context) => (context.knownIds.texts.length === 0 ? nothing : () => decideMotion(context))],
  [
    "annul a motion",
    ({ services, conference, random, knownIds }) =>
      knownIds.motions.length === 0
        ? nothing
        : async () => {
            const ballotId = mostlyLast(knownIds.motions, random);
            await services.annulments.propose(conference.chair, ballotId, "Misheard.");
            await services.annulments.confirm(conference.secretary, ballotId);
          },
  ],
];

/** Returns the id of the ballot. Without `mode`, it is drawn. */
async function openMotion(
  { services, random, knownIds, conductor }: ActionContext,
  mode?: "RECORDED",
): Promise<string> {
  const recommendationId = mostlyLast(knownIds.texts, random);
  const isSeparate = random.maybe(0.7);
  const { motion } = await services.opening.openMotion(conductor, {
    recommendationId,
    expectedVersion: await services.versionOf(recommendationId),
    kind: isSeparate ? MotionKind.SEPARATE_VOTE : MotionKind.NO_ACTION,
    paragraphIds: isSeparate ? random.sample(await services.paragraphIdsOf(recommendationId)) : null,
    mode: (mode ?? random.pick(["RECORDED", "ROLL_CALL", "CONSENSUS", "SECRET"])) as never,
    tallyVisibility: random.pick([null, "LIVE", "TURNOUT", "HIDDEN"] as never[]),
  });
  knownIds.ballots.push(motion.ballot.id);
  knownIds.motions.push(motion.ballot.id);
  return motion.ballot.id;
}

/** Takes a motion from its opening to its declaration. Other actions can come in between. */
async function decideMotion(context: ActionContext): Promise<void> {
  const { services, conference, random, conductor } = context;
  const ballotId = await openMotion(context, "RECORDED");
  for (const { people } of conference.delegations)
    await services.casting
      .cast(people[0]!.viewer, { ballotId, choice: random.pick(CHOICES) as never })
      .catch((error: unknown) => {
        if (!(error instanceof Refusal)) throw error;
      });
  await services.closing.close(conductor, ballotId);
  await services.closing.declare(conductor, ballotId);
}

/** The relative frequency of each action by name. Default: 1. */
const WEIGHTS: Readonly<Record<string, number>> = {
  open: 8,
  move: 2,
  "decide a motion": 2,
  propose: 3,
  cast: 8,
  "all cast": 6,
  "cast secretly": 3,
  "all cast secretly": 3,
  call: 8,
  "check in": 8,
  declare: 3,
  change: 4,
  close: 2,
  lock: 2,
  object: 3,
  rule: 3,
  amend: 4,
  accept: 3,
  "withdraw amendment": 2,
  "note a vote": 2,
  "confirm a vote": 3,
  "propose to annul": 2,
  "confirm annulment": 2,
};
const weighted = (kinds: readonly ActionKind[]): ActionKind[] =>
  kinds.flatMap((kind) => Array.from({ length: WEIGHTS[kind[0]] ?? 1 }, () => kind));

/** Creates an action on one of the ballots, mostly the newest. */
const onBallot =
  (mutation: (context: ActionContext, ballotId: string) => Promise<unknown>) =>
  (context: ActionContext): Action =>
  () =>
    mutation(context, mostlyLast(context.knownIds.ballots, context.random));

const vote: ActionKind = [
  "cast",
  onBallot(({ services, random, person }, ballotId) =>
    services.casting.cast(person.viewer, {
      ballotId,
      choice: random.pick(CHOICES) as never,
      idempotencyKey: random.maybe(0.3) ? `k${random.int(0, 9)}` : null,
    }),
  ),
];

/** Votes in a secret ballot and remembers the choice if the server confirms it. A delegation may vote twice. */
const castSecretVote = async (
  context: ActionContext,
  ballotId: string,
  of: RandomConference["delegations"][number],
): Promise<void> => {
  const { services, random, knownIds } = context;
  const place = random.int(0, 2);
  const optionId = (await services.optionsOf(ballotId))[place];
  if (!optionId) return;
  const idempotencyKey = random.maybe(0.3) ? `k${random.int(0, 9)}` : null;
  await services.secretly.cast(of.people[0]!.viewer, { ballotId, optionId, idempotencyKey });
  const votes = knownIds.secret.get(ballotId) ?? new Map<string, string>();
  knownIds.secret.set(ballotId, votes);
  // A repeated vote with the same idempotency key gets the same response, and the first choice counts.
  if (!votes.has(of.id)) votes.set(of.id, CHOICES[place]!);
};

async function noteVote(
  { services, conductor, person, random, knownIds }: ActionContext,
  ballotId: string,
): Promise<string> {
  const choice = random.pick(CHOICES) as never;
  const { id } = await services.readIns.propose(conductor, { ballotId, delegateId: person.delegateId, choice });
  knownIds.readIns.push(id);
  return id;
}

const BALLOT_KINDS: readonly ActionKind[] = [
  vote,
  ["cast secretly", onBallot((context, ballotId) => castSecretVote(context, ballotId, context.delegation))],
  [
    "all cast secretly",
    onBallot((context, ballotId) =>
      Promise.all(
        context.conference.delegations.map((one) =>
          castSecretVote(context, ballotId, one).catch((error: unknown) => {
            if (!(error instanceof Refusal)) throw error;
          }),
        ),
      ),
    ),
  ],
  [
    "all cast",
    onBallot(async ({ services, conference, random }, ballotId) => {
      const all = conference.delegations.map(({ people }) =>
        services.casting
          .cast(people[0]!.viewer, { ballotId, choice: random.pick(CHOICES) as never })
          .catch((error: unknown) => {
            if (!(error instanceof Refusal)) throw error;
          }),
      );
      await Promise.all(all);
    }),
  ],
  [
    "change",
    onBallot(({ services, random, person }, ballotId) =>
      services.casting.change(person.viewer, { ballotId, choice: random.pick(CHOICES) as never }),
    ),
  ],
  [
    "object",
    onBallot(({ services, person }, ballotId) => services.consensus.object(person.viewer, { ballotId, reason: "No." })),
  ],
  [
    "call",
    onBallot(async ({ services, conference, conductor, random }, ballotId) => {
      const lastCall = callCounts.get(ballotId) ?? 0;
      const ballot = await services.roll.callNext(conductor, { ballotId, lastCall });
      callCounts.set(ballotId, lastCall + 1);
      if (random.maybe(0.3)) return;
      // All delegations try to vote. Only the one that was called succeeds.
      await Promise.all(
        conference.delegations.map(({ people }) =>
          services.casting
            .cast(people[0]!.viewer, { ballotId: ballot.id, choice: random.pick(CHOICES) as never })
            .catch((error: unknown) => {
              if (!(error instanceof Refusal)) throw error;
            }),
        ),
      );
    }),
  ],
  [
    "admit",
    onBallot(({ services, conductor, delegation }, ballotId) =>
      services.roll.admit(conductor, ballotId, delegation.id),
    ),
  ],
  ["lock", onBallot(({ services, conductor }, ballotId) => services.closing.lock(conductor, ballotId))],
  ["close", onBallot(({ services, conductor }, ballotId) => services.closing.close(conductor, ballotId))],
  [
    "cancel",
    onBallot(({ services, conductor, random }, ballotId) =>
      random.maybe(0.5) ? nothing() : services.closing.cancel(conductor, ballotId, "Called off."),
    ),
  ],
  ["declare", onBallot(({ services, conductor }, ballotId) => services.closing.declare(conductor, ballotId))],
  [
    "close what is due",
    ({ services }) =>
      () =>
        services.closing.closeDue(),
  ],
  ["note a vote", onBallot(noteVote)],
  [
    "confirm a vote",
    onBallot(async (context, ballotId) => {
      const { services, conference, random, knownIds, conductor } = context;
      // An earlier note has seldom outlasted its ballot.
      if (knownIds.readIns.length > 0 && random.maybe(0.3))
        return services.readIns.confirm(conductor, mostlyLast(knownIds.readIns, random));
      const id = await noteVote({ ...context, conductor: conference.chair }, ballotId);
      return services.readIns.confirm(conference.secretary, id);
    }),
  ],
  [
    "reject a vote",
    ({ services, knownIds, random, conductor }) =>
      knownIds.readIns.length === 0
        ? nothing
        : () => services.readIns.reject(conductor, mostlyLast(knownIds.readIns, random)),
  ],
  [
    "intend",
    onBallot(({ services, person, random }, ballotId) =>
      services.intentions.record(person.viewer, { ballotId, choice: random.pick(CHOICES) as never }),
    ),
  ],
  [
    "propose to annul",
    onBallot(({ services, conductor, random }, ballotId) =>
      random.maybe(0.5) ? nothing() : services.annulments.propose(conductor, ballotId, "Wrong conference."),
    ),
  ],
  [
    "annul",
    onBallot(async ({ services, conference }, ballotId) => {
      await services.annulments.propose(conference.chair, ballotId, "Wrong text.");
      await services.annulments.confirm(conference.secretary, ballotId);
    }),
  ],
  [
    "confirm annulment",
    onBallot(({ services, conductor }, ballotId) => services.annulments.confirm(conductor, ballotId)),
  ],
];

/** Actions on presence, credentials and the chair. */
const DELEGATION_KINDS: readonly ActionKind[] = [
  [
    "check in",
    ({ services, conference, person }) =>
      () =>
        services.presence.checkIn(person.viewer, conference.tableId),
  ],
  [
    "check in",
    ({ services, conference, person }) =>
      () =>
        services.presence.checkIn(person.viewer, conference.tableId),
  ],
  [
    "check out",
    ({ services, conference, person }) =>
      () =>
        services.presence.checkOut(person.viewer, conference.tableId),
  ],
  [
    "call attendance",
    ({ services, conference, random, conductor }) =>
      () =>
        services.attendanceCalls.call(conductor, {
          roundTableId: conference.tableId,
          entries: conference.delegations.map(({ id }) => ({ delegationId: id, isPresent: random.maybe(0.8) })),
        }),
  ],
  [
    "decide credentials",
    ({ services, conference, random, delegation }) =>
      () =>
        services.credentials.decide(conference.officer, {
          delegationId: delegation.id,
          decision: random.pick(["ACCEPTED", "PROVISIONAL", "REJECTED"] as never[]),
          expectedCredentials: random.pick([undefined, "ACCEPTED", "PROVISIONAL"] as never[]),
          reason: "Examined.",
        }),
  ],
  [
    "suspend rights",
    ({ services, conference, delegation }) =>
      () =>
        services.credentials.suspendVoting(conference.secretary, delegation.id, "Arrears."),
  ],
  [
    "restore rights",
    ({ services, conference, delegation }) =>
      () =>
        services.credentials.restoreVoting(conference.secretary, delegation.id, "Paid."),
  ],
  [
    "hand over",
    ({ services, random, delegation, person }) =>
      () =>
        services.people.handOverHead(person.viewer, random.pick(delegation.people).delegateId),
  ],
  [
    "take the chair",
    ({ services, conference, random }) =>
      () =>
        services.chairs.take(random.pick([conference.chair, conference.vice]), conference.tableId),
  ],
];

export const ACTION_NAMES = [...TEXT_KINDS, ...BALLOT_KINDS, ...DELEGATION_KINDS].map(([name]) => name);

const TEXT_ACTIONS = weighted(TEXT_KINDS);
const BALLOT_ACTIONS = weighted(BALLOT_KINDS);
const DELEGATION_ACTIONS = weighted(DELEGATION_KINDS);

/** Proposes a random amendment to the current text. Returns null if the text does not exist any more. */
async function proposeAmendment(
  services: Services,
  viewer: Viewer,
  recommendationId: string,
  random: SeededRandom,
): Promise<string | null> {
  const { database } = (services.motions as any).transactions as {
    database: { read<T>(work: (tx: any) => Promise<T>): Promise<T> };
  };
  const rows: { paragraph_id: string; number: number }[] = await database.read((tx) =>
    tx.query(
      `SELECT p.paragraph_id, v.number FROM recommendation r JOIN recommendation_version v ON v.recommendation_id = r.id AND v.number = r.current_version
       JOIN recommendation_paragraph p ON p.version_id = v.id WHERE r.id = $1`,
      [recommendationId],
    ),
  );
  if (rows.length === 0) return null;
  const [target, after] = [random.pick(rows).paragraph_id, random.pick(rows).paragraph_id];
  const words = `Amended ${random.int(0, 999)}.`;
  const change = random.pick([
    { kind: "ADD", afterParagraphId: random.maybe() ? after : null, text: words },
    { kind: "DELETE", paragraphId: target },
    { kind: "REPLACE", paragraphId: target, text: words },
    { kind: "MOVE", paragraphId: target, afterParagraphId: after },
  ]);
  const made = await services.motions.propose(viewer, {
    recommendationId,
    expectedVersion: rows[0]!.number,
    ...change,
  } as never);
  return made.id;
}
