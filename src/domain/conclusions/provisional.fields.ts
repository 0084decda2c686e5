import { Ctx, FieldResolver, Resolver, Root } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { Conference } from "../conference/conference.entity.js";
import { recommendationById } from "../recommendation/recommendation.loaders.js";
import { viewerRoleIn } from "../round-table/admission.policy.js";
import { provisionalDocumentOf } from "./conclusions.loaders.js";
import { ConclusionsObject } from "./conclusions.types.js";

@Resolver(() => Conference)
export class ProvisionalConclusionsResolver {
  @FieldResolver(() => ConclusionsObject, {
    nullable: true,
    description:
      "What the plenary has adopted so far, in the order of its symbols, as a document that nobody has to arrange. Its `version` is 0. Null if the conference has other round tables than the plenary and drafting groups and has split no item by region, if nothing is adopted, once conclusions are published, and for people who are not admitted to the plenary.",
  })
  provisionalConclusions(@Root() { id }: Conference, @Ctx() context: Context): Promise<ConclusionsObject | null> {
    return provisionalConclusionsFor(context, id);
  }
}

export async function provisionalConclusionsFor(
  context: Context,
  conferenceId: string,
): Promise<ConclusionsObject | null> {
  const document = await context.load(provisionalDocumentOf, conferenceId);
  if (!document) return null;
  const text = await context.load(recommendationById, document.items[0]!.recommendationId);
  return (await viewerRoleIn(context, text!.roundTableId)) && new ConclusionsObject(document);
}
