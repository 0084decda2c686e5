import type { Transactions } from "../../event-log/transactions.js";
import { requireId } from "../../platform/graphql/input.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { mayManage } from "../conference/conference.policy.js";
import { Participation } from "../conference/participation.entity.js";
import { changeParticipations } from "../conference/write-participations.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { refuseViewer } from "../refusals.js";
import { requirePerson } from "../round-table/hall-screens/hall-screen.service.js";
import { CredentialsOfficerAppointedEvent, CredentialsOfficerDismissedEvent } from "./accreditation.events.js";

/** Lets the secretariat appoint and dismiss the officers who decide on credentials. */
export class CredentialsOfficerService {
  constructor(private readonly transactions: Transactions) {}

  appoint(viewer: Viewer, participationId: string): Promise<Participation> {
    return this.set(viewer, participationId, true);
  }

  dismiss(viewer: Viewer, participationId: string): Promise<Participation> {
    return this.set(viewer, participationId, false);
  }

  /** Publishes the event at every round table, because each may have delegations that wait for a decision. */
  private async set(viewer: Viewer, participationId: string, isCredentialsOfficer: boolean): Promise<Participation> {
    const id = requireId(participationId);
    return this.transactions.run(viewer, async (tx) => {
      const seen = await tx.findOneBy(Participation, { id });
      const actor =
        seen && (await tx.findOneBy(Participation, { accountId: viewer.accountId, conferenceId: seen.conferenceId }));
      if (!actor) return refuse(new NotFound());
      if (!mayManage(actor))
        return refuseViewer("SECRETARIAT_ONLY", "Only the secretariat can appoint and dismiss credentials officers.");
      if (isCredentialsOfficer) await requirePerson(tx, id);
      const person = await tx.findOneOrFail(Participation, { where: { id }, lock: { mode: "pessimistic_write" } });
      if (person.isCredentialsOfficer === isCredentialsOfficer) return person;
      await changeParticipations(tx, [id], { isCredentialsOfficer });
      const roundTables: { id: string }[] = await tx.query("SELECT id FROM round_table WHERE conference_id = $1", [
        person.conferenceId,
      ]);
      const kind = isCredentialsOfficer ? CredentialsOfficerAppointedEvent : CredentialsOfficerDismissedEvent;
      const topicIds = [person.conferenceId, ...roundTables.map((roundTable) => roundTable.id)];
      tx.publish(kind, topicIds, { participationId: id });
      return { ...person, isCredentialsOfficer };
    });
  }
}
