import type { Locale } from "../../../platform/graphql/locale.js";
import { CommentAudience } from "../../comments/comment.entity.js";
import { CommentAnchorState } from "../../comments/comment.types.js";
import { ParagraphKind } from "../../recommendation/paragraphs/paragraph.enums.js";
import { type Block, type DataRow, type Document, optionalBlock } from "../document.js";
import { isolate } from "../text-direction.rules.js";
import { Wording } from "../wording.js";
import { type CommentData, type ParagraphData, readThreads, type Thread } from "./comment-threads.js";
import { delegationCells, nameOf, pagesOf, type Query } from "./query.js";
import { Supporters } from "./supporters.js";
import { TRANSLATION_COLUMNS, translationCells, translationLine } from "./translated-words.js";

/** The threads on one paragraph, on the whole text, or on the paragraphs that it no longer has. */
interface Section {
  readonly place: "TEXT" | "PARAGRAPH" | "REMOVED_PARAGRAPH";
  readonly paragraph?: ParagraphData;
  readonly threads: readonly Thread[];
}

/** The comments on a text in threads, in the order of its paragraphs. */
export async function readComments(query: Query, locale: Locale, isInternal: boolean): Promise<Document> {
  const { symbol, title, agendaItem, currentVersion, threads } = await readThreads(query, locale, isInternal);
  const wording = new Wording(locale, agendaItem.roundTable.conference.timeZone);
  const comments = threads.flat().filter(({ body }) => body !== null);
  const supporterIds = comments.map((one) => one.supporterIds);
  const writer = new ThreadWriter(wording, await Supporters.read(query, wording, supporterIds));
  const sections = sectionsOf(threads, currentVersion.paragraphs);
  const numbers = new Map(sections.flatMap((one) => one.threads).map((thread, index) => [thread, index + 1]));
  const state = {
    symbol,
    version: currentVersion.number,
    comments: comments.length,
    threads: threads.length,
    resolved: threads.filter(([first]) => first.resolvedAt).length,
  };
  const isRestricted = comments.some(({ audience }) => audience === CommentAudience.BODY);
  const blocks: Block[] = [
    { kind: "strong", text: isolate(title, wording.language) },
    { kind: "paragraph", text: wording.text("comments.state", state) },
    ...optionalBlock("paragraph", isRestricted && wording.text("comments.restricted")),
    ...sections.flatMap((section): Block[] => [
      { kind: "heading", text: headingOf(section, wording) },
      ...optionalBlock("note", section.paragraph?.text),
      ...section.threads.flatMap((thread) => writer.blocks(thread, numbers.get(thread)!)),
    ]),
  ];
  const rows = sections.flatMap((section) =>
    section.threads.flatMap((thread) => writer.rows(thread, numbers.get(thread)!, section)),
  );
  const heading = { title: wording.text("comments.title"), symbol: `${symbol}/COM${isInternal ? "/INT" : ""}` };
  return {
    reference: symbol,
    pages: pagesOf(wording, heading, agendaItem.roundTable, blocks),
    data: { columns: COLUMNS.split(" "), rows },
  };
}

const COLUMNS = `record thread place paragraph paragraph_id quote is_quote_gone country_code delegation author text posted_at edited_at resolved_at support_count supporters audience ${TRANSLATION_COLUMNS}`;

function sectionsOf(threads: readonly Thread[], paragraphs: readonly ParagraphData[]): Section[] {
  const present = new Set(paragraphs.map(({ paragraphId }) => paragraphId));
  const byPlace = Map.groupBy(threads, ([{ paragraphId: id }]) =>
    id === null ? "TEXT" : present.has(id) ? id : "GONE",
  );
  const sections: Section[] = [
    { place: "TEXT", threads: byPlace.get("TEXT") ?? [] },
    ...paragraphs.map((paragraph): Section => ({
      place: "PARAGRAPH",
      paragraph,
      threads: byPlace.get(paragraph.paragraphId) ?? [],
    })),
    { place: "REMOVED_PARAGRAPH", threads: byPlace.get("GONE") ?? [] },
  ];
  return sections.filter((section) => section.threads.length > 0);
}

function headingOf({ place, paragraph }: Section, wording: Wording): string {
  if (!paragraph) return wording.text(place === "TEXT" ? "comments.onText" : "comments.onRemoved");
  if (paragraph.number) return wording.text("comments.onParagraph", { number: paragraph.number });
  return wording.text(paragraph.kind === ParagraphKind.PREAMBULAR ? "comments.onPreamble" : "comments.onUnnumbered");
}

class ThreadWriter {
  constructor(
    private readonly wording: Wording,
    private readonly supporters: Supporters,
  ) {}

  blocks([first, ...replies]: Thread, number: number): Block[] {
    const { wording } = this;
    const { quote, anchorState, resolvedAt, body } = first;
    const quoted = anchorState === CommentAnchorState.PRESENT ? "comments.quote" : "comments.quoteGone";
    const details = [
      ...(body === null ? [wording.text("comments.withdrawn")] : this.details(first)),
      ...(resolvedAt ? [wording.text("comments.resolved")] : []),
    ];
    return [
      { kind: "small", label: `${number}.`, text: details.join(" · ") },
      ...(quote ? [{ kind: "small", indent: 1, text: wording.text(quoted, { quote }) } as const] : []),
      ...(body === null ? [] : this.words(first, 1)),
      ...replies.flatMap((reply): Block[] => [
        { kind: "small", indent: 2, text: [wording.text("comments.reply"), ...this.details(reply)].join(" · ") },
        ...this.words(reply, 2),
      ]),
    ];
  }

  rows(comments: Thread, thread: number, { place, paragraph }: Section): DataRow[] {
    const [first] = comments;
    const common = {
      thread,
      place,
      paragraph: paragraph?.number,
      paragraph_id: first.paragraphId,
      resolved_at: first.resolvedAt,
    };
    return comments.map((comment) => {
      const { body, quote, anchorState, author, supporterIds } = comment;
      if (body === null) return { record: "WITHDRAWN", ...common };
      return {
        record: comment === first ? "COMMENT" : "REPLY",
        ...common,
        quote,
        is_quote_gone: quote === null ? null : anchorState !== CommentAnchorState.PRESENT,
        ...(author.delegation ? delegationCells({ delegation: author.delegation }) : { author: author.displayName }),
        text: body,
        posted_at: comment.postedAt,
        edited_at: comment.editedAt,
        support_count: supporterIds.length,
        supporters: this.supporters.cell(supporterIds),
        audience: comment.audience,
        ...translationCells(comment),
      };
    });
  }

  private words(comment: CommentData, indent: number): Block[] {
    const texts = [comment.body!, translationLine(comment, this.wording)];
    return texts.flatMap((text): Block[] => (text ? [{ kind: "paragraph", indent, text }] : []));
  }

  private details({ author: { delegation, displayName }, postedAt, editedAt, supporterIds }: CommentData): string[] {
    const { wording } = this;
    const support = { count: supporterIds.length, names: this.supporters.printed(supporterIds) };
    return [
      isolate(delegation ? nameOf({ delegation }) : displayName, wording.language),
      wording.time(postedAt),
      ...(editedAt ? [wording.text("comments.edited")] : []),
      ...(support.count > 0 ? [wording.text(support.names ? "comments.supporters" : "comments.support", support)] : []),
    ];
  }
}
