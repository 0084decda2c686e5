import type { Locale } from "../../../platform/graphql/locale.js";
import { type Block, type DataRow, type Document, optionalBlock } from "../document.js";
import { Wording } from "../wording.js";
import {
  type BreakoutData,
  type IdeaData,
  type RankingData,
  readBreakout,
  type Titled,
  type TopicData,
} from "./breakout-data.js";
import { delegationCells, nameOf, pagesOf, type Query, roundTableReferenceOf } from "./query.js";
import { Supporters } from "./supporters.js";
import {
  type Translated,
  TRANSLATION_COLUMNS,
  translationCells,
  translationLine,
  withTranslation,
} from "./translated-words.js";

/** A topic with its ideas, or the ideas that are in none. */
interface Group {
  readonly topic: TopicData | null;
  readonly ideas: readonly IdeaData[];
}

/** The question, the ranking, and the ideas by topic. */
export async function readBreakoutReport(query: Query, locale: Locale): Promise<Document> {
  const breakout = await readBreakout(query);
  const { agendaItem, ranking, ideas } = breakout;
  const wording = new Wording(locale, agendaItem.roundTable.conference.timeZone);
  const groups = groupsOf(breakout, wording);
  const supporterIds = ideas.map((idea) => idea.supporterIds ?? []);
  const supporters = await Supporters.read(query, wording, supporterIds);
  const blocks = [
    ...introduction(breakout, wording),
    ...optionalBlock("heading", ranking && wording.text("breakout.ranking")),
    ...(ranking ? rankingBlocks(ranking, breakout, wording) : []),
    ...groups.flatMap((group) => groupBlocks(group, breakout, supporters, wording)),
  ];
  const reference = `${roundTableReferenceOf(agendaItem.roundTable)}/IDEAS.${agendaItem.position}`;
  const heading = { title: wording.text("breakout.title"), symbol: reference };
  const columns = `record topic rank priority_count answer_count idea_count kind text country_code delegation support_count supporters original ${TRANSLATION_COLUMNS}`;
  return {
    reference,
    pages: pagesOf(wording, heading, agendaItem.roundTable, blocks),
    data: { columns: columns.split(" "), rows: rowsOf(breakout, groups, supporters) },
  };
}

/** Equal support is ordered by the words, because the order of posting could give an author away. */
export function bySupport<Idea extends Pick<IdeaData, "supportCount" | "body" | "kind">>(
  ideas: readonly Idea[],
  { language }: Wording,
): Idea[] {
  const collator = new Intl.Collator(language);
  return ideas.toSorted(
    (a, b) => b.supportCount - a.supportCount || collator.compare(a.body, b.body) || collator.compare(a.kind, b.kind),
  );
}

function groupsOf({ topics, ranking, ideas }: BreakoutData, wording: Wording): Group[] {
  const byTopic = Map.groupBy(bySupport(ideas, wording), ({ topic }) => topic?.id ?? null);
  const all = new Map([...topics, ...ideas.flatMap(({ topic }) => topic ?? [])].map((topic) => [topic.id, topic]));
  const ranked = ranking?.result?.flatMap(({ topic }) => all.get(topic.id) ?? []) ?? [];
  return [...new Set([...ranked, ...all.values()]), ...(byTopic.has(null) ? [null] : [])].map((topic) => ({
    topic,
    ideas: byTopic.get(topic?.id ?? null) ?? [],
  }));
}

const questionOf = ({ question, original, translations, agendaItem }: BreakoutData): Titled =>
  question === null ? agendaItem : { title: question, original: original!, translations };

const cellsOf = (words: Translated & { readonly original: string }): DataRow => ({
  original: words.original,
  ...translationCells(words),
});

function introduction(breakout: BreakoutData, wording: Wording): Block[] {
  const { agendaItem, isOpen, hidesNames, ideas, topics } = breakout;
  const question = questionOf(breakout);
  const counts = { question: question.original, ideas: ideas.length, topics: topics.length };
  return [
    { kind: "strong", text: wording.text("record.item", { number: agendaItem.position, title: agendaItem.title }) },
    ...optionalBlock("small", isOpen && wording.text("breakout.provisional")),
    { kind: "paragraph", text: wording.text("record.breakout", counts) },
    ...optionalBlock("small", translationLine(question, wording)),
    ...optionalBlock("paragraph", hidesNames && wording.text("breakout.hiddenNames")),
    ...optionalBlock("small", ideas.length > 0 && wording.text("breakout.legend")),
  ];
}

export function rankingBlocks(
  { result, isReported, ...counts }: RankingData,
  { report }: Pick<BreakoutData, "report">,
  wording: Wording,
): Block[] {
  if (isReported && report?.isBySupport)
    return [{ kind: "paragraph", text: wording.text("record.bySupport", { at: wording.time(report.reportedAt) }) }];
  const blocks: Block[] = [{ kind: "paragraph", text: wording.text("record.ranking", counts) }];
  if (!result) return [...blocks, { kind: "paragraph", text: wording.text("breakout.rankingOpen") }];
  return [
    ...blocks,
    {
      kind: "table",
      widths: [12, 66, 22],
      header: [wording.text("breakout.rank"), wording.text("priorities.topic"), wording.text("breakout.namedBy")],
      rows: result.map(({ rank, topic, count }) => [
        count > 0 ? String(rank) : "",
        withTranslation(topic.original, topic, wording),
        String(count),
      ]),
    },
    ...optionalBlock(
      "paragraph",
      isReported && report && wording.text("record.reported", { at: wording.time(report.reportedAt) }),
    ),
  ];
}

function groupBlocks(
  { topic, ideas }: Group,
  breakout: BreakoutData,
  supporters: Supporters,
  wording: Wording,
): Block[] {
  const text = topic ? wording.text("breakout.topic", { title: topic.original }) : wording.text("breakout.ungrouped");
  const heading: Block[] = [
    { kind: "heading", text },
    ...optionalBlock("strong", topic && translationLine(topic, wording)),
  ];
  if (ideas.length === 0) return [...heading, { kind: "paragraph", text: wording.text("breakout.noIdeas") }];
  const [idea, kind, support] = (["idea", "kind", "support"] as const).map((key) => wording.text(`breakout.${key}`));
  const rows = ideas.map(({ body, translations, kind, delegation, supportCount, supporterIds }) => [
    withTranslation(body, { translations }, wording),
    wording.text(`idea.${kind}`),
    ...(delegation ? [nameOf({ delegation })] : []),
    `${supportCount}\n${supporters.printed(supporterIds ?? [])}`.trimEnd(),
  ]);
  const columns = breakout.hidesNames
    ? { widths: [70, 18, 12], header: [idea!, kind!, support!] }
    : { widths: [47, 14, 17, 22], header: [idea!, kind!, wording.text("delegation"), support!] };
  return [...heading, { kind: "table", ...columns, rows }];
}

function rowsOf(breakout: BreakoutData, groups: readonly Group[], supporters: Supporters): DataRow[] {
  const { ranking, ideas } = breakout;
  return [
    {
      record: "QUESTION",
      text: questionOf(breakout).title,
      idea_count: ideas.length,
      ...cellsOf(questionOf(breakout)),
    },
    ...(ranking?.result ?? []).map(({ topic, rank, count }) => ({
      record: "RANK",
      topic: topic.title,
      rank,
      priority_count: count,
      answer_count: ranking!.answerCount,
      ...cellsOf(topic),
    })),
    ...groups.flatMap(({ topic, ideas }): DataRow[] => [
      ...(topic ? [{ record: "TOPIC", topic: topic.title, idea_count: ideas.length, ...cellsOf(topic) }] : []),
      ...ideas.map(({ kind, body, translations, delegation, supportCount, supporterIds }) => ({
        record: "IDEA",
        topic: topic?.title,
        kind,
        text: body,
        ...(delegation && delegationCells({ delegation })),
        support_count: supportCount,
        supporters: supporters.cell(supporterIds ?? []),
        ...cellsOf({ original: body, translations }),
      })),
    ]),
  ];
}
