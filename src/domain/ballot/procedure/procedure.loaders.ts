import { rowBy, rowsBy } from "../../../platform/graphql/row-loaders.js";
import { Ballot } from "../ballot.entity.js";
import { Annulment, BallotCall, ConsensusObjection, ReadIn, VoteIntention } from "./procedure.entity.js";
import { ConsensusReservation } from "./reservation.entity.js";

/** Calls of each roll-call vote, in order. */
export const callsOf = rowsBy(BallotCall, "ballotId", { orderBy: "number" });

export const objectionsOf = rowsBy(ConsensusObjection, "ballotId", { orderBy: "recorded_at" });

export const readInsOf = rowsBy(ReadIn, "ballotId", { orderBy: "proposed_at, id" });

export const readInById = rowBy(ReadIn, "id");

export const intentionsOf = rowsBy(VoteIntention, "ballotId", { orderBy: "recorded_at" });

/** The annulment of each ballot, or the proposal to annul it; null if there is none or it was withdrawn. */
export const annulmentOf = rowBy(Annulment, "ballotId", { where: "withdrawn_at IS NULL" });

/** The ballot that replaces each annulled ballot; null if there is none. */
export const supersedingBallotOf = rowBy(Ballot, "supersedesId");

/** The reservations that count, oldest first. */
export const reservationsOf = rowsBy(ConsensusReservation, "ballotId", {
  where: `statement IS NOT NULL AND number = (SELECT max(number) FROM consensus_reservation own
    WHERE own.ballot_id = consensus_reservation.ballot_id AND own.delegation_id = consensus_reservation.delegation_id)`,
  orderBy: "recorded_at",
});
