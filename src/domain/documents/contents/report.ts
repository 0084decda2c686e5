import { parse } from "graphql";
import type { Locale } from "../../../platform/graphql/locale.js";
import { BallotMode } from "../../ballot/ballot.enums.js";
import type { TranslationMark } from "../../corrigenda/corrigendum.enums.js";
import { type Block, type Document, optionalBlock } from "../document.js";
import { type Result, Wording } from "../wording.js";
import { type BreakoutData, RANKING } from "./breakout-data.js";
import { rankingBlocks } from "./breakout-report.js";
import { CORRIGENDA, type CorrigendumData, notesOn, remarkBlocks } from "./corrigenda.js";
import { type LabelledParagraph, paragraphBlock } from "./paragraph-block.rules.js";
import { PRIORITY_TABLES, type PriorityTable, priorityTableBlocks } from "./priorities.js";
import { pagesOf, type Query, ROUND_TABLE, type RoundTableData, roundTableReferenceOf } from "./query.js";
import { readIsIntact } from "./summary-record.js";

/** What a round table agreed. It names no delegation and no person. */
export async function readReport(query: Query, locale: Locale): Promise<Document> {
  const roundTable = await query<RoundTable>(PRIORITIES);
  // Not in one query: together they could pass the limit of rows.
  const { recommendations: texts } = await query<{ recommendations: Text[] }>(TEXTS);
  const { recommendations: origins } = await query<{ recommendations: Origins[] }>(ORIGINS);
  const bodies = new Map(origins.map((text) => [text.symbol, forwardersOf(text)]));
  const sourcesOf = ({ symbol }: Text): string[] => bodies.get(symbol) ?? [];
  const { state, conference, agendaItems, priorityTables, summaryRecord } = roundTable;
  const wording = new Wording(locale, conference.timeZone);
  const rankings = agendaItems.flatMap((item) => itemBlocks(item, wording));
  const regions = priorityTables.flatMap((table) => priorityTableBlocks(table, wording));
  const adopted = texts.flatMap((text) => adoptedBlocks(text, sourcesOf(text), wording));
  const titlesOf = (...states: string[]): Block[] =>
    texts
      .filter((text) => states.includes(text.state))
      .map((text) => ({ kind: "paragraph", text: wording.list([text.title, text.symbol, ...sourcesOf(text)]) }));
  const deferred = agendaItems
    .filter((item) => item.state === "DEFERRED")
    .map((item): Block => ({ kind: "paragraph", text: `${titleOf(item, wording)}\n${wording.text("item.DEFERRED")}` }));
  const reference = roundTableReferenceOf(roundTable);
  return {
    reference,
    pages: pagesOf(wording, { title: wording.text("report.title"), symbol: `${reference}/REP` }, roundTable, [
      ...optionalBlock("title", !(await readIsIntact(query)) && wording.text("record.altered")),
      ...optionalBlock("small", state !== "CLOSED" && wording.text("record.provisional")),
      ...section(wording.text("split.title"), summaryRecord.sections.flatMap(splitBlocks)),
      ...section(wording.text("breakout.ranking"), rankings),
      ...section(wording.text("priorities.title"), regions),
      { kind: "heading", text: wording.text("report.adopted") },
      ...optionalBlock("paragraph", adopted.length === 0 && wording.text("report.noneAdopted")),
      ...adopted,
      ...section(wording.text("report.notAdopted"), titlesOf("NOT_ADOPTED", "DEFERRED")),
      ...section(wording.text("report.undecided"), [...titlesOf("PROPOSED", "UNDER_CONSIDERATION"), ...deferred]),
    ]),
  };
}

const section = (heading: string, blocks: readonly Block[]): Block[] =>
  blocks.length > 0 ? [{ kind: "heading", text: heading }, ...blocks] : [];

const forwardersOf = ({ lineage }: Origins): string[] => [
  ...new Set(lineage.ancestors.flatMap(({ relation, bodyTitle }) => (relation === "FORWARDED" ? bodyTitle : []))),
];

const titleOf = ({ position, title }: Item, wording: Wording): string =>
  wording.text("record.item", { number: position, title });

function splitBlocks({ title, splitSentences }: RecordSection): Block[] {
  const blocks = splitSentences.map(({ text }): Block => ({ kind: "paragraph", text }));
  return [...optionalBlock("subheading", blocks.length > 0 && title), ...blocks];
}

function itemBlocks(item: Item, wording: Wording): Block[] {
  const { breakout } = item;
  if (!breakout?.ranking?.result) return [];
  return [{ kind: "subheading", text: titleOf(item, wording) }, ...rankingBlocks(breakout.ranking, breakout, wording)];
}

/** `sources`: the round tables from which the text came. */
function adoptedBlocks(
  { symbol, state, decision, correctedText, corrigenda }: Text,
  sources: readonly string[],
  wording: Wording,
): Block[] {
  if (!correctedText) return [];
  const count = decision?.reservationCount ?? 0;
  const mode = decision?.majority === "CONSENSUS" ? BallotMode.CONSENSUS : BallotMode.RECORDED;
  return [
    { kind: "subheading", text: wording.list([correctedText.title]) },
    {
      kind: "small",
      text: state === "FORWARDED" ? wording.text("record.FORWARDED", { symbol }) : wording.list([symbol, ...sources]),
    },
    ...optionalBlock("strong", decision?.proof?.isIntact === false && wording.text("ballot.altered")),
    ...optionalBlock("small", decision && wording.result(mode, decision)),
    ...optionalBlock("small", count > 0 && wording.text("report.reservations", { count })),
    ...optionalBlock("small", correctedText.locale !== wording.locale && wording.text("conclusions.original")),
    ...remarkBlocks(correctedText.marks, wording),
    ...correctedText.paragraphs.map((paragraph) => paragraphBlock(paragraph)),
    ...corrigenda
      .flatMap((corrigendum) => notesOn(corrigendum, wording))
      .map((text): Block => ({ kind: "note", text })),
  ];
}

const PRIORITIES = parse(`query ($id: ID!, $locale: Locale!) {
  roundTable(id: $id) {
    ${ROUND_TABLE} ${PRIORITY_TABLES}
    agendaItems { position state title(locale: $locale) breakout { report { reportedAt isBySupport } ${RANKING} } }
    summaryRecord(locale: $locale) { sections { title splitSentences { text } } }
  }
}`);

const TEXTS = parse(`query ($id: ID!, $locale: Locale!) {
  roundTable(id: $id) {
    recommendations {
      symbol state title(locale: $locale) ${CORRIGENDA}
      decision { outcome majority objectionCount reservationCount tally { for against abstain } proof { isIntact } }
      correctedText(locale: $locale) { locale title marks paragraphs { level label text } }
    }
  }
}`);

const ORIGINS = parse(`query ($id: ID!, $locale: Locale!) {
  roundTable(id: $id) { recommendations { symbol lineage { ancestors { relation bodyTitle(locale: $locale) } } } }
}`);

interface Origins {
  symbol: string;
  lineage: { ancestors: { relation: string; bodyTitle: string }[] };
}

interface RoundTable extends RoundTableData {
  priorityTables: PriorityTable[];
  agendaItems: Item[];
  summaryRecord: { sections: RecordSection[] };
}

interface RecordSection {
  title: string;
  splitSentences: { text: string }[];
}

interface Item {
  position: number;
  state: string;
  title: string;
  breakout: Pick<BreakoutData, "ranking" | "report"> | null;
}

interface Text {
  symbol: string;
  state: string;
  title: string;
  corrigenda: CorrigendumData[];
  decision: (Result & { majority: string; reservationCount: number; proof: { isIntact: boolean } | null }) | null;
  correctedText: { locale: Locale; title: string; marks: TranslationMark[]; paragraphs: LabelledParagraph[] } | null;
}
