import type { EntityManager } from "typeorm";
import { forEachKey, queryPrepared } from "../../platform/database/prepared-statements.js";
import { readRules, type StoredRules } from "../conference/rule-sets/rule-set.rules.js";
import { queueOf, type QueuePosition, type WaitingIntervention } from "./speakers-list.rules.js";
import type { SpeakingPolicy } from "./speakers-list.enums.js";

interface ListRow {
  id: string;
  is_open: boolean | null;
  seconds: number | null;
  policy: SpeakingPolicy | null;
  rules: StoredRules;
}

/** The settings of a speakers' list. Before the list is first opened, they come from the rule set. */
export interface SpeakersListSettings {
  readonly isOpen: boolean;
  readonly seconds: number | null;
  readonly policy: SpeakingPolicy;
  readonly observersLast: boolean;
}

export async function settingsOf(
  tx: EntityManager,
  itemIds: readonly string[],
): Promise<Map<string, SpeakersListSettings>> {
  const rows = await queryPrepared<ListRow>(
    tx,
    "speakers_list_settings",
    forEachKey(
      ["id"],
      `SELECT i.id, l.is_open, l.seconds, l.policy, r.rules
     FROM agenda_item i JOIN round_table t ON t.id = i.round_table_id JOIN conference c ON c.id = t.conference_id
     JOIN rule_set r ON r.id = c.rule_set_id LEFT JOIN speakers_list l ON l.agenda_item_id = i.id WHERE i.id = k.id`,
    ),
    [itemIds],
  );
  return new Map(
    rows.map((row) => {
      const { speaking } = readRules(row.rules);
      const { observersLast } = speaking;
      const opened = row.is_open !== null;
      const seconds = opened ? row.seconds : speaking.seconds;
      const policy = row.policy ?? (speaking.policy as SpeakingPolicy);
      return [row.id, { isOpen: row.is_open ?? false, seconds, policy, observersLast }];
    }),
  );
}

type QueuedIntervention = WaitingIntervention & { readonly itemId: string };

/** The waiting interventions of each agenda item, in the order in which they will be called. */
export async function queuesOf(tx: EntityManager, itemIds: readonly string[]): Promise<Map<string, QueuePosition[]>> {
  const waiting = await queryPrepared<QueuedIntervention>(
    tx,
    "queued_interventions",
    forEachKey(
      ["id"],
      `SELECT v.agenda_item_id AS "itemId", v.id, v.delegation_id AS "delegationId", v.kind,
       coalesce(v.restored_number, v.number) AS number, d.kind = 'OBSERVER' AS "isObserver"
     FROM intervention v JOIN delegation d ON d.id = v.delegation_id WHERE v.agenda_item_id = k.id AND v.state = 'QUEUED'`,
    ),
    [itemIds],
  );
  if (waiting.length === 0) return new Map(itemIds.map((id) => [id, []]));
  const settings = await settingsOf(tx, itemIds);
  const spoken: { item_id: string; delegation_id: string; times: number }[] = await tx.query(
    `SELECT agenda_item_id AS item_id, delegation_id, count(DISTINCT coalesce(restored_number, number))::int AS times
     FROM intervention
     WHERE agenda_item_id = ANY($1) AND started_at IS NOT NULL AND kind IN ('STATEMENT', 'QUESTION') GROUP BY 1, 2`,
    [itemIds],
  );
  return new Map(
    [...settings].map(([id, rules]) => {
      const times = spoken.filter((row) => row.item_id === id).map((row) => [row.delegation_id, row.times] as const);
      const queued = waiting.filter((one) => one.itemId === id);
      return [id, queueOf(queued, new Map(times), rules)];
    }),
  );
}
