import type { Infrastructure } from "../../../src/server/infrastructure.js";
import type { RandomConference } from "./random-conference.js";
import type { SecretVotes } from "./random-actions.js";

/**
 * An event of the log. This file implements the procedure a second time, as a simple state machine over these events, without code of
 * the services. Each event must be allowed after the events before it, and at the end the database rows must match the model.
 */
export interface LoggedEvent {
  readonly seq: number;
  readonly kind: string;
  readonly body: Record<string, any>;
}

interface BallotRow {
  readonly id: string;
  readonly mode: string;
  readonly majority: string;
  readonly majority_name: string | null;
  readonly recommendation_id: string;
  readonly amendment_id: string | null;
  readonly motion_kind: string | null;
  /** Whether a separate vote is on all paragraphs of its version. */
  readonly is_on_all: boolean;
  readonly members: number;
  readonly quorum_base: number;
  readonly tally_visibility: string;
  readonly roll: string[];
  /** Number of eligible delegations that were checked in at the close or took part. */
  readonly eligible_present: number;
}

class BallotModel {
  state = "OPEN";
  readonly votes = new Map<string, string>();
  readonly roll: Set<string>;
  readonly calls: string[] = [];
  /** Delegations that a roll-call vote has passed over. */
  readonly absent = new Set<string>();
  objections = 0;
  outcome: string | null = null;
  annulling = false;
  constructor(
    readonly row: BallotRow,
    readonly round: number,
  ) {
    this.roll = new Set(row.roll);
  }
  get isOpen(): boolean {
    return this.state === "OPEN" || this.state === "LOCKING";
  }
  expectTurn(delegation: string): void {
    if (this.row.mode === "ROLL_CALL")
      expectThat(this.calls.at(-1) === delegation, "a vote of the delegation that was called");
  }
  tally() {
    const of = (choice: string) => [...this.votes.values()].filter((one) => one === choice).length;
    return { for: of("FOR"), against: of("AGAINST"), abstain: of("ABSTAIN") };
  }
}

/** Compares majorities as fractions without division. */
function adopts(row: BallotRow, model: BallotModel, rules: Record<string, any>): boolean {
  const { for: y, against: n, abstain } = model.tally();
  if (row.mode === "CONSENSUS") return model.objections === 0;
  const bases: Record<string, number> = {
    CAST: y + n,
    CAST_WITH_ABSTENTIONS: y + n + abstain,
    PRESENT: row.eligible_present,
    MEMBERS: row.members,
  };
  const defined = (rules["majorities"] as any[]).find(({ name }) => name === row.majority_name);
  const [numerator, denominator, whole, strict] = (
    defined
      ? [defined.numerator, defined.denominator, bases[defined.base], defined.strict]
      : {
          SIMPLE: [1, 2, y + n, true],
          TWO_THIRDS: [2, 3, y + n, false],
          ABSOLUTE_OF_MEMBERS: [1, 2, row.members, true],
          TWO_THIRDS_OF_MEMBERS: [2, 3, row.members, false],
          UNANIMITY: [1, 1, y + n, false],
        }[row.majority]
  ) as [number, number, number, boolean];
  return y > n && (strict ? y * denominator > whole * numerator : y * denominator >= whole * numerator);
}

const AMENDMENT_MOVES: Record<string, readonly string[]> = {
  AMENDMENT_ACCEPTED: ["IN_ORDER"],
  AMENDMENT_ADOPTED: ["PUT_TO_VOTE"],
  AMENDMENT_REJECTED: ["PUT_TO_VOTE"],
  AMENDMENT_WITHDRAWN: ["PROPOSED", "IN_ORDER"],
  AMENDMENT_LAPSED: ["PROPOSED", "IN_ORDER"],
  AMENDMENT_REOPENED: ["PROPOSED", "IN_ORDER", "LAPSED"],
};

/** Replays the events of a round table and throws at the first one that is not allowed. The final state must match the rows. */
export class ReferenceModel {
  readonly ballots = new Map<string, BallotModel>();
  readonly amendments = new Map<string, string>();
  readonly texts = new Map<string, string>();
  private readonly beforeLapse = new Map<string, string>();
  private pendingClose: string | null = null;

  constructor(
    private readonly rows: ReadonlyMap<string, BallotRow>,
    private readonly rules: Record<string, any>,
    private readonly secret: SecretVotes,
  ) {}

  replay(events: readonly LoggedEvent[]): void {
    events.forEach((event, index) => {
      try {
        if (event.seq !== index + 1) throw new Error("a number is missing");
        this.step(event);
      } catch (error) {
        const about = `event ${event.seq} ${event.kind} ${JSON.stringify(event.body)}`;
        throw new Error(`${about}: ${(error as Error).message}`, { cause: error });
      }
    });
    if (this.pendingClose) throw new Error("an objection did not close its ballot");
  }

  private step(event: LoggedEvent): void {
    const { motionId, ballotEventKind: kind = event.kind, ...body } = event.body;
    const isOnMotion = Boolean(this.rows.get(body["ballotId"])?.motion_kind);
    expectThat(isOnMotion === event.kind.startsWith("MOTION_"), "events of motions for their ballots, and only those");
    expectThat(isOnMotion === (motionId !== undefined), "the id of the motion");
    if (this.pendingClose && kind !== "BALLOT_CLOSED")
      throw new Error("expected the close of the ballot after an objection");
    if (kind === "BALLOT_OPENED") return this.opened(body);
    if ("ballotId" in body)
      return this.onBallot(kind, body, required(this.ballots.get(body["ballotId"]), "a ballot that was opened"));
    if (kind === "RECOMMENDATION_PROPOSED") this.texts.set(body["recommendationId"], "PROPOSED");
    if (kind.startsWith("AMENDMENT_")) this.onAmendment(kind, body);
  }

  private opened(body: LoggedEvent["body"]): void {
    const facts = required(this.rows.get(body["ballotId"]), "a row of the ballot");
    for (const other of this.ballots.values())
      if (other.row.recommendation_id === facts.recommendation_id)
        expectThat(!other.isOpen, "one open ballot per text");
    const state = this.texts.get(facts.recommendation_id)!;
    const previous = facts.motion_kind ? null : this.previousRound(facts);
    const isAnotherRound = previous !== null && this.allowsAnotherRound(previous);
    const isReopened = isAnotherRound && facts.amendment_id === null && state === "NOT_ADOPTED";
    expectThat(
      state === "PROPOSED" || state === "UNDER_CONSIDERATION" || isReopened,
      `a ballot on a text that is ${state}`,
    );
    expectThat(body["turnout"].eligible === facts.roll.length, "the number of eligible delegations at the opening");
    if (facts.motion_kind) expectThat(this.previousRound(facts) === null, "no motion between two rounds");
    else if (facts.amendment_id === null) {
      for (const [id, amendment] of this.amendments)
        if (id.startsWith(facts.recommendation_id))
          expectThat(!["PROPOSED", "IN_ORDER", "PUT_TO_VOTE"].includes(amendment), "no pending amendments");
    } else {
      const key = `${facts.recommendation_id} ${facts.amendment_id}`;
      const amendment = this.amendments.get(key);
      expectThat(amendment === "IN_ORDER" || (isAnotherRound && amendment === "REJECTED"), "an amendment in order");
      this.amendments.set(key, "PUT_TO_VOTE");
    }
    this.texts.set(facts.recommendation_id, "UNDER_CONSIDERATION");
    this.ballots.set(facts.id, new BallotModel(facts, (previous?.round ?? 0) + 1));
  }

  /** Returns the last ballot that did not adopt the same question. */
  private previousRound({ recommendation_id: text, amendment_id: amendment }: BallotRow): BallotModel | null {
    const earlier = [...this.ballots.values()].filter(
      ({ row, state, outcome }) =>
        [row.recommendation_id, row.amendment_id, state, outcome].join() ===
          [text, amendment, "DECLARED", "NOT_ADOPTED"].join() &&
        row.mode !== "CONSENSUS" &&
        !row.motion_kind,
    );
    return earlier.at(-1) ?? null;
  }

  private allowsAnotherRound({ row, round, ...previous }: BallotModel): boolean {
    const { maximum, after } = this.rules["rounds"] ?? { maximum: 1, after: [] };
    const votes = [...previous.votes.values()];
    const [yes, no] = ["FOR", "AGAINST"].map((choice) => votes.filter((one) => one === choice).length) as [
      number,
      number,
    ];
    // The counts of these small secret ballots are withheld, so every result allows another round.
    const reason = row.mode === "SECRET" ? after[0] : yes === no ? "TIE" : yes > no ? "MISSED_MAJORITY" : "REJECTED";
    return round < maximum && after.includes(reason);
  }

  private onBallot(kind: string, body: LoggedEvent["body"], ballot: BallotModel): void {
    const { row } = ballot;
    const by = body["delegationId"] as string;
    switch (kind) {
      case "VOTE_CAST":
        expectThat(
          ballot.isOpen && !["CONSENSUS", "SECRET"].includes(row.mode) && ballot.roll.has(by) && !ballot.votes.has(by),
          "a first vote of an eligible delegation",
        );
        // A read-in vote was said when it was entered, and may be recorded after the turn.
        if (body["source"] !== "READ_IN") ballot.expectTurn(by);
        ballot.votes.set(by, body["choice"]);
        return this.counted(body, ballot);
      case "TURNOUT_CHANGED": {
        const { voted, eligible } = body["turnout"];
        expectThat(ballot.isOpen && row.mode === "SECRET" && eligible === ballot.roll.size, "an open secret ballot");
        expectThat(voted === eligible || voted % 5 === 0, "turnout in steps");
        return expectThat(Object.keys(body).sort().join() === "ballotId,turnout", "only the turnout");
      }
      case "VOTE_CHANGED": {
        const byRule =
          this.rules["allowVoteChange"] && !(ballot.state === "LOCKING" && this.rules["changeUntil"] === "LOCK");
        const byHead = this.rules["headMayOverride"] && ballot.state === "OPEN";
        expectThat(ballot.isOpen && ballot.votes.has(by) && (byRule || byHead), "a change that the rules allow");
        ballot.expectTurn(by);
        ballot.votes.set(by, body["choice"]);
        return this.counted(body, ballot);
      }
      case "BALLOT_LOCKING":
        expectThat(ballot.state === "OPEN" && row.mode !== "CONSENSUS", "one countdown");
        ballot.state = "LOCKING";
        return;
      case "DELEGATION_CALLED":
        ballot.calls.push(by);
        expectThat(
          row.mode === "ROLL_CALL" && ballot.isOpen && ballot.roll.has(by) && !ballot.votes.has(by),
          "a call of a delegation that has not voted",
        );
        return expectThat(
          body["number"] === ballot.calls.length &&
            ballot.calls.filter((one) => one === by).length + Number(ballot.absent.has(by)) <= 2,
          "at most two calls",
        );
      case "DELEGATIONS_PASSED_OVER":
        for (const one of body["delegationIds"] as string[]) {
          expectThat(
            row.mode === "ROLL_CALL" && ballot.isOpen && ballot.roll.has(one) && !ballot.votes.has(one),
            "an absent delegation that has not voted",
          );
          expectThat(!ballot.calls.includes(one) && !ballot.absent.has(one), "a delegation that was not called yet");
          ballot.absent.add(one);
        }
        return;
      case "CONSENSUS_OBJECTED":
        expectThat(
          row.mode === "CONSENSUS" && ballot.state === "OPEN" && ballot.roll.has(by),
          "an objection to an open consensus",
        );
        ballot.objections += 1;
        this.pendingClose = row.id;
        return;
      case "ADMITTED_TO_BALLOT":
        expectThat(
          ballot.isOpen && this.rules["lateAdmission"] && !ballot.roll.has(by),
          "an admission that the rules allow",
        );
        ballot.roll.add(by);
        return expectThat(body["turnout"].eligible === ballot.roll.size, "one more eligible delegation");
      case "BALLOT_CLOSED":
        return this.closed(body, ballot);
      case "BALLOT_CANCELLED":
        expectThat(ballot.isOpen, "an open ballot");
        ballot.state = "CANCELLED";
        return this.release(row);
      case "DECISION_DECLARED":
        expectThat(ballot.state === "CLOSED", "a closed ballot");
        ballot.state = "DECLARED";
        if (row.tally_visibility !== "LIVE" || row.mode === "SECRET") this.settle(ballot);
        return;
      case "ANNULMENT_PROPOSED":
        expectThat(
          ["CLOSED", "DECLARED"].includes(ballot.state) && !ballot.annulling,
          "one proposal for a ballot that is over",
        );
        ballot.annulling = true;
        return;
      case "BALLOT_ANNULLED":
        return this.annulled(ballot);
      case "VOTE_INTENTION_RECORDED":
        return expectThat(
          ["CLOSED", "DECLARED"].includes(ballot.state) && row.mode !== "CONSENSUS",
          "an intention after the close",
        );
      case "READ_IN_PROPOSED":
        ballot.expectTurn(by);
        return expectThat(ballot.isOpen && !ballot.votes.has(by), "a vote that is not cast yet");
      case "READ_IN_REJECTED":
        return;
      default:
        throw new Error("unknown event kind");
    }
  }

  private counted(body: LoggedEvent["body"], ballot: BallotModel): void {
    expectThat(
      same(body["tally"], ballot.tally()) && body["turnout"].voted === ballot.votes.size,
      `the tally ${JSON.stringify(ballot.tally())}`,
    );
  }

  private closed(body: LoggedEvent["body"], ballot: BallotModel): void {
    const { row } = ballot;
    expectThat(ballot.isOpen, "an open ballot");
    // Secret votes have no events. With fewer than ten papers, the tally is not published after the close either.
    if (row.mode === "SECRET")
      for (const [delegation, choice] of this.secret.get(row.id) ?? []) ballot.votes.set(delegation, choice);
    const isTallyCorrect = row.mode === "SECRET" ? body["tally"] === null : same(body["tally"], ballot.tally());
    expectThat(
      body["turnout"].voted === ballot.votes.size,
      `${ballot.votes.size} votes, the number of confirmed votes`,
    );
    expectThat(isTallyCorrect && body["turnout"].eligible === ballot.roll.size, "the tally of all votes");
    const { numerator, denominator, strict, number, measure } = this.rules["quorum"];
    const { for: y, against: n, abstain } = ballot.tally();
    const votes = measure === "CAST" ? y + n : y + n + abstain;
    const counted = measure === "PRESENCE" || row.mode === "CONSENSUS" ? body["turnout"].present : votes;
    const [left, right] = number ? [counted, number] : [counted * denominator, row.quorum_base * numerator];
    const met = strict ? left > right : left >= right;
    ballot.outcome = !met ? "NO_QUORUM" : adopts(row, ballot, this.rules) ? "ADOPTED" : "NOT_ADOPTED";
    expectThat(body["outcome"] === ballot.outcome, `the outcome ${ballot.outcome}`);
    ballot.state = "CLOSED";
    this.pendingClose = null;
    if (row.tally_visibility === "LIVE" && row.mode !== "SECRET") this.settle(ballot);
  }

  private settle({ row, outcome }: BallotModel): void {
    if (outcome !== "ADOPTED" && (outcome === "NO_QUORUM" || row.mode === "CONSENSUS")) return this.release(row);
    if (row.motion_kind) return void this.texts.set(row.recommendation_id, stateAfterMotion(row, outcome));
    // An amendment changes its state with its own event, which follows this one.
    if (row.amendment_id === null)
      this.texts.set(row.recommendation_id, outcome === "ADOPTED" ? "ADOPTED" : "NOT_ADOPTED");
  }

  private release({ recommendation_id, amendment_id }: BallotRow): void {
    if (amendment_id !== null) this.amendments.set(`${recommendation_id} ${amendment_id}`, "IN_ORDER");
  }

  private annulled(ballot: BallotModel): void {
    const { row } = ballot;
    expectThat(ballot.annulling && ["CLOSED", "DECLARED"].includes(ballot.state), "a proposal to annul the ballot");
    const settled = ballot.outcome === "ADOPTED" || (ballot.outcome === "NOT_ADOPTED" && row.mode !== "CONSENSUS");
    const isApplied = ballot.state === "DECLARED" || (row.tally_visibility === "LIVE" && row.mode !== "SECRET");
    ballot.state = "ANNULLED";
    if (!row.motion_kind && this.hasLaterBallot(ballot)) return; // That one decides.
    if (row.amendment_id !== null) {
      const key = `${row.recommendation_id} ${row.amendment_id}`;
      const state = this.amendments.get(key)!;
      const isAdoptedByIt = state === "ADOPTED" && ballot.outcome === "ADOPTED";
      expectThat(
        isAdoptedByIt || ["IN_ORDER", "PUT_TO_VOTE", "REJECTED"].includes(state),
        `an annulment for an amendment that is ${state}`,
      );
      this.amendments.set(key, "IN_ORDER");
    } else if (row.motion_kind) {
      if (settled && isApplied) {
        const state = stateAfterMotion(row, ballot.outcome);
        expectThat(this.texts.get(row.recommendation_id) === state, `a text that is still ${state}`);
        this.texts.set(row.recommendation_id, "UNDER_CONSIDERATION");
      }
    } else if (settled) this.texts.set(row.recommendation_id, "UNDER_CONSIDERATION");
  }

  private hasLaterBallot(ballot: BallotModel): boolean {
    const all = [...this.ballots.values()];
    const { recommendation_id: text, amendment_id: amendment } = ballot.row;
    return all
      .slice(all.indexOf(ballot) + 1)
      .filter(({ row, state }) => !row.motion_kind && state !== "CANCELLED")
      .some(({ row }) => row.recommendation_id === text && row.amendment_id === amendment);
  }

  private onAmendment(kind: string, body: LoggedEvent["body"]): void {
    const key = `${body["recommendationId"]} ${body["amendmentId"]}`;
    const state = this.amendments.get(key);
    if (kind === "AMENDMENT_PROPOSED") return void this.amendments.set(key, "PROPOSED");
    if (kind === "AMENDMENT_RULED") {
      expectThat(state === "PROPOSED", `a ruling on one that is ${state}`);
      return void this.amendments.set(key, body["inOrder"] ? "IN_ORDER" : "OUT_OF_ORDER");
    }
    expectThat(AMENDMENT_MOVES[kind]?.includes(state!) ?? false, `${kind} of one that is ${state}`);
    if (kind === "AMENDMENT_LAPSED") this.beforeLapse.set(key, state!);
    if (kind === "AMENDMENT_REOPENED")
      return void this.amendments.set(key, state === "LAPSED" ? this.beforeLapse.get(key)! : state!);
    if (kind === "AMENDMENT_ACCEPTED")
      return void (body["complete"] && this.amendments.set(key, "ACCEPTED_BY_SPONSORS"));
    this.amendments.set(key, kind.replace("AMENDMENT_", ""));
  }
}

/** The texts of these conferences have only operative paragraphs. */
function stateAfterMotion({ motion_kind: kind, is_on_all: isOnAll }: BallotRow, outcome: string | null): string {
  if (kind === "NO_ACTION") return outcome === "ADOPTED" ? "DEFERRED" : "UNDER_CONSIDERATION";
  return outcome === "NOT_ADOPTED" && isOnAll ? "NOT_ADOPTED" : "UNDER_CONSIDERATION";
}

function expectThat(condition: boolean, expected: string): void {
  if (!condition) throw new Error(`expected ${expected}`);
}

function required<T>(value: T | undefined, what: string): T {
  if (value === undefined) throw new Error(`expected ${what}`);
  return value;
}

const same = (one: object, other: object): boolean =>
  Object.entries(other).every(([key, value]) => (one as any)[key] === value);

/** Replays the events of a conference and compares the result with the rows. Returns the differences. */
export async function compareWithReference(
  { database }: Infrastructure,
  conference: RandomConference,
  secret: SecretVotes,
): Promise<string[]> {
  const read = <T>(sql: string): Promise<T[]> => database.read((tx) => tx.query(sql, [conference.tableId]));
  const events = await read<LoggedEvent>(
    "SELECT seq::int, kind, body FROM live_event WHERE topic_id = $1 ORDER BY live_event.seq",
  );
  const ballots = await read<
    BallotRow & { state: string; outcome: string | null; votes: Record<string, string> | null; marks: string[] }
  >(
    `SELECT b.*, d.outcome, coalesce(d.quorum_base, b.quorum_base) AS quorum_base, (SELECT json_object_agg(delegation_id, choice) FROM vote v WHERE v.ballot_id = b.id) AS votes,
            ARRAY(SELECT delegation_id::text FROM ballot_eligibility e WHERE e.ballot_id = b.id AND admitted_at IS NULL) AS roll,
            (SELECT bool_and(p.paragraph_id = ANY(b.motion_paragraph_ids)) FROM recommendation_version w JOIN recommendation_paragraph p ON p.version_id = w.id
              WHERE w.recommendation_id = b.recommendation_id AND w.number = b.version_number) AS is_on_all,
            ARRAY(SELECT delegation_id::text FROM ballot_eligibility e WHERE e.ballot_id = b.id AND has_voted) AS marks,
            (SELECT count(*)::int FROM ballot_eligibility e WHERE e.ballot_id = b.id AND (present_at_close OR has_voted
              OR delegation_id IN (SELECT delegation_id FROM vote v WHERE v.ballot_id = b.id))) AS eligible_present
     FROM ballot b LEFT JOIN decision d ON d.ballot_id = b.id WHERE b.round_table_id = $1`,
  );
  const reference = new ReferenceModel(new Map(ballots.map((one) => [one.id, one])), conference.rules, secret);
  try {
    reference.replay(events);
  } catch (error) {
    return [(error as Error).message];
  }
  const differences: string[] = [];
  const compare = (what: string, row: unknown, model: unknown): void => {
    if (JSON.stringify(row) !== JSON.stringify(model))
      differences.push(`${what} is ${JSON.stringify(row)}, expected ${JSON.stringify(model)}`);
  };
  for (const row of ballots) {
    const model = reference.ballots.get(row.id)!;
    compare(`the state of ballot ${row.id}`, row.state, model.state);
    compare(`the outcome of ballot ${row.id}`, row.outcome, model.outcome);
    if (row.mode === "SECRET" && row.outcome !== null)
      compare(`the marks of ballot ${row.id}`, row.marks.sort(), [...model.votes.keys()].sort());
    else if (row.mode !== "SECRET")
      compare(`the votes of ballot ${row.id}`, Object.entries(row.votes ?? {}).sort(), [...model.votes].sort());
  }
  for (const row of await read<{ id: string; recommendation_id: string; state: string }>(
    "SELECT id, recommendation_id, state FROM amendment WHERE round_table_id = $1",
  ))
    compare(`amendment ${row.id}`, row.state, reference.amendments.get(`${row.recommendation_id} ${row.id}`));
  for (const row of await read<{ id: string; state: string }>(
    "SELECT id, state FROM recommendation WHERE round_table_id = $1",
  ))
    compare(`text ${row.id}`, row.state, reference.texts.get(row.id));
  return differences;
}
