/** What a comment refers to: a paragraph with its words, delegations, and the people of its thread. */
import type { EntityManager } from "typeorm";
import { requireId, requireText } from "../../platform/graphql/input.js";
import type { Locale } from "../../platform/graphql/locale.js";
import type { NamedDelegation } from "../conference/countries/written-names.rules.js";
import { refuseInput } from "../refusals.js";
import type { PostCommentInput } from "./comment.inputs.js";
import type { CommentMention } from "./comment.types.js";
import { findMentions } from "./mentions.rules.js";

const MAX_QUOTE_LENGTH = 1_000;
/** How many people of a thread are told about a reply. */
const MAX_REPLIED_TO = 20;

export type Anchor = {
  readonly paragraphId: string;
  readonly quote: string | null;
  readonly quoteStart: number | null;
};

/** Returns the paragraph and the words that the input names; null for a comment on the whole text. */
export function readAnchor({ parentId, paragraphId, quote, quoteStart }: PostCommentInput): Anchor | null {
  const words = quote == null ? null : requireText("quote", quote, MAX_QUOTE_LENGTH);
  if (quoteStart != null && words === null) refuseInput("VALUE_MISSING", "quote", "quoteStart needs a quote.");
  if (quoteStart != null && quoteStart < 0)
    refuseInput("VALUE_OUT_OF_RANGE", "quoteStart", "The position must not be negative.");
  if (paragraphId == null)
    return words === null ? null : refuseInput("VALUE_MISSING", "paragraphId", "Name the paragraph of the quotation.");
  if (parentId)
    refuseInput("VALUES_CONFLICT", "paragraphId", "A reply belongs to the paragraph of its thread. Omit paragraphId.");
  return { paragraphId: requireId(paragraphId), quote: words, quoteStart: quoteStart ?? null };
}

/**
 * Checks an anchor and returns the language of its quotation. Every version and translation counts, because the author
 * may have read an outdated translation, or the text may have changed while they were writing.
 */
export async function checkAnchor(
  tx: EntityManager,
  recommendationId: string,
  { paragraphId, quote }: Anchor,
  preferred: Locale | null,
): Promise<Locale | null> {
  const [wording]: { locale: Locale; hasWords: boolean }[] = await tx.query(
    `SELECT t.locale, strpos(t.text, $3) > 0 AS "hasWords"
     FROM recommendation_version v JOIN paragraph_text t ON t.version_id = v.id AND t.paragraph_id = $2
     WHERE v.recommendation_id = $1
     ORDER BY 2 DESC, v.number DESC, t.locale = $4 DESC, t.locale = v.original_locale DESC, t.locale LIMIT 1`,
    [recommendationId, paragraphId, quote ?? "", preferred ?? ""],
  );
  if (!wording) return refuseInput("VALUE_UNKNOWN", "paragraphId", "The recommendation has no such paragraph.");
  if (!wording.hasWords)
    refuseInput("QUOTE_NOT_FOUND", "quote", "The paragraph does not have these words in any version or language.");
  return quote === null ? null : wording.locale;
}

/** Returns the mentions in a text. Most comments have no `@`, and cost no statement. */
export async function readMentions(tx: EntityManager, roundTableId: string, body: string): Promise<CommentMention[]> {
  if (!body.includes("@")) return [];
  const delegations: NamedDelegation[] = await tx.query(
    `SELECT d.id, d.country_code AS "countryCode", d.country_names AS "countryNames", d.organisation
     FROM seat s JOIN delegation d ON d.id = s.delegation_id WHERE s.round_table_id = $1 AND s.ended_at IS NULL`,
    [roundTableId],
  );
  return findMentions(body, delegations);
}

export function delegationIdsIn(mentions: readonly CommentMention[]): string[] {
  return [...new Set(mentions.map(({ delegationId }) => delegationId))];
}

/** Returns the people who are told about a reply: the one who began the thread, and those who wrote in it last. */
export async function authorsInThread(
  tx: EntityManager,
  recommendationId: string,
  threadId: string,
): Promise<string[]> {
  const rows: { id: string }[] = await tx.query(
    `SELECT author_id AS id FROM comment
     WHERE recommendation_id = $1 AND $2 IN (id, parent_id) AND withdrawn_at IS NULL
     GROUP BY author_id ORDER BY bool_or(parent_id IS NULL) DESC, max(posted_at) DESC LIMIT ${MAX_REPLIED_TO}`,
    [recommendationId, threadId],
  );
  return rows.map(({ id }) => id);
}
