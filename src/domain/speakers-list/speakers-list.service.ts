import { In, Not } from "typeorm";
import type { Transaction, Transactions } from "../../event-log/transactions.js";
import { requireId } from "../../platform/graphql/input.js";
import { refuse } from "../../platform/kernel/refusal.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { refuseInput } from "../refusals.js";
import { AgendaItem, AgendaItemState } from "../round-table/agenda-items/agenda-item.entity.js";
import { lockRow, requireChair, requireOpen, type RoundTableAccess } from "../round-table/access.js";
import { AgendaItemNotUnderDiscussion } from "../round-table/round-table.errors.js";
import { SpeakersList } from "./speakers-list.entity.js";
import { speakingRules } from "./floor.js";
import { Intervention } from "./intervention.entity.js";
import { InterventionKind, InterventionState, SpeakingPolicy } from "./speakers-list.enums.js";
import { SpeakersListClosedEvent, SpeakersListOpenedEvent } from "./speakers-list.events.js";
import type { OpenSpeakersListInput } from "./speakers-list.inputs.js";

export const MOST_SECONDS = 3_600;

/** Opens and closes speakers' lists. Points of order, replies and explanations of vote do not need an open list. */
export class SpeakersListService {
  constructor(private readonly transactions: Transactions) {}

  /** Opens a list. Opening it again changes only the time limit (in seconds), if it is different. */
  async open(viewer: Viewer, input: OpenSpeakersListInput): Promise<AgendaItem> {
    const { agendaItemId, seconds = null, appliesToWaiting } = input;
    if (seconds !== null && (seconds < 1 || seconds > MOST_SECONDS))
      refuseInput("VALUE_OUT_OF_RANGE", "seconds", `seconds must be 1 to ${MOST_SECONDS}.`);
    return this.withLockedItem(viewer, agendaItemId, async (tx, { roundTable }, item) => {
      requireOpen(roundTable);
      if (item.state === AgendaItemState.CLOSED || item.state === AgendaItemState.DEFERRED)
        refuse(new AgendaItemNotUnderDiscussion(item.state), [item]);
      const rules = await speakingRules(tx, roundTable);
      const list = await tx.findOneBy(SpeakersList, { agendaItemId: item.id });
      const limit = seconds ?? (list ? list.seconds : rules.seconds);
      const interventionIds = appliesToWaiting ? await limitWaiting(tx, item.id, limit) : [];
      if (list?.isOpen && list.seconds === limit && interventionIds.length === 0) return;
      const settings = { isOpen: true, seconds: limit, policy: list?.policy ?? SpeakingPolicy[rules.policy] };
      const key = { agendaItemId: item.id, roundTableId: roundTable.id };
      await tx.upsert(SpeakersList, { ...key, ...settings }, ["agendaItemId"]);
      const payload = { agendaItemId: item.id, seconds: limit, ...(appliesToWaiting && { interventionIds }) };
      tx.publish(SpeakersListOpenedEvent, roundTable.id, payload);
    });
  }

  /** Closes a list for new requests. Delegations on the list keep their turn. Repeating it changes nothing. */
  async close(viewer: Viewer, agendaItemId: string): Promise<AgendaItem> {
    return this.withLockedItem(viewer, agendaItemId, async (tx, { roundTable }, item) => {
      const list = await tx.findOneBy(SpeakersList, { agendaItemId: item.id });
      if (!list?.isOpen) return;
      await tx.update(SpeakersList, { agendaItemId: item.id }, { isOpen: false });
      const payload = { agendaItemId: item.id };
      tx.publish(SpeakersListClosedEvent, roundTable.id, payload);
    });
  }

  private async withLockedItem(
    viewer: Viewer,
    agendaItemId: string,
    work: (tx: Transaction, access: RoundTableAccess, item: AgendaItem) => Promise<void>,
  ): Promise<AgendaItem> {
    const id = requireId(agendaItemId);
    return this.transactions.run(viewer, async (tx) => {
      const { row: item, ...access } = await lockRow(tx, viewer, AgendaItem, id, "write");
      requireChair(access.admission, "Opening and closing the speakers' list");
      await work(tx, access, item);
      return item;
    });
  }
}

/** Returns the interventions whose limit has changed. A reply has a limit of its own, from the rule set. */
async function limitWaiting(tx: Transaction, agendaItemId: string, seconds: number | null): Promise<string[]> {
  const kind = Not(InterventionKind.RIGHT_OF_REPLY);
  const waiting = await tx.findBy(Intervention, { agendaItemId, state: InterventionState.QUEUED, kind });
  const ids = waiting.filter(({ secondsAllotted }) => secondsAllotted !== seconds).map(({ id }) => id);
  await tx.update(Intervention, { id: In(ids) }, { secondsAllotted: seconds });
  return ids;
}
