import type { Policy } from "../../platform/graphql/policy.js";
import { forEachKey, queryPrepared } from "../../platform/database/prepared-statements.js";
import type { Reader } from "../../platform/database/database.js";
import { type Context, joinKey, orderByKey, splitKeys } from "../../platform/graphql/context.js";
import { DelegateFunction } from "../conference/delegations/delegate.entity.js";
import { DelegationKind } from "../conference/delegations/delegation.entity.js";
import { NotShareable } from "../../platform/graphql/sharing.js";
import { viewerOf } from "../identity/viewer.policy.js";
import { AppointmentRole } from "./chair/appointment.entity.js";

/** The role that decides what a viewer can see at a round table. */
export type ViewerRole = "STAFF" | "DELEGATE" | "OBSERVER";

/** A viewer's admission to one round table. Without an admission, the API behaves as if the round table did not exist. */
export interface Admission {
  readonly roundTableId: string;
  readonly participationId: string;
  readonly isSecretariat: boolean;
  readonly roles: readonly AppointmentRole[];
  /** Whether the viewer has the chair now. Several people may run the sitting, but only one presides. */
  readonly isPresiding: boolean;
  /** Whether the viewer is a hall screen of this round table. Its role is OBSERVER. */
  readonly isHallScreen: boolean;
  /** Whether the viewer is a person whose delegations have never had a seat here. False for an API token. */
  readonly isImpartial: boolean;
  /** Null unless the viewer's delegation has a seat at the round table. */
  readonly seat: {
    readonly id: string;
    readonly delegationId: string;
    readonly delegateId: string;
    /** An OBSERVER delegation has a seat but no vote, and may only request the floor for statements and questions. */
    readonly kind: DelegationKind;
    readonly function: DelegateFunction;
  } | null;
}

/** A row of ADMISSIONS. */
export interface AdmissionRow {
  round_table_id: string;
  participation_id: string;
  is_secretariat: boolean;
  roles: AppointmentRole[];
  is_presiding: boolean;
  is_hall_screen: boolean;
  is_impartial: boolean;
  seat_id: string | null;
  delegation_id: string | null;
  delegation_kind: DelegationKind | null;
  delegate_id: string | null;
  function: DelegateFunction | null;
}

/**
 * SQL that returns one row for each account and round table to which the account is admitted. `condition` is SQL and can
 * use the aliases `p` (participation) and `t` (round table).
 */
export const admissionsOf = (condition: string): string => `
  SELECT p.account_id, t.id AS round_table_id, p.id AS participation_id, p.is_secretariat,
         coalesce(r.roles, '{}') AS roles, coalesce(t.presiding_id = p.id, 'FACILITATOR' = ANY(r.roles), false) AS is_presiding, s.id AS seat_id, d.delegation_id, n.kind AS delegation_kind, d.id AS delegate_id, d.function,
         CASE WHEN r.roles IS NULL THEN false
              ELSE coalesce(p.id = (SELECT participation_id FROM hall_screen WHERE round_table_id = t.id), false) END AS is_hall_screen,
         CASE WHEN s.id IS NOT NULL OR p.api_token_id IS NOT NULL THEN false
              ELSE (SELECT count(*) = 0 FROM seat WHERE round_table_id = t.id
                    AND delegation_id = ANY(ARRAY(SELECT delegation_id FROM delegate WHERE participation_id = p.id))) END AS is_impartial
  FROM participation p
  JOIN round_table t ON t.conference_id = p.conference_id
  LEFT JOIN delegate d ON d.participation_id = p.id AND d.withdrawn_at IS NULL
  LEFT JOIN delegation n ON n.id = d.delegation_id
  LEFT JOIN seat s ON s.round_table_id = t.id AND s.delegation_id = d.delegation_id AND s.ended_at IS NULL AND s.admits
  LEFT JOIN LATERAL (
    SELECT array_agg(a.role) AS roles FROM appointment a
    WHERE a.round_table_id = t.id AND a.participation_id = p.id AND a.ended_at IS NULL
  ) r ON true
  WHERE ${condition} AND (p.is_secretariat OR s.id IS NOT NULL OR r.roles IS NOT NULL)`;

/** The same for one account, $1. Callers append a condition that selects the round tables. */
export const ADMISSIONS = admissionsOf("p.account_id = $1");

export function toAdmission(row: AdmissionRow): Admission {
  const { seat_id: id, delegation_id: delegationId, delegate_id: delegateId, delegation_kind: kind } = row;
  return {
    roundTableId: row.round_table_id,
    participationId: row.participation_id,
    isSecretariat: row.is_secretariat,
    roles: row.roles,
    isPresiding: row.is_presiding,
    isHallScreen: row.is_hall_screen,
    isImpartial: row.is_impartial,
    seat:
      id && delegationId && delegateId && kind && row.function
        ? { id, delegationId, delegateId, kind, function: row.function }
        : null,
  };
}

const ADMISSIONS_BY_ACCOUNT = forEachKey(
  ["account_id", "round_table_id"],
  admissionsOf("p.account_id = k.account_id AND t.id = k.round_table_id"),
);

/** The admission of each account to each round table; null where it is not admitted. A key contains both ids. */
export async function admissionByAccount(reader: Reader, keys: readonly string[]): Promise<(Admission | null)[]> {
  const rows: (AdmissionRow & { account_id: string })[] = await reader.read((tx) =>
    queryPrepared(tx, "admissions", ADMISSIONS_BY_ACCOUNT, splitKeys(keys)),
  );
  const found = orderByKey(keys, rows, (row) => joinKey(row.account_id, row.round_table_id));
  return found.map((row) => row && toAdmission(row));
}

/** The viewer's admission to one round table; null if the viewer is not admitted. */
export async function admissionOf(context: Context, roundTableId: string): Promise<Admission | null> {
  return context.load(admissionByAccount, joinKey(viewerOf(context).accountId, roundTableId));
}

/** The attributes that decide what events show. Subscribers with equal attributes share one execution. */
type CohortAttributes = {
  readonly roundTableId: string;
  readonly viewerRole: ViewerRole;
  readonly device: "HALL_SCREEN" | "OWN";
  readonly hiddenNames: "SEEN" | "UNSEEN";
};

export function cohortAttributes(admission: Admission): CohortAttributes {
  return {
    roundTableId: admission.roundTableId,
    viewerRole: viewerRoleOf(admission),
    device: admission.isHallScreen ? "HALL_SCREEN" : "OWN",
    hiddenNames: seesHiddenNames(admission) ? "SEEN" : "UNSEEN",
  };
}

/** The same for the viewer of an operation; null if the viewer is not admitted. */
export async function attributesAt(context: Context, roundTableId: string): Promise<CohortAttributes | null> {
  const admission = await admissionOf(context, roundTableId);
  return admission && cohortAttributes(admission);
}

/**
 * The viewer's role at a round table; null if the viewer is not admitted. Policies for reading must use only this function and
 * the next three, because they also work in an execution that several subscribers share.
 */
export async function viewerRoleIn(context: Context, roundTableId: string): Promise<ViewerRole | null> {
  return (await attributesIn(context, roundTableId))?.viewerRole ?? null;
}

/** Whether the viewer is admitted to the round table of a row. */
export async function isAdmitted(context: Context, row: { readonly roundTableId: string }): Promise<boolean> {
  return (await viewerRoleIn(context, row.roundTableId)) !== null;
}

/** Whether the viewer is a hall screen of the round table. */
export async function isHallScreenIn(context: Context, roundTableId: string): Promise<boolean> {
  return (await attributesIn(context, roundTableId))?.device === "HALL_SCREEN";
}

export async function seesHiddenNamesIn(context: Context, roundTableId: string): Promise<boolean> {
  return (await attributesIn(context, roundTableId))?.hiddenNames === "SEEN";
}

function attributesIn(context: Context, roundTableId: string): Promise<CohortAttributes | null> | CohortAttributes {
  const shared = context.attributes;
  if (!shared) return attributesAt(context, roundTableId);
  if (shared["roundTableId"] !== roundTableId)
    throw new NotShareable("Subscribers that share this execution may have different roles at another round table.");
  return shared as CohortAttributes;
}

export function viewerRoleOf(admission: Admission): ViewerRole {
  if (admission.isSecretariat || admission.roles.some((role) => role !== AppointmentRole.OBSERVER)) return "STAFF";
  return admission.seat?.kind === DelegationKind.MEMBER ? "DELEGATE" : "OBSERVER";
}

/** A former seat counts too. Otherwise a lead would learn the names by leaving the delegation. */
export function seesHiddenNames(admission: Admission): boolean {
  return admission.isImpartial && viewerRoleOf(admission) === "STAFF";
}

/** Whether the viewer may run sittings, the agenda and ballots: the facilitator, vice-chairs and the secretariat. */
export function mayPreside(admission: Admission): boolean {
  return admission.isSecretariat || isChair(admission);
}

export function isChair(admission: Admission): boolean {
  return admission.roles.includes(AppointmentRole.FACILITATOR) || admission.roles.includes(AppointmentRole.VICE_CHAIR);
}

/** Whether the viewer may act for a member delegation. Advisers and observer delegations may not. */
export function maySpeakForDelegation(admission: Admission): boolean {
  const { seat } = admission;
  return seat?.kind === DelegationKind.MEMBER && seat.function !== DelegateFunction.ADVISER;
}

/**
 * Requires a signed-in viewer when a subscription starts. Events are then rendered for a cohort without a principal;
 * the hub sends them only to subscribers that are admitted.
 */
export const signedInOrCohort: Policy = {
  name: "signedInOrCohort",
  check: (context) => context.attributes !== null || context.principal !== null,
};
