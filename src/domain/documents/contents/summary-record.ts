import { parse } from "graphql";
import type { Locale } from "../../../platform/graphql/locale.js";
import type { TranslationMark } from "../../corrigenda/corrigendum.enums.js";
import { type Block, type DataRow, type Document, optionalBlock } from "../document.js";
import { Wording } from "../wording.js";
import { remarkBlocks, remarksOn } from "./corrigenda.js";
import { type LabelledParagraph, paragraphBlock } from "./paragraph-block.rules.js";
import { pagesOf, type Query, ROUND_TABLE, type RoundTableData, roundTableReferenceOf } from "./query.js";

/** Numbers the sentences. Only the CSV file has their sources. */
export async function readSummaryRecord(query: Query, locale: Locale): Promise<Document> {
  const roundTable = await query<RoundTable>(SUMMARY_RECORD);
  const wording = new Wording(locale, roundTable.conference.timeZone);
  const warning = !(await readIsIntact(query)) && wording.text("record.altered");
  const blocks: Block[] = [
    ...optionalBlock("title", warning),
    ...optionalBlock("small", roundTable.state !== "CLOSED" && wording.text("record.provisional")),
  ];
  const rows: DataRow[] = warning ? [{ record: "WARNING", text: warning }] : [];
  let number = 0;
  for (const { title: section, sentences, corrigenda, note } of roundTable.summaryRecord.sections) {
    blocks.push({ kind: "heading", text: section });
    for (const { text, source, adoptedText } of sentences) {
      number += 1;
      const cells = { section, number, source_type: source.type, source_id: source.id };
      blocks.push({ kind: "paragraph", label: `${number}.`, text });
      rows.push({ record: "SENTENCE", ...cells, text });
      if (!adoptedText) continue;
      blocks.push(...blocksOf(adoptedText, wording));
      rows.push({ record: "ADOPTED_TEXT", ...cells, text: plainTextOf(adoptedText) });
      rows.push(
        ...remarksOn(adoptedText.marks, wording).map((remark) => ({ record: "REMARK", ...cells, text: remark })),
      );
    }
    for (const text of corrigenda) {
      blocks.push({ kind: "paragraph", text });
      rows.push({ record: "CORRIGENDUM", section, text });
    }
    if (!note) continue;
    blocks.push({ kind: "small", text: wording.text("record.note") }, { kind: "note", text: note.text });
    rows.push({ record: "NOTE", section, text: note.text });
  }
  const reference = roundTableReferenceOf(roundTable);
  return {
    reference,
    pages: pagesOf(wording, { title: wording.text("record.title"), symbol: `${reference}/SR` }, roundTable, blocks),
    data: { columns: ["record", "section", "number", "text", "source_type", "source_id"], rows },
  };
}

/** It has a query of its own, because a long record may need all rows that an operation can load. */
export async function readIsIntact(query: Query): Promise<boolean> {
  return (await query<{ summaryRecord: { isIntact: boolean } }>(IS_INTACT)).summaryRecord.isIntact;
}

const IS_INTACT = parse("query ($id: ID!) { roundTable(id: $id) { summaryRecord { isIntact } } }");

/** Two steps set the numbers of its paragraphs apart from those of the record. */
const QUOTED = 2;

function blocksOf({ locale, title, marks, paragraphs }: AdoptedText, wording: Wording): Block[] {
  const caption = wording.text(locale === wording.locale ? "record.adoptedText" : "record.adoptedOriginal");
  return [
    { kind: "small", text: caption, indent: QUOTED },
    ...remarkBlocks(marks, wording, QUOTED),
    { kind: "subheading", text: title, indent: QUOTED },
    ...paragraphs.map((paragraph) => paragraphBlock(paragraph, QUOTED)),
  ];
}

const plainTextOf = ({ title, paragraphs }: AdoptedText): string =>
  [title, ...paragraphs.map(({ label, text }) => (label ? `${label} ${text}` : text))].join("\n\n");

const SUMMARY_RECORD = parse(`query ($id: ID!, $locale: Locale!) {
  roundTable(id: $id) {
    ${ROUND_TABLE}
    summaryRecord(locale: $locale) {
      sections {
        title corrigenda note { text }
        sentences {
          text source { type: __typename id }
          adoptedText: correctedText { locale title marks paragraphs { level label text } }
        }
      }
    }
  }
}`);

interface RoundTable extends RoundTableData {
  summaryRecord: {
    sections: {
      title: string;
      corrigenda: string[];
      note: { text: string } | null;
      sentences: { text: string; source: { type: string; id: string }; adoptedText: AdoptedText | null }[];
    }[];
  };
}

interface AdoptedText {
  locale: Locale;
  title: string;
  marks: TranslationMark[];
  paragraphs: LabelledParagraph[];
}
