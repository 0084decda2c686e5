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

/** A new version causes no event about comments, so the page compares with its own wording if it has the language. */
export function anchorStateOf(comment: Comment, paragraphs: ReadonlyMap<string, Wordings>): Comment["anchorState"] {
  const { paragraphId, quote, quoteLocale, anchorState } = comment;
  if (paragraphId === null) return null;
  const wordings = paragraphs.get(paragraphId);
  if (!wordings) return "PARAGRAPH_GONE";
  if (quote === null) return "PRESENT";
  const wording = wordings[quoteLocale!];
  if (wording === undefined) return anchorState;
  return wording?.includes(quote) ? "PRESENT" : "WORDS_GONE";
}

/** A part of a text, in Unicode code points. */
export interface Span {
  readonly start: number;
  readonly end: number;
}

/** Returns where a quotation stands in a wording: if it occurs several times, the place nearest to `near`. */
export function findQuote(wording: string, quote: string, near: number): Span | null {
  let best: number | null = null;
  let [start, counted] = [0, 0];
  for (let index = wording.indexOf(quote); index >= 0; index = wording.indexOf(quote, index + 1)) {
    start += [...wording.slice(counted, index)].length;
    counted = index;
    if (best !== null && Math.abs(start - near) >= Math.abs(best - near)) break;
    best = start;
  }
  return best === null ? null : { start: best, end: best + [...quote].length };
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
