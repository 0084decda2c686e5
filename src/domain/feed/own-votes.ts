import type { EntityManager } from "typeorm";
import { kindOf } from "../../event-log/declared-event.js";
import type { OwnData } from "../../event-log/live-queries/source.js";
import { queryPrepared } from "../../platform/database/prepared-statements.js";
import type { VoteChoice } from "../ballot/ballot.enums.js";
import { shownKindOf } from "../ballot/motion.events.js";
import { TurnoutChangedEvent } from "../ballot/secret/secret.events.js";
import { changeRule } from "./frequent-events.js";

/** The votes of each person's delegation in the undeclared ballots of a round table. Secret papers cause no read. */
export function ownVotesAt(roundTableId: string): OwnData {
  const changesVotes = changeRule(new Set(["Ballot.votes"]));
  return {
    isChangedBy: (event) => shownKindOf(event) !== kindOf(TurnoutChangedEvent) && changesVotes(event),
    read: (tx, accountIds) => readOwnVotes(tx, roundTableId, accountIds),
  };
}

type OwnVote = { ballotId: string; choice: VoteChoice };

async function readOwnVotes(
  tx: EntityManager,
  roundTableId: string,
  accountIds: readonly string[],
): Promise<Map<string, OwnVote[]>> {
  const rows: { account_id: string; votes: OwnVote[] }[] = await queryPrepared(tx, "own_votes", OWN_VOTES, [
    roundTableId,
    accountIds,
  ]);
  return new Map(rows.map((row) => [row.account_id, row.votes]));
}

// The conditions are those of `maySeeOwnVote()`. With `OFFSET 0`, each vote finds its people by index, whatever the statistics say.
const OWN_VOTES = `
  SELECT people.account_id,
         json_agg(json_build_object('ballotId', b.id, 'choice', v.choice) ORDER BY b.opened_at, b.id) AS votes
  FROM ballot b CROSS JOIN LATERAL (SELECT delegation_id, choice FROM vote WHERE ballot_id = b.id OFFSET 0) v
  CROSS JOIN LATERAL (
    SELECT (SELECT account_id FROM participation WHERE id = d.participation_id) FROM delegate d
    WHERE d.delegation_id = v.delegation_id AND d.withdrawn_at IS NULL
      AND EXISTS (SELECT FROM seat WHERE round_table_id = $1 AND delegation_id = v.delegation_id AND ended_at IS NULL)
    OFFSET 0
  ) people
  WHERE b.round_table_id = $1 AND b.state IN ('OPEN', 'LOCKING', 'CLOSED') AND b.mode <> 'SECRET'
    AND people.account_id = ANY($2::uuid[])
  GROUP BY people.account_id`;
