import { type EntityManager, IsNull, LessThanOrEqual } from "typeorm";
import type { Transactions } from "../../../event-log/transactions.js";
import { NotFound, StaleVersion } from "../../../platform/graphql/domain-errors.js";
import { requireId, requireText } from "../../../platform/graphql/input.js";
import type { Locale } from "../../../platform/graphql/locale.js";
import { uuidv7 } from "../../../platform/kernel/ids.js";
import { refuse } from "../../../platform/kernel/refusal.js";
import type { Viewer } from "../../identity/viewer.policy.js";
import { QUOTAS, RATES } from "../../quotas.rules.js";
import { refuseState, refuseViewer, requireRoom } from "../../refusals.js";
import { requireVersion } from "../../require-seen.js";
import { type LockMode, lockRow, requireItemNotOver, requireNotOver } from "../../round-table/access.js";
import { type Admission, maySpeakForDelegation } from "../../round-table/admission.policy.js";
import { AgendaItem } from "../../round-table/agenda-items/agenda-item.entity.js";
import { limitRate } from "../../round-table/limit-rate.js";
import { requireLocale } from "../../round-table/require-locale.js";
import { requireStaffWriter } from "../chairs-text.js";
import { wordsOfText } from "../proposal.service.js";
import { insertText, requireTopic } from "../versions/insert-text.js";
import type { ParagraphContent } from "../paragraphs.rules.js";
import { Recommendation, RecommendationState } from "../recommendation.entity.js";
import { MAX_TITLE_LENGTH, requireParagraphs, type TextInput } from "../text-input.js";
import { isSameWording, type Wording } from "./merge-edits.rules.js";
import { PrivateDraft, PrivateDraftVersion } from "./private-draft.entity.js";
import type * as inputs from "./private-draft.inputs.js";
import { isOwnDraft } from "./private-draft.policy.js";
import { requireChoices, requireMerged } from "./require-merged.js";

const KEPT_VERSIONS = 100;

/** Nothing here publishes an event or writes to the audit trail, until a draft is proposed. */
export class PrivateDraftService {
  constructor(
    private readonly transactions: Transactions,
    private readonly textQuota: number,
  ) {}

  async create(viewer: Viewer, input: inputs.CreatePrivateDraftInput): Promise<PrivateDraft> {
    const agendaItemId = requireId(input.agendaItemId);
    const title = requireText("title", input.title, MAX_TITLE_LENGTH);
    const topicId = input.topicId == null ? null : requireId(input.topicId);
    return this.transactions.run(viewer, async (tx) => {
      const { row: item, roundTable, admission } = await lockRow(tx, viewer, AgendaItem, agendaItemId, "write");
      const delegationId = requireOwner(admission, input.isChairsText === true);
      const locale = await requireLocale(tx, roundTable.id, input.locale, wordsOfText(input));
      const paragraphs = readDraftText(input, locale, []);
      requireNotOver(roundTable);
      requireItemNotOver(item);
      await requireTopic(tx, roundTable.id, topicId);
      const own = { roundTableId: roundTable.id, delegationId: delegationId ?? IsNull(), endedAt: IsNull() };
      const message = "You have {quota} private drafts at this round table. Propose or discard one first.";
      requireRoom("TOO_MANY_PRIVATE_DRAFTS", await tx.countBy(PrivateDraft, own), QUOTAS.privateDrafts, message);
      await limitRate(tx, admission, "drafting", RATES.drafting);

      const id = uuidv7();
      const draft = { roundTableId: roundTable.id, agendaItemId, delegationId, topicId, locale, title };
      await tx.insert(PrivateDraft, { ...draft, id, version: 1 });
      return saveVersion(tx, id, 1, { title, paragraphs }, admission);
    });
  }

  async revise(viewer: Viewer, input: inputs.RevisePrivateDraftInput): Promise<PrivateDraft> {
    const choices = requireChoices(input.resolutions);
    const title = input.title == null ? null : requireText("title", input.title, MAX_TITLE_LENGTH);
    return this.transactions.run(viewer, async (tx) => {
      const { row: draft, roundTable, admission } = await lockDraft(tx, viewer, input.draftId);
      requireNotEnded(draft);
      requireNotOver(roundTable);
      const saved = await tx.findOneByOrFail(PrivateDraftVersion, { draftId: draft.id, number: draft.version });
      const base = await tx.findOneBy(PrivateDraftVersion, { draftId: draft.id, number: input.baseVersion });
      if (!base) return refuse(new StaleVersion(draft.version));
      const locale = input.locale ?? draft.locale;
      const sent = { title: title ?? base.title, paragraphs: readDraftText(input, locale, base.paragraphs) };
      const merged = base.number === saved.number ? sent : requireMerged(base, saved, sent, choices);
      if (isSameWording(merged, saved) && locale === draft.locale) return draft;
      await limitRate(tx, admission, "drafting", RATES.drafting);

      await tx.update(PrivateDraft, { id: draft.id }, { locale });
      return saveVersion(tx, draft.id, draft.version + 1, merged, admission);
    });
  }

  async propose(viewer: Viewer, input: inputs.ProposePrivateDraftInput): Promise<Recommendation> {
    return this.transactions.run(viewer, async (tx) => {
      const { row: draft, ...access } = await lockDraft(tx, viewer, input.draftId, "write");
      requireVersion(input.expectedVersion, draft.version);
      if (draft.recommendationId)
        return (await tx.findOneBy(Recommendation, { id: draft.recommendationId })) ?? refuse(new NotFound());
      const { id: draftId, version: number, delegationId, topicId, locale } = requireNotEnded(draft);
      const { title, paragraphs } = await tx.findOneByOrFail(PrivateDraftVersion, { draftId, number });
      if (paragraphs.length === 0) refuseState("DRAFT_EMPTY", "EMPTY", "The draft has no text yet. Write it first.");

      const text = await insertText(tx, access, this.textQuota, {
        id: uuidv7(),
        item: await tx.findOneByOrFail(AgendaItem, { id: draft.agendaItemId }),
        state: input.asDraft ? RecommendationState.DRAFT : RecommendationState.PROPOSED,
        delegationId,
        isEnteredByStaff: false,
        topicId,
        title,
        locale,
        paragraphs,
      });
      await endDraft(tx, draftId, text.id);
      return text;
    });
  }

  /** Also possible after the close of the round table. */
  async discard(viewer: Viewer, input: inputs.DiscardPrivateDraftInput): Promise<string> {
    return this.transactions.run(viewer, async (tx) => {
      const { row: draft } = await lockDraft(tx, viewer, input.draftId);
      if (draft.endedAt && !draft.recommendationId) return draft.id;
      requireNotEnded(draft);
      requireVersion(input.expectedVersion, draft.version);
      await endDraft(tx, draft.id, null);
      return draft.id;
    });
  }
}

/** Returns the delegation to which a new draft belongs; null for the staff. */
function requireOwner(admission: Admission, isChairsText: boolean): string | null {
  if (isChairsText) {
    requireStaffWriter(admission, "Writing a chair's text");
    return null;
  }
  if (!maySpeakForDelegation(admission) || admission.isSecretariat)
    refuseViewer("DELEGATIONS_ONLY", "Only delegations seated here have drafts of their own. Staff set isChairsText.");
  return admission.seat!.delegationId;
}

/** Throws `NotFound` for everybody who may not read the draft. */
async function lockDraft(tx: EntityManager, viewer: Viewer, id: string, mode?: LockMode) {
  const locked = await lockRow(tx, viewer, PrivateDraft, requireId(id), mode);
  if (!isOwnDraft(locked.admission, locked.row)) refuse(new NotFound());
  if (locked.row.delegationId !== null && !maySpeakForDelegation(locked.admission))
    refuseViewer("DELEGATIONS_ONLY", "Advisers can read the drafts of their delegation, but not change them.");
  return locked;
}

function requireNotEnded(draft: PrivateDraft): PrivateDraft {
  if (draft.recommendationId) {
    const message = "The draft was proposed meanwhile. Revise the recommendation instead.";
    refuseState("DRAFT_ENDED", "PROPOSED", message, [{ id: draft.recommendationId }]);
  }
  if (draft.endedAt) refuseState("DRAFT_ENDED", "DISCARDED", "The draft was discarded. Create a new one.");
  return draft;
}

/** Unlike a proposed text, a draft may be empty. If the input has no text, the earlier paragraphs stay. */
function readDraftText(
  input: TextInput,
  locale: Locale,
  earlier: readonly ParagraphContent[],
): readonly ParagraphContent[] {
  if (input.text == null && input.paragraphs == null) return earlier;
  if (!input.text?.trim() && !input.paragraphs?.length) return [];
  const { paragraphs } = requireParagraphs(input, { locale, earlier });
  return paragraphs.map(({ kind, level, text }) => ({ kind, level, text }));
}

async function saveVersion(
  tx: EntityManager,
  draftId: string,
  number: number,
  { title, paragraphs }: Wording,
  { participationId }: Admission,
): Promise<PrivateDraft> {
  await tx.insert(PrivateDraftVersion, { draftId, number, title, paragraphs, savedById: participationId });
  await tx.delete(PrivateDraftVersion, { draftId, number: LessThanOrEqual(number - KEPT_VERSIONS) });
  await tx.update(PrivateDraft, { id: draftId }, { title, version: number });
  return tx.findOneByOrFail(PrivateDraft, { id: draftId });
}

async function endDraft(tx: EntityManager, id: string, recommendationId: string | null): Promise<void> {
  await tx.delete(PrivateDraftVersion, { draftId: id });
  await tx.update(PrivateDraft, { id }, { title: "", recommendationId, endedAt: () => "clock_timestamp()" });
}
