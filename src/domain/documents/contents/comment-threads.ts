import { parse } from "graphql";
import type { Locale } from "../../../platform/graphql/locale.js";
import { CommentAudience } from "../../comments/comment.entity.js";
import type { CommentAnchorState } from "../../comments/comment.types.js";
import type { ParagraphKind, ParagraphLevel } from "../../recommendation/paragraphs/paragraph.enums.js";
import { DELEGATION, type Query, ROUND_TABLE, type RoundTableData, type WithDelegation } from "./query.js";
import { type ListPage, PAGE_INFO, readAll } from "./read-all.js";
import { type Translated, TRANSLATIONS } from "./translated-words.js";

export interface CommentedText {
  readonly symbol: string;
  readonly title: string;
  readonly agendaItem: { readonly roundTable: RoundTableData };
  readonly currentVersion: {
    readonly number: number;
    readonly originalLocale: Locale;
    readonly paragraphs: readonly ParagraphData[];
  };
}

export interface ParagraphData {
  readonly paragraphId: string;
  readonly kind: ParagraphKind;
  readonly level: ParagraphLevel;
  readonly number: string | null;
  /** Null if it is not translated. */
  readonly text: string | null;
}

export interface CommentData extends Translated {
  readonly id: string;
  readonly parentId: string | null;
  readonly paragraphId: string | null;
  readonly anchorState: CommentAnchorState | null;
  readonly quote: string | null;
  /** Null if it was withdrawn. */
  readonly body: string | null;
  readonly audience: CommentAudience;
  readonly postedAt: string;
  readonly editedAt: string | null;
  readonly resolvedAt: string | null;
  readonly supporterIds: readonly string[];
  readonly author: { readonly displayName: string; readonly delegation: WithDelegation["delegation"] | null };
}

/** A comment and the replies to it, oldest first. Only the first one can be withdrawn. */
export type Thread = readonly [CommentData, ...CommentData[]];

/** Reads a text, in its original language where it is not translated, and the threads that observers or, if internal, the viewer may read. */
export async function readThreads(
  query: Query,
  locale: Locale,
  isInternal: boolean,
): Promise<CommentedText & { threads: Thread[] }> {
  const all = await readAll(async (after) => (await query<CommentPage>(COMMENTS, { after })).comments);
  const comments = all.filter(({ audience }) => isInternal || audience === CommentAudience.PUBLIC);
  const { currentVersion, ...text } = await query<CommentedText>(TEXT);
  const { number, originalLocale, paragraphs } = currentVersion;
  const isComplete = locale === originalLocale || paragraphs.every((one) => one.text !== null);
  const original = isComplete
    ? []
    : (await query<CommentedText>(TEXT, { locale: originalLocale })).currentVersion.paragraphs;
  const originals = new Map(original.map((one) => [one.paragraphId, one.text]));
  const filled = paragraphs.map((one) => ({ ...one, text: one.text ?? originals.get(one.paragraphId) ?? null }));
  return { ...text, currentVersion: { number, originalLocale, paragraphs: filled }, threads: threadsOf(comments) };
}

/** Leaves out withdrawn comments, except one that begins a thread with replies. */
function threadsOf(comments: readonly CommentData[]): Thread[] {
  const firstOf = new Map<string | null, CommentData>();
  for (const comment of comments) firstOf.set(comment.id, firstOf.get(comment.parentId) ?? comment);
  const shown = comments.filter(({ body }) => body !== null);
  const replies = Map.groupBy(shown, ({ id }) => firstOf.get(id)!);
  return comments.flatMap((first): Thread[] => {
    const own = replies.get(first);
    return own ? [[first, ...own.filter((one) => one !== first)]] : [];
  });
}

const TEXT = parse(`query ($id: ID!, $locale: Locale!) {
  recommendation(id: $id) {
    symbol title(locale: $locale) agendaItem { roundTable { ${ROUND_TABLE} } }
    currentVersion { number originalLocale paragraphs: correctedParagraphs(locale: $locale) { paragraphId kind level number text } }
  }
}`);

const COMMENTS = parse(`query ($id: ID!, $locale: Locale!, $after: String) {
  recommendation(id: $id) {
    comments(first: 100, after: $after) {
      ${PAGE_INFO}
      nodes {
        id parentId paragraphId anchorState quote body ${TRANSLATIONS} audience postedAt editedAt resolvedAt supporterIds
        author { displayName ${DELEGATION} }
      }
    }
  }
}`);

interface CommentPage {
  readonly comments: ListPage<CommentData>;
}
