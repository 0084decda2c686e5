import type { Transaction, Transactions } from "../../../event-log/transactions.js";
import type { Reader } from "../../../platform/database/database.js";
import { inOneRoundTrip, queryPrepared } from "../../../platform/database/prepared-statements.js";
import { joinKey } from "../../../platform/graphql/context.js";
import { NotFound } from "../../../platform/graphql/domain-errors.js";
import { requireId } from "../../../platform/graphql/input.js";
import { refuse } from "../../../platform/kernel/refusal.js";
import type { Viewer } from "../../identity/viewer.policy.js";
import { RATES } from "../../quotas.rules.js";
import { refuseViewer } from "../../refusals.js";
import { requireSeen } from "../../require-seen.js";
import { type Admission, ADMISSIONS } from "../../round-table/admission.policy.js";
import { readPresenceCheck, withCheckIn } from "../../round-table/attendance/automatic-check-in.js";
import { lockRates } from "../../round-table/limit-rate.js";
import { ownDelegationIds, type Recorder, type RoomBatch, RoomQueue } from "../../round-table/room-queue.js";
import { Breakout } from "../breakout.entity.js";
import { IdeaSupportChangedEvent } from "../breakout.events.js";
import { shownIdeaById, wordingOf } from "../breakout.loaders.js";
import { memberDelegationOf } from "../breakout.policy.js";
import type { Idea } from "./idea.entity.js";
import type { SupportIdeaInput } from "./idea.inputs.js";
import { keysOf, lockBreakoutRow, requireOpenBreakout } from "../lock-breakout.js";

interface Support {
  readonly ideaId: string;
  readonly isSupported: boolean;
  readonly expectedVersion: number | null;
  readonly hidesNames: boolean;
}

type Change = { ideaId: string; delegationId: string; isSupported: boolean };

const INTERVAL_MS = 100;

/**
 * Records the support of ideas, which a whole room sends at once. The requests of a tenth of a second share a transaction
 * and an event, so the number of events does not grow with the room. The first after a quiet moment does not wait, unless
 * names are hidden: an event of its own could tell those who watch a delegate which idea that was.
 */
export class IdeaSupportService {
  private readonly queue: RoomQueue<Support, Idea>;

  constructor(private readonly transactions: Transactions) {
    this.queue = new RoomQueue(transactions, {
      subject: Breakout,
      intervalMilliseconds: INTERVAL_MS,
      delayOf: ({ hidesNames }) => (hidesNames ? INTERVAL_MS : 0),
      prepare: prepareSupport,
    });
  }

  /** Safe to repeat. */
  async support(viewer: Viewer, input: SupportIdeaInput): Promise<Idea> {
    const { isSupported, expectedVersion = null } = input;
    const ideaId = requireId(input.ideaId);
    // People who are not admitted must not make the round table wait.
    const [found] = await this.transactions.read((tx) =>
      queryPrepared<{ breakoutId: string; hidesNames: boolean }>(tx, "idea_if_admitted", FIND, [
        viewer.accountId,
        ideaId,
      ]),
    );
    if (!found) return refuse(new NotFound());
    const { breakoutId, hidesNames } = found;
    const support = { ideaId, isSupported, expectedVersion, hidesNames };
    return withCheckIn(this.transactions, viewer, () => this.queue.run(viewer, breakoutId, support));
  }
}

const FIND = `
  SELECT breakout_id AS "breakoutId", (SELECT hides_names FROM breakout WHERE id = i.breakout_id) AS "hidesNames" FROM idea i
  WHERE id = $2 AND EXISTS (${ADMISSIONS} AND t.id = i.round_table_id)`;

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

async function prepareSupport(
  tx: Transaction,
  { subjectId, roundTable, requests }: RoomBatch<Support>,
): Promise<Recorder<Support, Idea>> {
  const reader: Reader = { read: (work) => work(tx) };
  const ideaIds = [...new Set(requests.map(({ item }) => item.ideaId))];
  // Support is limited by the number of ideas, unless it is taken back.
  const takenBack = requests.filter(({ item }) => !item.isSupported);
  const [breakout, ideas, wordings, rates, requirePresent] = await inOneRoundTrip([
    lockBreakoutRow(tx, subjectId),
    shownIdeaById(reader, ideaIds),
    wordingOf(reader, ideaIds),
    lockRates(tx, takenBack, "ideas", RATES.ideas),
    readPresenceCheck(tx, roundTable.id, ownDelegationIds(requests)),
  ]);
  const wanted = new Map<string, Change>();
  return {
    decide({ admission, item: { ideaId, isSupported, expectedVersion } }) {
      const index = ideaIds.indexOf(ideaId);
      const idea = ideas[index] ?? refuse(new NotFound());
      const delegationId = requireSupporter(breakout, idea, admission);
      if (isSupported) {
        requireSeenIdea(idea, expectedVersion, wordings[index]!.number);
        requirePresent({ delegationId, admission, isHidden: breakout.hidesNames });
      } else rates.count(admission);
      wanted.set(joinKey(ideaId, delegationId), { ideaId, delegationId, isSupported }); // the later request counts
      return idea;
    },
    async write() {
      const columns = (["ideaId", "delegationId", "isSupported"] as const).map((key) =>
        [...wanted.values()].map((change) => change[key]),
      );
      const [, changes] = await inOneRoundTrip([
        rates.write(),
        queryPrepared<Change>(tx, "write_idea_support", WRITE, columns),
      ]);
      if (changes.length > 0) tx.publish(IdeaSupportChangedEvent, roundTable.id, { ...keysOf(breakout), changes });
    },
  };
}

export function requireSeenIdea(idea: Idea, sent: number | null, current: number): void {
  const refusal = { reason: "STALE_VERSION", state: "EDITED" } as const;
  requireSeen({ field: "expectedVersion", sent, ifOmitted: 1, current, refusal, objects: [idea] });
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
