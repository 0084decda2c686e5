import { Ctx, FieldResolver, Resolver, Root } from "type-graphql";
import type { Context } from "../../../platform/graphql/context.js";
import { InvalidState } from "../../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../../platform/graphql/mutation.js";
import { Conference } from "../../conference/conference.entity.js";
import { participationIn } from "../../conference/conference.loaders.js";
import { mayManage } from "../../conference/conference.policy.js";
import { currentViewer, type Viewer } from "../../identity/viewer.policy.js";
import type { ConsentService } from "./consent.service.js";
import { MachineTranslation, SetMachineTranslationInput } from "./machine.types.js";

const SetMachineTranslation = mutationResult(
  "setMachineTranslation",
  "Machine translation is on or off.",
  { conference: [Conference, "The conference."] },
  [InvalidState],
);

@Resolver(() => Conference)
export class MachineTranslationResolver {
  constructor(private readonly consent: ConsentService) {}

  @FieldResolver(() => MachineTranslation, {
    description: "Whether a machine translates what is written at its round tables.",
  })
  async machineTranslation(@Root() { id }: Conference, @Ctx() context: Context): Promise<MachineTranslation> {
    return this.consent.status(id, mayManage(await participationIn(context, id)));
  }

  @mutation(
    SetMachineTranslation,
    "Turns machine translation on or off. While it is on, the server sends the ideas, topics, questions, polls, comments, proposed texts and amendments of all round tables that are not over to the engine, without their authors. Private drafts are never sent. Only the secretariat may do this.",
  )
  async setMachineTranslation(
    @input(SetMachineTranslationInput) input: SetMachineTranslationInput,
    @currentViewer viewer: Viewer,
  ) {
    return SetMachineTranslation.success({ conference: await this.consent.set(viewer, input) });
  }
}
