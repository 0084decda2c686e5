import type { DomainModule } from "../../domain/domain-module.js";
import { ArrangementService } from "./arrangement.service.js";
import { cancelImpossibleMeetings } from "./availability.js";
import { BilateralArrangement } from "./bilateral-arrangement.entity.js";
import { BilateralAttendee, BilateralRequest } from "./bilateral-request.entity.js";
import { BilateralRequestService } from "./bilateral-request.service.js";
import { ConferenceBilateralsResolver, SittingBilateralsResolver } from "./bilaterals.fields.js";
import { BilateralMutations } from "./bilaterals.mutations.js";
import { deleteOldRequests } from "./delete-old-requests.js";

/**
 * Only the heads and alternates of two delegations learn that they meet.
 *
 * Booking free times would show who is busy and favour the fastest, so the solver HiGHS arranges all meetings at once.
 * It maximises the requests with the priority `MUST`, then all requests, then those that keep their time. Its result is
 * saved only if the programme has not changed.
 *
 * Meetings have no subject, ids, events or entries in the audit trail, and tables have random numbers. Everybody else
 * gets the same error whether there is a request or not. Members of the secretariat who join a delegation do not see
 * its meetings.
 */
export const bilateralsModule: DomainModule = {
  entities: [BilateralRequest, BilateralAttendee, BilateralArrangement],
  hooks: { onProgrammeChange: cancelImpossibleMeetings },
  create: ({ database, transactions }) => ({
    resolvers: [
      new BilateralMutations(new BilateralRequestService(transactions), new ArrangementService(transactions)),
      new ConferenceBilateralsResolver(),
      new SittingBilateralsResolver(),
    ],
    jobs: [{ name: "deleteBilateralRequests", interval: 3_600_000, run: () => deleteOldRequests(database) }],
  }),
};
