import { createHash } from "node:crypto";
import type { Transaction, Transactions } from "../../event-log/transactions.js";
import { requireId } from "../../platform/graphql/input.js";
import { refuse } from "../../platform/kernel/refusal.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { RATES } from "../quotas.rules.js";
import { requireAmendable } from "../recommendation/amendments/proposing/amendment-checks.js";
import { changesOf } from "../recommendation/amendments/change.rules.js";
import { unsettledAmendments } from "../recommendation/amendments/adoption/settle-amendments.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";
import { isVotable } from "../recommendation/recommendation.rules.js";
import { readCurrentText } from "../recommendation/versions/text-versions.js";
import { refuseInput, refuseState } from "../refusals.js";
import { requireVersion } from "../require-seen.js";
import { lockRoundTable, lockRow, requireChair, requireOpen } from "../round-table/access.js";
import { AgendaItem, AgendaItemState } from "../round-table/agenda-items/agenda-item.entity.js";
import { limitRate } from "../round-table/limit-rate.js";
import type { RoundTable } from "../round-table/round-table.entity.js";
import { AgendaItemNotUnderDiscussion } from "../round-table/round-table.errors.js";
import { AgreedParagraph, ParagraphFocus } from "./paragraphs.entity.js";
import { FocusEndedEvent, ParagraphFocusedEvent, ParagraphMarkedEvent } from "./paragraphs.events.js";
import type { FocusParagraphInput, MarkParagraphInput } from "./paragraphs.inputs.js";

/** Going through a text paragraph by paragraph. All methods are safe to repeat. */
export class ParagraphsService {
  constructor(private readonly transactions: Transactions) {}

  focus(viewer: Viewer, input: FocusParagraphInput): Promise<RoundTable> {
    const recommendationId = requireId(input.recommendationId);
    const paragraphId = input.paragraphId == null ? null : requireId(input.paragraphId);
    return this.transactions.run(viewer, async (tx) => {
      const { row: text, roundTable, admission } = await lockRow(tx, viewer, Recommendation, recommendationId, "write");
      requireChair(admission, "Putting a paragraph on the screens");
      requireOpen(roundTable);
      if (!isVotable(text.state))
        refuseState("RECOMMENDATION_STATE", text, `The recommendation is ${text.state}, so nobody can work on it.`);
      const item = await tx.findOneByOrFail(AgendaItem, { id: text.agendaItemId });
      if (item.state !== AgendaItemState.UNDER_DISCUSSION) refuse(new AgendaItemNotUnderDiscussion(item.state), [item]);
      if (paragraphId !== null) await requireParagraph(tx, text, paragraphId);
      const roundTableId = roundTable.id;
      const before = await tx.findOneBy(ParagraphFocus, { roundTableId });
      if (before?.recommendationId === recommendationId && before.paragraphId === paragraphId) return roundTable;
      await limitRate(tx, admission, "paragraphSteps", RATES.paragraphSteps);
      if (before?.recommendationId !== recommendationId) await endFocusAt(tx, roundTableId);
      await tx.upsert(ParagraphFocus, { roundTableId, recommendationId, paragraphId }, ["roundTableId"]);
      tx.publish(ParagraphFocusedEvent, roundTableId, { recommendationId, paragraphId });
      return roundTable;
    });
  }

  endFocus(viewer: Viewer, roundTableId: string): Promise<RoundTable> {
    const id = requireId(roundTableId);
    return this.transactions.run(viewer, async (tx) => {
      const { roundTable, admission } = await lockRoundTable(tx, viewer, id, "write");
      requireChair(admission, "Taking a text off the screens");
      await endFocusAt(tx, id);
      return roundTable;
    });
  }

  mark(viewer: Viewer, { isAgreed, expectedVersion, ...input }: MarkParagraphInput): Promise<Recommendation> {
    const key = { recommendationId: requireId(input.recommendationId), paragraphId: requireId(input.paragraphId) };
    return this.transactions.run(viewer, async (tx) => {
      const { row: text, roundTable, admission } = await lockRow(tx, viewer, Recommendation, key.recommendationId);
      requireChair(admission, "Marking a paragraph");
      requireOpen(roundTable);
      await requireAmendable(tx, text);
      const version = text.currentVersion;
      requireVersion(expectedVersion, version);
      const wording = await requireParagraph(tx, text, key.paragraphId);
      if (isAgreed) await requireNoOpenAmendment(tx, text, key.paragraphId);
      const textHash = createHash("sha256").update(wording).digest("hex");
      if (isAgreed === (await tx.existsBy(AgreedParagraph, { ...key, textHash }))) return text;
      await limitRate(tx, admission, "paragraphSteps", RATES.paragraphSteps);
      if (isAgreed) await tx.upsert(AgreedParagraph, { ...key, textHash }, ["recommendationId", "paragraphId"]);
      else await tx.delete(AgreedParagraph, key);
      tx.publish(ParagraphMarkedEvent, roundTable.id, { ...key, isAgreed, version });
      return text;
    });
  }
}

/** The caller must have the exclusive lock of the round table. */
export async function endFocusAt(tx: Transaction, roundTableId: string): Promise<void> {
  const focus = await tx.findOneBy(ParagraphFocus, { roundTableId });
  if (!focus) return;
  await tx.delete(ParagraphFocus, { roundTableId });
  tx.publish(FocusEndedEvent, roundTableId, { recommendationId: focus.recommendationId });
}

/** Returns the wording of the paragraph in the current version. */
async function requireParagraph(tx: Transaction, text: Recommendation, paragraphId: string): Promise<string> {
  const { paragraphs } = await readCurrentText(tx, text);
  return (
    paragraphs.find(({ id }) => id === paragraphId)?.text ??
    refuseInput("VALUE_UNKNOWN", "paragraphId", "The current version has no paragraph with this id.")
  );
}

async function requireNoOpenAmendment(tx: Transaction, text: Recommendation, paragraphId: string): Promise<void> {
  const open = (await unsettledAmendments(tx, text.id)).filter((amendment) =>
    changesOf(amendment).some((change) => change.paragraphId === paragraphId),
  );
  if (open.length > 0)
    refuseState("AMENDMENTS_PENDING", text.state, "The amendments to this paragraph must be decided first.", open);
}
