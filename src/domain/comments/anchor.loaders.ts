import type { Reader } from "../../platform/database/database.js";
import { unmergedBatches } from "../../platform/database/merged-reads.js";
import { DiffBudget, type DiffPiece, diffWords } from "../recommendation/word-diff.rules.js";
import { CommentAnchorState } from "./comment.types.js";
import { followQuote } from "./follow-quote.rules.js";

/** Where a comment on a paragraph stands in the current version. */
export interface CurrentAnchor {
  readonly state: CommentAnchorState;
  /** In code points. Null without a quotation, or if its words are gone. */
  readonly quoteStart: number | null;
}

interface Row {
  readonly id: string;
  readonly quote: string | null;
  readonly near: number;
  /** The paragraph as the author read it, and as it is now, in the language of the quotation. */
  readonly wording: string | null;
  readonly current: string | null;
}

// The author read the newest version of that time that has the words at the place that they sent.
const WORDINGS = `
  SELECT c.id, c.quote, coalesce(c.quote_start, 0) AS near, t.text AS current, (
    SELECT q.text FROM recommendation_version w
    JOIN paragraph_text q ON q.version_id = w.id AND q.paragraph_id = c.paragraph_id AND q.locale = c.quote_locale
    WHERE w.recommendation_id = r.id AND strpos(t.text, c.quote) > 0 AND strpos(q.text, c.quote) > 0
    ORDER BY w.created_at <= c.posted_at DESC,
      substr(q.text, least(c.quote_start, length(q.text)) + 1, length(c.quote)) = c.quote DESC, w.number DESC
    LIMIT 1
  ) AS wording
  FROM comment c JOIN recommendation r ON r.id = c.recommendation_id
  JOIN recommendation_version v ON v.recommendation_id = r.id AND v.number = r.current_version
  JOIN recommendation_paragraph p ON p.version_id = v.id AND p.paragraph_id = c.paragraph_id
  LEFT JOIN paragraph_text t ON t.version_id = v.id AND t.paragraph_id = c.paragraph_id AND t.locale = c.quote_locale
  WHERE c.id = ANY($1) ORDER BY c.id`;

/** Returns the place of each comment that names a paragraph. */
export async function currentAnchors(reader: Reader, ids: readonly string[]): Promise<CurrentAnchor[]> {
  const rows: Row[] = await reader.read((tx) => tx.query(WORDINGS, [ids]));
  const { PRESENT, WORDS_GONE, PARAGRAPH_GONE } = CommentAnchorState;
  const budget = new DiffBudget();
  const differences = new Map<string, DiffPiece[]>();
  const compare = (wording: string, current: string): DiffPiece[] => {
    const key = `${wording}\0${current}`;
    if (!differences.has(key)) differences.set(key, diffWords(wording, current, budget));
    return differences.get(key)!;
  };
  const anchorOf = ({ quote, near, wording, current }: Row): CurrentAnchor => {
    if (quote === null) return { state: PRESENT, quoteStart: null };
    const quoteStart =
      wording === null || current === null
        ? null
        : followQuote({ wording, quote, near }, current, () => compare(wording, current));
    return { state: quoteStart === null ? WORDS_GONE : PRESENT, quoteStart };
  };
  const anchors = new Map(rows.map((row) => [row.id, anchorOf(row)]));
  return ids.map((id) => anchors.get(id) ?? { state: PARAGRAPH_GONE, quoteStart: null });
}
unmergedBatches.add(currentAnchors);
