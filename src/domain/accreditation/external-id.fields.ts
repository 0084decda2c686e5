import { Arg, Ctx, FieldResolver, Resolver, Root } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { rejectArgument } from "../../platform/graphql/input.js";
import { guard } from "../../platform/graphql/policy.js";
import { normalizeText, textProblem } from "../../platform/kernel/text.js";
import { Conference } from "../conference/conference.entity.js";
import { participationIn } from "../conference/conference.loaders.js";
import { mayManage } from "../conference/conference.policy.js";
import { Participation } from "../conference/participation.entity.js";
import { secretariatOnly } from "../conference/regions/region.fields.js";
import { EXTERNAL_ID_LENGTH } from "./external-ids.rules.js";

@Resolver(() => Participation)
export class ParticipationExternalIdResolver {
  @guard(secretariatOnly)
  @FieldResolver(() => String, {
    nullable: true,
    description:
      "The person's id in another system, unique in the conference; null if there is none, or unless the viewer belongs to the secretariat.",
  })
  externalId(@Root() participation: Participation): string | null {
    return participation.externalId;
  }
}

@Resolver(() => Conference)
export class ConferenceExternalIdResolver {
  @FieldResolver(() => Participation, {
    nullable: true,
    description:
      "The person with this external id, also after leaving the delegation; null if there is none, or unless the viewer belongs to the secretariat.",
  })
  async participantByExternalId(
    @Root() { id: conferenceId }: Conference,
    @Arg("externalId", () => String, { description: "The id in the other system. Capitals matter." }) given: string,
    @Ctx() context: Context,
  ): Promise<Participation | null> {
    const externalId = normalizeText(given);
    const problem = textProblem(externalId, EXTERNAL_ID_LENGTH);
    if (problem) rejectArgument("externalId", problem);
    if (!mayManage(await participationIn(context, conferenceId))) return null;
    return context.reader.read((tx) => tx.findOneBy(Participation, { conferenceId, externalId }));
  }
}
