import { Ctx, FieldResolver, Int, Resolver, Root } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { Ballot } from "../ballot/ballot.entity.js";
import { ballotById } from "../ballot/ballot.loaders.js";
import { Delegate } from "../conference/delegations/delegate.entity.js";
import { Delegation } from "../conference/delegations/delegation.entity.js";
import { delegateById, delegationById } from "../conference/delegations/delegation.loaders.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";
import { shownRecommendationById } from "../recommendation/recommendation.loaders.js";
import { AgendaItem } from "../round-table/agenda-items/agenda-item.entity.js";
import { RoundTable } from "../round-table/round-table.entity.js";
import { agendaItemById, presentDelegations } from "../round-table/round-table.loaders.js";
import { Intervention } from "./intervention.entity.js";
import * as load from "./speakers-list.loaders.js";
import type { QueuePosition } from "./speakers-list.rules.js";
import { SpeakersListObject } from "./speakers-list.types.js";
import { Motion } from "../ballot/motion.types.js";
import { ENTERED_BY, loadEnteredBy } from "../spoken-entries/spoken-entry.loaders.js";

@Resolver(() => Intervention)
export class InterventionResolver {
  @shareable
  @FieldResolver(() => Delegation, { description: "The delegation that has this turn." })
  async delegation(@Root() intervention: Intervention, @Ctx() context: Context): Promise<Delegation> {
    return (await context.load(delegationById, intervention.delegationId))!;
  }

  @shareable
  @FieldResolver(() => Delegate, {
    description:
      "The delegate who requested the floor. If staff entered the request: one who may speak, preferably the head or another who was checked in.",
  })
  async delegate(@Root() intervention: Intervention, @Ctx() context: Context): Promise<Delegate> {
    return (await context.load(delegateById, intervention.delegateId))!;
  }

  @shareable
  @FieldResolver(() => Boolean, {
    description:
      "Whether a delegate of the delegation is checked in now. As is usual in parliamentary practice, a delegation does not lose its turn by leaving for a moment: while it is absent, it keeps its place on the speakers' list and the call of the next speaker passes over it. When it checks in again, it is called at its place, or next if its place has passed. If the delegation that has the floor leaves, its turn goes on until the chair ends or skips it. DelegateCheckedInEvent, DelegateCheckedOutEvent and AttendanceCalledEvent report changes.",
  })
  async isPresent(@Root() intervention: Intervention, @Ctx() context: Context): Promise<boolean> {
    return (await context.load(presentDelegations, intervention.roundTableId)).has(intervention.delegationId);
  }

  @shareable
  @FieldResolver(() => AgendaItem, { description: "The agenda item of the intervention." })
  async agendaItem(@Root() intervention: Intervention, @Ctx() context: Context): Promise<AgendaItem> {
    return (await context.load(agendaItemById, intervention.agendaItemId))!;
  }

  @shareable
  @FieldResolver(() => Recommendation, {
    nullable: true,
    description: "The recommendation concerned; null unless this is an explanation of vote.",
  })
  recommendation(@Root() one: Intervention, @Ctx() context: Context): Promise<Recommendation | null> | null {
    return one.recommendationId === null ? null : context.load(shownRecommendationById, one.recommendationId);
  }

  @shareable
  @FieldResolver(() => Ballot, {
    nullable: true,
    description:
      "The ballot concerned; null unless this is an explanation after a vote or a point of order during a vote. Also null if the vote is on a motion.",
  })
  async ballot(@Root() one: Intervention, @Ctx() context: Context): Promise<Ballot | null> {
    const ballot = one.ballotId === null ? null : await context.load(ballotById, one.ballotId);
    return ballot?.motionId === null ? ballot : null;
  }

  @shareable
  @FieldResolver(() => Motion, { nullable: true, description: "The same as `ballot`, for a vote on a motion." })
  async motion(@Root() one: Intervention, @Ctx() context: Context): Promise<Motion | null> {
    const ballot = one.ballotId === null ? null : await context.load(ballotById, one.ballotId);
    return ballot?.motionId ? new Motion(ballot) : null;
  }

  @shareable
  @FieldResolver(() => Intervention, {
    nullable: true,
    description: "The intervention that this point of order interrupted; null if there is none.",
  })
  interrupted(@Root() one: Intervention, @Ctx() context: Context): Promise<Intervention | null> | null {
    return one.interruptedId === null ? null : context.load(load.interventionById, one.interruptedId);
  }

  @shareable
  @FieldResolver(() => Int, { description: "Seconds of speaking time used so far, without pauses." })
  async secondsUsed(@Root() intervention: Intervention, @Ctx() context: Context): Promise<number> {
    return (await context.load(load.clockOf, intervention.id)).secondsUsed;
  }

  @shareable
  @FieldResolver(() => Date, {
    nullable: true,
    description: "When the speaking time will run out; null while the time is not running or if there is no limit.",
  })
  async endsAt(@Root() intervention: Intervention, @Ctx() context: Context): Promise<Date | null> {
    return (await context.load(load.clockOf, intervention.id)).endsAt;
  }

  @shareable
  @FieldResolver(() => Int, {
    nullable: true,
    description:
      "Position on the speakers' list, where 1 is first; null if the intervention is not waiting. Absent delegations keep their position, so the next speaker is the first one that is present.",
  })
  async position(@Root() intervention: Intervention, @Ctx() context: Context): Promise<number | null> {
    return (await positionOf(intervention, context))?.position ?? null;
  }

  @shareable
  @FieldResolver(() => String, {
    nullable: true,
    description:
      "An English sentence that explains the position on the speakers' list; null if the intervention is not waiting.",
  })
  async reason(@Root() intervention: Intervention, @Ctx() context: Context): Promise<string | null> {
    return (await positionOf(intervention, context))?.reason ?? null;
  }

  @shareable
  @FieldResolver(() => String, ENTERED_BY)
  enteredBy(@Root() { id, delegationId }: Intervention, @Ctx() context: Context): Promise<string | null> {
    return loadEnteredBy(context, id, delegationId);
  }
}

async function positionOf({ id, agendaItemId }: Intervention, context: Context): Promise<QueuePosition | undefined> {
  return (await context.load(load.queueOfItem, agendaItemId)).find((one) => one.id === id);
}

@Resolver(() => SpeakersListObject)
export class SpeakersListResolver {
  @shareable
  @FieldResolver(() => [Intervention], {
    description:
      "The waiting interventions in the order in which they will be called. Absent delegations are passed over until they check in; see `Intervention.isPresent`.",
  })
  async queue(@Root() { item }: SpeakersListObject, @Ctx() context: Context): Promise<Intervention[]> {
    const queue = await context.load(load.queueOfItem, item.id);
    const found = await Promise.all(queue.map(({ id }) => context.load(load.interventionById, id)));
    return found.flatMap((one) => one ?? []);
  }

  @shareable
  @FieldResolver(() => [Intervention], {
    description: "The last 200 interventions on the agenda item, in the order of requests.",
  })
  interventions(@Root() { item }: SpeakersListObject, @Ctx() context: Context): Promise<Intervention[]> {
    return context.load(load.interventionsOf, item.id);
  }

  @shareable
  @FieldResolver(() => Int, {
    description: "How many interventions on the agenda item are DONE, without points of order.",
  })
  speechCount(@Root() { item }: SpeakersListObject, @Ctx() context: Context): Promise<number> {
    return context.load(load.speechCountOf, item.id);
  }

  @shareable
  @FieldResolver(() => Intervention, {
    nullable: true,
    description: "The last point of order on the agenda item that has a `ruling`; null if there is none.",
  })
  lastRuling(@Root() { item }: SpeakersListObject, @Ctx() context: Context): Promise<Intervention | null> {
    return context.load(load.lastRulingOn, item.id);
  }
}

@Resolver(() => AgendaItem)
export class AgendaItemSpeakersListResolver {
  @shareable
  @FieldResolver(() => SpeakersListObject, { description: "The speakers' list of the agenda item." })
  async speakersList(@Root() item: AgendaItem, @Ctx() context: Context): Promise<SpeakersListObject> {
    return new SpeakersListObject(item, await context.load(load.speakersListSettings, item.id));
  }
}

@Resolver(() => RoundTable)
export class RoundTableSpeakerResolver {
  @shareable
  @FieldResolver(() => Intervention, {
    nullable: true,
    description: "The intervention that has the floor, which is SPEAKING, CALLED or PAUSED; null if there is none.",
  })
  speaker(@Root() roundTable: RoundTable, @Ctx() context: Context): Promise<Intervention | null> {
    return context.load(load.speakerIn, roundTable.id);
  }
}
