import { In, Not } from "typeorm";
import type { Transaction } from "../../../event-log/transactions.js";
import { acquireRoundTableLock } from "../../round-table/access.js";
import { forgetTranslations } from "../../translation/stored-translations.js";
import { IdeaTopicRenamedEvent } from "../breakout.events.js";
import { retitleRow } from "../reports/copy-topics.js";
import { IdeaTopic } from "./idea-topic.entity.js";
import { deleteTopic } from "./idea-topic.service.js";
import { type BreakoutAccess, keysOf } from "../lock-breakout.js";
import { ArrangedRow, PriorityReport, ReportedTopic } from "../reports/priority-report.entity.js";
import { PriorityTableChangedEvent } from "../priority-table/priority-table.events.js";

/**
 * Deletes the topics that have the words of these ideas, and takes the words out of them and out of the plenary's table. The
 * caller must have locked the breakout, and should have locked the plenary for writing.
 */
export async function blankTopicsOf(
  tx: Transaction,
  access: BreakoutAccess,
  ideaIds: readonly string[],
): Promise<void> {
  const { roundTableId } = access.breakout;
  for (const topic of await tx.findBy(IdeaTopic, { ideaId: In(ideaIds), title: Not("") })) {
    const { id, locale } = topic;
    await hideCopies(tx, id);
    await tx.update(IdeaTopic, { id }, { title: "", titleTranslations: {} });
    if (topic.isRemoved) {
      // A closed ranking still shows it.
      await forgetTranslations(tx, roundTableId, [id]);
      tx.publish(IdeaTopicRenamedEvent, roundTableId, { ...keysOf(access.breakout), topicId: id, title: "", locale });
    } else await deleteTopic(tx, access, id);
  }
}

/** No loader returns a copy of a blank topic. Its `title` stays until an erasure, because the audit trail proves it. */
async function hideCopies(tx: Transaction, topicId: string): Promise<void> {
  for (const copy of await tx.find(ReportedTopic, { where: { topicId }, order: { id: "DESC" } })) {
    const { id: reportId, plenaryId } = await tx.findOneByOrFail(PriorityReport, { id: copy.reportId });
    await acquireRoundTableLock(tx, plenaryId, "write");
    await retitleRows(tx, plenaryId, copy);
    await tx.update(ReportedTopic, { id: copy.id }, { titleTranslations: {}, machineTitles: {}, rowId: null });
    tx.publish(PriorityTableChangedEvent, plenaryId, { change: "REPORT", reportId });
  }
}

/** A row keeps its title when the topic is taken out of it, and can then move to the table of another item. */
async function retitleRows(tx: Transaction, plenaryId: string, copy: ReportedTopic): Promise<void> {
  const words = [copy.title, ...Object.values(copy.titleTranslations)];
  for (const row of await tx.findBy(ArrangedRow, { roundTableId: plenaryId })) {
    if (![row.title, ...Object.values(row.titleTranslations)].some((title) => words.includes(title))) continue;
    // What the secretariat has translated from these words must go with them.
    const before = words.includes(row.title) ? { title: row.title, titleTranslations: row.titleTranslations } : {};
    await retitleRow(tx, { ...copy, ...before, rowId: row.id }, undefined);
  }
}
