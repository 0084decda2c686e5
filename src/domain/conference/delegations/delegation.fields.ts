import { Arg, Ctx, FieldResolver, Resolver, Root } from "type-graphql";
import type { Context } from "../../../platform/graphql/context.js";
import { languageTag, Locale } from "../../../platform/graphql/locale.js";
import { guard } from "../../../platform/graphql/policy.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { Conference } from "../conference.entity.js";
import { participationById, regionById } from "../conference.loaders.js";
import { Country, countryOf } from "../countries/country.types.js";
import { Participation } from "../participation.entity.js";
import { Region } from "../regions/region.entity.js";
import { CredentialDecision } from "./credential-decision.entity.js";
import { Delegate } from "./delegate.entity.js";
import { CHAIR_POSITION, Delegation } from "./delegation.entity.js";
import * as load from "./delegation.loaders.js";
import { mayReadReasons, mayVote } from "./delegation.policy.js";
import { VotingRightRecord } from "./voting-right-record.entity.js";

@Resolver(() => Delegation)
export class DelegationResolver {
  @shareable
  @FieldResolver(() => String, {
    description: "The name of its country in the given language, or that of its organisation, which has only one.",
  })
  name(
    @Root() { countryNames, organisation }: Delegation,
    @Arg("locale", () => Locale, { defaultValue: Locale.EN, description: "The language of the name." }) locale: Locale,
  ): string {
    return organisation ?? countryNames![languageTag(locale)]!;
  }

  @shareable
  @FieldResolver(() => Country, {
    nullable: true,
    description: "The country; null if the delegation represents an organisation.",
  })
  country(@Root() delegation: Delegation): Country | null {
    return countryOf(delegation);
  }

  @shareable
  @FieldResolver(() => Boolean, {
    description:
      'Whether it only stands for the chair, as the proposer of a text or an amendment. It is then an observer with the organisation "Chair", without seats and people.',
  })
  isChair(@Root() { position }: Delegation): boolean {
    return position === CHAIR_POSITION;
  }

  @shareable
  @FieldResolver(() => Region, { nullable: true, description: "The region of the delegation; null if it has none." })
  region(@Root() delegation: Delegation, @Ctx() context: Context): Promise<Region | null> | null {
    return delegation.regionId === null ? null : context.load(regionById, delegation.regionId);
  }

  @shareable
  @FieldResolver(() => [Delegate], { description: "The current members of the delegation." })
  delegates(@Root() delegation: Delegation, @Ctx() context: Context): Promise<Delegate[]> {
    return context.load(load.delegatesOf, delegation.id);
  }

  @shareable
  @FieldResolver(() => Boolean, {
    description:
      "Whether the delegation could vote in a ballot that opens now: it is a member, its credentials are accepted or provisional, and its voting rights are not suspended.",
  })
  mayVote(@Root() delegation: Delegation): boolean {
    return mayVote(delegation);
  }

  @guard(mayReadReasons)
  @FieldResolver(() => [CredentialDecision], {
    nullable: true,
    description:
      "Decisions on the credentials with their reasons, oldest first. Only members of the delegation, the secretariat and credentials officers may see them; null for others.",
  })
  credentialDecisions(@Root() delegation: Delegation, @Ctx() context: Context): Promise<CredentialDecision[]> {
    return context.load(load.decisionsOn, delegation.id);
  }

  @guard(mayReadReasons)
  @FieldResolver(() => [VotingRightRecord], {
    nullable: true,
    description:
      "Suspensions and restorations of the voting rights with their reasons, oldest first. Only members of the delegation, the secretariat and credentials officers may see them; null for others.",
  })
  votingRightRecords(@Root() delegation: Delegation, @Ctx() context: Context): Promise<VotingRightRecord[]> {
    return context.load(load.votingRightsOf, delegation.id);
  }
}

@Resolver(() => CredentialDecision)
export class CredentialDecisionResolver {
  @shareable
  @FieldResolver(() => Participation, { description: "The person who made the decision." })
  async decidedBy(@Root() decision: CredentialDecision, @Ctx() context: Context): Promise<Participation> {
    return (await context.load(participationById, decision.decidedById))!;
  }
}

@Resolver(() => VotingRightRecord)
export class VotingRightRecordResolver {
  @shareable
  @FieldResolver(() => Participation, { description: "The person who made the decision." })
  async decidedBy(@Root() record: VotingRightRecord, @Ctx() context: Context): Promise<Participation> {
    return (await context.load(participationById, record.decidedById))!;
  }
}

@Resolver(() => Delegate)
export class DelegateResolver {
  @shareable
  @FieldResolver(() => Participation, { description: "The participation of the person in the conference." })
  async participation(@Root() delegate: Delegate, @Ctx() context: Context): Promise<Participation> {
    return (await context.load(participationById, delegate.participationId))!;
  }

  @shareable
  @FieldResolver(() => Delegation, { description: "The delegation." })
  async delegation(@Root() delegate: Delegate, @Ctx() context: Context): Promise<Delegation> {
    return (await context.load(load.delegationById, delegate.delegationId))!;
  }
}

/** Fields that this module adds to participations. */
@Resolver(() => Participation)
export class ParticipationDelegationResolver {
  @shareable
  @FieldResolver(() => Delegate, {
    nullable: true,
    description: "The person's membership in a delegation; null for staff and for people who left their delegation.",
  })
  delegate(@Root() participation: Participation, @Ctx() context: Context): Promise<Delegate | null> {
    return context.load(load.delegateByParticipation, participation.id);
  }

  @shareable
  @FieldResolver(() => Delegation, {
    nullable: true,
    description: "The person's delegation; null for staff and for people who left their delegation.",
  })
  delegation(@Root() participation: Participation, @Ctx() context: Context): Promise<Delegation | null> {
    return context.load(load.delegationByParticipation, participation.id);
  }
}

@Resolver(() => Conference)
export class ConferenceDelegationsResolver {
  @shareable
  @FieldResolver(() => [Delegation], {
    description:
      "The delegations that take part in the conference, at most 400: members, then observers, each in alphabetical order (`RuleSet.alphabeticalOrder`).",
  })
  delegations(@Root() conference: Conference, @Ctx() context: Context): Promise<Delegation[]> {
    return context.load(load.delegationsOfConference, conference.id);
  }
}
