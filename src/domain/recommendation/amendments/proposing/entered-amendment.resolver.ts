import { Ctx, FieldResolver, Resolver, Root } from "type-graphql";
import type { Context } from "../../../../platform/graphql/context.js";
import { InvalidState } from "../../../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../../../platform/graphql/mutation.js";
import { shareable } from "../../../../platform/graphql/sharing.js";
import { participationById } from "../../../conference/conference.loaders.js";
import { currentViewer, type Viewer } from "../../../identity/viewer.policy.js";
import { Amendment } from "../amendment.entity.js";
import { disownedAmendmentById } from "../amendment.loaders.js";
import type { AmendmentService } from "../amendment.service.js";
import { DisownAmendmentInput } from "./entered-amendment.inputs.js";

const DisownAmendment = mutationResult(
  "disownAmendment",
  "The record says that the delegation did not propose this.",
  { amendment: [Amendment, "The amendment."] },
  [InvalidState],
);

/** Amendments that a delegation made aloud and staff typed. */
@Resolver(() => Amendment)
export class EnteredAmendmentResolver {
  constructor(private readonly amendments: AmendmentService) {}

  @shareable
  @FieldResolver(() => String, {
    nullable: true,
    description: "The name of the person who typed it for the delegation; null unless `isEnteredByStaff`.",
  })
  async enteredBy(@Root() amendment: Amendment, @Ctx() context: Context): Promise<string | null> {
    if (!amendment.isEnteredByStaff) return null;
    return (await context.load(participationById, amendment.submittedById!))!.displayName;
  }

  @shareable
  @FieldResolver(() => Date, {
    nullable: true,
    description: "When the delegation said that it had not proposed what staff entered; null if it has not.",
  })
  async disownedAt(@Root() { id, isEnteredByStaff }: Amendment, @Ctx() context: Context): Promise<Date | null> {
    return isEnteredByStaff ? ((await context.load(disownedAmendmentById, id))?.disownedAt ?? null) : null;
  }

  @mutation(
    DisownAmendment,
    "Records that the viewer's delegation did not propose an amendment that staff entered for it. An open amendment is withdrawn; a decision on it stands.",
  )
  async disownAmendment(@input(DisownAmendmentInput) input: DisownAmendmentInput, @currentViewer viewer: Viewer) {
    return DisownAmendment.success({ amendment: await this.amendments.disown(viewer, input.amendmentId) });
  }
}
