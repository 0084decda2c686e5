import { parse } from "graphql";
import type { Locale } from "../../../platform/graphql/locale.js";
import { correctedWords } from "../../corrigenda/corrigendum.rules.js";
import type { Document } from "../document.js";
import { versionMark } from "../version-mark.rules.js";
import { Wording } from "../wording.js";
import { CORRIGENDA, type CorrigendumData, marksOf } from "./corrigenda.js";
import { type LabelledParagraph, paragraphBlock } from "./paragraph-block.rules.js";
import { pagesOf, type Query, ROUND_TABLE, type RoundTableData } from "./query.js";

/** The current version, to be edited and uploaded. Amendments are in the original language, so the whole file is. */
export async function readCleanText(query: Query): Promise<Document> {
  const { id, symbol, corrigenda, currentVersion } = await query<Recommendation>(CLEAN_TEXT);
  const { number: version, originalLocale: locale, paragraphs } = currentVersion;
  const { agendaItem } = await query<{ agendaItem: { roundTable: RoundTableData } }>(MASTHEAD, { locale });
  const { conference } = agendaItem.roundTable;
  const wording = new Wording(locale, conference.timeZone);
  const title = correctedWords(corrigenda, locale, null) ?? currentVersion.title;
  const blocks = paragraphs.map((one) =>
    paragraphBlock({ ...one, text: correctedWords(corrigenda, locale, one.paragraphId) ?? one.text }),
  );
  const pages = pagesOf(wording, { title, symbol }, { conference }, blocks);
  const details = [...pages.masthead.details, wording.text("cleanText.version", { version }), ...marksOf(corrigenda)];
  return {
    reference: `${symbol}/v${version}`,
    pages: {
      ...pages,
      masthead: { ...pages.masthead, details },
      versionMark: versionMark({ recommendationId: id, version }),
    },
  };
}

const CLEAN_TEXT = parse(`query ($id: ID!) {
  recommendation(id: $id) {
    id symbol ${CORRIGENDA}
    currentVersion { number title originalLocale paragraphs { paragraphId level label text } }
  }
}`);

const MASTHEAD = parse(`query ($id: ID!, $locale: Locale!) {
  recommendation(id: $id) { agendaItem { roundTable { ${ROUND_TABLE} } } }
}`);

interface Recommendation {
  id: string;
  symbol: string;
  corrigenda: CorrigendumData[];
  currentVersion: {
    number: number;
    title: string;
    originalLocale: Locale;
    paragraphs: (LabelledParagraph & { paragraphId: string })[];
  };
}
