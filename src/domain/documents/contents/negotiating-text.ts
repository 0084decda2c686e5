import { parse } from "graphql";
import { languageTag, type Locale } from "../../../platform/graphql/locale.js";
import { ParagraphLevel } from "../../recommendation/paragraph.enums.js";
import { type Block, type Document, optionalBlock, type Pages, type TextBlock } from "../document.js";
import { Wording } from "../wording.js";
import { bracketedTexts } from "./bracketed-texts.rules.js";
import { CORRIGENDA, type CorrigendumData, notesOn, withCorrigenda } from "./corrigenda.js";
import { type Proposal, type Row, symbolsOf } from "./negotiated-row.rules.js";
import { INDENTS } from "./paragraph-block.rules.js";
import { nameOf, pagesOf, type Query, ROUND_TABLE, type RoundTableData, type WithDelegation } from "./query.js";
import { trackedTexts } from "./tracked-texts.rules.js";

/** Shows the open amendments in brackets for PDF, and as tracked changes for DOCX. */
export async function readNegotiatingText(query: Query, locale: Locale): Promise<Document> {
  const recommendation = await query<Recommendation>(NEGOTIATING_TEXT);
  const { symbol, currentVersion, agendaItem, agreedParagraphIds } = recommendation;
  const wording = new Wording(locale, agendaItem.roundTable.conference.timeZone);
  const rows = rowsOf(recommendation, wording);
  const count = rows.filter(({ kind }) => kind === "CURRENT").length;
  const state = { symbol, version: currentVersion.number, agreed: agreedParagraphIds.length, count };
  const pages = (textsOf: typeof trackedTexts, legend: string): Pages =>
    pagesOf(wording, { title: wording.text("negotiating.title"), symbol }, agendaItem.roundTable, [
      { kind: "small", text: wording.text("negotiating.state", state) },
      ...optionalBlock(
        "small",
        rows.some((row) => row.language !== wording.language) && wording.text("negotiating.original"),
      ),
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
  return [negotiatingText.title, ...negotiatingText.paragraphs].map((row) => ({
    kind: row.kind,
    level: row.level,
    language: languageTag(row.locale),
    label: row.paragraph?.label ?? null,
    number: row.paragraph?.number ?? null,
    isAgreed: row.kind === "CURRENT" && agreed.has(row.key),
    pieces: withCorrigenda(row, corrigenda).map(({ text, options }) => ({ text, options: options.map(optionOf) })),
    alternatives: row.alternatives.map(optionOf),
    proposedBy: named(row.proposedBy),
    deletedBy: named(row.deletedBy),
    movedBy: named(row.movedBy),
    untranslated: named(row.untranslated),
  }));
}

const NEGOTIATING_TEXT = parse(`query ($id: ID!, $locale: Locale!) {
  recommendation(id: $id) {
    symbol agreedParagraphIds currentVersion { number } agendaItem { roundTable { ${ROUND_TABLE} } }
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

interface Recommendation {
  symbol: string;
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
