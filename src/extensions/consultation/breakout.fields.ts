/** The links between a consultation and the ideas and priorities of breakouts. */
import { Ctx, FieldResolver, Resolver, Root } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { ideasFromAnswer } from "../../domain/breakout/breakout.loaders.js";
import { maySeeNames, ownDelegationAt } from "../../domain/breakout/breakout.policy.js";
import { Idea } from "../../domain/breakout/ideas/idea.entity.js";
import { PriorityRow } from "../../domain/breakout/priority-table/priority-table.types.js";
import { isAdmitted } from "../../domain/round-table/admission.policy.js";
import { AnswerPart } from "./bureau-answer.entity.js";
import { answerById, consultationById, partById, themeById } from "./consultation.loaders.js";
import { mayReadAnswer, visibleThemes } from "./consultation.policy.js";
import { Theme } from "./theme.entity.js";

@Resolver(() => Idea)
export class IdeaAnswerResolver {
  @FieldResolver(() => AnswerPart, {
    nullable: true,
    description:
      "The part of an answer to a consultation from which the idea comes; null if there is none or if the viewer may not read the answer or know the author.",
  })
  async answerPart(@Root() idea: Idea, @Ctx() context: Context): Promise<AnswerPart | null> {
    const part = idea.answerPartId === null ? null : await context.load(partById, idea.answerPartId);
    if (!part || !(await knowsAuthor(context, idea))) return null;
    return (await mayReadAnswer(context, (await context.load(answerById, part.answerId))!)) ? part : null;
  }
}

@Resolver(() => AnswerPart)
export class AnswerPartIdeasResolver {
  @FieldResolver(() => [Idea], {
    description: "The ideas that the delegation has posted from this part of its answer, oldest first.",
  })
  async ideas(@Root() part: AnswerPart, @Ctx() context: Context): Promise<Idea[]> {
    const ideas = await context.load(ideasFromAnswer, part.id);
    const isKnown = await Promise.all(ideas.map((idea) => knowsAuthor(context, idea)));
    return ideas.filter((_idea, index) => isKnown[index]);
  }
}

/** An answer names its delegation, so a link to it would show a hidden name. */
async function knowsAuthor(context: Context, idea: Idea): Promise<boolean> {
  if (!(await isAdmitted(context, idea))) return false;
  return (
    (await maySeeNames(context, idea)) || idea.delegationId === (await ownDelegationAt(context, idea.roundTableId))
  );
}

@Resolver(() => PriorityRow)
export class PriorityRowThemeResolver {
  @FieldResolver(() => Theme, {
    nullable: true,
    description:
      "The theme of a consultation for which the row stands; null if there is none or if the viewer may not see it.",
  })
  async theme(@Root() { themeId }: PriorityRow, @Ctx() context: Context): Promise<Theme | null> {
    if (themeId === null) return null;
    const { consultationId } = (await context.load(themeById, themeId))!;
    const themes = await visibleThemes(context, (await context.load(consultationById, consultationId))!);
    return themes.find(({ id }) => id === themeId) ?? null;
  }
}
