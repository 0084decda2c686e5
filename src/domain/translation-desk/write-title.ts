import type { Transaction } from "../../event-log/transactions.js";
import { requireText } from "../../platform/graphql/input.js";
import type { Locale, Translations } from "../../platform/graphql/locale.js";
import { Breakout } from "../breakout/breakout.entity.js";
import { BreakoutChangedEvent, IdeaTopicRenamedEvent } from "../breakout/breakout.events.js";
import { IdeaTopic } from "../breakout/topics/idea-topic.entity.js";
import { keysOf } from "../breakout/lock-breakout.js";
import { titleForEvent } from "../breakout/titles.js";
import { LENGTHS } from "../conference/structure.rules.js";
import { AgendaChangedEvent } from "../programme/programme.events.js";
import { AgendaItem } from "../round-table/agenda-items/agenda-item.entity.js";
import { RoundTable } from "../round-table/round-table.entity.js";
import { PassageKind } from "../translation/translation.enums.js";
import type { DeskPassage } from "./tasks.rules.js";

interface TitleColumns {
  readonly titleTranslations: Translations;
  /** The language of the original. */
  readonly locale?: Locale;
}

/** Changes the title of a topic, a breakout or an agenda item, and tells the screens what was `written`. Other passages have none. */
export async function writeTitle(
  tx: Transaction,
  { kind, subjectId: id, roundTableId, agendaItemId }: DeskPassage,
  columns: TitleColumns,
  { locale, text }: { readonly locale: Locale; readonly text: string },
): Promise<void> {
  if (kind === PassageKind.TOPIC) {
    const topic = await tx.findOneByOrFail(IdeaTopic, { id });
    const [breakoutId, title] = [topic.breakoutId, titleForEvent(topic, text)];
    await tx.update(IdeaTopic, { id }, columns);
    tx.publish(IdeaTopicRenamedEvent, roundTableId, { breakoutId, agendaItemId, topicId: id, title, locale });
  }
  if (kind === PassageKind.BREAKOUT_QUESTION) {
    const breakout = await tx.findOneByOrFail(Breakout, { id });
    await tx.update(Breakout, { id }, columns);
    const settings = { question: text, locale, hidesNames: breakout.hidesNames };
    tx.publish(BreakoutChangedEvent, roundTableId, { ...keysOf(breakout), ...settings });
  }
  if (kind === PassageKind.AGENDA_ITEM) {
    requireText("text", text, LENGTHS.title); // The chair must be able to save the agenda with it.
    const { titleTranslations, locale: titleLocale } = columns;
    await tx.update(AgendaItem, { id }, { titleTranslations, ...(titleLocale && { titleLocale }) });
    await tx.increment(RoundTable, { id: roundTableId }, "agendaVersion", 1);
    tx.publish(AgendaChangedEvent, roundTableId, {});
  }
}
