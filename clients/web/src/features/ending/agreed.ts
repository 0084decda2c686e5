import { isForListening } from "../../../../../common/programme.js";
import type { EndingQuery } from "../../api/generated/types.js";
import { t, type Values } from "../../messages/messages.js";
import type { Key } from "../../parts/forms/action.js";

type RoundTable = NonNullable<EndingQuery["roundTable"]>;
export type Text = RoundTable["recommendations"][number];
export type Translate = (key: Key, values?: Values) => string;

/** What the screens of a closed round table show. */
export interface Agreed {
  readonly attendedCount: number;
  /** False for a panel without any text, where nobody misses one. */
  readonly isAboutTexts: boolean;
  /** The agenda items that are shown with their speakers and slides. */
  readonly presentedIds: readonly string[];
  readonly rankings: readonly Ranking[];
  readonly adopted: readonly Text[];
  readonly notAdopted: readonly Titled[];
  readonly undecided: readonly Titled[];
}

export interface Titled {
  readonly id: string;
  readonly title: string;
}

export interface Ranking extends Titled {
  readonly answerCount: number;
  readonly topics: readonly (Titled & { readonly rank: number; readonly count: number })[];
}

/** The report has the lower ranks too. */
const LAST_RANK = 5;

/** `t` has the language in which the round table was loaded. */
export function agreedAt(roundTable: RoundTable, t: Translate): Agreed {
  const { attendanceRecord, agendaItems, recommendations } = roundTable;
  const textsIn = (...states: Text["state"][]): Text[] => recommendations.filter(({ state }) => states.includes(state));
  const postponed = agendaItems
    .filter(({ state }) => state === "DEFERRED")
    .map(({ id, position, title }) => ({ id: `postponed ${id}`, title: t("ending.postponed", { position, title }) }));
  const isAboutTexts = recommendations.length > 0 || !isForListening(roundTable);
  const presented = agendaItems.filter(
    ({ state, presentation }) => state !== "DEFERRED" && (presentation || !isAboutTexts),
  );
  return {
    isAboutTexts,
    presentedIds: presented.map(({ id }) => id),
    // `attendedCount` of the API leaves out those who joined after the first ballot.
    attendedCount: attendanceRecord.totalAttendedCount,
    rankings: rankingsOf(roundTable, t).filter(({ topics }) => topics.length > 0),
    adopted: textsIn("ADOPTED", "FORWARDED", "ENDORSED"),
    notAdopted: textsIn("NOT_ADOPTED", "DEFERRED"),
    undecided: [...textsIn("PROPOSED", "UNDER_CONSIDERATION"), ...postponed],
  };
}

/** Returns how a text was adopted, and what has happened to it since. */
export function resultOf({ decision, state, corrigenda }: Text): string {
  const counts = decision?.tally ? t("ending.tally", decision.tally) : t("ending.secret");
  return [
    decision && (decision.majority === "CONSENSUS" ? t("ending.consensus") : counts),
    state === "FORWARDED" && t("textState.FORWARDED"),
    corrigenda.length > 0 && t("ending.corrected"),
  ]
    .filter(Boolean)
    .join(" · ");
}

function rankingsOf({ id, agendaItems, priorityTables }: RoundTable, t: Translate): Ranking[] {
  const own = agendaItems.flatMap(({ id, title, breakout }) => {
    if (!breakout?.ranking?.result) return [];
    const { answerCount, result } = breakout.ranking;
    return { id, title, answerCount, topics: highest(result.map(({ topic, count }) => ({ ...topic, count }))) };
  });
  const ofRegions = priorityTables.map(({ agendaItem, answerCount, rows }) => ({
    id: `${id} ${agendaItem?.id}`,
    title: agendaItem ? t("split.prioritiesOn", { title: agendaItem.title }) : t("priorities.title"),
    answerCount,
    topics: highest(rows.map((row) => ({ ...row, count: row.total }))),
  }));
  return [...own, ...ofRegions];
}

/** Equal counts share a rank. A topic that nobody named is no priority, and that of an erased idea has no title. */
function highest(sorted: readonly (Titled & { readonly count: number })[]): Ranking["topics"] {
  return sorted
    .map((topic) => ({ ...topic, rank: sorted.findIndex(({ count }) => count === topic.count) + 1 }))
    .filter(({ rank, count, title }) => rank <= LAST_RANK && count > 0 && title !== "");
}
