import { parse } from "graphql";
import type { Locale } from "../../../platform/graphql/locale.js";
import { NotFound } from "../../../platform/graphql/domain-errors.js";
import { refuse } from "../../../platform/kernel/refusal.js";
import { BallotMode } from "../../ballot/ballot.enums.js";
import type { TranslationMark } from "../../corrigenda/corrigendum.enums.js";
import type { ParagraphLevel } from "../../recommendation/paragraphs/paragraph.enums.js";
import { type Block, type DataRow, type Document, optionalBlock } from "../document.js";
import { type MessageKey, type Result, Wording } from "../wording.js";
import { CORRIGENDA, type CorrigendumData, marksOf, notesOn, remarkBlocks, remarksOn } from "./corrigenda.js";
import { paragraphBlock } from "./paragraph-block.rules.js";
import { CONFERENCE, type ConferenceData, pagesOf, type Query, referenceOf, VENUE, type VenueData } from "./query.js";

/** The internal file is the draft. A text without a conformed translation appears in its original language, with a remark. */
export async function readConclusions(query: Query, locale: Locale, isInternal: boolean): Promise<Document> {
  const arranged = await query<Conference>(CONCLUSIONS);
  const isDraft = arranged.conclusionsDocument?.publishedAt === null;
  if (isInternal && !isDraft) refuse(new NotFound());
  // Not in one query: with both documents, a long draft could pass the limit of rows.
  const conference =
    isInternal || arranged.conclusionsDocument?.publishedAt
      ? arranged
      : await query<Conference>(CONCLUSIONS, { isProvisional: true });
  const conclusions = conference.conclusionsDocument ?? conference.provisionalConclusions ?? refuse(new NotFound());
  const { title, publishedAt, isIntact, preamble: translated, preambles, items } = conclusions;
  const wording = new Wording(locale, conference.venue.timeZone);
  const preamble = translated ?? (preambles.find((one) => one.locale === "EN") ?? preambles[0])?.text;
  const rows = items.flatMap((item) => rowsOf(item, wording));
  if (preamble) rows.unshift({ kind: "PREAMBLE", text: preamble, is_translated: translated !== null });
  if (!isIntact) rows.unshift({ kind: "WARNING", text: wording.text("conclusions.altered") });
  const symbol = `${referenceOf(conference)}/CONCL`;
  const published = publishedAt && wording.text("conclusions.published", { at: wording.day(publishedAt) });
  const titled = publishedAt
    ? { ...conference, ...conference.venue, title: conference.titleOfConclusions }
    : conference;
  const pages = pagesOf(wording, { title: wording.text("conclusions.title"), symbol }, { conference: titled }, [
    ...optionalBlock("strong", !publishedAt && wording.text(unpublishedNote(conference))),
    ...optionalBlock("title", !isIntact && wording.text("conclusions.altered")),
    ...optionalBlock("small", preamble && !translated && wording.text("conclusions.original")),
    ...optionalBlock("paragraph", preamble),
    ...items.flatMap((item) => blocksOf(item, wording)),
    ...optionalBlock("small", published),
    ...optionalBlock("small", publishedAt && originalTitleNote(titled.title, title, wording)),
  ]);
  return {
    reference: referenceOf(conference),
    pages: { ...pages, smallPrint: hashLines(conclusions, wording) },
    data: {
      columns: [
        "number",
        "symbol",
        "title",
        "kind",
        "paragraph",
        "text",
        "is_translated",
        "published_at",
        "level",
        "label",
      ],
      rows: rows.map((row) => ({ ...row, published_at: publishedAt })),
    },
  };
}

function unpublishedNote({ conclusionsDocument, roundTables = [] }: Conference): MessageKey {
  if (conclusionsDocument) return "conclusions.draft";
  const hasEnded = roundTables.some(({ kind, state }) => kind === "PLENARY" && state === "CLOSED");
  return hasEnded ? "conclusions.ended" : "conclusions.provisional";
}

function hashLines({ hash, paragraphsHash, items }: Conclusions, wording: Wording): string[] {
  if (!hash) return [];
  return [
    `${wording.text("conclusions.hash")} ${wording.list([hash])}`,
    ...(paragraphsHash ? [`${wording.text("conclusions.paragraphsHash")} ${wording.list([paragraphsHash])}`] : []),
    ...(items.some(({ corrigenda }) => corrigenda.length > 0) ? [wording.text("corrigendum.hashes")] : []),
  ];
}

/** The hash covers the original title, but none of its translations. */
const originalTitleNote = (shown: string, original: string, wording: Wording): string | false =>
  shown !== original && `${wording.text("conclusions.originalTitle")}\n${wording.list([original])}`;

function blocksOf(item: Item, wording: Wording): Block[] {
  const { number, title, origins, translated, corrigenda } = item;
  const symbol = [item.symbol, ...marksOf(corrigenda)].join(" + ");
  return [
    { kind: "heading", label: `${number}.`, text: wording.list([title]) },
    { kind: "small", text: wording.list([origins.length > 0 ? `${symbol} (${origins.join(", ")})` : symbol]) },
    ...optionalBlock(
      "strong",
      item.recommendation?.decision?.proof?.isIntact === false && wording.text("ballot.altered"),
    ),
    ...optionalBlock("small", adoptionSentence(item, wording)),
    ...optionalBlock("small", translated.some(({ text }) => text === null) && wording.text("conclusions.original")),
    ...remarkBlocks(item.marks, wording),
    ...paragraphsOf(item).map((paragraph) => paragraphBlock(paragraph)),
    ...corrigenda.flatMap((one) => notesOn(one, wording)).map((text): Block => ({ kind: "note", text })),
  ];
}

/** Only people who are admitted to the plenary get its decisions, and so the numbers. */
function adoptionSentence({ adoptionMode: mode, recommendation }: Item, wording: Wording): string | null {
  if (!mode) return null;
  const outcome = wording.text(`adopted.${mode}`);
  const decision = recommendation?.decision;
  if (!decision || mode === BallotMode.CONSENSUS) return `${outcome}.`;
  return wording.text(decision.tally ? "decision.counted" : "decision.withheld", { outcome, ...decision.tally });
}

function rowsOf(item: Item, wording: Wording): DataRow[] {
  const { number, symbol, title, corrigenda } = item;
  return [
    ...paragraphsOf(item).map(({ number: paragraph, isTranslated, ...cells }) => {
      return { ...cells, number, symbol, title, paragraph, is_translated: isTranslated };
    }),
    ...remarksOn(item.marks, wording).map((text) => ({ number, symbol, title, kind: "REMARK", text })),
    ...corrigenda.flatMap((one) =>
      notesOn(one, wording).map((text) => ({ number, symbol: one.symbol, title, kind: "CORRIGENDUM", text })),
    ),
  ];
}

/** A label is in the language of the text that follows it. */
function paragraphsOf({ original, translated }: Item): (Paragraph & { isTranslated: boolean })[] {
  return original.map((one, index) => {
    const { label, text } = translated[index]!;
    return text === null ? { ...one, isTranslated: false } : { ...one, label, text, isTranslated: true };
  });
}

const CONCLUSIONS = parse(`query ($id: ID!, $locale: Locale!, $isProvisional: Boolean = false) {
  conference(id: $id) {
    ${CONFERENCE}
    conclusionsDocument @skip(if: $isProvisional) { ...Document }
    titleOfConclusions(locale: $locale) venue: venueOfConclusions ${VENUE}
    roundTables @include(if: $isProvisional) { kind state }
    provisionalConclusions @include(if: $isProvisional) { ...Document }
  }
}
fragment Document on Conclusions {
  title publishedAt hash paragraphsHash isIntact preamble(locale: $locale) preambles { locale text }
  items {
    number symbol title: correctedTitle(locale: $locale) origins marks(locale: $locale) ${CORRIGENDA}
    adoptionMode recommendation { decision { tally { for against abstain } proof { isIntact } } }
    original: correctedParagraphs { kind level number label text }
    translated: correctedParagraphs(locale: $locale) { label text }
  }
}`);

interface Conference extends ConferenceData {
  titleOfConclusions: string;
  venue: VenueData;
  conclusionsDocument?: Conclusions | null;
  roundTables?: { kind: string; state: string }[];
  provisionalConclusions?: Conclusions | null;
}

interface Conclusions {
  title: string;
  publishedAt: string | null;
  hash: string | null;
  paragraphsHash: string | null;
  isIntact: boolean;
  preamble: string | null;
  preambles: { locale: string; text: string }[];
  items: Item[];
}

interface Item {
  number: number;
  symbol: string;
  title: string;
  origins: string[];
  adoptionMode: BallotMode | null;
  recommendation: { decision: (Pick<Result, "tally"> & { proof: { isIntact: boolean } | null }) | null } | null;
  marks: TranslationMark[];
  corrigenda: CorrigendumData[];
  original: Paragraph[];
  translated: { label: string | null; text: string | null }[];
}

interface Paragraph {
  kind: string;
  level: ParagraphLevel;
  number: string | null;
  label: string | null;
  text: string;
}
