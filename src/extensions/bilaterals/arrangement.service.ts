import { isDeepStrictEqual } from "node:util";
import type { EntityManager } from "typeorm";
import type { Transactions } from "../../event-log/transactions.js";
import { InvalidState } from "../../platform/graphql/domain-errors.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { runLimited } from "../../platform/kernel/limited-process.js";
import { Overloaded, Semaphore } from "../../platform/kernel/semaphore.js";
import type { Conference } from "../../domain/conference/conference.entity.js";
import { Delegation, TAKING_PART } from "../../domain/conference/delegations/delegation.entity.js";
import { lockConference } from "../../domain/conference/lock-conference.js";
import { ErrorReason } from "../../domain/error-reason.enums.js";
import type { Viewer } from "../../domain/identity/viewer.policy.js";
import { refuseState } from "../../domain/refusals.js";
import type { SolverTask } from "./arrangement.process.js";
import type { ArrangementProblem } from "./arrangement.rules.js";
import { readProblem } from "./availability.js";
import { BilateralArrangement } from "./bilateral-arrangement.entity.js";
import { areEquallyFree, roundTotals } from "./rounded-totals.rules.js";
import type { Arrangement } from "./solve-arrangement.js";

/** The time limit of the solver. */
const SECONDS = 30;
/** The solver checks its time limit only now and then. Most arrangements end within five seconds, even with a low priority. */
const LIMITS = { seconds: SECONDS + 10, heapMegabytes: 1024, lowPrioritySeconds: 5 };
/**
 * After this time an arrangement counts as crashed, and another one can begin. It is longer than any arrangement takes,
 * including the time that it waits for those of other conferences.
 */
const CRASHED_AFTER = "90 seconds";

/**
 * A large arrangement needs 220 MB and a processor core, so a server solves one at a time. Those of other conferences wait for
 * this time at most. Then their clients receive UNAVAILABLE, which asks them to try again.
 */
const solver = new Semaphore(1, 45_000);

const ACTION = "Arranging bilateral meetings";

/** Gives the accepted requests for bilateral meetings times and tables. */
export class ArrangementService {
  constructor(private readonly transactions: Transactions) {}

  /**
   * Arranges the meetings again, as many as possible. The solver runs between two transactions. The second one saves the result
   * only if the programme has not changed since the first one. Requests may change meanwhile: otherwise one delegation could
   * prevent every arrangement, and the secretariat would see when delegations change their requests.
   */
  async arrange(
    viewer: Viewer,
    conferenceId: string,
  ): Promise<{ conference: Conference; arrangement: BilateralArrangement }> {
    const { id, problem, startedAt } = await this.transactions.run(viewer, async (tx) => {
      const conference = await lockConference(tx, viewer, conferenceId, ACTION);
      return {
        id: conference.id,
        startedAt: await begin(tx, conference.id),
        problem: await readProblem(tx, conference.id),
      };
    });
    try {
      const result = await solveInProcess({ problem, seconds: SECONDS });
      return await this.transactions.run(viewer, async (tx) => {
        const conference = await lockConference(tx, viewer, id, ACTION);
        const { slots, busy } = await readProblem(tx, id);
        const isSameProgramme = isDeepStrictEqual([slots, busy], [problem.slots, problem.busy]);
        // If this server was paused, another arrangement may have begun meanwhile.
        const isCurrent = await tx.existsBy(BilateralArrangement, { conferenceId: id, startedAt });
        if (!isSameProgramme || !isCurrent) refuse(changedMeanwhile());
        return { conference, arrangement: await save(tx, id, problem, result) };
      });
    } finally {
      await this.transactions.run(viewer, (tx) =>
        tx.update(BilateralArrangement, { conferenceId: id, startedAt }, { startedAt: null }),
      );
    }
  }
}

async function solveInProcess(task: SolverTask): Promise<Arrangement> {
  const module = new URL("./arrangement.process.js", import.meta.url);
  const arrangement = await solver.run(() => runLimited<Arrangement>(module, task, LIMITS));
  if (!arrangement) throw new Overloaded(); // the machine was too busy, or had too little memory
  return arrangement;
}

/** Notes that an arrangement is running, for all servers of the database. Returns its start. */
async function begin(tx: EntityManager, conferenceId: string): Promise<Date> {
  const [row]: { started_at: Date }[] = await tx.query(
    `INSERT INTO bilateral_arrangement AS a (conference_id, started_at) VALUES ($1, date_trunc('milliseconds', now()))
     ON CONFLICT (conference_id) DO UPDATE SET started_at = excluded.started_at
       WHERE a.started_at IS NULL OR a.started_at < now() - interval '${CRASHED_AFTER}'
     RETURNING started_at`,
    [conferenceId],
  );
  if (row) return row.started_at;
  const message = "The meetings are being arranged. This takes up to a minute.";
  return refuseState("ARRANGEMENT_RUNNING", "RUNNING", message);
}

function changedMeanwhile(): InvalidState {
  const message = "The programme has changed while the meetings were being arranged. Arrange them again.";
  return new InvalidState(ErrorReason.ARRANGEMENT_OUTDATED, "CHANGED", message);
}

/** Replaces the times and tables of all meetings, except for those that were declined or withdrawn meanwhile. */
async function save(
  tx: EntityManager,
  conferenceId: string,
  { requests, busy }: ArrangementProblem,
  { meetings, isOptimal }: Arrangement,
): Promise<BilateralArrangement> {
  await tx.query(
    "DELETE FROM bilateral_attendee WHERE request_id IN (SELECT id FROM bilateral_request WHERE conference_id = $1)",
    [conferenceId],
  );
  await tx.query(
    `INSERT INTO bilateral_attendee (request_id, is_first, delegation_id, sitting_id, table_number)
     SELECT r.id, is_first, CASE WHEN is_first THEN r.first_delegation_id ELSE r.second_delegation_id END, m.sitting_id, m.table_number
     FROM unnest($1::uuid[], $2::uuid[], $3::int[]) m(request_id, sitting_id, table_number)
     JOIN bilateral_request r ON r.id = m.request_id AND r.state = 'ACCEPTED' CROSS JOIN (VALUES (true), (false)) side(is_first)`,
    [meetings.map((one) => one.requestId), meetings.map((one) => one.slotId), meetings.map((one) => one.table)],
  );
  const totals = roundTotals({ arranged: meetings.length, requested: requests.length });
  const delegations = await tx.findBy(Delegation, { conferenceId, ...TAKING_PART });
  const mayTell = areEquallyFree(
    delegations.map(({ id }) => id),
    busy,
  );
  await tx.query(
    `UPDATE bilateral_arrangement SET arranged_at = now(), arranged = $2, requested = $3, is_optimal = $4, is_complete = $5
     WHERE conference_id = $1`,
    [conferenceId, totals.arranged, totals.requested, isOptimal, mayTell ? meetings.length === requests.length : null],
  );
  return tx.findOneByOrFail(BilateralArrangement, { conferenceId });
}
