import type { EntityManager } from "typeorm";
import { requireVersion } from "../../domain/require-seen.js";
import type { Transactions } from "../../event-log/transactions.js";
import { InvalidState, NotFound } from "../../platform/graphql/domain-errors.js";
import { joinKey } from "../../platform/graphql/context.js";
import { requireId, requireText } from "../../platform/graphql/input.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { ErrorReason } from "../../domain/error-reason.enums.js";
import type { Viewer } from "../../domain/identity/viewer.policy.js";
import { QUOTAS } from "../../domain/quotas.rules.js";
import { conclusionsOf } from "../../domain/conclusions/conclusions.loaders.js";
import { refuseViewer, requireRoom } from "../../domain/refusals.js";
import { Action, ActionStatus, ProgressReport } from "./action.entity.js";
import type { ChangeActionInput, PlanActionInput, ReportProgressInput } from "./follow-up.inputs.js";
import { areReadable, type FollowUpViewer, followUpViewers, isRepresentative } from "./follow-up.policy.js";

/** How many actions a country can have for one conclusion. */
export const MAXIMUM_ACTIONS = 20;
/** How many progress reports an action can have. */
export const MAXIMUM_REPORTS = 100;

interface ActionContent {
  readonly text: string;
  readonly agency?: string | null;
  readonly dueOn?: string | null;
}

/**
 * What countries do about the conclusions of a conference, mostly after it was closed. Nothing here publishes an event or writes to
 * the audit trail, because reports may be confidential.
 */
export class FollowUpService {
  constructor(private readonly transactions: Transactions) {}

  /** Adds an action of the viewer's country. */
  plan(viewer: Viewer, input: PlanActionInput): Promise<Action> {
    const recommendationId = requireId(input.conclusionId);
    const values = requireValues(input);
    return this.transactions.run(viewer, async (tx) => {
      const own = await findViewer(tx, viewer);
      // So that the conference is not reopened at the same time, which takes back its conclusions.
      await tx.query(
        `SELECT FROM conference WHERE series_id = $2 AND id = (
           SELECT conference_id FROM round_table t JOIN recommendation r ON r.round_table_id = t.id WHERE r.id = $1) FOR SHARE`,
        [recommendationId, own.series_id],
      );
      await requireConclusion(tx, own, recommendationId);
      const countryCode = requireCountry(own);
      // So that colleagues cannot exceed the maximum together.
      await tx.query("SELECT FROM delegation WHERE id = $1 FOR NO KEY UPDATE", [own.delegation_id]);
      if ((await tx.countBy(Action, { recommendationId, countryCode })) >= MAXIMUM_ACTIONS)
        refuse(
          tooMany(ErrorReason.TOO_MANY_ACTIONS, `Your country has ${MAXIMUM_ACTIONS} actions for this conclusion`),
        );
      await requireRoomInSeries(tx, own.series_id, countryCode);
      const id = uuidv7();
      await tx.insert(Action, { ...values, id, recommendationId, countryCode });
      return tx.findOneByOrFail(Action, { id });
    });
  }

  /** Changes an action of the viewer's country. A retry changes nothing. */
  async change(viewer: Viewer, { actionId, expectedVersion, ...input }: ChangeActionInput): Promise<Action> {
    const sent = {
      ...(input.text != null && { text: requireActionText(input.text) }),
      ...(input.agency !== undefined && { agency: requireAgency(input.agency) }),
      ...(input.dueOn !== undefined && { dueOn: input.dueOn }),
    };
    return this.transactions.run(viewer, async (tx) => {
      const action = await lockAction(tx, viewer, actionId);
      const { id, version, text, agency, dueOn } = action;
      const values = { text, agency, dueOn, ...sent };
      if (text === values.text && agency === values.agency && dueOn === values.dueOn) return action;
      // With the action in `objects`, the client can show the words of the colleague.
      requireVersion(expectedVersion, version, [action]);
      await tx.update(Action, { id }, { ...values, version: version + 1 });
      return tx.findOneByOrFail(Action, { id });
    });
  }

  /** Adds a progress report. */
  report(viewer: Viewer, { actionId, status, audience, ...input }: ReportProgressInput): Promise<Action> {
    const text = optionalText("text", input.text, 5_000);
    return this.transactions.run(viewer, async (tx) => {
      const { id } = await lockAction(tx, viewer, actionId);
      const number = 1 + (await tx.countBy(ProgressReport, { actionId: id }));
      if (number > MAXIMUM_REPORTS)
        refuse(tooMany(ErrorReason.TOO_MANY_REPORTS, `This action has ${MAXIMUM_REPORTS} progress reports`));
      const { region_id: regionId } = await findViewer(tx, viewer);
      await tx.insert(ProgressReport, { actionId: id, number, status, text, audience, regionId });
      await tx.update(Action, { id }, { status: ActionStatus[status], audience, regionId });
      return tx.findOneByOrFail(Action, { id });
    });
  }
}

/** Throws `NotFound` for administrators of the server, who take part in no conference. */
async function findViewer(tx: EntityManager, { accountId }: Viewer): Promise<FollowUpViewer> {
  const [own] = await followUpViewers({ read: (work) => work(tx) }, [accountId]);
  return own ?? refuse(new NotFound());
}

/** Returns the code of the country for which the viewer acts. Throws `NotEntitled` if there is none. */
function requireCountry(own: FollowUpViewer): string {
  if (own.country_code === null || !isRepresentative(own)) {
    const message = "Only heads of delegation and alternates of member countries can do this.";
    return refuseViewer("DELEGATION_OFFICE", message);
  }
  if (own.is_succeeded) {
    const message =
      "Your country has people at a newer conference of this series. Its head of delegation and alternates there can do this now.";
    return refuseViewer("NEWER_EDITION", message);
  }
  return own.country_code;
}

/** Throws `NotFound` unless this is a published conclusion of the viewer's conference or of an earlier one. */
async function requireConclusion(
  tx: EntityManager,
  { series_id: seriesId, number }: FollowUpViewer,
  id: string,
): Promise<void> {
  const [edition]: { id: string }[] = await tx.query(
    `SELECT c.id FROM recommendation r JOIN round_table t ON t.id = r.round_table_id JOIN conference c ON c.id = t.conference_id
     WHERE r.id = $1 AND c.series_id = $2 AND c.number <= $3`,
    [id, seriesId, number],
  );
  const [conclusions] = edition ? await conclusionsOf({ read: (work) => work(tx) }, [edition.id]) : [];
  if (!conclusions?.some((one) => one.id === id)) refuse(new NotFound());
}

async function requireRoomInSeries(tx: EntityManager, seriesId: string, countryCode: string): Promise<void> {
  const [row]: { count: number }[] = await tx.query(
    `SELECT count(*)::int AS count FROM action a JOIN recommendation r ON r.id = a.recommendation_id
     JOIN round_table t ON t.id = r.round_table_id JOIN conference c ON c.id = t.conference_id
     WHERE a.country_code = $2 AND c.series_id = $1`,
    [seriesId, countryCode],
  );
  requireRoom("QUOTA_REACHED", row!.count, QUOTAS.actionsOfCountry, "A country can have {quota} actions in a series.");
}

/** Locks an action of the viewer's country. Throws `NotFound` if the viewer may not see it. */
async function lockAction(tx: EntityManager, viewer: Viewer, actionId: string): Promise<Action> {
  const id = requireId(actionId);
  const [isReadable] = await areReadable({ read: (work) => work(tx) }, [joinKey(viewer.accountId, id)]);
  if (!isReadable) return refuse(new NotFound());
  const countryCode = requireCountry(await findViewer(tx, viewer));
  const action = await tx.findOneOrFail(Action, { where: { id }, lock: { mode: "pessimistic_write" } });
  if (action.countryCode !== countryCode) refuseViewer("DELEGATION_OFFICE", "This is the action of another country.");
  return action;
}

function requireValues({ text, agency, dueOn }: ActionContent): Pick<Action, "text" | "agency" | "dueOn"> {
  return { text: requireActionText(text), agency: requireAgency(agency), dueOn: dueOn ?? null };
}

const requireActionText = (text: string): string => requireText("text", text, 2_000);
const requireAgency = (agency: string | null | undefined): string | null => optionalText("agency", agency, 300);

function optionalText(field: string, value: string | null | undefined, maximum: number): string | null {
  return value == null || value.trim() === "" ? null : requireText(field, value, maximum);
}

function tooMany(reason: ErrorReason, what: string): InvalidState {
  return new InvalidState(reason, "FULL", `${what}, which is the limit.`);
}
