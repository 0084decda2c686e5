import { parse } from "graphql";
import type { Locale } from "../../../platform/graphql/locale.js";
import { NotFound } from "../../../platform/graphql/domain-errors.js";
import { refuse } from "../../../platform/kernel/refusal.js";
import { type Block, type DataRow, type Document, optionalBlock } from "../document.js";
import { Wording } from "../wording.js";
import { CONFERENCE, type ConferenceData, pagesOf, type Query, referenceOf } from "./query.js";

/** A text without a conformed translation appears in its original language, with a remark. */
export async function readConclusions(query: Query, locale: Locale): Promise<Document> {
  const conference = await query<Conference>(CONCLUSIONS);
  const {
    publishedAt,
    hash,
    preamble: translated,
    preambles,
    items,
  } = conference.conclusionsDocument ?? refuse(new NotFound());
  const wording = new Wording(locale, conference.timeZone);
  const preamble = translated ?? (preambles.find((one) => one.locale === "EN") ?? preambles[0])?.text;
  const rows = items.flatMap(rowsOf);
  if (preamble) rows.unshift({ kind: "PREAMBLE", text: preamble, is_translated: translated !== null });
  return {
    reference: referenceOf(conference),
    pages: pagesOf(wording, wording.text("conclusions.title"), { conference }, [
      ...optionalBlock("strong", !publishedAt && wording.text("conclusions.draft")),
      ...optionalBlock("small", preamble && !translated && wording.text("conclusions.original")),
      ...optionalBlock("paragraph", preamble),
      ...items.flatMap((item) => blocksOf(item, wording)),
      ...optionalBlock(
        "small",
        publishedAt && wording.text("conclusions.published", { at: wording.time(publishedAt) }),
      ),
      ...optionalBlock("small", hash && `${wording.text("conclusions.hash")}\n${wording.list([hash])}`),
    ]),
    data: {
      columns: ["number", "symbol", "title", "kind", "paragraph", "text", "is_translated", "published_at"],
      rows: rows.map((row) => ({ ...row, published_at: publishedAt })),
    },
  };
}

function blocksOf({ number, title, symbol, origins, original, translated }: Item, wording: Wording): Block[] {
  return [
    { kind: "heading", number, text: wording.list([title]) },
    { kind: "small", text: wording.list([origins.length > 0 ? `${symbol} (${origins.join(", ")})` : symbol]) },
    ...optionalBlock("small", translated.some(({ text }) => text === null) && wording.text("conclusions.original")),
    ...original.map((one, index): Block => ({
      kind: "paragraph",
      number: one.number,
      text: translated[index]?.text ?? one.text,
    })),
  ];
}

function rowsOf({ number, symbol, title, original, translated }: Item): DataRow[] {
  return original.map(({ kind, number: paragraph, text }, index) => {
    const translation = translated[index]?.text;
    return { number, symbol, title, kind, paragraph, text: translation ?? text, is_translated: translation != null };
  });
}

const CONCLUSIONS = parse(`query ($id: ID!, $locale: Locale!) {
  conference(id: $id) {
    ${CONFERENCE}
    conclusionsDocument {
      publishedAt hash preamble(locale: $locale) preambles { locale text }
      items {
        number symbol title(locale: $locale) origins
        original: paragraphs { kind number text }
        translated: paragraphs(locale: $locale) { text }
      }
    }
  }
}`);

interface Conference extends ConferenceData {
  conclusionsDocument: {
    publishedAt: string | null;
    hash: string | null;
    preamble: string | null;
    preambles: { locale: string; text: string }[];
    items: Item[];
  } | null;
}

interface Item {
  number: number;
  symbol: string;
  title: string;
  origins: string[];
  original: { kind: string; number: string | null; text: string }[];
  translated: { text: string | null }[];
}
