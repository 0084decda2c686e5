import type { Context } from "../../../platform/graphql/context.js";
import { participationById } from "../../conference/conference.loaders.js";
import { CHAIR_POSITION } from "../../conference/delegations/delegation.entity.js";
import { delegationById } from "../../conference/delegations/delegation.loaders.js";
import { withdrawalsOf } from "../../drafting/corrections/amendment-correction.loaders.js";
import type { AmendmentWithdrawal } from "../../recommendation/amendments/amendment-withdrawal.entity.js";
import type { Amendment } from "../../recommendation/amendments/amendment.entity.js";
import { amendmentsOf, disownedAmendmentById } from "../../recommendation/amendments/amendment.loaders.js";
import { amendmentSymbol, isInText } from "../../recommendation/amendments/amendment.rules.js";
import type { RecommendationVersion } from "../../recommendation/versions/recommendation-version.entity.js";
import type { Recommendation } from "../../recommendation/recommendation.entity.js";
import { versionsOf } from "../../recommendation/recommendation.loaders.js";
import { isMessageKey, type Wording } from "../wording.js";
import { erasureOfAmendment } from "./amendment-change.loaders.js";
import { changesPhrase } from "./amendment-changes.js";
import { isAdoptedByGroup } from "./drafting-sentences.js";
import { delegationName, type TimedSentence } from "./sentence-parts.js";
import { comesFromProposal } from "../../recommendation/proposals/proposal.loaders.js";

/**
 * Says for each amendment to a text who proposed what, and how it ended if no ballot explains that. Proposal and end are separate
 * sentences at their own times, so that nothing later changes the numbers that people cite.
 */
export async function amendmentSentences(
  context: Context,
  wording: Wording,
  text: Recommendation,
): Promise<TimedSentence[]> {
  const amendments = await context.load(amendmentsOf, text.id);
  if (amendments.length === 0) return [];
  const [withdrawals, versions] = await Promise.all([
    context.load(withdrawalsOf, text.id),
    context.load(versionsOf, text.id),
  ]);
  const writer = new AmendmentWriter(context, wording, text.symbol, { amendments, withdrawals, versions });
  return (await Promise.all(amendments.map((one) => writer.sentences(one)))).flat();
}

interface Rows {
  readonly amendments: readonly Amendment[];
  readonly withdrawals: readonly AmendmentWithdrawal[];
  readonly versions: readonly RecommendationVersion[];
}

class AmendmentWriter {
  private readonly byId: ReadonlyMap<string, Amendment>;
  /** By parent, the amendments that became part of it. */
  private readonly merged: ReadonlyMap<string | null, Amendment[]>;
  private readonly withdrawals: ReadonlyMap<string, AmendmentWithdrawal>;
  private readonly versions: ReadonlyMap<number, RecommendationVersion>;

  constructor(
    private readonly context: Context,
    private readonly wording: Wording,
    private readonly textSymbol: string,
    { amendments, withdrawals, versions }: Rows,
  ) {
    const adopted = amendments.filter(({ state }) => isInText(state));
    this.byId = new Map(amendments.map((one) => [one.id, one]));
    this.merged = Map.groupBy(adopted, ({ parentId }) => parentId);
    this.withdrawals = new Map(withdrawals.map((one) => [one.amendmentId, one]));
    this.versions = new Map(versions.map((one) => [one.number, one]));
  }

  /** A replaced amendment has neither words nor a proposer, because one of them was a slip. */
  async sentences(source: Amendment): Promise<TimedSentence[]> {
    const at = source.proposedAt;
    const withdrawal = this.withdrawals.get(source.id);
    if (withdrawal?.replacementId) return [await this.correction(source, withdrawal)];
    const [text, end, disowned] = await Promise.all([
      this.proposal(source),
      this.end(source),
      this.context.load(disownedAmendmentById, source.id),
    ]);
    const words = disowned && this.wording.text("record.disowned", await this.names(source));
    return [{ source, at, text }, ...(words ? [{ source, at: disowned.disownedAt, text: words }] : []), ...end];
  }

  private async proposal(amendment: Amendment): Promise<string> {
    const { context, wording } = this;
    const { id, proposedById, isEnteredByStaff, submittedById } = amendment;
    const isErased = (await context.load(erasureOfAmendment, id)) !== null;
    const changes = isErased ? "" : await this.changes(amendment);
    const { name, symbol: own } = await this.names(amendment);
    const others = wording.list((this.merged.get(id) ?? []).map((one) => this.symbolOf(one)));
    const symbol = others && changes ? wording.text("amendment.asAmended", { symbol: own, others }) : own;
    const person = isEnteredByStaff ? (await context.load(participationById, submittedById!))!.displayName : "";
    const isChairs = (await context.load(delegationById, proposedById))!.position === CHAIR_POSITION;
    const entered = isEnteredByStaff && (await context.load(comesFromProposal, id)) ? "translated" : "oral";
    const way = isChairs ? "byChair" : isEnteredByStaff ? entered : "written";
    if (changes) return wording.text(`amendment.${way}`, { name, changes, symbol, person });
    const bare = wording.text(`amendment.${way}.bare`, { name, symbol, person });
    return isErased ? `${bare} ${wording.text("amendment.erased")}` : bare;
  }

  private changes(amendment: Amendment): Promise<string> {
    const { id, parentId, baseVersion, settledAt } = amendment;
    const isEarlier = (other: Amendment): boolean => other.id !== id && (!settledAt || other.settledAt! <= settledAt);
    const parent = parentId
      ? { amendment: this.byId.get(parentId)!, wasAmended: (this.merged.get(parentId) ?? []).some(isEarlier) }
      : null;
    const source = { amendment, version: this.versions.get(baseVersion)!, textSymbol: this.textSymbol, parent };
    return changesPhrase(this.context, this.wording, source);
  }

  private async correction(source: Amendment, withdrawal: AmendmentWithdrawal): Promise<TimedSentence> {
    const replacing = this.byId.get(withdrawal.replacementId!)!;
    const key = source.proposedById === replacing.proposedById ? "record.reworded" : "record.renamed";
    const symbols = { symbol: this.symbolOf(source), replacement: this.symbolOf(replacing) };
    const text = this.wording.text(key, { ...symbols, person: await this.personOf(withdrawal) });
    return { source, at: replacing.proposedAt, text };
  }

  /** Only an end that no ballot explains is returned, such as a withdrawal. */
  private async end(source: Amendment): Promise<TimedSentence[]> {
    const withdrawal = this.withdrawals.get(source.id);
    const isAdopted = await isAdoptedByGroup(this.context, source);
    const way = withdrawal ? "withdrawnAloud" : isAdopted ? "adoptedByGroup" : source.state;
    const key = `record.${way}`;
    if (!isMessageKey(key)) return [];
    const values = { ...(await this.names(source)), person: withdrawal ? await this.personOf(withdrawal) : "" };
    return [{ source, at: source.settledAt ?? source.proposedAt, text: this.wording.text(key, values) }];
  }

  private async names(amendment: Amendment): Promise<{ name: string; symbol: string }> {
    const { position } = (await this.context.load(delegationById, amendment.proposedById))!;
    const name =
      position === CHAIR_POSITION
        ? this.wording.text("chair")
        : await delegationName(this.context, this.wording, amendment.proposedById);
    return { name, symbol: this.symbolOf(amendment) };
  }

  private async personOf({ withdrawnById }: AmendmentWithdrawal): Promise<string> {
    return (await this.context.load(participationById, withdrawnById))!.displayName;
  }

  private symbolOf({ number }: Amendment): string {
    return amendmentSymbol(this.textSymbol, number);
  }
}
