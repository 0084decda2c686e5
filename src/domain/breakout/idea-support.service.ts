import type { Transaction, Transactions } from "../../event-log/transactions.js";
import type { Reader } from "../../platform/database/database.js";
import { anyOf, queryPrepared } from "../../platform/database/prepared-statements.js";
import { joinKey } from "../../platform/graphql/context.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { requireId } from "../../platform/graphql/input.js";
import { BatchQueue, type Outcome } from "../../platform/kernel/batch-queue.js";
import { refuse, Refusal } from "../../platform/kernel/refusal.js";
import { type Claiming, runEachOnce } from "../identity/key-claim.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { RATES } from "../quotas.rules.js";
import { refuseState, refuseViewer } from "../refusals.js";
import { acquireRoundTableLock } from "../round-table/access.js";
import {
  type Admission,
  type AdmissionRow,
  ADMISSIONS,
  admissionsOf,
  toAdmission,
} from "../round-table/admission.policy.js";
import { limitRate } from "../round-table/limit-rate.js";
import type { Breakout } from "./breakout.entity.js";
import { IdeaSupportChangedEvent } from "./breakout.events.js";
import { shownIdeaById, wordingOf } from "./breakout.loaders.js";
import { memberDelegationOf } from "./breakout.policy.js";
import type { Idea } from "./idea.entity.js";
import type { SupportIdeaInput } from "./idea.inputs.js";
import { keysOf, lockBreakoutRow, requireOpenBreakout } from "./lock-breakout.js";

interface Request extends Claiming {
  readonly accountId: string;
  readonly roundTableId: string;
  readonly ideaId: string;
  readonly isSupported: boolean;
  readonly expectedVersion: number | null;
}

type Change = { ideaId: string; delegationId: string; isSupported: boolean };

/**
 * Records the support of ideas, which a whole room sends at once. The requests of a tenth of a second share a transaction
 * and an event, so the number of events does not grow with the room.
 */
export class IdeaSupportService {
  private readonly queue: BatchQueue<Request, Idea>;

  constructor(private readonly transactions: Transactions) {
    this.queue = new BatchQueue(
      (id, requests) =>
        transactions.run(null, (tx) => runEachOnce(tx, requests, (fresh) => recordSupport(tx, id, fresh))),
      {
        maximumBatchSize: 200,
        delayMilliseconds: 100,
      },
    );
  }

  /** Safe to repeat. */
  async support({ accountId, keyClaim }: Viewer, input: SupportIdeaInput): Promise<Idea> {
    const { isSupported, expectedVersion = null } = input;
    const ideaId = requireId(input.ideaId);
    // People who are not admitted must not make the round table wait.
    const [found] = await this.transactions.read((tx) =>
      queryPrepared<{ breakoutId: string; roundTableId: string }>(tx, "idea_if_admitted", FIND, [accountId, ideaId]),
    );
    if (!found) return refuse(new NotFound());
    const { breakoutId, roundTableId } = found;
    return this.queue.run(breakoutId, { accountId, keyClaim, roundTableId, ideaId, isSupported, expectedVersion });
  }
}

const FIND = `
  SELECT breakout_id AS "breakoutId", round_table_id AS "roundTableId" FROM idea i
  WHERE id = $2 AND EXISTS (${ADMISSIONS} AND t.id = i.round_table_id)`;

const ADMITTED = admissionsOf(`p.account_id = ${anyOf("$2")} AND t.id = $1`);

// Returns only real changes. The list names each pair once, so the two parts touch different rows.
const WRITE = `
  WITH wanted AS (
    SELECT * FROM unnest($1::uuid[], $2::uuid[], $3::boolean[]) w(idea_id, delegation_id, is_supported)
  ), added AS (
    INSERT INTO idea_support SELECT idea_id, delegation_id FROM wanted WHERE is_supported
    ON CONFLICT DO NOTHING RETURNING idea_id, delegation_id, true AS is_supported
  ), removed AS (
    DELETE FROM idea_support s USING wanted w
    WHERE s.idea_id = ANY(ARRAY(SELECT idea_id FROM wanted WHERE NOT is_supported))
      AND (s.idea_id, s.delegation_id) = (w.idea_id, w.delegation_id) AND NOT w.is_supported
    RETURNING s.idea_id, s.delegation_id, false
  )
  SELECT idea_id AS "ideaId", delegation_id AS "delegationId", is_supported AS "isSupported"
  FROM (TABLE added UNION ALL TABLE removed) changed ORDER BY 1, 2`;

async function recordSupport(
  tx: Transaction,
  breakoutId: string,
  requests: readonly Request[],
): Promise<Outcome<Idea>[]> {
  const { roundTableId } = requests[0]!;
  await acquireRoundTableLock(tx, roundTableId, "share");
  const breakout = await lockBreakoutRow(tx, breakoutId);
  const rows = await queryPrepared<AdmissionRow & { account_id: string }>(tx, "admitted_accounts", ADMITTED, [
    roundTableId,
    requests.map(({ accountId }) => accountId),
  ]);
  const admissions = new Map(rows.map((row) => [row.account_id, toAdmission(row)]));
  const reader: Reader = { read: (work) => work(tx) };
  const ideaIds = requests.map(({ ideaId }) => ideaId);
  const ideas = await shownIdeaById(reader, ideaIds);
  const wordings = requests.some(({ expectedVersion }) => expectedVersion !== null)
    ? await wordingOf(reader, ideaIds)
    : [];

  const wanted = new Map<string, Change>();
  const outcomes: Outcome<Idea>[] = [];
  // The rate counters are locked in one order, because the batch of another breakout may need the same ones.
  const delegationOf = ({ accountId }: Request): string => admissions.get(accountId)?.seat?.delegationId ?? "";
  const ordered = [...requests.entries()].sort(([, a], [, b]) => delegationOf(a).localeCompare(delegationOf(b)));
  for (const [index, { accountId, ideaId, isSupported, expectedVersion }] of ordered)
    try {
      const [idea, admission] = [ideas[index], admissions.get(accountId)];
      if (!idea || !admission) throw new Refusal(new NotFound());
      const delegationId = requireSupporter(breakout, idea, admission);
      if (isSupported && expectedVersion !== null && expectedVersion !== wordings[index]!.number)
        refuseState("STALE_VERSION", "EDITED", "The idea was changed meanwhile. Read it again.", [idea]);
      // Support is limited by the number of ideas, unless it is taken back.
      if (!isSupported) await limitRate(tx, admission, "ideas", RATES.ideas);
      wanted.set(joinKey(ideaId, delegationId), { ideaId, delegationId, isSupported }); // the later request counts
      outcomes[index] = { value: idea };
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      outcomes[index] = { error };
    }

  const columns = (["ideaId", "delegationId", "isSupported"] as const).map((key) =>
    [...wanted.values()].map((one) => one[key]),
  );
  const changes = await queryPrepared<Change>(tx, "write_idea_support", WRITE, columns);
  if (changes.length > 0) tx.publish(IdeaSupportChangedEvent, roundTableId, { ...keysOf(breakout), changes });
  return outcomes;
}

/** Returns the viewer's delegation if it may support the idea. */
function requireSupporter(breakout: Breakout, idea: Idea, admission: Admission): string {
  const delegationId =
    memberDelegationOf(admission) ??
    refuseViewer("DELEGATIONS_ONLY", "Only member delegations with a seat at this round table can support ideas.");
  if (delegationId === idea.delegationId) refuseViewer("OWN_IDEA");
  requireOpenBreakout(breakout);
  return delegationId;
}
