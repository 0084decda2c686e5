import { Arg, Ctx, FieldResolver, Int, Resolver, Root } from "type-graphql";
import type { Context } from "../../../platform/graphql/context.js";
import { Locale, textIn } from "../../../platform/graphql/locale.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { conferenceById } from "../../conference/conference.loaders.js";
import { admissionOf } from "../../round-table/admission.policy.js";
import { RoundTable } from "../../round-table/round-table.entity.js";
import { agendaOf } from "../../round-table/round-table.loaders.js";
import { Wording } from "../wording.js";
import { loadAdoptedText, loadCorrectedText } from "./adopted-text.js";
import { priorityTableSentences } from "./breakout-sentences.js";
import { corrigendumNotes } from "./corrigendum-notes.js";
import { isRecordIntact } from "./is-intact.js";
import { itemSentences } from "./item-sentences.js";
import { openingSentences } from "./opening-sentences.js";
import { splitSentences } from "./split-sentences.js";
import { SummaryNote } from "./summary-note.entity.js";
import { mayWriteNotes } from "./summary-note.policy.js";
import { notesOf } from "./summary-record.loaders.js";
import { AdoptedText, SummaryRecord, SummarySection, SummarySentence } from "./summary-record.types.js";

@Resolver(() => RoundTable)
export class RoundTableRecordResolver {
  @shareable
  @FieldResolver(() => SummaryRecord, { description: "The summary record as it is now." })
  async summaryRecord(
    @Root() roundTable: RoundTable,
    @Arg("locale", () => Locale, { defaultValue: Locale.EN, description: "The language." }) locale: Locale,
    @Ctx() context: Context,
  ): Promise<SummaryRecord> {
    const { timeZone } = (await context.load(conferenceById, roundTable.conferenceId))!;
    return { roundTable, wording: new Wording(locale, timeZone) };
  }
}

@Resolver(() => SummaryRecord)
export class SummaryRecordResolver {
  @shareable
  @FieldResolver(() => [SummarySection], {
    description: "One section about sittings, officers and attendance, then one for each agenda item.",
  })
  async sections(@Root() record: SummaryRecord, @Ctx() context: Context): Promise<SummarySection[]> {
    const { roundTable, wording } = record;
    const items = (await context.load(agendaOf, roundTable.id)).map((agendaItem) => {
      const title = textIn(wording.locale, agendaItem.title, agendaItem.titleTranslations);
      return { record, agendaItem, title: wording.text("record.item", { number: agendaItem.position, title }) };
    });
    return [{ record, agendaItem: null, title: wording.text("record.organisation") }, ...items];
  }

  @shareable
  @FieldResolver(() => Boolean, {
    description:
      "False if a declared decision, an adopted text or a corrigendum no longer has its stored hash, because somebody has changed the database.",
  })
  isIntact(@Root() { roundTable }: SummaryRecord, @Ctx() context: Context): Promise<boolean> {
    return isRecordIntact(context, roundTable.id);
  }

  @FieldResolver(() => Boolean, { description: "Whether the viewer may use `saveSummaryNote` here." })
  async mayWriteNotes(@Root() { roundTable }: SummaryRecord, @Ctx() context: Context): Promise<boolean> {
    return mayWriteNotes(await admissionOf(context, roundTable.id));
  }
}

@Resolver(() => SummarySection)
export class SummarySectionResolver {
  @shareable
  @FieldResolver(() => [SummarySentence], { description: "The generated sentences, in order." })
  async sentences(@Root() { record, agendaItem }: SummarySection, @Ctx() context: Context): Promise<SummarySentence[]> {
    const { roundTable, wording } = record;
    const priorities = await priorityTableSentences(context, wording, roundTable, agendaItem);
    if (!agendaItem) return [...(await openingSentences(context, wording, roundTable)), ...priorities];
    const splits = await splitSentences(context, wording, agendaItem);
    return [...splits, ...priorities, ...(await itemSentences(context, wording, roundTable, agendaItem))];
  }

  @shareable
  @FieldResolver(() => [SummarySentence], {
    description:
      "Those of the `sentences` that say when the plenary split by region for this item, and which regions met: one for each split. A region has those in which it met.",
  })
  splitSentences(
    @Root() { record, agendaItem }: SummarySection,
    @Ctx() context: Context,
  ): Promise<SummarySentence[]> | [] {
    return agendaItem ? splitSentences(context, record.wording, agendaItem) : [];
  }

  @shareable
  @FieldResolver(() => [String], {
    description:
      "What the record says about corrigenda to the texts of this item. These sentences follow the others and have no numbers, so that a late corrigendum changes no number that people cite.",
  })
  corrigenda(@Root() { record, agendaItem }: SummarySection, @Ctx() context: Context): Promise<string[]> | [] {
    return agendaItem ? corrigendumNotes(context, record.wording, agendaItem) : [];
  }

  @shareable
  @FieldResolver(() => SummaryNote, {
    nullable: true,
    description:
      "The prose of the rapporteur in the language of the record, or else in another one; null if there is none.",
  })
  async note(@Root() section: SummarySection, @Ctx() context: Context): Promise<SummaryNote | null> {
    const notes = (await notesIn(context, section)).filter(({ text }) => text !== "");
    return notes.find(({ locale }) => locale === section.record.wording.locale) ?? notes[0] ?? null;
  }

  @shareable
  @FieldResolver(() => Int, {
    description:
      "The version of the note in the language of the record; 0 before the first one. Send it as `expectedVersion`.",
  })
  async noteVersion(@Root() section: SummarySection, @Ctx() context: Context): Promise<number> {
    const notes = await notesIn(context, section);
    return notes.find(({ locale }) => locale === section.record.wording.locale)?.version ?? 0;
  }
}

@Resolver(() => SummarySentence)
export class SummarySentenceResolver {
  @shareable
  @FieldResolver(() => AdoptedText, {
    nullable: true,
    description: "The wording, if the sentence reports the adoption of a recommendation; otherwise null.",
  })
  adoptedText(@Root() { adoption }: SummarySentence, @Ctx() context: Context): Promise<AdoptedText> | null {
    return adoption ? loadAdoptedText(context, adoption.text, adoption.locale) : null;
  }

  @shareable
  @FieldResolver(() => AdoptedText, {
    nullable: true,
    description: 'As `adoptedText`, with the corrigenda. Its title then ends with their numbers, such as "(Corr.1)".',
  })
  correctedText(@Root() { adoption }: SummarySentence, @Ctx() context: Context): Promise<AdoptedText> | null {
    return adoption ? loadCorrectedText(context, adoption.text, adoption.locale) : null;
  }
}

const notesIn = (context: Context, { agendaItem, record }: SummarySection): Promise<SummaryNote[]> =>
  context.load(notesOf, (agendaItem ?? record.roundTable).id);
