import { parse } from "graphql";
import { languageTag, type Locale } from "../../../platform/graphql/locale.js";
import type { TranslationMark } from "../../corrigenda/corrigendum.enums.js";
import { ParagraphLevel } from "../../recommendation/paragraphs/paragraph.enums.js";
import { type Block, type Document, optionalBlock, type Pages, type TextBlock } from "../document.js";
import { Wording } from "../wording.js";
import { bracketedTexts } from "./bracketed-texts.rules.js";
import { CORRIGENDA, type CorrigendumData, notesOn, remarkBlocks, withCorrigenda } from "./corrigenda.js";
import { type Proposal, type Row, symbolsOf } from "./negotiated-row.rules.js";
import { INDENTS } from "./paragraph-block.rules.js";
import { nameOf, pagesOf, type Query, ROUND_TABLE, type RoundTableData, type WithDelegation } from "./query.js";
import { trackedTexts } from "./tracked-texts.rules.js";

/** Shows the open amendments in brackets for PDF, and as tracked changes for DOCX. */
export async function readNegotiatingText(query: Query, locale: Locale): Promise<Document> {
  const recommendation = await query<Recommendation>(NEGOTIATING_TEXT);
  const { symbol, currentVersion, agendaItem, agreedParagraphIds } = recommendation;
  const wording = new Wording(locale, agendaItem.roundTable.conference.timeZone);
  const adopted = ADOPTED_STATES.includes(recommendation.state) ? await readAdoptedLanguage(query, locale) : null;
  const rows = rowsOf(recommendation, adopted, wording);
  const count = rows.filter(({ kind }) => kind === "CURRENT").length;
  const state = { symbol, version: currentVersion.number, agreed: agreedParagraphIds.length, count };
  const pages = (textsOf: typeof trackedTexts, legend: string): Pages =>
    pagesOf(wording, { title: wording.text("negotiating.title"), symbol }, agendaItem.roundTable, [
      { kind: "small", text: wording.text("negotiating.state", state) },
      ...optionalBlock(
        "small",
        rows.some((row) => row.language !== wording.language) && wording.text("negotiating.original"),
      ),
      ...remarkBlocks(adopted?.marks ?? [], wording),
      ...rows.flatMap((row) => [
        ...untranslatedIn(row, wording),
        ...textsOf(row, wording).map((text) => ({ ...styleOf(row), ...text })),
      ]),
      ...recommendation.corrigenda
        .flatMap((one) => notesOn(one, wording))
        .map((text): Block => ({ kind: "note", text })),
      // Word cannot remove the last paragraph of a file, so it must not be a proposed one.
      { kind: "small", text: legend },
    ]);
  return {
    reference: symbol,
    pages: pages(bracketedTexts, wording.text("negotiating.brackets")),
    trackedPages: pages(trackedTexts, wording.text("negotiating.tracked")),
  };
}

const ADOPTED_STATES = ["ADOPTED", "ENDORSED", "FORWARDED"];

/** One language of an adopted text, with what was translated or corrected after the vote. */
interface AdoptedLanguage {
  readonly marks: readonly TranslationMark[];
  readonly title: string | null;
  readonly paragraphs: ReadonlyMap<string, CorrectedParagraph>;
}

async function readAdoptedLanguage(query: Query, locale: Locale): Promise<AdoptedLanguage> {
  const { currentVersion } = await query<{ currentVersion: CorrectedVersion }>(CORRECTED_VERSION);
  const language = currentVersion.languages.find((candidate) => candidate.locale === locale);
  return {
    marks: language?.marks ?? [],
    title: language?.correctedTitle ?? null,
    paragraphs: new Map(currentVersion.correctedParagraphs.map((paragraph) => [paragraph.paragraphId, paragraph])),
  };
}

function untranslatedIn({ untranslated }: Row, wording: Wording): Block[] {
  const amendments = wording.list(symbolsOf(untranslated));
  return optionalBlock("small", amendments && `${wording.text("negotiating.untranslated")} ${amendments}`);
}

function styleOf({ kind, level }: Row): Pick<TextBlock, "kind" | "indent"> {
  if (kind === "TITLE") return { kind: "heading" };
  if (level === ParagraphLevel.ANNEX || level === ParagraphLevel.HEADING) return { kind: "subheading" };
  return { kind: "paragraph", indent: INDENTS[level] ?? 0 };
}

function rowsOf(
  { negotiatingText, corrigenda, amendments, agreedParagraphIds }: Recommendation,
  adopted: AdoptedLanguage | null,
  wording: Wording,
): Row[] {
  const byId = new Map(
    amendments.map((one) => {
      const name = one.delegation.isChair ? wording.text("chair") : nameOf(one);
      return [one.id, { symbol: one.symbol, name, at: one.proposedAt }];
    }),
  );
  const named = (list: Ids): Proposal[] => list.map(({ id }) => byId.get(id)!);
  const optionOf = ({ text, amendments: list }: OptionData) => ({ text, by: named(list) });
  const agreed = new Set(agreedParagraphIds);
  const asRead = (row: RowData): RowData => {
    const paragraph = adopted?.paragraphs.get(row.key);
    const text = row.kind === "TITLE" ? adopted?.title : paragraph?.text;
    if (text == null) return { ...row, pieces: [...withCorrigenda(row, corrigenda)] };
    return { ...row, locale: wording.locale, paragraph: paragraph ?? null, pieces: [{ text, options: [] }] };
  };
  return [negotiatingText.title, ...negotiatingText.paragraphs].map(asRead).map((row) => ({
    kind: row.kind,
    level: row.level,
    language: languageTag(row.locale),
    label: row.paragraph?.label ?? null,
    number: row.paragraph?.number ?? null,
    isAgreed: row.kind === "CURRENT" && agreed.has(row.key),
    pieces: row.pieces.map(({ text, options }) => ({ text, options: options.map(optionOf) })),
    alternatives: row.alternatives.map(optionOf),
    proposedBy: named(row.proposedBy),
    deletedBy: named(row.deletedBy),
    movedBy: named(row.movedBy),
    untranslated: named(row.untranslated),
  }));
}

const NEGOTIATING_TEXT = parse(`query ($id: ID!, $locale: Locale!) {
  recommendation(id: $id) {
    symbol state agreedParagraphIds currentVersion { number } agendaItem { roundTable { ${ROUND_TABLE} } }
    amendments { id symbol proposedAt delegation: proposedBy { isChair kind organisation country { code name(locale: $locale) } } }
    ${CORRIGENDA}
    negotiatingText(locale: $locale) { title { ...Row } paragraphs { ...Row } }
  }
}
fragment Row on BracketedParagraph {
  key kind level locale paragraph { label number }
  pieces { text options { text amendments { id } } } alternatives { text amendments { id } }
  proposedBy { id } deletedBy { id } movedBy { id } untranslated { id }
}`);

const CORRECTED_VERSION = parse(`query ($id: ID!, $locale: Locale!) {
  recommendation(id: $id) {
    currentVersion { languages { locale marks correctedTitle } correctedParagraphs(locale: $locale) { paragraphId label number text } }
  }
}`);

interface CorrectedVersion {
  languages: { locale: Locale; marks: TranslationMark[]; correctedTitle: string | null }[];
  correctedParagraphs: CorrectedParagraph[];
}

interface CorrectedParagraph {
  paragraphId: string;
  label: string | null;
  number: string | null;
  text: string | null;
}

interface Recommendation {
  symbol: string;
  state: string;
  agreedParagraphIds: string[];
  corrigenda: CorrigendumData[];
  currentVersion: { number: number };
  agendaItem: { roundTable: RoundTableData };
  amendments: (WithDelegation & { id: string; symbol: string; proposedAt: string; delegation: { isChair: boolean } })[];
  negotiatingText: { title: RowData; paragraphs: RowData[] };
}

interface RowData extends Pick<Row, "kind" | "level"> {
  locale: Locale;
  key: string;
  paragraph: { label: string | null; number: string | null } | null;
  pieces: { text: string; options: OptionData[] }[];
  alternatives: OptionData[];
  proposedBy: Ids;
  deletedBy: Ids;
  movedBy: Ids;
  untranslated: Ids;
}

interface OptionData {
  text: string;
  amendments: Ids;
}

type Ids = { id: string }[];
