// Covers: domain/structure/
import { setTimeout as sleep } from "node:timers/promises";
import { expect, it } from "@jest/globals";
import type { Client } from "../../support/client.js";
import { openRoundTable } from "../../support/open-round-table.js";
import { volume } from "../../support/quick.mjs";
import { recountAfter } from "../../support/recount.js";
import { readSeed } from "../../support/seed.js";
import { SeededRandom } from "../../support/seeded-random.js";
import { useServer } from "../../support/server.js";
import { buildStructure, change, outcomeOf, read, signInAs } from "../../support/structure.js";
import { verifiedTrail } from "../../support/verified-trail.js";

const CONFERENCES = volume({ full: 6, quick: 2 });
const BALLOTS = 16;
const SEED = readSeed({ variable: "RANDOM_SEED" });
const COUNTRIES = "ZM KE NG GH TZ UG CA US BR MX ML BW".split(" ");

const server = useServer({ LOG_LEVEL: "warn" });

type Scene = Awaited<ReturnType<typeof buildStructure>> & {
  readonly random: SeededRandom;
  /** The heads of the delegations that take part, by the id of the delegation. */
  readonly heads: Map<string, Client>;
  readonly outcomes: Set<string>;
};

it(`${CONFERENCES} random conferences whose structure changes between ballots and at their opening pass the recount and the audit (RANDOM_SEED=${SEED})`, async () => {
  const outcomes = new Set<string>();
  for (let number = 0; number < CONFERENCES; number += 1) {
    const built = await buildStructure(server, { africanDelegations: 6 });
    const scene: Scene = { ...built, random: new SeededRandom(SEED * 1000 + number), heads: new Map(), outcomes };
    const { conference, conferenceId, secretariat, delegations } = scene;
    await change(secretariat, "changeRules", {
      conferenceId,
      bodies: [{ hasLanguageGate: false }],
      quorum: { at: [] },
    });
    for (const [country, { id }] of delegations) scene.heads.set(id, await conference.as(`head-${country}`));
    const tables = [];
    for (const name of ["africa", "americas", "plenary"]) tables.push(await openRoundTable(conference, name, []));
    for (let ballot = 0; ballot < BALLOTS; ballot += 1) await holdBallot(scene, scene.random.pick(tables), ballot);

    const { findings, notes, ballots } = await recountAfter(server, conferenceId);
    expect([number, findings]).toEqual([number, []]);
    expect(JSON.stringify(notes)).not.toMatch(/not checked|not replayed/);
    expect(ballots).toBeGreaterThan(0);
    expect((await verifiedTrail(server, conferenceId)).findings).toEqual([]);
    for (const { id } of tables) await expectSeatsOfTheMoment(id);
  }
  const changes = ["addDelegations", "changeDelegation", "changeSeats", "changeRules", "withdrawDelegation"];
  expect([...outcomes]).toEqual(expect.arrayContaining([...changes.map((one) => `${one} OK`), "during BALLOT_OPEN"]));
  expect(server.logged.filter((line) => /deadlock|"level":50/.test(line))).toEqual([]);
}, 900_000);

async function holdBallot(
  scene: Scene,
  { id: roundTableId, agendaItemId }: { id: string; agendaItemId: string },
  turn: number,
) {
  const { secretariat, random, heads, outcomes } = scene;
  await changeAtRandom(scene, roundTableId, turn);
  await Promise.all(
    [...heads.values()].map((head) => head.mutate(random.maybe(0.8) ? "checkIn" : "checkOut", { roundTableId })),
  );
  await server.advanceClock(6); // the recount cannot place newer check-ins
  const text = { agendaItemId, title: "Text", text: "Urges.", isChairsText: true };
  const { recommendation } = await change(secretariat, "proposeRecommendation", text, "recommendation { id }");
  const [{ ballot, reason }] = await Promise.all([
    sleep(random.int(0, 40)).then(() =>
      secretariat.mutate("openBallot", { recommendationId: recommendation.id }, "ballot { id }"),
    ),
    changeAtRandom(scene, roundTableId, random.int(0, 6)),
  ]);
  if (!ballot) return expect(reason).toBe("NO_ELIGIBLE_DELEGATION");
  const ballotId = ballot.id;
  const seatDelegationIds = (
    await read(secretariat, "roundTable", roundTableId, "seats { delegation { id } }")
  ).seats.map((one: any) => one.delegation.id);
  const [during] = await Promise.all([
    outcomeOf(secretariat, "changeSeats", { roundTableId, unseatDelegationIds: seatDelegationIds }),
    ...[...heads.values()].map((head) =>
      head.mutate("castVote", { ballotId, choice: random.pick(["FOR", "AGAINST"]) }),
    ),
  ]);
  outcomes.add(`during ${during}`);
  expect(during).toBe("BALLOT_OPEN");
  await change(secretariat, "closeBallot", { ballotId });
  await change(secretariat, "declareDecision", { ballotId });
}

/** Each `turn` has another kind of change. It may be refused, for example because the ballot has opened first. */
async function changeAtRandom(scene: Scene, roundTableId: string, turn: number): Promise<void> {
  const { conferenceId, secretariat, random, heads, regions, outcomes } = scene;
  const [delegationId, regionId] = [random.pick([...heads.keys()]), random.pick(Object.values(regions))];
  const changes: [string, object][] = [
    ["addDelegations", { conferenceId, delegations: [{ countryCode: random.pick(COUNTRIES), regionId }] }],
    ["addDelegations", { conferenceId, delegations: [{ countryCode: random.pick(COUNTRIES.slice(-4)), regionId }] }],
    ["changeDelegation", { delegationId, regionId }],
    ["changeSeats", { roundTableId, seatDelegationIds: [delegationId] }],
    ["changeSeats", { roundTableId, unseatDelegationIds: [delegationId] }],
    [
      "changeRules",
      {
        conferenceId,
        quorum: { denominator: random.int(2, 4) },
        bodies: [{ majority: random.pick(["SIMPLE", "ABSOLUTE_OF_MEMBERS"]) }],
      },
    ],
    ["withdrawDelegation", { delegationId, dryRun: heads.size < 4 }],
  ];
  const [mutation, input] = changes[turn % changes.length]!;
  const result = await secretariat.mutate(
    mutation,
    input,
    mutation === "addDelegations" ? "delegations { id }" : undefined,
  );
  outcomes.add(`${mutation} ${result.reason ?? "OK"}`);
  if (result.reason) return expect(["BALLOT_OPEN", "COUNTRY_HAS_DELEGATION", "OTHER_REGION"]).toContain(result.reason);
  if (mutation === "withdrawDelegation" && heads.size >= 4) heads.delete(delegationId);
  for (const { id } of result.delegations ?? []) {
    const head = { delegationId: id, name: "Head", function: "HEAD" };
    const { delegate } = await change(secretariat, "addDelegate", head, "delegate { participation { id } }");
    heads.set(id, await signInAs(server, secretariat, delegate.participation.id));
    await secretariat.mutate("acceptCredentials", { delegationIds: [id], reason: "In order" });
  }
}

/** Goes back through the events from today's seats. Unlike the recount, it uses their order and no clock. */
async function expectSeatsOfTheMoment(roundTableId: string): Promise<void> {
  const current = await server.sql("SELECT delegation_id FROM seat WHERE round_table_id = $1 AND ended_at IS NULL", [
    roundTableId,
  ]);
  const seated = new Set(current.map((seat) => seat.delegation_id));
  const events = await server.sql(
    `SELECT kind, body, b.members, ARRAY(SELECT delegation_id::text FROM ballot_eligibility WHERE ballot_id = b.id) AS eligible
     FROM live_event e LEFT JOIN ballot b ON b.id::text = body ->> 'ballotId'
     WHERE topic_id = $1 AND kind IN ('SEATS_CHANGED', 'BALLOT_OPENED') ORDER BY seq DESC`,
    [roundTableId],
  );
  for (const { kind, body, members, eligible } of events) {
    if (kind === "BALLOT_OPENED")
      expect([members, eligible.filter((id: string) => !seated.has(id))]).toEqual([seated.size, []]);
    for (const id of body.seatedIds ?? []) seated.delete(id);
    for (const id of body.unseatedIds ?? []) seated.add(id);
  }
}
