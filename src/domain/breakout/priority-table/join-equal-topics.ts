import type { Transaction } from "../../../event-log/transactions.js";
import { loadsIn } from "../../../platform/graphql/row-loaders.js";
import { uuidv7 } from "../../../platform/kernel/ids.js";
import type { AgendaItem } from "../../round-table/agenda-items/agenda-item.entity.js";
import { findEqualRows } from "./equal-titles.rules.js";
import { IdeaTopic } from "../topics/idea-topic.entity.js";
import type { ReportedTopic } from "../reports/priority-report.entity.js";
import { loadTableOfItem } from "./priority-table.loaders.js";
import { addRow, moveTopic } from "./priority-table.service.js";
import type { PriorityRow } from "./priority-table.types.js";

/** Puts topics with equal titles into one row of the table of an item that was split. The plenary must be locked. */
export async function joinEqualTopics(tx: Transaction, item: AgendaItem): Promise<void> {
  const { roundTableId } = item;
  const { rows } = (await loadTableOfItem(loadsIn(tx), item))!;
  for (const { first, others } of findEqualRows(rows)) {
    if (first.isArranged) {
      for (const row of others) await moveTopic(tx, roundTableId, topicOf(row), first.id);
      continue;
    }
    const topics = [first, ...others].map(topicOf);
    const { locale } = await tx.findOneByOrFail(IdeaTopic, { id: topics[0]!.topicId });
    const { title, titleTranslations } = first;
    const topicIds = topics.map(({ id }) => id);
    await addRow(tx, { id: uuidv7(), roundTableId, title, locale, titleTranslations, themeId: null }, topicIds);
  }
}

const topicOf = ({ cells }: PriorityRow): ReportedTopic => cells.find((cell) => cell !== null)!;
