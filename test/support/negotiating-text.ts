import type { Client } from "./client.js";
import { recommendationOf } from "./texts.js";

const NAMES = "{ id proposedBy { id } }";
const OPTIONS = `{ text amendments ${NAMES} }`;
const PARAGRAPH = `key kind anchorId level locale paragraph { paragraphId label text } pieces { text options ${OPTIONS} }
  alternatives ${OPTIONS} proposedBy ${NAMES} deletedBy ${NAMES} movedBy ${NAMES} untranslated ${NAMES}`;

/** Returns all fields of a negotiating text, with the title as its first row. */
export async function negotiatingRowsOf(client: Client, id: string, locale = "EN"): Promise<any[]> {
  const fields = `negotiatingText(locale: ${locale}) { title { ${PARAGRAPH} } paragraphs { ${PARAGRAPH} } }`;
  const { title, paragraphs } = (await recommendationOf(client, id, fields)).negotiatingText;
  return [title, ...paragraphs];
}
