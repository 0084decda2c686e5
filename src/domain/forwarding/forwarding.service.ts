import type { EntityManager } from "typeorm";
import type { Transaction, Transactions } from "../../event-log/transactions.js";
import { requireId } from "../../platform/graphql/input.js";
import type { Locale } from "../../platform/graphql/locale.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { DraftingGroup } from "../drafting/groups/drafting-group.entity.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { refuseInput, refuseState } from "../refusals.js";
import { Recommendation, RecommendationState } from "../recommendation/recommendation.entity.js";
import { changeState } from "../recommendation/change-state.js";
import { AgendaItem, AgendaItemState } from "../round-table/agenda-items/agenda-item.entity.js";
import { findAdmission, isItemOver, requireChair, requireItemNotOver, requireNotOver } from "../round-table/access.js";
import { findPlenaryId, lockWithPlenary } from "../round-table/lock-with-plenary.js";
import { RoundTable, RoundTableKind } from "../round-table/round-table.entity.js";
import { allParagraphs, assemble } from "./assemble-text.rules.js";
import { RecommendationForwardedEvent, RecommendationReceivedEvent } from "./forwarding.events.js";
import type { ForwardRecommendationInput } from "./forwarding.inputs.js";
import { LineageRelation } from "./lineage.enums.js";
import { createText, readSource } from "./create-text.js";
import { requireNoAnnulment } from "./require-no-annulment.js";

/** The forwarded recommendation and its copy. The copy is null if the viewer is not admitted to the plenary. */
export interface ForwardResult {
  readonly recommendation: Recommendation;
  readonly forwarded: Recommendation | null;
}

/** Forwards adopted recommendations to the plenary, as copies that keep a link to their origin. */
export class ForwardingService {
  constructor(private readonly transactions: Transactions) {}

  /** Copies an adopted recommendation to an agenda item of the plenary and marks the original as FORWARDED. */
  async forward(viewer: Viewer, input: ForwardRecommendationInput): Promise<ForwardResult> {
    const id = requireId(input.recommendationId);
    const itemId = input.agendaItemId == null ? null : requireId(input.agendaItemId);
    return this.transactions.run(viewer, async (tx) => {
      const found = await tx.findOneBy(Recommendation, { id });
      const isAdmitted = found && (await findAdmission(tx, viewer, found.roundTableId));
      if (!isAdmitted) return refuse(new NotFound());
      const plenaryId = await findPlenaryId(tx, found.roundTableId);
      const { roundTable, admission } = await lockWithPlenary(tx, viewer, found.roundTableId, plenaryId);
      requireChair(admission, "Forwarding a recommendation");
      if (roundTable.kind === RoundTableKind.PLENARY || !plenaryId)
        return refuseState(
          "NO_PLENARY",
          roundTable.kind,
          "This round table has no plenary to which it could forward recommendations.",
          [roundTable],
        );
      const recommendation = await tx.findOne(Recommendation, { where: { id }, lock: { mode: "pessimistic_write" } });
      if (!recommendation) return refuse(new NotFound());
      if (await tx.existsBy(DraftingGroup, { roundTableId: roundTable.id }))
        refuseState(
          "TEXT_OF_GROUP",
          recommendation,
          "This drafting group works for a round table. Use returnFromDraftingGroup.",
        );
      requireAdopted(recommendation);
      await requireNoAnnulment(tx, [id]);
      const plenary = await tx.findOneByOrFail(RoundTable, { id: plenaryId });
      requireNotOver(plenary);
      const item = await findAgendaItem(tx, plenaryId, itemId, recommendation);
      const copyId = uuidv7();
      await forwardText(tx, recommendation, { plenary, item, by: admission.participationId }, copyId);
      return {
        recommendation: await tx.findOneByOrFail(Recommendation, { id }),
        forwarded:
          (await findAdmission(tx, viewer, plenaryId)) && (await tx.findOneByOrFail(Recommendation, { id: copyId })),
      };
    });
  }
}

/** Where a text goes, and the participation of the person who sends it. */
interface Destination {
  readonly plenary: RoundTable;
  readonly item: AgendaItem;
  readonly by: string;
}

/** Forwards an adopted text. The caller must have locked its round table, its row and, for writing, the plenary. */
export async function forwardText(
  tx: Transaction,
  recommendation: Recommendation,
  { plenary, item, by }: Destination,
  copyId = uuidv7(),
): Promise<void> {
  const { id, roundTableId } = recommendation;
  const source = await readSource(tx, recommendation);
  await createText(tx, {
    id: copyId,
    roundTable: plenary,
    agendaItemId: item.id,
    title: source.title,
    titleTranslations: source.titleTranslations,
    outdatedTitles: source.outdatedTitles,
    locale: source.locale as Locale,
    text: assemble(
      allParagraphs([source]).map((paragraph) => [paragraph]),
      source.locale,
    ),
    proposedById: recommendation.proposedById,
    by,
    relation: LineageRelation.FORWARDED,
    sources: [source],
  });
  await changeState(tx, [id], RecommendationState.FORWARDED);
  tx.publish(RecommendationForwardedEvent, roundTableId, { recommendationId: id });
  tx.publish(RecommendationReceivedEvent, plenary.id, { recommendationId: copyId });
}

function requireAdopted(recommendation: Recommendation): void {
  const { state } = recommendation;
  if (state === RecommendationState.ADOPTED) return;
  refuseState(
    "RECOMMENDATION_STATE",
    recommendation,
    `The recommendation is ${state}. Only an ADOPTED recommendation can be forwarded.`,
  );
}

/** Without an id, returns the only open item, or the one that is the same as the item of the text. */
async function findAgendaItem(
  tx: EntityManager,
  plenaryId: string,
  itemId: string | null,
  text: Recommendation,
): Promise<AgendaItem> {
  if (itemId === null) {
    const items = await tx.find(AgendaItem, { where: { roundTableId: plenaryId }, order: { position: "ASC" } });
    const open = items.filter((one) => !isItemOver(one));
    if (open.length === 0)
      refuseState(
        "AGENDA_ITEM_STATE",
        AgendaItemState.CLOSED,
        "Every agenda item of the plenary is closed or deferred.",
        items,
      );
    const { title, plenaryItemId } = await tx.findOneByOrFail(AgendaItem, { id: text.agendaItemId });
    const isSame = (one: AgendaItem): boolean =>
      plenaryItemId ? one.id === plenaryItemId : one.title.toLowerCase() === title.toLowerCase();
    const fitting = open.length === 1 ? open : open.filter(isSame);
    if (fitting.length === 1) return fitting[0]!;
    const message = `The plenary has ${open.length} open items, and not exactly one is “${title}”. Send the agendaItemId of one of Recommendation.forwardingTargets.`;
    return refuseInput("VALUE_MISSING", "agendaItemId", message, open);
  }
  const item = await tx.findOneBy(AgendaItem, { id: itemId, roundTableId: plenaryId });
  if (!item) return refuse(new NotFound());
  requireItemNotOver(item);
  return item;
}
