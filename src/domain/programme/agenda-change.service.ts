import { type EntityManager, In } from "typeorm";
import type { Transactions } from "../../event-log/transactions.js";
import { sqlState } from "../../platform/database/errors.js";
import { NotFound, StaleVersion } from "../../platform/graphql/domain-errors.js";
import { requireDistinct, requireId, requireText } from "../../platform/graphql/input.js";
import { requireTranslations } from "../../platform/graphql/translations.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { refuse } from "../../platform/kernel/refusal.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { refuseInput, refuseState } from "../refusals.js";
import { lockRoundTable, requireChair, requireNotOver } from "../round-table/access.js";
import { AgendaItem, AgendaItemState } from "../round-table/agenda-item.entity.js";
import { Poll, PollState } from "../presentations/poll.entity.js";
import { Presentation, PresentationSpeaker, Slides } from "../presentations/presentation.entity.js";
import { RoundTable } from "../round-table/round-table.entity.js";
import { AgendaChangedEvent } from "./programme.events.js";
import type { AgendaItemInput, ChangeAgendaInput } from "./programme.inputs.js";
import { Sitting } from "./sitting.entity.js";

const MAXIMUM_ITEMS = 100;
const FOREIGN_KEY_VIOLATION = "23503";

/** Changes the agenda of a round table. `AgendaService` runs it during a sitting. */
export class AgendaChangeService {
  constructor(private readonly transactions: Transactions) {}

  /** Replaces the agenda. Items that are not in the request are removed. */
  change(viewer: Viewer, input: ChangeAgendaInput): Promise<RoundTable> {
    const roundTableId = requireId(input.roundTableId);
    return this.transactions.run(viewer, async (tx) => {
      const { roundTable, admission } = await lockRoundTable(tx, viewer, roundTableId, "write");
      requireChair(admission, "Changing the agenda");
      requireNotOver(roundTable);
      const { agendaVersion } = roundTable;
      if (input.expectedVersion !== agendaVersion) refuse(new StaleVersion(agendaVersion));
      const before = await tx.findBy(AgendaItem, { roundTableId });
      const items = toItems(roundTableId, input.items, before);
      await requireSittings(tx, roundTableId, items);
      await removeItems(
        tx,
        before.filter(({ id }) => !items.some((item) => item.id === id)),
      );
      if (items.length > 0) await tx.upsert(AgendaItem, items, ["id"]);
      await tx.update(RoundTable, { id: roundTableId }, { agendaVersion: agendaVersion + 1 });
      tx.publish(AgendaChangedEvent, roundTableId, {});
      return { ...roundTable, agendaVersion: agendaVersion + 1 };
    });
  }
}

function toItems(
  roundTableId: string,
  requests: readonly AgendaItemInput[],
  before: readonly AgendaItem[],
): AgendaItem[] {
  if (requests.length > MAXIMUM_ITEMS)
    refuseInput("VALUE_OUT_OF_RANGE", "items", `An agenda has at most ${MAXIMUM_ITEMS} items.`);
  const ids = requests.flatMap(({ id }) => (id == null ? [] : [requireId(id)]));
  requireDistinct("items", ids, "Name each agenda item only once.");
  const byId = new Map(before.map((item) => [item.id, item]));
  return requests.map((request, index) => {
    const earlier = request.id == null ? null : (byId.get(requireId(request.id)) ?? refuse(new NotFound()));
    const { plannedMinutes: minutes = null, sittingId } = request;
    if (minutes !== null && (minutes < 1 || minutes > 1440))
      refuseInput("VALUE_OUT_OF_RANGE", "plannedMinutes", "Send 1 to 1440 minutes.");
    return Object.assign(new AgendaItem(), {
      id: earlier?.id ?? uuidv7(),
      roundTableId,
      position: index + 1,
      title: requireText("title", request.title, 300),
      titleTranslations: requireTranslations("titleTranslations", request.titleTranslations, 300),
      kind: request.kind,
      state: earlier?.state ?? AgendaItemState.PENDING,
      minutes,
      sittingId: sittingId == null ? null : requireId(sittingId),
    });
  });
}

/** Throws `NotFound` if an item is planned for a sitting of another round table. */
async function requireSittings(tx: EntityManager, roundTableId: string, items: readonly AgendaItem[]): Promise<void> {
  const ids = new Set(items.flatMap(({ sittingId }) => sittingId ?? []));
  if (ids.size > 0 && (await tx.countBy(Sitting, { id: In([...ids]), roundTableId })) < ids.size)
    refuse(new NotFound());
}

/** Deletes items. Throws `InvalidState` for an item under discussion, and for one with a text, a speaker or questions. */
async function removeItems(tx: EntityManager, items: readonly AgendaItem[]): Promise<void> {
  for (const item of items)
    try {
      if (item.state !== AgendaItemState.PENDING) refuseRemoval(item);
      await deletePresentation(tx, item);
      await tx.delete(AgendaItem, { id: item.id });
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
