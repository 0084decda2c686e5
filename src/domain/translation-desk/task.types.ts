import type { GraphQLResolveInfo } from "graphql";
import { Arg, Ctx, Field, ID, Info, Int, ObjectType } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { Locale, textIn } from "../../platform/graphql/locale.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { Delegation } from "../conference/delegations/delegation.entity.js";
import { delegationById } from "../conference/delegations/delegation.loaders.js";
import { viewerOf } from "../identity/viewer.policy.js";
import { amendmentSymbol } from "../recommendation/amendments/amendment.rules.js";
import { ParagraphKind, PieceOperation } from "../recommendation/paragraphs/paragraph.enums.js";
import { TextPiece } from "../recommendation/paragraphs/paragraph.types.js";
import { diffWords } from "../recommendation/word-diff.rules.js";
import { agendaItemById } from "../round-table/round-table.loaders.js";
import { PassageKind } from "../translation/translation.enums.js";
import { TranslationTaskState, TranslationUrgency } from "./desk.enums.js";
import type { Queue } from "./queue.loaders.js";
import { paragraphOf, startingPointOf } from "./starting-point.js";
import { isOvertaken, keyOf, stateOf, type Task, urgencyOf, waitingSince, wordingHashOf } from "./tasks.rules.js";

/** A comparison counts as one row for so many characters, towards the limit of the operation. */
const CHARACTERS_IN_ROW = 300;

/** Translators are not admitted to the round table, so no field may lead to one of its objects. */
@ObjectType({
  description:
    "Words that the room reads, to be translated into one language. `subjectId`, `part` and `locale` identify it.",
})
@guard(inherited)
export class TranslationTask {
  @Field(() => PassageKind, { description: "What is to be translated." })
  readonly kind: PassageKind;

  @Field(() => ID, { description: "The id of the object that has the words." })
  readonly subjectId: string;

  @Field(() => String, { description: "Which of its words are meant; see `PassageKind`." })
  readonly part: string;

  @Field(() => Locale, { description: "The language into which to translate." })
  readonly locale: Locale;

  @Field(() => String, {
    description: "The words. Those of an amendment are the paragraphs as it would make them, between blank lines.",
  })
  readonly original: string;

  @Field(() => Locale, { description: "Their language." })
  readonly originalLocale: Locale;

  @Field(() => String, {
    description: "Identifies `original`, and for a proposal also `earlierText`. Send it to `saveTranslation`.",
  })
  readonly wordingHash: string;

  @Field(() => String, {
    nullable: true,
    description: "The current translation by a person; null unless the task is DONE.",
  })
  readonly text: string | null;

  @Field(() => String, {
    nullable: true,
    description:
      "What a machine has made of the current words; null if none has. For a title, a paragraph or an amendment it is a draft that only the desk shows.",
  })
  readonly machineText: string | null;

  @Field(() => TranslationUrgency, { description: "Why the task has its place in the queue." })
  readonly urgency: TranslationUrgency;

  @Field(() => Int, { description: "How many readers have asked for it." })
  readonly requestCount: number;

  @Field(() => Date, {
    description:
      "When the words were written; for a topic, a poll or the question of a breakout, when that was created.",
  })
  readonly writtenAt: Date;

  @Field(() => String, {
    nullable: true,
    description: "The symbol of the text or the amendment; null for other tasks.",
  })
  readonly symbol: string | null;

  constructor(
    private readonly task: Task,
    private readonly queue: Queue,
  ) {
    const { passage, locale } = task;
    const { inText } = passage;
    this.kind = passage.kind;
    this.subjectId = passage.subjectId;
    this.part = passage.part;
    this.locale = locale;
    this.original = passage.original;
    this.originalLocale = passage.originalLocale;
    this.wordingHash = wordingHashOf(passage, task.locale);
    this.text = task.text;
    this.machineText = task.machineText;
    this.urgency = urgencyOf(task, queue);
    this.requestCount = queue.requestCounts.get(keyOf(passage, locale)) ?? 0;
    this.writtenAt = waitingSince(passage);
    this.symbol =
      inText && passage.kind === PassageKind.AMENDMENT
        ? amendmentSymbol(inText.symbol, inText.position)
        : (inText?.symbol ?? null);
  }

  @Field(() => TranslationTaskState, { description: "What readers of the language have now." })
  async state(@Ctx() context: Context): Promise<TranslationTaskState> {
    return stateOf(
      this.task,
      this.kind !== PassageKind.AMENDMENT &&
        this.kind !== PassageKind.PROPOSAL &&
        (await startingPointOf(context, this.task)) !== null,
    );
  }

  @Field(() => String, {
    nullable: true,
    description:
      "The translation to start from: that of the earlier wording, or of what an amendment changes. For a proposal, its paragraph or the title in the language of the text, as it is now. Null if there is none.",
  })
  async earlierText(@Ctx() context: Context): Promise<string | null> {
    return (await startingPointOf(context, this.task))?.text ?? null;
  }

  @Field(() => [TextPiece], {
    description:
      "How `original` differs from the earlier wording, from what an amendment changes, or from the translation that a proposal changes. Empty if there is none.",
  })
  async pieces(@Ctx() context: Context, @Info() info: GraphQLResolveInfo): Promise<TextPiece[]> {
    const earlier = (await startingPointOf(context, this.task))?.original;
    return earlier ? compare(context, info, earlier, this.original) : [];
  }

  @Field(() => [TextPiece], {
    description:
      "For a proposal: what has changed in `earlierText` since the translation from which the delegate started. `original` lacks these changes and the wording must keep them, so put only the changes of `pieces` into `earlierText`. Such a task has no `machineText`. Empty if nothing has changed, and for other tasks.",
  })
  missedPieces(@Ctx() context: Context, @Info() info: GraphQLResolveInfo): TextPiece[] {
    const { passage } = this.task;
    if (!isOvertaken(passage)) return [];
    return compare(context, info, passage.proposal!.startOriginal!, passage.proposal!.currentOriginal!);
  }

  @Field(() => Boolean, {
    description: "True for an amendment while what it changes is not translated. A person can save it only afterwards.",
  })
  async isBlocked(@Ctx() context: Context): Promise<boolean> {
    return (await startingPointOf(context, this.task))?.text === null;
  }

  @Field(() => String, {
    nullable: true,
    description: "The name of a colleague who has the task open (`takeTranslationTask`); null if none has.",
  })
  takenBy(@Ctx() context: Context): string | null {
    const claims = this.queue.claims.get(keyOf(this, this.locale));
    return claims?.find(({ accountId }) => accountId !== viewerOf(context).accountId)?.name ?? null;
  }

  @Field(() => Delegation, {
    nullable: true,
    description: "The delegation whose words these are; null if there is none, or if names are hidden.",
  })
  async delegation(@Ctx() context: Context): Promise<Delegation | null> {
    const { delegationId } = this.task.passage;
    return delegationId === null ? null : context.load(delegationById, delegationId);
  }

  @Field(() => Int, { description: "The position of the agenda item." })
  async itemPosition(@Ctx() context: Context): Promise<number> {
    return (await context.load(agendaItemById, this.task.passage.agendaItemId))!.position;
  }

  @Field(() => String, { description: "The title of the agenda item." })
  async itemTitle(
    @Arg("locale", () => Locale, { nullable: true, description: "The language; the original language if omitted." })
    locale: Locale | null,
    @Ctx() context: Context,
  ): Promise<string> {
    const { title, titleTranslations } = (await context.load(agendaItemById, this.task.passage.agendaItemId))!;
    return textIn(locale, title, titleTranslations);
  }

  @Field(() => ParagraphKind, {
    nullable: true,
    description: "The kind of the paragraph, or of the first that the amendment changes; null if there is none.",
  })
  async paragraphKind(@Ctx() context: Context): Promise<ParagraphKind | null> {
    return (await paragraphOf(context, this.task.passage))?.kind ?? null;
  }

  @Field(() => String, {
    nullable: true,
    description: "`Paragraph.number` of that paragraph, or in the preamble its position; null if it has neither.",
  })
  async paragraphNumber(@Ctx() context: Context): Promise<string | null> {
    const paragraph = await paragraphOf(context, this.task.passage);
    return paragraph?.kind === ParagraphKind.PREAMBULAR ? String(paragraph.position) : (paragraph?.number ?? null);
  }
}

function compare(context: Context, info: GraphQLResolveInfo, before: string, after: string): TextPiece[] {
  context.rows.charge(Math.min((before.length + after.length) / CHARACTERS_IN_ROW, 50), info);
  return diffWords(before, after).map(({ op, text }) => ({ op: PieceOperation[op], text }));
}
