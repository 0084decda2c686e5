import { Ctx, FieldResolver, Int, Resolver, Root } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { Delegation } from "../../domain/conference/delegations/delegation.entity.js";
import { delegationById } from "../../domain/conference/delegations/delegation.loaders.js";
import { delegateOf } from "../../domain/conference/delegations/delegation.policy.js";
import { AnswerPart, type AnswerValue, BureauAnswer } from "./bureau-answer.entity.js";
import { isEmpty, isEqual, isReopened, newestValue } from "./bureau-answer.rules.js";
import { ConsultationState } from "./consultation.entity.js";
import * as load from "./consultation.loaders.js";

@Resolver(() => BureauAnswer)
export class BureauAnswerResolver {
  @FieldResolver(() => Delegation, { description: "The delegation of the bureau." })
  async delegation(@Root() { delegationId }: BureauAnswer, @Ctx() context: Context): Promise<Delegation> {
    return (await context.load(delegationById, delegationId))!;
  }

  @FieldResolver(() => Date, {
    nullable: true,
    description:
      "When the answer in `parts` was submitted; null while it is a draft. At the close, a reopened answer returns to what was submitted last.",
  })
  async submittedAt(@Root() answer: BureauAnswer, @Ctx() context: Context): Promise<Date | null> {
    return (await showsDraft(context, answer)) ? null : answer.submittedAt;
  }

  @FieldResolver(() => Date, {
    nullable: true,
    description:
      "When the answer that counts was submitted, also while a new draft exists; null if none was submitted.",
  })
  lastSubmittedAt(@Root() { submittedAt }: BureauAnswer): Date | null {
    return submittedAt;
  }

  @FieldResolver(() => Boolean, {
    nullable: true,
    description:
      "Whether the delegation has changed its answer since it last submitted it. These changes do not count. Null for everybody but the delegation.",
  })
  async hasUnsubmittedChanges(@Root() answer: BureauAnswer, @Ctx() context: Context): Promise<boolean | null> {
    const { conferenceId } = (await context.load(load.consultationById, answer.consultationId))!;
    if ((await delegateOf(context, conferenceId))?.delegationId !== answer.delegationId) return null;
    const parts = await context.load(load.partsOf, answer.id);
    return parts.some((part) => !isEqual(part, newestValue(part)));
  }

  @FieldResolver(() => [AnswerPart], {
    description:
      "The answers to the questions, in their order. Questions that nobody has answered are missing. After the close, these are the submitted ones, if there are any.",
  })
  async parts(@Root() answer: BureauAnswer, @Ctx() context: Context): Promise<AnswerPart[]> {
    const parts = await context.load(load.partsOf, answer.id);
    if (!isReopened(answer) || (await showsDraft(context, answer))) return parts;
    return parts.filter((part) => part.draft === null || !isEmpty(part));
  }
}

@Resolver(() => AnswerPart)
export class AnswerPartResolver {
  @FieldResolver(() => String, { description: "The text; empty for other kinds of questions, and if it was removed." })
  async text(@Root() part: AnswerPart, @Ctx() context: Context): Promise<string> {
    return (await shownValue(context, part)).text;
  }

  @FieldResolver(() => [Int], {
    description:
      "For CHOICE, the number of the option, starting at 1. For RANK, the numbers of the options, the most important one first. For SCALE, a number from 1 to 5. Empty for TEXT, and if it was removed.",
  })
  async choices(@Root() part: AnswerPart, @Ctx() context: Context): Promise<number[]> {
    return (await shownValue(context, part)).choices;
  }
}

/** While a consultation is open, only the own delegation can read an answer. So nobody else ever sees its draft. */
async function showsDraft(context: Context, answer: BureauAnswer): Promise<boolean> {
  if (!isReopened(answer)) return false;
  return (await context.load(load.consultationStates, answer.consultationId)) === ConsultationState.OPEN;
}

async function shownValue(context: Context, part: AnswerPart): Promise<AnswerValue> {
  if (part.draft === null) return part;
  return (await showsDraft(context, (await context.load(load.answerById, part.answerId))!)) ? part.draft : part;
}
