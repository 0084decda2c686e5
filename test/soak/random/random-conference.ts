import { CredentialsService } from "../../../src/domain/accreditation/credentials.service.js";
import { DelegateService } from "../../../src/domain/accreditation/delegate.service.js";
import { AmendmentService } from "../../../src/domain/recommendation/amendments/amendment.service.js";
import { AmendmentProposalService } from "../../../src/domain/recommendation/amendments/proposing/amendment-proposal.service.js";
import { AnnulmentService } from "../../../src/domain/ballot/procedure/annulment.service.js";
import { BallotOpeningService } from "../../../src/domain/ballot/opening/ballot-opening.service.js";
import { VotingService } from "../../../src/domain/ballot/votes/voting.service.js";
import { BallotClosingService } from "../../../src/domain/ballot/decisions/ballot-closing.service.js";
import { DeadlineWatch } from "../../../src/domain/ballot/schedule/deadline-watch.js";
import { ConsensusService } from "../../../src/domain/ballot/procedure/consensus.service.js";
import { VoteIntentionService } from "../../../src/domain/ballot/procedure/vote-intention.service.js";
import { ReadInVoteService } from "../../../src/domain/ballot/procedure/read-in-vote.service.js";
import { RollCallVoteService } from "../../../src/domain/ballot/procedure/roll-call-vote.service.js";
import type { Viewer } from "../../../src/domain/identity/viewer.policy.js";
import { readConferenceFile } from "../../../src/domain/conference-import/file/conference-file.rules.js";
import { ConferenceLoader } from "../../../src/domain/conference-import/conference-loader.service.js";
import { ProposalService } from "../../../src/domain/recommendation/proposal.service.js";
import { RecommendationService } from "../../../src/domain/recommendation/recommendation.service.js";
import { SponsorshipService } from "../../../src/domain/recommendation/sponsorship.service.js";
import { AgendaService } from "../../../src/domain/round-table/agenda-items/agenda.service.js";
import { ChairService } from "../../../src/domain/round-table/chair/chair.service.js";
import { PresenceService } from "../../../src/domain/round-table/attendance/presence.service.js";
import { AttendanceCallService } from "../../../src/domain/round-table/attendance/attendance-call.service.js";
import { SecretVotingService } from "../../../src/domain/ballot/secret/secret-voting.service.js";
import { BallotSeal } from "../../../src/domain/ballot/secret/secret.entity.js";
import { SealingService } from "../../../src/domain/ballot/secret/sealing.service.js";
import { SittingService } from "../../../src/domain/round-table/sitting.service.js";
import { HOOKS } from "../../../src/server/hooks.js";
import type { Infrastructure } from "../../../src/server/infrastructure.js";
import { Recommendation } from "../../../src/domain/recommendation/recommendation.entity.js";
import { readCurrentText } from "../../../src/domain/recommendation/versions/text-versions.js";
import type { SeededRandom } from "../../support/seeded-random.js";

const COUNTRIES = ["ZM", "KE", "NG", "GH", "TZ", "UG", "RW", "SN", "CI"];
const MODES = ["RECORDED", "CONSENSUS", "ROLL_CALL", "SECRET"];
const MAJORITIES = ["CONSENSUS", "SIMPLE", "TWO_THIRDS", "ABSOLUTE_OF_MEMBERS", "TWO_THIRDS_OF_MEMBERS", "UNANIMITY"];

/** Creates all services of a round table in the same way as the server. */
export function createServices({ database, transactions, keys, keyStore }: Infrastructure) {
  const sealing = new SealingService(transactions, keyStore, () => undefined, false);
  const [closing, roll] = [
    new BallotClosingService(transactions, sealing, new DeadlineWatch(transactions, sealing, 1_000)),
    new RollCallVoteService(transactions),
  ];
  return {
    closing,
    roll,
    opening: new BallotOpeningService(transactions, sealing),
    casting: new VotingService(transactions),
    secretly: new SecretVotingService(transactions, keys, sealing),
    optionsOf: async (ballotId: string): Promise<string[]> => {
      const kept = await database.read((tx) => tx.findOneBy(BallotSeal, { ballotId }));
      return (kept && sealing.optionIds(kept)) ?? [];
    },
    paragraphIdsOf: (id: string): Promise<string[]> =>
      database.read(async (tx) => {
        const { paragraphs } = await readCurrentText(tx, await tx.findOneByOrFail(Recommendation, { id }));
        return paragraphs.map((one) => one.id);
      }),
    versionOf: (id: string): Promise<number> =>
      database.read(async (tx) => (await tx.findOneByOrFail(Recommendation, { id })).currentVersion),
    consensus: new ConsensusService(transactions),
    readIns: new ReadInVoteService(transactions),
    intentions: new VoteIntentionService(transactions),
    annulments: new AnnulmentService(transactions),
    proposing: new ProposalService(transactions, 30),
    texts: new RecommendationService(transactions),
    sponsoring: new SponsorshipService(transactions),
    motions: new AmendmentProposalService(transactions),
    amendments: new AmendmentService(transactions),
    presence: new PresenceService(transactions),
    attendanceCalls: new AttendanceCallService(transactions),
    sessions: new SittingService(transactions),
    agenda: new AgendaService(transactions),
    chairs: new ChairService(transactions),
    credentials: new CredentialsService(transactions),
    people: new DelegateService(transactions),
  };
}

export type Services = ReturnType<typeof createServices>;

/** A small conference with random rules, an open round table and an agenda item under discussion. */
export interface RandomConference {
  readonly conferenceId: string;
  readonly tableId: string;
  readonly itemId: string;
  readonly rules: Record<string, any>;
  readonly chair: Viewer;
  readonly vice: Viewer;
  readonly secretary: Viewer;
  readonly officer: Viewer;
  readonly delegations: readonly SeatedDelegation[];
}

export interface SeatedDelegation {
  readonly id: string;
  readonly people: readonly { readonly viewer: Viewer; readonly delegateId: string; readonly function: string }[];
}

const viewer = (accountId: string): Viewer => ({ accountId, sessionId: "", displayName: "", isAdmin: false });

function randomRules(random: SeededRandom, number: number): Record<string, any> {
  const denominator = random.int(1, 4);
  const numerator = random.int(1, Math.max(1, denominator - 1));
  const fraction = (): object => {
    const whole = random.int(2, 6);
    const part = random.int(1, whole);
    return { numerator: part, denominator: whole, strict: part < whole && random.maybe() };
  };
  const majorities = ["CAST", "CAST_WITH_ABSTENTIONS", "PRESENT", "MEMBERS"].map((base) => ({
    name: `SHARE_OF_${base}`,
    base,
    citation: "Drawn by lot.",
    ...fraction(),
  }));
  const body = {
    mode: "RECORDED",
    majority: "SIMPLE",
    tallyVisibility: random.pick(["LIVE", "TURNOUT", "HIDDEN"]),
    languageGate: false,
    modes: MODES,
    majorities: [...MAJORITIES, ...majorities.map(({ name }) => name)],
    questions: { AMENDMENT: random.pick(["SIMPLE", "TWO_THIRDS"]) },
  };
  return {
    code: `RANDOM-${number}`,
    title: "Random rules",
    citation: "Drawn by lot.",
    quorum: {
      ...(random.maybe(0.2)
        ? { number: random.int(1, 2) }
        : { numerator, denominator, strict: numerator < denominator && random.maybe() }),
      measure: random.pick(["PRESENCE", "PRESENCE", "CAST", "CAST_WITH_ABSTENTIONS"]),
      basis: random.pick(["MEMBERS", "ACCREDITED"]),
      at: random.sample(["OPEN_SITTING", "OPEN_BALLOT"], 0),
    },
    majorities,
    ...(random.maybe(0.6)
      ? { rounds: { maximum: random.int(2, 4), after: random.sample(["TIE", "MISSED_MAJORITY"], 1) } }
      : {}),
    bodies: { REGIONAL: body, PLENARY: body },
    allowVoteChange: random.maybe(),
    changeUntil: random.pick(["LOCK", "CLOSE"]),
    headMayOverride: random.maybe(),
    mayCast: random.maybe(0.8) ? ["HEAD", "ALTERNATE", "DELEGATE"] : ["HEAD"],
    lateAdmission: random.maybe(0.7),
    lockSeconds: 3,
  };
}

/** Loads the conference and opens its round table. Some of the delegates are checked in. */
export async function openRandomConference(
  infrastructure: Infrastructure,
  services: Services,
  random: SeededRandom,
  number: number,
): Promise<RandomConference> {
  const rules = randomRules(random, number);
  const countries = COUNTRIES.slice(0, random.int(2, COUNTRIES.length));
  const reading = readConferenceFile(JSON.stringify(fileOf(random, countries, rules, number)));
  if (!reading.ok) throw new Error(JSON.stringify(reading.problems));
  const { database, transactions, codes } = infrastructure;
  const loaded = await new ConferenceLoader(transactions, codes, HOOKS).load(reading.file, {
    expiresAt: new Date(Date.now() + 86_400_000),
  });
  const people: { name: string; account: string }[] = await database.read((tx) =>
    tx.query("SELECT display_name AS name, account_id AS account FROM participation WHERE conference_id = $1", [
      loaded.conferenceId,
    ]),
  );
  const as = (name: string) => viewer(people.find((one) => one.name === name)!.account);
  const { conferenceId } = loaded;
  const rows: { item: string; table: string }[] = await database.read((tx) =>
    tx.query(
      "SELECT a.id AS item, t.id AS table FROM agenda_item a JOIN round_table t ON t.id = a.round_table_id WHERE t.conference_id = $1",
      [conferenceId],
    ),
  );
  const { item: itemId, table: tableId } = rows[0]!;
  const conference: RandomConference = {
    conferenceId,
    tableId,
    itemId,
    rules,
    chair: as("Chair"),
    vice: as("Vice-chair"),
    secretary: as("Secretary"),
    officer: as("Officer"),
    delegations: await readDelegations(infrastructure, conferenceId),
  };
  for (const delegation of conference.delegations)
    for (const person of delegation.people)
      if (random.maybe(0.8)) await services.presence.checkIn(person.viewer, tableId);
  // If the rules require a quorum and it is not met, all delegations are accredited and their heads check in.
  await services.sessions.open(conference.secretary, tableId).catch(async () => {
    for (const { id: delegationId, people } of conference.delegations) {
      const decision = { delegationId, decision: "ACCEPTED" as never, reason: "Examined." };
      await services.credentials.decide(conference.officer, decision).catch(() => undefined); // accepted already
      await services.presence.checkIn(people[0]!.viewer, tableId);
    }
    await services.sessions.open(conference.secretary, tableId);
  });
  await services.agenda.takeUp(conference.chair, itemId);
  return conference;
}

async function readDelegations({ database }: Infrastructure, conferenceId: string): Promise<SeatedDelegation[]> {
  const rows: { id: string; delegate: string; function: string; account: string }[] = await database.read((tx) =>
    tx.query(
      `SELECT n.id, d.id AS delegate, d.function, p.account_id AS account FROM delegation n JOIN delegate d ON d.delegation_id = n.id
       JOIN participation p ON p.id = d.participation_id WHERE n.conference_id = $1 ORDER BY n.country_code, d.function`,
      [conferenceId],
    ),
  );
  return [...new Set(rows.map(({ id }) => id))].map((id) => ({
    id,
    people: rows
      .filter((row) => row.id === id)
      .map((row) => ({ viewer: viewer(row.account), delegateId: row.delegate, function: row.function })),
  }));
}

function fileOf(random: SeededRandom, countries: readonly string[], rules: object, number: number): object {
  const delegations = countries.map((country, index) => ({
    ref: country.toLowerCase(),
    country,
    region: "AFRICA",
    credentials:
      index < 2 || random.maybe(0.8) ? random.pick(["ACCEPTED", "PROVISIONAL"]) : random.pick(["PENDING", "REJECTED"]),
    delegates: ["HEAD", "ALTERNATE", "ADVISER"]
      .slice(0, random.int(1, 3))
      .map((one) => ({ ref: `${one}-${country}`.toLowerCase(), name: `${one} of ${country}`, function: one })),
  }));
  return {
    format: "rotunda-conference/1",
    series: { code: "RANDOM", title: "Random conferences" },
    conference: {
      number,
      title: `Random ${number}`,
      city: "Lyon",
      startsOn: "2019-04-09",
      endsOn: "2019-04-11",
      timeZone: "Europe/Paris",
      workingLanguages: ["en"],
    },
    ruleSet: rules,
    regions: [{ code: "AFRICA", names: { en: "Africa" } }],
    delegations,
    staff: [
      { ref: "secretary", name: "Secretary", roles: [{ role: "SECRETARIAT" }] },
      { ref: "officer", name: "Officer", roles: [{ role: "CREDENTIALS_OFFICER" }] },
      { ref: "chair", name: "Chair", roles: [{ role: "FACILITATOR", roundTable: "africa" }] },
      { ref: "vice", name: "Vice-chair", roles: [{ role: "VICE_CHAIR", roundTable: "africa" }] },
    ],
    roundTables: [
      {
        ref: "africa",
        code: "AFR",
        kind: "REGIONAL",
        region: "AFRICA",
        title: "Africa",
        seats: "REGION",
        agenda: [{ title: "Borders", kind: "DECISION", recommendations: [] }],
      },
    ],
    state: "IN_SESSION",
  };
}
