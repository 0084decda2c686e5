import type { TextCommentFragment } from "../../api/generated/types.js";

export type Comment = TextCommentFragment;

export interface Thread {
  readonly first: Comment;
  readonly replies: Comment[];
}

/** The wordings of a paragraph that the page has, by language. Null: this language has no current wording. */
export type Wordings = Readonly<Partial<Record<string, string | null>>>;

/** Groups comments, oldest first, into threads by paragraph. Null is the key of the whole text and of removed paragraphs. */
export function threadsByParagraph(
  comments: readonly Comment[],
  paragraphs: ReadonlyMap<string, Wordings>,
): Map<string | null, Thread[]> {
  const byId = new Map<string | null, Thread>();
  const byParagraph = new Map<string | null, Thread[]>();
  for (const comment of comments) {
    const parent = byId.get(comment.parentId);
    if (parent) {
      parent.replies.push(comment);
      continue;
    }
    const thread: Thread = { first: comment, replies: [] };
    const place = comment.paragraphId && paragraphs.has(comment.paragraphId) ? comment.paragraphId : null;
    byId.set(comment.id, thread);
    if (!byParagraph.get(place)?.push(thread)) byParagraph.set(place, [thread]);
  }
  return byParagraph;
}

export const commentsIn = ({ first, replies }: Thread): Comment[] => [first, ...replies];

/**
 * A new version causes no event about comments. Until the server has said where their words are now, the page compares with its
 * own wording if it has the language. WORDS_ELSEWHERE: they are gone, but the paragraph has the same words at another place.
 */
export function anchorStateOf(
  comment: Comment,
  paragraphs: ReadonlyMap<string, Wordings>,
): Comment["anchorState"] | "WORDS_ELSEWHERE" {
  const { paragraphId, quote, quoteLocale, anchorState } = comment;
  if (paragraphId === null) return null;
  const wordings = paragraphs.get(paragraphId);
  if (!wordings) return "PARAGRAPH_GONE";
  if (quote === null) return "PRESENT";
  const wording = wordings[quoteLocale!];
  if (wording === undefined) return anchorState;
  if (!wording?.includes(quote)) return "WORDS_GONE";
  return anchorState === "WORDS_GONE" ? "WORDS_ELSEWHERE" : "PRESENT";
}

/** A part of a text, in Unicode code points. */
export interface Span {
  readonly start: number;
  readonly end: number;
}

/** Returns the words of a wording that open threads quote. A place that belongs to another wording marks nothing. */
export function quotedSpans(threads: readonly Thread[] | undefined, wording: string): Span[] {
  return (threads ?? []).flatMap(({ first: { quote, currentQuoteStart: start, resolvedAt } }) => {
    if (quote === null || start === null || resolvedAt) return [];
    const end = start + [...quote].length;
    return [...wording].slice(start, end).join("") === quote ? { start, end } : [];
  });
}

/** Cuts a text at the spans, which may overlap. Plain and marked pieces take turns, and the first is plain. */
export function cutAt(text: string, spans: readonly Span[]): string[] {
  const edges = [0];
  for (const { start, end } of spans.toSorted((a, b) => a.start - b.start))
    if (edges.length > 1 && start <= edges.at(-1)!) edges.push(Math.max(edges.pop()!, end));
    else edges.push(start, end);
  const characters = [...text];
  return edges.map((edge, index) => characters.slice(edge, edges[index + 1]).join(""));
}
