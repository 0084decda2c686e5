import { type EntityManager, In } from "typeorm";
import type { Transaction, Transactions } from "../../event-log/transactions.js";
import { refuseState } from "../refusals.js";
import { RoundTable, RoundTableState } from "../round-table/round-table.entity.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { Conference, ConferenceState } from "./conference.entity.js";
import { ConferenceClosedEvent, ConferenceOpenedEvent } from "./conference.events.js";
import { holdStructure, lockConference, requireSecretariat } from "./lock-conference.js";

/** Runs when something has changed that every round table shows of its conference. */
export type ConferenceChangeHook = (tx: Transaction, conferenceId: string) => Promise<void>;

export class ConferenceService {
  constructor(
    private readonly transactions: Transactions,
    private readonly onChange: ConferenceChangeHook,
    private readonly onClose: ConferenceChangeHook,
  ) {}

  /** Opens a conference, so that its round tables can be opened. */
  open(viewer: Viewer, conferenceId: string): Promise<Conference> {
    return this.transactions.run(viewer, async (tx) => {
      const conference = await lockInState(tx, viewer, conferenceId, ConferenceState.PLANNED);
      return this.setState(tx, conference, ConferenceState.IN_SESSION);
    });
  }

  /** Closes a conference. Rejected while one of its round tables is open or suspended. */
  close(viewer: Viewer, conferenceId: string): Promise<Conference> {
    return this.transactions.run(viewer, async (tx) => {
      const id = await requireSecretariat(tx, viewer, conferenceId, ACTION);
      await holdStructure(tx, id, "write"); // no round table opens meanwhile
      await this.onClose(tx, id);
      const conference = await lockInState(tx, viewer, conferenceId, ConferenceState.IN_SESSION);
      const state = In([RoundTableState.OPEN, RoundTableState.SUSPENDED]);
      const open = await tx.findBy(RoundTable, { conferenceId: conference.id, state });
      if (open.length > 0)
        refuseState(
          "ROUND_TABLES_OPEN",
          conference.state,
          "A round table of this conference is still open. Close it first.",
          open,
        );
      return this.setState(tx, conference, ConferenceState.CLOSED);
    });
  }

  private async setState(tx: Transaction, conference: Conference, state: ConferenceState): Promise<Conference> {
    const { id } = conference;
    await tx.update(Conference, { id }, { state });
    await this.onChange(tx, id);
    tx.publish(state === ConferenceState.CLOSED ? ConferenceClosedEvent : ConferenceOpenedEvent, id, {});
    return { ...conference, state };
  }
}

const ACTION = "Opening and closing a conference";

async function lockInState(tx: EntityManager, viewer: Viewer, id: string, state: ConferenceState): Promise<Conference> {
  const conference = await lockConference(tx, viewer, id, ACTION);
  if (conference.state !== state)
    refuseState("CONFERENCE_STATE", conference, `The conference is ${conference.state}; it must be ${state}.`);
  return conference;
}
