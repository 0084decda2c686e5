import { parse } from "graphql";
import type { Locale } from "../../../platform/graphql/locale.js";
import { type Block, type DataRow, type Document, optionalBlock } from "../document.js";
import { Wording } from "../wording.js";
import { pagesOf, type Query, referenceOf, ROUND_TABLE, type RoundTableData } from "./query.js";

/** Numbers the sentences, and lists the source of each number at the end. */
export async function readSummaryRecord(query: Query, locale: Locale): Promise<Document> {
  const roundTable = await query<RoundTable>(SUMMARY_RECORD);
  const wording = new Wording(locale, roundTable.conference.timeZone);
  const blocks: Block[] = optionalBlock("small", roundTable.state !== "CLOSED" && wording.text("record.provisional"));
  const sources: string[][] = [];
  const rows: DataRow[] = [];
  for (const { title: section, sentences, note } of roundTable.summaryRecord.sections) {
    blocks.push({ kind: "heading", text: section });
    for (const { text, source } of sentences) {
      const number = sources.length + 1;
      sources.push([String(number), source.type, source.id]);
      blocks.push({ kind: "paragraph", label: `${number}.`, text });
      rows.push({ record: "SENTENCE", section, number, text, source_type: source.type, source_id: source.id });
    }
    if (!note) continue;
    blocks.push({ kind: "small", text: wording.text("record.note") }, { kind: "note", text: note.text });
    rows.push({ record: "NOTE", section, text: note.text });
  }
  blocks.push(
    { kind: "heading", text: wording.text("record.sources") },
    { kind: "table", widths: [10, 30, 60], rows: sources },
  );
  return {
    reference: `${referenceOf(roundTable.conference)}/${roundTable.code}`,
    pages: pagesOf(wording, wording.text("record.title"), roundTable, blocks),
    data: { columns: ["record", "section", "number", "text", "source_type", "source_id"], rows },
  };
}

const SUMMARY_RECORD = parse(`query ($id: ID!, $locale: Locale!) {
  roundTable(id: $id) {
    ${ROUND_TABLE}
    summaryRecord(locale: $locale) {
      sections { title note { text } sentences { text source { type: __typename id } } }
    }
  }
}`);

interface RoundTable extends RoundTableData {
  summaryRecord: {
    sections: {
      title: string;
      note: { text: string } | null;
      sentences: { text: string; source: { type: string; id: string } }[];
    }[];
  };
}
