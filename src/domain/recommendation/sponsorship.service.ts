import { type EntityManager, In, IsNull } from "typeorm";
import type { Transaction, Transactions } from "../../event-log/transactions.js";
import { joinKey } from "../../platform/graphql/context.js";
import { optionalId, requireId } from "../../platform/graphql/input.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { refuse } from "../../platform/kernel/refusal.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { RATES } from "../quotas.rules.js";
import { refuseState, refuseViewer } from "../refusals.js";
import { requireSeen } from "../require-seen.js";
import { type Admission } from "../round-table/admission.policy.js";
import { lockRow, requireNotOver } from "../round-table/access.js";
import { type ActingDelegation, requireActingDelegation } from "../round-table/acting-delegation.js";
import { limitRate } from "../round-table/limit-rate.js";
import { SpokenEntry, SpokenEntryKind, SpokenEntryState } from "../spoken-entries/spoken-entry.entity.js";
import {
  addEntry,
  copyEntries,
  findEntry,
  refuseOwnAnswer,
  replaceEntries,
  requireEntry,
  takeBackEntry,
} from "../spoken-entries/write-entries.js";
import { isChairsText } from "./chairs-text.js";
import { Recommendation, RecommendationState } from "./recommendation.entity.js";
import { TooFewSponsors } from "./recommendation.errors.js";
import { RecommendationSponsoredEvent, SponsorshipWithdrawnEvent } from "./recommendation.events.js";
import type { SponsorRecommendationInput, WithdrawSponsorshipInput } from "./recommendation.inputs.js";
import { isVotable } from "./recommendation.rules.js";
import { Sponsorship } from "./sponsorship.entity.js";
import { firstWordingOf, versionGuard } from "./versions/version-guards.js";

/** Adds and removes sponsors of a recommendation. The delegation that proposed it is one of them. */
export class SponsorshipService {
  constructor(private readonly transactions: Transactions) {}

  /** Adds a delegation to the sponsors. If staff had entered it, its own request confirms that. Safe to repeat. */
  async sponsor(viewer: Viewer, input: SponsorRecommendationInput): Promise<Recommendation> {
    return this.asDelegation(viewer, input, async (tx, recommendation, { delegationId, isByStaff, admission }) => {
      const key = { subjectId: recommendation.id, delegationId };
      const isSponsor = (await activeSponsorship(tx, recommendation.id, delegationId)) !== null;
      if (isSponsor && (isByStaff || !(await findEntry(tx, key)))) return;
      if (await isChairsText(tx, recommendation))
        refuseState("CHAIRS_TEXT", recommendation, "A chair's text needs no sponsors, and takes none.");
      requireSeen(versionGuard(recommendation, input.expectedVersion, await firstWordingOf(tx, recommendation)));
      if (isByStaff) {
        await requireNeverLeft(tx, recommendation, delegationId);
        await addEntry(tx, admission, SpokenEntryKind.SPONSORSHIP, key);
      } else {
        await limitRate(tx, admission, "drafting", RATES.drafting);
        await replaceEntries(tx, recommendation.id, [delegationId]);
      }
      if (!isSponsor) await addSponsor(tx, recommendation.id, delegationId, admission.participationId);
      tx.publish(RecommendationSponsoredEvent, recommendation.roundTableId, {
        recommendationId: recommendation.id,
        delegationId,
      });
    });
  }

  /**
   * Removes a delegation from the sponsors. If it proposed the recommendation, the earliest other sponsor
   * becomes the proposer. Safe to repeat.
   */
  async withdraw(viewer: Viewer, input: WithdrawSponsorshipInput): Promise<Recommendation> {
    return this.asDelegation(viewer, input, async (tx, recommendation, { delegationId, isByStaff }) => {
      const own = await activeSponsorship(tx, recommendation.id, delegationId);
      if (!own) return;
      if (isByStaff && own.number === 1 && delegationId === recommendation.enteredForId)
        refuseViewer("PROPOSER_ONLY", "This sponsor came with the text. Only the delegation can leave its sponsors.");
      if (isByStaff) await takeBackEntry(tx, await requireEntry(tx, { subjectId: recommendation.id, delegationId }));
      const others = (await sponsorsOf(tx, recommendation.id)).filter((one) => one.id !== own.id);
      if (others.length === 0 && !(await isChairsText(tx, recommendation)))
        refuseState(
          "NO_OTHER_SPONSOR",
          recommendation,
          "No other delegation sponsors the recommendation. Use withdrawRecommendation instead.",
        );
      await leaveSponsors(tx, recommendation, [own], others);
    });
  }

  /** Runs `work` with the recommendation locked, if the viewer may act for a delegation seated at the round table. */
  private async asDelegation(
    viewer: Viewer,
    { recommendationId, onBehalfOfId }: WithdrawSponsorshipInput,
    work: (
      tx: Transaction,
      recommendation: Recommendation,
      acting: ActingDelegation & { readonly admission: Admission },
    ) => Promise<void>,
  ): Promise<Recommendation> {
    const id = requireId(recommendationId);
    return this.transactions.run(viewer, async (tx) => {
      const { row: recommendation, roundTable, admission } = await lockRow(tx, viewer, Recommendation, id);
      const acting = await requireActingDelegation(tx, admission, optionalId(onBehalfOfId), "sponsor recommendations");
      requireNotOver(roundTable);
      const { state } = recommendation;
      if (state !== RecommendationState.DRAFT && !isVotable(state))
        refuseState(
          "RECOMMENDATION_STATE",
          recommendation,
          `The recommendation is ${state}. Its sponsors can no longer change.`,
        );
      await work(tx, recommendation, { ...acting, admission });
      return tx.findOneByOrFail(Recommendation, { id });
    });
  }
}

/** Ends sponsorships. If one is that of the proposer, the first of the `others` becomes the proposer. */
export async function leaveSponsors(
  tx: Transaction,
  { id, roundTableId, proposedById }: Recommendation,
  leaving: readonly Sponsorship[],
  others: readonly Sponsorship[],
): Promise<void> {
  await endSponsorships(tx, id, leaving);
  if (leaving.some(({ delegationId }) => delegationId === proposedById))
    await tx.update(Recommendation, { id }, { proposedById: others[0]!.delegationId });
  for (const { delegationId } of leaving)
    tx.publish(SponsorshipWithdrawnEvent, roundTableId, { recommendationId: id, delegationId });
}

/** Returns the current sponsors, the earliest first. */
export function sponsorsOf(tx: EntityManager, recommendationId: string): Promise<Sponsorship[]> {
  return tx
    .createQueryBuilder(Sponsorship, "s")
    .where("s.recommendation_id = :recommendationId AND s.withdrawn_at IS NULL", { recommendationId })
    .orderBy("s.number")
    .getMany();
}

/** Throws `TooFewSponsors` if the recommendation has fewer sponsors than `minimum`. A chair's text needs none. */
export async function requireSponsors(tx: EntityManager, text: Recommendation, minimum: number): Promise<void> {
  if (await isChairsText(tx, text)) return;
  const { length } = await sponsorsOf(tx, text.id);
  if (length < minimum) refuse(new TooFewSponsors(length, minimum));
}

/** The caller must have locked or just inserted the recommendation, so that no two sponsors get the same number. */
export async function addSponsor(
  tx: EntityManager,
  recommendationId: string,
  delegationId: string,
  by: string | null,
): Promise<void> {
  await tx.query(
    `INSERT INTO sponsorship (id, recommendation_id, delegation_id, number, sponsored_by_id)
     SELECT $1, $2, $3, coalesce(max(number), 0) + 1, $4 FROM sponsorship WHERE recommendation_id = $2`,
    [uuidv7(), recommendationId, delegationId, by],
  );
}

/** A sponsor of a copy counts as entered by staff, unless the delegation itself sponsors one of the origins. */
export async function copySponsorEntries(
  tx: Transaction,
  originIds: readonly string[],
  { id, roundTableId }: Pick<Recommendation, "id" | "roundTableId">,
): Promise<void> {
  const entries = await tx.findBy(SpokenEntry, { subjectId: In(originIds), state: SpokenEntryState.CURRENT });
  if (entries.length === 0) return;
  const entered = new Set(entries.map(({ subjectId, delegationId }) => joinKey(subjectId, delegationId)));
  const copied = new Map(entries.map((entry) => [entry.delegationId, entry]));
  const sponsors = await tx.findBy(Sponsorship, { recommendationId: In(originIds), withdrawnAt: IsNull() });
  for (const { recommendationId, delegationId } of sponsors)
    if (!entered.has(joinKey(recommendationId, delegationId))) copied.delete(delegationId);
  await copyEntries(tx, [...copied.values()], { subjectId: id, roundTableId });
}

export async function endSponsorships(tx: Transaction, textId: string, ending: readonly Sponsorship[]): Promise<void> {
  const [ids, delegationIds] = [ending.map(({ id }) => id), ending.map(({ delegationId }) => delegationId)];
  await replaceEntries(tx, textId, delegationIds);
  await tx.query("UPDATE sponsorship SET withdrawn_at = clock_timestamp() WHERE id = ANY($1)", [ids]);
}

async function activeSponsorship(
  tx: EntityManager,
  recommendationId: string,
  delegationId: string,
): Promise<Sponsorship | null> {
  return (await sponsorsOf(tx, recommendationId)).find((one) => one.delegationId === delegationId) ?? null;
}

/** Since the delegation got its seat, each of its sponsorships must be one that staff have taken back. */
async function requireNeverLeft(tx: EntityManager, text: Recommendation, delegationId: string): Promise<void> {
  const [{ hasLeft }]: [{ hasLeft: boolean }] = await tx.query(
    `SELECT (SELECT count(*) FROM sponsorship WHERE recommendation_id = $1 AND delegation_id = $2 AND withdrawn_at > since) > (
         SELECT count(*) FROM spoken_entry
         WHERE subject_id = $1 AND delegation_id = $2 AND state = 'TAKEN_BACK' AND entered_at > since) AS "hasLeft"
     FROM (SELECT coalesce(max(began_at), '-infinity') AS since FROM seat WHERE round_table_id = $3 AND delegation_id = $2) s`,
    [text.id, delegationId, text.roundTableId],
  );
  if (hasLeft) refuseOwnAnswer(delegationId);
}
