import { type Block, optionalBlock } from "../../document.js";
import { hasMissingRank } from "../../report-sentence.js";
import type { Wording } from "../../wording.js";
import { withMachineTitle } from "../priorities.js";
import type { RegionWork } from "./internal-data.js";
import { internalBlocks } from "./internal.js";
import { factLine } from "./layout.rules.js";
import {
  type Body,
  bodyOf,
  distinct,
  type ItemName,
  type Meeting,
  type PriorityReport,
  type PriorityTable,
  type Text,
} from "./meeting-data.js";
import { stateOf } from "./outcome.js";
import { hasOneQuestion } from "./splits.js";

/** A section for each region that met or sent something: what it brought to the plenary, and then its `works`. */
export function regionBlocks(meeting: Meeting, works: readonly RegionWork[], wording: Wording): Block[] {
  const { agendaItems, priorityTables, texts } = meeting;
  const bodies = distinct([
    ...agendaItems.flatMap(({ regionsThatMet }) => regionsThatMet),
    ...priorityTables.flatMap(({ reports }) => reports.map(bodyOf)),
    ...texts.flatMap((text) => text.bodies),
    ...works.map(({ region }) => region),
  ]);
  return bodies.flatMap((body): Block[] => {
    const brought = [
      ...priorityTables.flatMap((table) => priorityBlocks(table, body, meeting, wording)),
      ...forwardedBlocks(texts, body, wording),
    ];
    const hasEnded = meeting.state === "CLOSED" || (!meeting.splitItem && hasMet(body, meeting));
    const nothing = wording.text(hasEnded ? "report.nothing" : "report.nothingYet", { name: body.name });
    return [
      { kind: "heading", text: wording.list([body.name]) },
      ...optionalBlock("paragraph", brought.length === 0 && nothing),
      ...brought,
      ...works.flatMap((work) => (work.region.id === body.id ? internalBlocks(work, meeting, wording) : [])),
    ];
  });
}

const hasMet = ({ id }: Body, { agendaItems }: Meeting): boolean =>
  agendaItems.some(({ regionsThatMet }) => regionsThatMet.some((region) => region.id === id));

function priorityBlocks(table: PriorityTable, body: Body, { agendaItems }: Meeting, wording: Wording): Block[] {
  return table.reports.flatMap((report, index): Block[] => {
    if (bodyOf(report).id !== body.id) return [];
    const { question, isBySupport } = report;
    const topics = table.rows
      .flatMap(({ cells, title, machineTitle }) => {
        const cell = cells[index];
        return cell ? { ...cell, machineTitle: cell.title === title ? machineTitle : null } : [];
      })
      .filter(({ title, count }) => title !== "" && (isBySupport || count > 0))
      .sort((a, b) => a.rank - b.rank);
    if (topics.length === 0) return [];
    return [
      ...optionalBlock("small", !hasOneQuestion(table) && wording.text("report.question", { question })),
      topicTable(topics, report, agendaItems.length > 1 ? table.agendaItem : null, wording),
      ...optionalBlock("paragraph", hasMissingRank(topics) && wording.text("priorities.missingRank")),
    ];
  });
}

interface Topic {
  readonly rank: number;
  readonly title: string;
  readonly machineTitle: string | null;
  readonly count: number;
}

function topicTable(topics: readonly Topic[], report: PriorityReport, item: ItemName | null, wording: Wording): Block {
  const subject = wording.text(report.isBySupport ? "report.mostSupported" : "breakout.ranking");
  const facts = [subject, item && wording.text("report.item", { number: item.position })];
  const header = [wording.text("breakout.rank"), factLine(facts, wording)];
  const cellsOf = (topic: Topic): string[] => [String(topic.rank), withMachineTitle(topic, wording)];
  if (report.isBySupport) return { kind: "table", widths: [10, 90], header, rows: topics.map(cellsOf) };
  const countOf = ({ count }: Topic): string => wording.text("report.countOf", { count, total: report.answerCount });
  return {
    kind: "table",
    widths: [10, 74, 16],
    header: [...header, wording.text("breakout.namedBy")],
    rows: topics.map((topic) => [...cellsOf(topic), countOf(topic)]),
  };
}

function forwardedBlocks(texts: readonly Text[], body: Body, wording: Wording): Block[] {
  const rows = texts
    .filter(({ bodies, mergedSymbols }) => mergedSymbols.length === 0 && bodies.some(({ id }) => id === body.id))
    .map((copy) => {
      const merged = texts.find(
        ({ state, mergedSymbols }) => state !== "MERGED" && mergedSymbols.includes(copy.symbol),
      );
      const fate = [
        merged && wording.text("report.mergedInto", { symbol: merged.symbol }),
        (copy.isChanged || merged?.isChanged) && wording.text("report.changed"),
        stateOf(merged ?? copy, wording),
      ];
      return [`${copy.correctedText?.title ?? copy.title}\n${copy.symbol}`, fate.filter(Boolean).join("\n")];
    });
  const header = [wording.text("report.forwardedText"), wording.text("report.inPlenary")];
  return rows.length > 0 ? [{ kind: "table", widths: [62, 38], header, rows }] : [];
}
