import { Arg, Ctx, Field, ID, Int, ObjectType } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { rejectArgument } from "../../platform/graphql/input.js";
import { LIMITS } from "../../platform/graphql/limits.js";
import { Locale, textIn } from "../../platform/graphql/locale.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { conferenceById } from "../conference/conference.loaders.js";
import { type RoundTable, RoundTableState } from "../round-table/round-table.entity.js";
import type { DeskAccess } from "./desk-access.js";
import { TranslationTaskFilter } from "./desk.enums.js";
import { queueOf, readerCountsOf } from "./queue.loaders.js";
import { TranslationTask } from "./task.types.js";
import { selectTasks } from "./tasks.rules.js";

@ObjectType({ description: "A working language at a round table: who reads it, and what they cannot read." })
@guard(inherited)
export class DeskLanguage {
  @Field(() => Locale, { description: "The language." })
  locale!: Locale;

  @Field(() => Int, {
    description: "How many delegations with a seat follow the round table in it, as `setReadingLanguage` has said.",
  })
  readerCount!: number;

  roundTableId!: string;

  @Field(() => Int, { description: "How many tasks have no current translation by a person." })
  async openCount(@Ctx() context: Context): Promise<number> {
    const { tasks } = await context.load(queueOf, this.roundTableId);
    return tasks.filter(({ locale, text }) => locale === this.locale && text === null).length;
  }

  @Field(() => Int, {
    description:
      "Of these, how many readers cannot read, because no machine has translated them or its words are only a draft.",
  })
  async unreadableCount(
    @Arg("subjectIds", () => [ID], {
      nullable: true,
      description: "Only the words of these objects. A text does not include its amendments.",
    })
    subjectIds: string[] | null,
    @Arg("paragraphId", () => ID, { nullable: true, description: "Of a text, only this paragraph." })
    paragraphId: string | null,
    @Ctx() context: Context,
  ): Promise<number> {
    const { tasks } = await context.load(queueOf, this.roundTableId);
    const ids = subjectIds && new Set(subjectIds.map((id) => id.toLowerCase()));
    return tasks.filter(
      ({ passage, locale, isReadable }) =>
        locale === this.locale &&
        !isReadable &&
        (!ids || ids.has(passage.subjectId)) &&
        (!paragraphId || passage.subjectId !== passage.recommendationId || passage.part === paragraphId.toLowerCase()),
    ).length;
  }
}

@ObjectType({
  description:
    "What is to be translated at a round table. Its translators and its staff can read it. It has only what all member delegations there can read.",
})
@guard(inherited)
export class TranslationDesk {
  @Field(() => ID, { description: "The round table. A translator cannot load it by this id." })
  readonly roundTableId: string;

  @Field(() => ID, { description: "Its conference." })
  readonly conferenceId: string;

  @Field(() => Boolean, {
    description:
      "Whether the round table is CLOSED or CANCELLED. The desk then has only its adopted texts, until the conclusions are published.",
  })
  readonly isOver: boolean;

  @Field(() => Boolean, { description: "Whether the viewer is one of its translators, and not only on its staff." })
  readonly isAssigned: boolean;

  constructor(
    private readonly roundTable: RoundTable,
    { isTranslator }: DeskAccess,
  ) {
    this.roundTableId = roundTable.id;
    this.conferenceId = roundTable.conferenceId;
    this.isOver = roundTable.state === RoundTableState.CLOSED || roundTable.state === RoundTableState.CANCELLED;
    this.isAssigned = isTranslator;
  }

  @Field(() => String, { description: "The title of the round table." })
  title(
    @Arg("locale", () => Locale, { nullable: true, description: "The language; the original language if omitted." })
    locale: Locale | null,
  ): string {
    return textIn(locale, this.roundTable.title, this.roundTable.titleTranslations);
  }

  @Field(() => [DeskLanguage], { description: "The working languages of the conference." })
  async languages(@Ctx() context: Context): Promise<DeskLanguage[]> {
    const { roundTableId } = this;
    const { workingLanguages } = (await context.load(conferenceById, this.conferenceId))!;
    const readers = await context.load(readerCountsOf, roundTableId);
    return workingLanguages.map((locale) => {
      const readerCount = readers.find((one) => one.locale === locale)?.count ?? 0;
      return Object.assign(new DeskLanguage(), { locale, readerCount, roundTableId });
    });
  }

  @Field(() => [TranslationTask], {
    description: "The head of the queue. A task leaves it when it is saved, and further ones move up.",
  })
  async tasks(
    @Arg("locales", () => [Locale], { nullable: true, description: "Only tasks into these languages; all if omitted." })
    locales: Locale[] | null,
    @Arg("filter", () => TranslationTaskFilter, {
      defaultValue: TranslationTaskFilter.OPEN,
      description: "Which tasks.",
    })
    filter: TranslationTaskFilter,
    @Arg("limit", () => Int, { defaultValue: 50, description: `How many, 1 to ${LIMITS.pageSize}.` }) limit: number,
    @Ctx() context: Context,
  ): Promise<TranslationTask[]> {
    if (limit < 1 || limit > LIMITS.pageSize) rejectArgument("limit", `this must be from 1 to ${LIMITS.pageSize}.`);
    const queue = await context.load(queueOf, this.roundTableId);
    const tasks = queue.tasks.filter((task) => !locales || locales.includes(task.locale));
    return selectTasks(tasks, filter, queue)
      .slice(0, limit)
      .map((task) => new TranslationTask(task, queue));
  }
}
