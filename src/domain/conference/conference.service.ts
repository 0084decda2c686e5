import { type EntityManager, In } from "typeorm";
import type { Transaction, Transactions } from "../../event-log/transactions.js";
import { refuseState } from "../refusals.js";
import { RoundTable, RoundTableState } from "../round-table/round-table.entity.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { Conference, ConferenceState } from "./conference.entity.js";
import { ConferenceClosedEvent, ConferenceOpenedEvent } from "./conference.events.js";
import { lockConference } from "./lock-conference.js";

/** Runs when something has changed that every round table shows of its conference. */
export type ConferenceChangeHook = (tx: Transaction, conferenceId: string) => Promise<void>;

export class ConferenceService {
  constructor(
    private readonly transactions: Transactions,
    private readonly onChange: ConferenceChangeHook,
  ) {}

  /** Opens a conference, so that its round tables can be opened. */
  open(viewer: Viewer, conferenceId: string): Promise<Conference> {
    return this.changeState(viewer, conferenceId, ConferenceState.PLANNED, ConferenceState.IN_SESSION);
  }

  /** Closes a conference. Rejected while one of its round tables is open or suspended. */
  close(viewer: Viewer, conferenceId: string): Promise<Conference> {
    return this.changeState(
      viewer,
      conferenceId,
      ConferenceState.IN_SESSION,
      ConferenceState.CLOSED,
      async (tx, conference) => {
        const state = In([RoundTableState.OPEN, RoundTableState.SUSPENDED]);
        const open = await tx.findBy(RoundTable, { conferenceId: conference.id, state });
        if (open.length > 0)
          refuseState(
            "ROUND_TABLES_OPEN",
            conference.state,
            "A round table of this conference is still open. Close it first.",
            open,
          );
      },
    );
  }

  private async changeState(
    viewer: Viewer,
    conferenceId: string,
    from: ConferenceState,
    to: ConferenceState,
    check: (tx: EntityManager, conference: Conference) => Promise<void> = async () => undefined,
  ): Promise<Conference> {
    return this.transactions.run(viewer, async (tx) => {
      const conference = await lockConference(tx, viewer, conferenceId, "Opening and closing a conference");
      if (conference.state !== from)
        refuseState("CONFERENCE_STATE", conference, `The conference is ${conference.state}; it must be ${from}.`);
      await check(tx, conference);
      const { id } = conference;
      await tx.update(Conference, { id }, { state: to });
      const kind = to === ConferenceState.CLOSED ? ConferenceClosedEvent : ConferenceOpenedEvent;
      await this.onChange(tx, id);
      tx.publish(kind, id, {});
      return { ...conference, state: to };
    });
  }
}
