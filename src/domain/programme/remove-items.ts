import type { EntityManager } from "typeorm";
import { FOREIGN_KEY_VIOLATION, sqlState } from "../../platform/database/errors.js";
import { Poll, PollState } from "../presentations/poll.entity.js";
import { Presentation, PresentationSpeaker, Slides } from "../presentations/presentation.entity.js";
import { refuseState } from "../refusals.js";
import { AgendaItem, AgendaItemState } from "../round-table/agenda-items/agenda-item.entity.js";
import { forgetTranslations } from "../translation/stored-translations.js";

/** Deletes items. Throws `InvalidState` for an item under discussion, and for one with a text, a speaker or questions. */
export async function removeItems(tx: EntityManager, items: readonly AgendaItem[]): Promise<void> {
  for (const item of items)
    try {
      if (item.state !== AgendaItemState.PENDING) refuseRemoval(item);
      await deletePresentation(tx, item);
      await tx.delete(AgendaItem, { id: item.id });
      await forgetTranslations(tx, item.roundTableId, [item.id]);
    } catch (error) {
      if (sqlState(error) === FOREIGN_KEY_VIOLATION) refuseRemoval(item);
      throw error;
    }
}

/** Deletes the presentation of an item. Its foreign keys prevent it if somebody has asked a question, or if a poll was opened. */
async function deletePresentation(tx: EntityManager, { id: agendaItemId }: AgendaItem): Promise<void> {
  const presentation = await tx.findOneBy(Presentation, { agendaItemId });
  if (!presentation) return;
  const { id: presentationId } = presentation;
  await tx.delete(Poll, { presentationId, state: PollState.PREPARED });
  for (const part of [PresentationSpeaker, Slides]) await tx.delete(part, { presentationId });
  await tx.delete(Presentation, { id: presentationId });
}

function refuseRemoval(item: AgendaItem): never {
  const message =
    "The agenda item is not PENDING, or a text, a speaker, a breakout, a question or a poll belongs to it. It cannot be removed.";
  return refuseState("AGENDA_ITEM_IN_USE", item, message);
}
