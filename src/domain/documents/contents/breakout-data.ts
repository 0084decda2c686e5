import { parse } from "graphql";
import type { IdeaKind } from "../../breakout/ideas/idea.entity.js";
import { DELEGATION, type Query, ROUND_TABLE, type RoundTableData, type WithDelegation } from "./query.js";
import { type ListPage, PAGE_INFO, readAll } from "./read-all.js";
import { type Translated, TRANSLATIONS } from "./translated-words.js";

export interface BreakoutData extends Translated {
  readonly question: string | null;
  readonly original: string | null;
  readonly isOpen: boolean;
  readonly hidesNames: boolean;
  readonly agendaItem: Titled & { readonly position: number; readonly roundTable: RoundTableData };
  readonly topics: readonly TopicData[];
  readonly ranking: RankingData | null;
  readonly report: { readonly reportedAt: string; readonly isBySupport: boolean } | null;
  readonly ideas: readonly IdeaData[];
}

/** `title` is in the language of the file if a person has written it in that. */
export interface Titled extends Translated {
  readonly title: string;
  readonly original: string;
}

export interface TopicData extends Titled {
  readonly id: string;
}

export interface RankingData {
  readonly isReported: boolean;
  readonly priorityCount: number;
  readonly answerCount: number;
  readonly expectedCount: number;
  /** Null while the ranking is open. */
  readonly result: readonly { readonly rank: number; readonly count: number; readonly topic: TopicData }[] | null;
}

export interface IdeaData extends Translated {
  readonly kind: IdeaKind;
  readonly body: string;
  readonly topic: TopicData | null;
  readonly supportCount: number;
  readonly supporterIds: readonly string[] | null;
  readonly delegation: WithDelegation["delegation"] | null;
}

/** Reads a breakout with all its ideas. Hidden names are left out also for staff, because files are passed on. */
export async function readBreakout(query: Query): Promise<BreakoutData> {
  const ideas = await readAll(async (after) => (await query<{ ideas: ListPage<IdeaData> }>(IDEAS, { after })).ideas);
  // The first idea fixes whether names are hidden, so this must be read after the ideas.
  const breakout = await query<Omit<BreakoutData, "ideas">>(BREAKOUT);
  return { ...breakout, ideas: breakout.hidesNames ? ideas.map((idea) => ({ ...idea, delegation: null })) : ideas };
}

const TITLES = `title(locale: $locale) original: title ${TRANSLATIONS}`;
const TOPIC = `id ${TITLES}`;

export const RANKING = `ranking { isReported priorityCount answerCount expectedCount result { rank count topic { ${TOPIC} } } }`;

const BREAKOUT = parse(`query ($id: ID!, $locale: Locale!) {
  breakout(id: $id) {
    question(locale: $locale) original: question ${TRANSLATIONS} isOpen hidesNames topics { ${TOPIC} } report { reportedAt isBySupport }
    agendaItem { position ${TITLES} roundTable { ${ROUND_TABLE} } }
    ${RANKING}
  }
}`);

const IDEAS = parse(`query ($id: ID!, $locale: Locale!, $after: String) {
  breakout(id: $id) {
    ideas(first: 100, after: $after) {
      ${PAGE_INFO} nodes { kind body ${TRANSLATIONS} supportCount supporterIds topic { ${TOPIC} } ${DELEGATION} }
    }
  }
}`);
