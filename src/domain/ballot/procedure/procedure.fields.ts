import { Ctx, Field, FieldResolver, Int, ObjectType, Resolver, Root } from "type-graphql";
import type { Context } from "../../../platform/graphql/context.js";
import { guard, inherited } from "../../../platform/graphql/policy.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { participationById } from "../../conference/conference.loaders.js";
import { Participation } from "../../conference/participation.entity.js";
import { Delegate } from "../../conference/delegations/delegate.entity.js";
import { Delegation } from "../../conference/delegations/delegation.entity.js";
import { delegateById, delegationById } from "../../conference/delegations/delegation.loaders.js";
import { admissionOf, viewerRoleIn } from "../../round-table/admission.policy.js";
import { mayConfirm } from "../../round-table/second-person.js";
import { ENTERED_BY, loadEnteredBy } from "../../spoken-entries/spoken-entry.loaders.js";
import { Ballot } from "../ballot.entity.js";
import { BallotMode } from "../ballot.enums.js";
import { ballotById } from "../ballot.loaders.js";
import { maySeeProposals, maySeeVotes, visibleTo } from "../ballot.policy.js";
import { Decision } from "../decisions/decision.entity.js";
import type { BallotCall } from "./procedure.entity.js";
import { Annulment, ConsensusObjection, ReadIn, VoteIntention } from "./procedure.entity.js";
import { ConsensusReservation } from "./reservation.entity.js";
import * as load from "./procedure.loaders.js";

@ObjectType({ description: "A delegation that the chair called in a roll-call vote." })
@guard(inherited)
@shareable
export class CalledDelegation {
  @Field(() => Int, { description: "Number of the call, from 1." })
  number: number;
  @Field(() => Date, { description: "When the delegation was called." })
  calledAt: Date;
  private readonly delegationId: string;
  constructor(row: BallotCall) {
    this.number = row.number;
    this.calledAt = row.calledAt;
    this.delegationId = row.delegationId;
  }

  @Field(() => Delegation, { description: "The delegation." })
  async delegation(@Ctx() context: Context): Promise<Delegation> {
    return (await context.load(delegationById, this.delegationId))!;
  }
}

@Resolver(() => Ballot)
export class BallotProcedureResolver {
  @shareable
  @FieldResolver(() => [CalledDelegation], {
    description:
      "The delegations that the chair has called in a roll-call vote, in order. Only the last one may vote now. A delegation that was called twice is listed twice. Empty in other modes.",
  })
  async calledDelegations(@Root() ballot: Ballot, @Ctx() context: Context): Promise<CalledDelegation[]> {
    return (await context.load(load.callsOf, ballot.id)).map((row) => new CalledDelegation(row));
  }

  @shareable
  @FieldResolver(() => [ConsensusObjection], {
    description:
      "Objections to a consensus. They are made in public, so everyone admitted to the round table can see them.",
  })
  objections(@Root() ballot: Ballot, @Ctx() context: Context): Promise<ConsensusObjection[]> {
    return context.load(load.objectionsOf, ballot.id);
  }

  @shareable
  @FieldResolver(() => [ConsensusReservation], {
    description:
      "Reservations to a consensus, oldest first, and at most one for each delegation. Everyone admitted to the round table can see them.",
  })
  reservations(@Root() ballot: Ballot, @Ctx() context: Context): Promise<ConsensusReservation[]> | [] {
    return ballot.mode === BallotMode.CONSENSUS ? context.load(load.reservationsOf, ballot.id) : [];
  }

  @guard(visibleTo("maySeeProposals", maySeeProposals))
  @shareable
  @FieldResolver(() => [ReadIn], {
    nullable: true,
    description:
      "Read-in votes of this ballot, whether confirmed or not. For the secretariat, the facilitator, vice-chairs and the rapporteur; null for others.",
  })
  readIns(@Root() ballot: Ballot, @Ctx() context: Context): Promise<ReadIn[]> {
    return context.load(load.readInsOf, ballot.id);
  }

  @guard(visibleTo("maySeeVotes", maySeeVotes))
  @shareable
  @FieldResolver(() => [VoteIntention], {
    nullable: true,
    description:
      "How delegations intended to vote, as they stated after the close; null while the viewer may not see the votes.",
  })
  intentions(@Root() ballot: Ballot, @Ctx() context: Context): Promise<VoteIntention[]> {
    return context.load(load.intentionsOf, ballot.id);
  }

  @shareable
  @FieldResolver(() => Annulment, {
    nullable: true,
    description:
      "The annulment of the ballot; null if there is none. A proposal is visible only to the secretariat, the facilitator, vice-chairs and the rapporteur.",
  })
  async annulment(@Root() ballot: Ballot, @Ctx() context: Context): Promise<Annulment | null> {
    const annulment = await context.load(load.annulmentOf, ballot.id);
    const isShown = annulment?.confirmedAt || maySeeProposals(await viewerRoleIn(context, ballot.roundTableId));
    return isShown ? annulment : null;
  }

  @shareable
  @FieldResolver(() => Ballot, {
    nullable: true,
    description: "The annulled ballot that this one replaces; null if there is none.",
  })
  supersedes(@Root() ballot: Ballot, @Ctx() context: Context): Promise<Ballot | null> | null {
    return ballot.supersedesId === null ? null : context.load(ballotById, ballot.supersedesId);
  }

  @shareable
  @FieldResolver(() => Ballot, {
    nullable: true,
    description: "The ballot that replaces this annulled one; null if there is none.",
  })
  supersededBy(@Root() ballot: Ballot, @Ctx() context: Context): Promise<Ballot | null> {
    return context.load(load.supersedingBallotOf, ballot.id);
  }
}

@Resolver(() => Decision)
export class DecisionReservationsResolver {
  @shareable
  @FieldResolver(() => Int, { description: "The number of `Ballot.reservations`. They are not part of the proof." })
  async reservationCount(@Root() { ballotId }: Decision, @Ctx() context: Context): Promise<number> {
    return (await context.load(load.reservationsOf, ballotId)).length;
  }
}

@Resolver(() => ConsensusObjection)
export class ConsensusObjectionResolver {
  @shareable
  @FieldResolver(() => Delegation, { description: "The delegation that objected." })
  async delegation(@Root() row: ConsensusObjection, @Ctx() context: Context): Promise<Delegation> {
    return (await context.load(delegationById, row.delegationId))!;
  }

  @shareable
  @FieldResolver(() => String, ENTERED_BY)
  enteredBy(@Root() { ballotId, delegationId }: ConsensusObjection, @Ctx() context: Context): Promise<string | null> {
    return loadEnteredBy(context, ballotId, delegationId);
  }
}

@Resolver(() => ConsensusReservation)
export class ConsensusReservationResolver {
  @shareable
  @FieldResolver(() => Delegation, { description: "The delegation that made the reservation." })
  async delegation(@Root() row: ConsensusReservation, @Ctx() context: Context): Promise<Delegation> {
    return (await context.load(delegationById, row.delegationId))!;
  }

  @shareable
  @FieldResolver(() => String, ENTERED_BY)
  enteredBy(@Root() { ballotId, delegationId }: ConsensusReservation, @Ctx() context: Context): Promise<string | null> {
    return loadEnteredBy(context, ballotId, delegationId);
  }
}

@Resolver(() => VoteIntention)
export class VoteIntentionResolver {
  @shareable
  @FieldResolver(() => Delegation, { description: "The delegation that stated the intention." })
  async delegation(@Root() row: VoteIntention, @Ctx() context: Context): Promise<Delegation> {
    return (await context.load(delegationById, row.delegationId))!;
  }
}

@Resolver(() => Annulment)
export class AnnulmentResolver {
  @shareable
  @FieldResolver(() => Participation, { description: "The person who proposed the annulment." })
  async proposedBy(@Root() annulment: Annulment, @Ctx() context: Context): Promise<Participation> {
    return (await context.load(participationById, annulment.proposedById))!;
  }

  @shareable
  @FieldResolver(() => Participation, {
    nullable: true,
    description: "The person who confirmed the annulment; null while it is only proposed.",
  })
  confirmedBy(@Root() annulment: Annulment, @Ctx() context: Context): Promise<Participation | null> | null {
    return annulment.confirmedById === null ? null : context.load(participationById, annulment.confirmedById);
  }

  @FieldResolver(() => Boolean, { description: "Whether it is only proposed, and the viewer may confirm it." })
  async mayConfirm(@Root() annulment: Annulment, @Ctx() context: Context): Promise<boolean> {
    const { roundTableId } = (await context.load(ballotById, annulment.ballotId))!;
    return annulment.confirmedAt === null && mayConfirm(await admissionOf(context, roundTableId), annulment);
  }
}

@Resolver(() => ReadIn)
export class ReadInResolver {
  @shareable
  @FieldResolver(() => Participation, {
    description: "The person who entered the vote. Another person must confirm it.",
  })
  async proposedBy(@Root() readIn: ReadIn, @Ctx() context: Context): Promise<Participation> {
    return (await context.load(participationById, readIn.proposedById))!;
  }

  @shareable
  @FieldResolver(() => Participation, {
    nullable: true,
    description: "The person who confirmed the vote; null if it is not confirmed.",
  })
  confirmedBy(@Root() readIn: ReadIn, @Ctx() context: Context): Promise<Participation | null> | null {
    return readIn.confirmedById === null ? null : context.load(participationById, readIn.confirmedById);
  }

  @shareable
  @FieldResolver(() => Delegate, { description: "The delegate who said the vote aloud." })
  async delegate(@Root() readIn: ReadIn, @Ctx() context: Context): Promise<Delegate> {
    return (await context.load(delegateById, readIn.delegateId))!;
  }

  @shareable
  @FieldResolver(() => Delegation, { description: "The delegation that votes." })
  async delegation(@Root() row: ReadIn, @Ctx() context: Context): Promise<Delegation> {
    return (await context.load(delegationById, row.delegationId))!;
  }
}
