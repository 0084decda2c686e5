import type { EntityManager } from "typeorm";
import { Locale, type Translations } from "../../../platform/graphql/locale.js";
import { uuidv7 } from "../../../platform/kernel/ids.js";
import { Breakout } from "../../../domain/breakout/breakout.entity.js";
import { IdeaTopic } from "../../../domain/breakout/topics/idea-topic.entity.js";
import { Idea, type IdeaKind, IdeaSupport, IdeaWording } from "../../../domain/breakout/ideas/idea.entity.js";
import { ArrangedRow, PriorityReport, ReportedTopic } from "../../../domain/breakout/reports/priority-report.entity.js";
import { Ranking, RankingAnswer } from "../../../domain/breakout/rankings/ranking.entity.js";
import { rankTopics } from "../../../domain/breakout/rankings/ranking.rules.js";
import { Region } from "../../../domain/conference/regions/region.entity.js";
import { Comment, CommentAudience } from "../../../domain/comments/comment.entity.js";
import { AgendaItem } from "../../../domain/round-table/agenda-items/agenda-item.entity.js";
import { RoundTable, RoundTableKind } from "../../../domain/round-table/round-table.entity.js";
import { storeTranslations } from "../../../domain/translation/stored-translations.js";
import { type DemoPositions, insertPositions } from "./demo-positions.js";

/** data/demo/hncb-15-discussions.json. Conference files prepare a conference, so they have no place for what is said at it. */
export interface DemoDiscussions {
  readonly question: Titles;
  readonly topics: Readonly<Record<string, Titles>>;
  readonly breakouts: readonly DemoBreakout[];
  /** The position of the item that shows the table of all regions. */
  readonly plenaryItem: number;
  /** The title of the text that has the comments. */
  readonly commentedText: string;
  readonly comments: readonly (Words & { paragraph: number; quote?: string; isReply?: boolean })[];
  readonly positions: DemoPositions;
}

type Titles = Required<Translations>;

interface Words {
  readonly country: string;
  readonly locale: Locale;
  readonly body: string;
  readonly translations: Readonly<Partial<Record<Locale, string>>>;
}

interface DemoBreakout {
  readonly roundTable: string;
  readonly item: number;
  readonly ideas: readonly (Words & { kind: IdeaKind; topic: string | null; supportCount: number })[];
  /** How many delegations named each topic. Without it, the breakout is open and has no ranking yet. */
  readonly priorities?: Readonly<Record<string, number>>;
  readonly answerCount?: number;
}

interface Head {
  readonly country: string;
  readonly delegationId: string;
  readonly participationId: string;
}

interface Room {
  readonly roundTable: RoundTable;
  readonly heads: readonly Head[];
  readonly breakoutId: string;
  /** By the keys of the file. */
  readonly topicIds: ReadonlyMap<string, string>;
}

/** Stores the breakouts, the plenary's table, the comments and the positions of a demo conference, without events, as an import does. */
export async function loadDemoDiscussions(
  tx: EntityManager,
  conferenceId: string,
  data: DemoDiscussions,
): Promise<void> {
  const { id: plenaryId } = await tx.findOneByOrFail(RoundTable, { conferenceId, kind: RoundTableKind.PLENARY });
  await tx.update(AgendaItem, { roundTableId: plenaryId, position: data.plenaryItem }, { showsPriorityTable: true });
  const rowIds = new Map(Object.keys(data.topics).map((key) => [key, uuidv7()]));
  for (const [key, id] of rowIds)
    await tx.insert(ArrangedRow, { id, roundTableId: plenaryId, ...titleOf(data.topics[key]!) });
  for (const breakout of data.breakouts) {
    const roundTable = await tx.findOneByOrFail(RoundTable, { conferenceId, code: breakout.roundTable });
    const room = await insertBreakout(tx, roundTable, breakout, data);
    await insertIdeas(tx, room, breakout);
    if (breakout.priorities)
      await insertReport(tx, room, await insertRanking(tx, room, breakout), { ...data, plenaryId, rowIds });
  }
  await insertComments(tx, conferenceId, data);
  await insertPositions(tx, conferenceId, data.positions);
}

const titleOf = ({ en, ...titleTranslations }: Titles) => ({ title: en, locale: Locale.EN, titleTranslations });

function headsOf(tx: EntityManager, roundTableId: string): Promise<Head[]> {
  return tx.query(
    `SELECT n.country_code AS country, n.id AS "delegationId", d.participation_id AS "participationId"
     FROM seat s JOIN delegation n ON n.id = s.delegation_id JOIN delegate d ON d.delegation_id = n.id AND d.function = 'HEAD'
     WHERE s.round_table_id = $1 AND n.kind = 'MEMBER' AND s.ended_at IS NULL ORDER BY n.position`,
    [roundTableId],
  );
}

async function insertBreakout(
  tx: EntityManager,
  roundTable: RoundTable,
  { item, ideas, priorities }: DemoBreakout,
  { question, topics }: DemoDiscussions,
): Promise<Room> {
  const [breakoutId, roundTableId] = [uuidv7(), roundTable.id];
  const { id: agendaItemId } = await tx.findOneByOrFail(AgendaItem, { roundTableId, position: item });
  const state = { isOpen: !priorities, hidesNames: false, postedCount: ideas.length };
  await tx.insert(Breakout, { id: breakoutId, roundTableId, agendaItemId, ...titleOf(question), ...state });
  const keys = new Set([...Object.keys(priorities ?? {}), ...ideas.flatMap(({ topic }) => topic ?? [])]);
  const topicIds = new Map([...keys].map((key) => [key, uuidv7()]));
  await tx.insert(
    IdeaTopic,
    [...topicIds].map(([key, id]) => ({ id, roundTableId, breakoutId, ...titleOf(topics[key]!) })),
  );
  return { roundTable, breakoutId, topicIds, heads: await headsOf(tx, roundTableId) };
}

async function insertIdeas(
  tx: EntityManager,
  { roundTable, heads, breakoutId, topicIds }: Room,
  { ideas }: DemoBreakout,
): Promise<void> {
  for (const [index, { country, topic, supportCount, translations, ...wording }] of ideas.entries()) {
    const id = uuidv7();
    const { delegationId, participationId: authorId } = heads.find((head) => head.country === country)!;
    const topicId = topic === null ? null : topicIds.get(topic)!;
    await tx.insert(Idea, {
      id,
      roundTableId: roundTable.id,
      breakoutId,
      delegationId,
      isEnteredByStaff: false,
      topicId,
    });
    await tx.insert(IdeaWording, { id: uuidv7(), ideaId: id, number: 1, authorId, ...wording });
    await insertTranslations(tx, roundTable.id, id, { ...wording, translations });
    const supporters = heads.filter((head) => head.country !== country).slice(2 * index, 2 * index + supportCount);
    await tx.insert(
      IdeaSupport,
      supporters.map((head) => ({ ideaId: id, delegationId: head.delegationId })),
    );
  }
}

function insertTranslations(
  tx: EntityManager,
  roundTableId: string,
  subjectId: string,
  { body, locale, translations }: Omit<Words, "country">,
): Promise<void> {
  const rows = Object.entries(translations).map(([into, text]) => ({
    subjectId,
    part: "",
    locale: into as Locale,
    isByMachine: false,
    roundTableId,
    text,
    original: body,
    originalLocale: locale,
    wordingHash: null,
    savedById: null,
  }));
  return storeTranslations(tx, rows);
}

/** Deals the priorities out to the delegations like cards, so that none gets a topic twice or more than three. */
async function insertRanking(
  tx: EntityManager,
  { roundTable, heads, breakoutId, topicIds }: Room,
  { priorities = {}, answerCount = 0 }: DemoBreakout,
): Promise<Ranking> {
  const named = Object.entries(priorities).flatMap(([key, count]) => Array<string>(count).fill(topicIds.get(key)!));
  const id = uuidv7();
  const answers = heads.slice(0, answerCount).map(({ delegationId }, place) => ({
    rankingId: id,
    delegationId,
    topicIds: named.filter((_topicId, index) => index % answerCount === place),
  }));
  const topics = await tx.find(IdeaTopic, { where: { breakoutId }, order: { id: "ASC" } });
  const result = rankTopics(
    topics,
    answers.map((answer) => answer.topicIds),
  );
  const ranking = {
    id,
    roundTableId: roundTable.id,
    breakoutId,
    number: 1,
    priorityCount: 3,
    result,
    expectedAtClose: answerCount + 2,
  };
  await tx.insert(Ranking, ranking);
  await tx.insert(RankingAnswer, answers);
  return ranking;
}

async function insertReport(
  tx: EntityManager,
  { roundTable, breakoutId, topicIds }: Room,
  { id: rankingId, priorityCount, result }: Ranking,
  { question, topics, plenaryId, rowIds }: DemoDiscussions & { plenaryId: string; rowIds: ReadonlyMap<string, string> },
): Promise<void> {
  const { names } = await tx.findOneByOrFail(Region, { id: roundTable.regionId! });
  const reportId = uuidv7();
  await tx.insert(PriorityReport, {
    id: reportId,
    roundTableId: roundTable.id,
    plenaryId,
    breakoutId,
    rankingId,
    isCurrent: true,
    name: names["en"]!,
    nameTranslations: names,
    question: question.en,
    questionTranslations: question,
    priorityCount,
    answerCount: await tx.countBy(RankingAnswer, { rankingId }),
  });
  for (const [index, ranked] of result!.entries()) {
    const [key] = [...topicIds].find(([, id]) => id === ranked.topicId)!;
    const { title, titleTranslations } = titleOf(topics[key]!);
    await tx.insert(ReportedTopic, {
      id: uuidv7(),
      reportId,
      position: index + 1,
      ...ranked,
      title,
      titleTranslations,
      rowId: rowIds.get(key)!,
    });
  }
}

async function insertComments(
  tx: EntityManager,
  conferenceId: string,
  { commentedText, comments }: DemoDiscussions,
): Promise<void> {
  const paragraphs: { recommendationId: string; roundTableId: string; paragraphId: string; text: string }[] =
    await tx.query(
      `SELECT r.id AS "recommendationId", r.round_table_id AS "roundTableId", paragraph_id AS "paragraphId", x.text
     FROM recommendation r JOIN round_table t ON t.id = r.round_table_id JOIN recommendation_version v ON v.recommendation_id = r.id
     JOIN recommendation_paragraph p ON p.version_id = v.id JOIN paragraph_text x USING (version_id, paragraph_id)
     WHERE t.conference_id = $1 AND r.title = $2 AND x.locale = 'EN' ORDER BY p.position`,
      [conferenceId, commentedText],
    );
  const heads = await headsOf(tx, paragraphs[0]!.roundTableId);
  let parentId: string | null = null;
  for (const { country, locale, body, translations, paragraph, quote, isReply } of comments) {
    const { text, paragraphId, ...place } = paragraphs[paragraph - 1]!;
    const id = uuidv7();
    await tx.insert(Comment, {
      id,
      ...place,
      ...(isReply ? { parentId } : { paragraphId }),
      ...(quote && { quote, quoteLocale: Locale.EN, quoteStart: text.indexOf(quote) }),
      authorId: heads.find((head) => head.country === country)!.participationId,
      body,
      locale,
      audience: CommentAudience.BODY,
    });
    await insertTranslations(tx, place.roundTableId, id, { locale, body, translations });
    if (!isReply) parentId = id;
  }
}
