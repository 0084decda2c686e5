import type { EntityManager } from "typeorm";
import { isTrailClosed } from "../../audit-trail/is-trail-closed.js";
import type { Transactions } from "../../event-log/transactions.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { requireId } from "../../platform/graphql/input.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { recordStructure } from "../audit-trail/read-imported-content.js";
import { Conference } from "../conference/conference.entity.js";
import type { Delegation } from "../conference/delegations/delegation.entity.js";
import { holdStructure, requireSecretariat } from "../conference/lock-conference.js";
import { Participation } from "../conference/participation.entity.js";
import type { Region } from "../conference/regions/region.entity.js";
import type { ChangeMeans, Hooks } from "../domain-module.js";
import type { AccessCodeService } from "../identity/access-code.service.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { refuseViewer } from "../refusals.js";
import { findAdmission, lockAllRoundTables } from "../round-table/access.js";
import { AgendaItem } from "../round-table/agenda-items/agenda-item.entity.js";
import { RoundTable } from "../round-table/round-table.entity.js";
import { afterCountdowns } from "./after-countdowns.js";
import { Consequences } from "./consequences.types.js";
import type { FormedGroup, StructureChange } from "./structure-change.js";

/** The object that a mutation names: its type and its id. */
type Subject = readonly [
  type:
    | typeof Conference
    | typeof Region
    | typeof Delegation
    | typeof RoundTable
    | typeof Participation
    | typeof AgendaItem,
  id: string,
];

/** Runs the changes of a conference's structure, one after the other, for its secretariat. */
export class StructureService {
  constructor(
    private readonly transactions: Transactions,
    private readonly codes: AccessCodeService,
    private readonly hooks: Hooks,
  ) {}

  /** `work` must find its subject with `findOwn()`, because it can be removed during the wait for the locks. */
  change<Result>(
    viewer: Viewer,
    subject: Subject,
    work: (change: StructureChange) => Promise<Result>,
    dryRun = false,
  ): Promise<Result> {
    const { codes, hooks } = this;
    return afterCountdowns((giveWay) =>
      this.transactions[dryRun ? "dryRun" : "run"](viewer, async (tx) => {
        const { conferenceId } = await requireSecretariatFor(tx, viewer, subject);
        await holdStructure(tx, conferenceId, "write");
        await giveWay(tx, conferenceId);
        const change = await beginChange({ tx, viewer, codes, hooks }, conferenceId, dryRun);
        await requireSecretariat(tx, viewer, conferenceId, ACTION); // the viewer may have left it during the wait
        return work(change);
      }),
    );
  }
}

/** Locks the round tables and the conference. The transaction must hold the structure exclusively. */
export async function beginChange(means: ChangeMeans, id: string, dryRun = false): Promise<StructureChange> {
  const { tx, viewer } = means;
  const roundTables = await lockAllRoundTables(tx, id);
  const conference = await tx.findOneOrFail(Conference, { where: { id }, lock: { mode: "for_no_key_update" } });
  if (await isTrailClosed(tx, id)) refuseViewer("TRAIL_CLOSED");
  if (!conference.isStructureAudited && !dryRun) await recordStructure(tx, id);
  const actor = await tx.findOneByOrFail(Participation, { accountId: viewer.accountId });
  return { ...means, actor, conference, roundTables, groups: await groupsOf(tx, id), consequences: new Consequences() };
}

const ACTION = "Changing the structure of a conference";

/** Throws `NotFound` if the viewer cannot see the subject, and `NotEntitled` for everybody else but the secretariat. */
async function requireSecretariatFor(
  tx: EntityManager,
  viewer: Viewer,
  [type, given]: Subject,
): Promise<Participation> {
  const id = requireId(given);
  const actor = (await tx.findOneBy(Participation, { accountId: viewer.accountId })) ?? refuse(new NotFound());
  const { conferenceId } = actor;
  if (type === Conference && id !== conferenceId) refuse(new NotFound());
  if (actor.isSecretariat) return actor;
  return (await isVisible(tx, viewer, [type, id], conferenceId))
    ? refuseViewer("SECRETARIAT_ONLY", `${ACTION} is only for the secretariat.`)
    : refuse(new NotFound());
}

async function isVisible(
  tx: EntityManager,
  viewer: Viewer,
  [type, id]: Subject,
  conferenceId: string,
): Promise<boolean> {
  if (type === Conference) return true;
  if (type !== RoundTable && type !== AgendaItem)
    return tx.existsBy<{ id: string; conferenceId: string }>(type, { id, conferenceId });
  const roundTableId = type === RoundTable ? id : (await tx.findOneBy(AgendaItem, { id }))?.roundTableId;
  return roundTableId !== undefined && (await findAdmission(tx, viewer, roundTableId)) !== null;
}

function groupsOf(tx: EntityManager, conferenceId: string): Promise<FormedGroup[]> {
  return tx.query(
    `SELECT g.round_table_id AS id, r.round_table_id AS "parentId", g.returned_at IS NOT NULL AS "isReturned"
     FROM round_table t JOIN drafting_group g ON g.round_table_id = t.id JOIN recommendation r ON r.id = g.origin_id
     WHERE t.conference_id = $1`,
    [conferenceId],
  );
}
