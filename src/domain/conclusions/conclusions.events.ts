import { Ctx, Field } from "type-graphql";
import { DeclaredEvent, eventKind } from "../../event-log/declared-event.js";
import type { Context } from "../../platform/graphql/context.js";
import { actorForEveryone } from "../round-table/actor.policy.js";
import { roundTableEvent, RoundTableEvent } from "../round-table/round-table-event.js";
import { documentOf } from "./conclusions.loaders.js";
import { ConclusionsObject } from "./conclusions.types.js";

@roundTableEvent("CONCLUSIONS_PUBLISHED", actorForEveryone, "The conclusions of the conference were published.", {
  isSigned: true,
})
export class ConclusionsPublishedEvent extends RoundTableEvent<{ conferenceId: string }> {
  @Field(() => ConclusionsObject, { description: "The published conclusions." })
  async conclusions(@Ctx() context: Context): Promise<ConclusionsObject> {
    return new ConclusionsObject((await context.load(documentOf, this.payload.conferenceId))!);
  }
}

/** Published in the topic of the conference, for the audit trail. */
@eventKind("CONCLUSIONS_ARRANGED")
export class ConclusionsArrangedEvent extends DeclaredEvent<{ version: number }> {}
