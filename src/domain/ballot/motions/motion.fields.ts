import type { GraphQLResolveInfo } from "graphql";
import { Arg, Ctx, FieldResolver, ID, Info, Resolver, Root } from "type-graphql";
import type { Context } from "../../../platform/graphql/context.js";
import { rejectArgument } from "../../../platform/graphql/input.js";
import { Locale } from "../../../platform/graphql/locale.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { Delegation } from "../../conference/delegations/delegation.entity.js";
import { delegationById } from "../../conference/delegations/delegation.loaders.js";
import { countParagraphs } from "../../recommendation/numbering.rules.js";
import { Recommendation } from "../../recommendation/recommendation.entity.js";
import { paragraphsOf, recommendationById, versionsOf } from "../../recommendation/recommendation.loaders.js";
import { ShiftedReferenceObject } from "../../recommendation/references/reference.types.js";
import { REFERENCE_ROWS, shiftedBy } from "../../recommendation/references/shifted-references.js";
import { viewerRoleIn } from "../../round-table/admission.policy.js";
import { Ballot } from "../ballot.entity.js";
import { BallotState, Outcome } from "../ballot.enums.js";
import { allBallotsOf, decisionOf, motionSymbol } from "../ballot.loaders.js";
import { maySeeDecision } from "../ballot.policy.js";
import { meaningOfYes } from "../opening/meaning-of-yes.rules.js";
import { hasOperativeParagraph } from "../opening/operative.rules.js";
import { MotionKind, MotionResult } from "./motion.enums.js";
import { divide, MAX_SEPARATE_PARAGRAPHS, resultOf } from "../motion.rules.js";
import { Motion, TextDivision } from "../motion.types.js";

const LANGUAGE = { nullable: true, description: "The language of the paragraphs; the original language if omitted." };

@Resolver(() => Motion)
export class MotionResolver {
  @shareable
  @FieldResolver(() => String, {
    description:
      "The symbol of the text with the number of the motion: `/MOTION.2` ends that of the second one. It never changes.",
  })
  symbol(@Root() { ballot }: Motion, @Ctx() context: Context): Promise<string> {
    return motionSymbol(context, ballot);
  }

  @shareable
  @FieldResolver(() => Delegation, {
    nullable: true,
    description: "The delegation that moved the motion; null if the chair named none.",
  })
  movedBy(@Root() { ballot }: Motion, @Ctx() context: Context): Promise<Delegation | null> | null {
    return ballot.movedById === null ? null : context.load(delegationById, ballot.movedById);
  }

  @shareable
  @FieldResolver(() => Recommendation, { description: "The text that the motion is about." })
  async recommendation(@Root() { ballot }: Motion, @Ctx() context: Context): Promise<Recommendation> {
    return (await context.load(recommendationById, ballot.recommendationId))!;
  }

  @shareable
  @FieldResolver(() => MotionResult, {
    nullable: true,
    description: "The result; null before the close, after a cancellation, and while the viewer may not see it.",
  })
  async result(@Root() { kind, ballot }: Motion, @Ctx() context: Context): Promise<MotionResult | null> {
    if (!maySeeDecision(await viewerRoleIn(context, ballot.roundTableId), ballot)) return null;
    const { outcome } = (await context.load(decisionOf, ballot.id))!;
    return resultOf(kind, ballot.mode, ballot.state === BallotState.ANNULLED ? Outcome.ANNULLED : outcome);
  }

  @shareable
  @FieldResolver(() => TextDivision, {
    nullable: true,
    description:
      "The paragraphs of a separate vote and the text without them, as at the opening; null for other motions.",
  })
  division(
    @Root() { kind, ballot }: Motion,
    @Arg("locale", () => Locale, LANGUAGE) locale: Locale | null,
    @Ctx() context: Context,
  ): Promise<TextDivision> | null {
    if (kind !== MotionKind.SEPARATE_VOTE) return null;
    return readDivision(context, ballot.recommendationId, ballot.versionNumber, ballot.motionParagraphIds!, locale);
  }
}

@Resolver(() => TextDivision)
export class TextDivisionResolver {
  @shareable
  @FieldResolver(() => [ShiftedReferenceObject], {
    description: `The references that shift or break if the paragraphs are not retained. Counts as ${REFERENCE_ROWS} rows.`,
  })
  shiftedReferences(
    @Root() { version, separated }: TextDivision,
    @Ctx() context: Context,
    @Info() info: GraphQLResolveInfo,
  ): Promise<ShiftedReferenceObject[]> {
    context.rows.charge(REFERENCE_ROWS, info);
    const ids = new Set(separated.map(({ paragraphId }) => paragraphId));
    return shiftedBy(context, version, (paragraphs) => paragraphs.filter(({ id }) => !ids.has(id)));
  }
}

@Resolver(() => Ballot)
export class BallotMotionResolver {
  @shareable
  @FieldResolver(() => Motion, {
    nullable: true,
    description: "The motion that is voted on; null if the ballot is on a text or an amendment.",
  })
  motion(@Root() ballot: Ballot): Motion | null {
    return ballot.motionId === null ? null : new Motion(ballot);
  }

  @shareable
  @FieldResolver(() => String, {
    nullable: true,
    description:
      "A sentence that says what Yes does. Show it beside the question. It exists for motions and for questions in the chair's own wording, and is null otherwise.",
  })
  meaningOfYes(
    @Root() ballot: Ballot,
    @Arg("locale", () => Locale, { nullable: true, description: "The language; English if omitted." })
    locale: Locale | null,
  ): string | null {
    return meaningOfYes(ballot, locale ?? Locale.EN);
  }
}

@Resolver(() => Recommendation)
export class RecommendationMotionsResolver {
  @shareable
  @FieldResolver(() => [Motion], {
    description: "The motions on the recommendation, oldest first. They count towards the quota of ballots.",
  })
  async motions(@Root() { id }: Recommendation, @Ctx() context: Context): Promise<Motion[]> {
    const ballots = await context.load(allBallotsOf, id);
    return ballots.filter(({ motionId }) => motionId !== null).map((ballot) => new Motion(ballot));
  }

  @shareable
  @FieldResolver(() => TextDivision, {
    description: "What a separate vote on these paragraphs of the current version would do. It changes nothing.",
  })
  division(
    @Root() { id, currentVersion }: Recommendation,
    @Arg("paragraphIds", () => [ID], {
      description: `At most ${MAX_SEPARATE_PARAGRAPHS} values of \`Paragraph.paragraphId\`. Those that are not in the text are ignored.`,
    })
    paragraphIds: string[],
    @Arg("locale", () => Locale, LANGUAGE) locale: Locale | null,
    @Ctx() context: Context,
  ): Promise<TextDivision> {
    if (paragraphIds.length > MAX_SEPARATE_PARAGRAPHS)
      rejectArgument("paragraphIds", `this may have at most ${MAX_SEPARATE_PARAGRAPHS} ids.`);
    const ids = paragraphIds.map((one) => one.toLowerCase());
    return readDivision(context, id, currentVersion, ids, locale);
  }
}

async function readDivision(
  context: Context,
  recommendationId: string,
  versionNumber: number,
  paragraphIds: readonly string[],
  wanted: Locale | null,
): Promise<TextDivision> {
  const version = (await context.load(versionsOf, recommendationId)).find(({ number }) => number === versionNumber)!;
  const locale = wanted ?? version.originalLocale;
  const paragraphs = (await context.load(paragraphsOf, version.id)).map((paragraph) => ({
    ...paragraph,
    id: paragraph.paragraphId,
    locale,
    text: paragraph.texts.find((one) => one.locale === locale)?.text ?? null,
  }));
  const { separated, remaining } = divide(paragraphs, paragraphIds);
  const counts = countParagraphs(remaining);
  return {
    version,
    separated,
    remaining: remaining.map((one, index) => ({ ...one, count: counts[index]!, number: counts[index]!.number })),
    hasOperativeParagraph: hasOperativeParagraph(remaining),
  };
}
