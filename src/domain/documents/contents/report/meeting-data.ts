import { parse } from "graphql";
import type { Locale } from "../../../../platform/graphql/locale.js";
import type { TranslationMark } from "../../../corrigenda/corrigendum.enums.js";
import type { AttendanceCounts } from "../../attendance/attendance-sentence.js";
import type { Result, Wording } from "../../wording.js";
import { ATTENDANCE_COUNTS } from "../attendance.js";
import { type BreakoutData, RANKING } from "../breakout-data.js";
import { CORRIGENDA, type CorrigendumData } from "../corrigenda.js";
import type { LabelledParagraph } from "../paragraph-block.rules.js";
import { type Query, ROUND_TABLE, type RoundTableData } from "../query.js";

/** What everybody at a round table may read. Nothing here may depend on the reader's role or other admissions. */
export interface Meeting extends RoundTableData {
  readonly id: string;
  readonly kind: string;
  readonly splitItem: { readonly id: string } | null;
  readonly attendanceRecord: AttendanceCounts;
  readonly agendaItems: readonly Item[];
  readonly priorityTables: readonly PriorityTable[];
  readonly summaryRecord: {
    readonly sections: readonly { agendaItem: ItemName | null; splitSentences: { text: string }[] }[];
  };
  readonly texts: readonly Text[];
}

export interface ItemName {
  readonly position: number;
  readonly title: string;
}

interface Item extends ItemName {
  readonly state: string;
  readonly regionsThatMet: readonly Body[];
  readonly presentation: { readonly abstract: string | null } | null;
  readonly breakout: Pick<BreakoutData, "ranking" | "report"> | null;
}

/** A region, or a round table without one, whose title then stands for the id. */
export interface Body {
  readonly id: string;
  readonly name: string;
}

export interface PriorityTable {
  readonly agendaItem: ItemName | null;
  readonly reports: readonly PriorityReport[];
  readonly rows: readonly {
    readonly title: string;
    readonly machineTitle: string | null;
    readonly total: number;
    readonly cells: readonly ({ readonly title: string; readonly rank: number; readonly count: number } | null)[];
  }[];
}

export interface PriorityReport {
  readonly name: string;
  readonly region: Body | null;
  readonly question: string;
  readonly answerCount: number;
  readonly isBySupport: boolean;
}

export interface Decision extends Pick<Result, "outcome" | "tally"> {
  readonly majority: string;
  readonly reservationCount: number;
  readonly proof?: { readonly isIntact: boolean } | null;
}

export interface Text {
  readonly id: string;
  readonly symbol: string;
  readonly state: string;
  readonly title: string;
  readonly agendaItem: ItemName;
  readonly corrigenda: readonly CorrigendumData[];
  readonly correctedText: {
    readonly locale: Locale;
    readonly title: string;
    readonly marks: readonly TranslationMark[];
    readonly paragraphs: readonly LabelledParagraph[];
  } | null;
  /** Of the last ballot that was declared. Staff can read a result earlier, but the report must not have it. */
  readonly decision: Decision | null;
  /** The regions from which it came, also through merged texts. */
  readonly bodies: readonly Body[];
  /** The symbols of the texts that were merged into it, and of their own sources. */
  readonly mergedSymbols: readonly string[];
  /** Whether it came from regions, and no longer has the words with which it arrived or was merged. */
  readonly isChanged: boolean;
}

export async function readMeeting(query: Query): Promise<Meeting> {
  const roundTable = await query<Omit<Meeting, "texts">>(MEETING);
  return { ...roundTable, texts: await readTexts(query, roundTable.id) };
}

export async function readTexts(query: Query, id: string): Promise<Text[]> {
  // Not in one query: together they could pass the limit of rows.
  const { recommendations: texts } = await query<{ recommendations: TextRow[] }>(TEXTS, { id });
  const { recommendations: histories, undecided } = await query<{ recommendations: History[]; undecided: Undecided[] }>(
    HISTORIES,
    { id },
  );
  const historyById = new Map(histories.map((history) => [history.id, history]));
  const attempts = new Map(undecided.map((text) => [text.id, lastAttemptOf(text)]));
  const changedIds = await readChangedIds(query, histories);
  return texts.map((text) => {
    const history = historyById.get(text.id);
    const ancestors = history?.lineage.ancestors ?? [];
    return {
      ...text,
      decision: (attempts.has(text.id) ? attempts.get(text.id) : history?.decision) ?? null,
      bodies: history?.originRegions ?? [],
      isChanged: changedIds.has(text.id),
      mergedSymbols: ancestors.flatMap(({ relation, symbol }) => (relation === "MERGED" ? symbol : [])),
    };
  });
}

/** A replaced translation makes a new version too, but with the hash of the same original. */
async function readChangedIds(query: Query, histories: readonly History[]): Promise<Set<string>> {
  const ids = new Set<string>();
  for (const { id, originRegions, currentVersion } of histories) {
    if (originRegions.length === 0 || currentVersion.number === 1) continue;
    const { versions } = await query<{ versions: { hash: string }[] }>(VERSIONS, { id });
    if (versions[0]!.hash !== versions.at(-1)!.hash) ids.add(id);
  }
  return ids;
}

/** Returns the result of the last ballot on the whole text, if that is declared. */
function lastAttemptOf({ ballots }: Undecided): Decision | null {
  const last = ballots.findLast(({ amendment, motion, state }) => !amendment && !motion && state !== "CANCELLED");
  return last?.state === "DECLARED" ? last.decision : null;
}

export const bodyOf = ({ region, name }: { readonly region: Body | null; readonly name: string }): Body =>
  region ?? { id: name, name };

export const distinct = (bodies: readonly Body[]): Body[] => [
  ...new Map(bodies.map((body) => [body.id, body])).values(),
];

/** Returns null for the only item of a meeting that has the same title, as a quick meeting without an agenda does. */
export function itemHeading({ position, title }: ItemName, meeting: Meeting, wording: Wording): string | null {
  const isWhole = meeting.agendaItems.length === 1 && isInMasthead(title, meeting);
  return isWhole ? null : wording.text("record.item", { number: position, title });
}

export const isInMasthead = (words: string, { title, conference }: Meeting): boolean =>
  [title, conference.title, conference.originalTitle].includes(words);

export const ITEM = "position title(locale: $locale)";
export const REGION = "id name(locale: $locale)";

const MEETING = parse(`query ($id: ID!, $locale: Locale!) {
  roundTable(id: $id) {
    id kind ${ROUND_TABLE} splitItem { id } attendanceRecord { ${ATTENDANCE_COUNTS} }
    agendaItems {
      ${ITEM} state regionsThatMet { ${REGION} } presentation { abstract(locale: $locale) }
      breakout { report { reportedAt isBySupport } ${RANKING} }
    }
    priorityTables {
      agendaItem { ${ITEM} }
      reports { name(locale: $locale) region { ${REGION} } question(locale: $locale) answerCount isBySupport }
      rows { title(locale: $locale) machineTitle(locale: $locale) total cells { title(locale: $locale) rank count } }
    }
    summaryRecord(locale: $locale) { sections { agendaItem { ${ITEM} } splitSentences { text } } }
  }
}`);

const TEXTS = parse(`query ($id: ID!, $locale: Locale!) {
  roundTable(id: $id) {
    recommendations {
      id symbol state title(locale: $locale) agendaItem { ${ITEM} } ${CORRIGENDA}
      correctedText(locale: $locale) { locale title marks paragraphs { level label text } }
    }
  }
}`);

const DECISION = "outcome majority reservationCount tally { for against abstain }";

const HISTORIES = parse(`query ($id: ID!, $locale: Locale!) {
  roundTable(id: $id) {
    recommendations {
      id decision { ${DECISION} proof { isIntact } }
      currentVersion { number } originRegions { ${REGION} } lineage { ancestors { relation symbol } }
    }
    undecided: recommendations(filterBy: { state: [UNDER_CONSIDERATION] }) {
      id ballots { state amendment { id } motion { id } decision { ${DECISION} } }
    }
  }
}`);

const VERSIONS = parse("query ($id: ID!) { recommendation(id: $id) { versions { hash } } }");

type TextRow = Omit<Text, "decision" | "bodies" | "mergedSymbols" | "isChanged">;

interface History {
  id: string;
  currentVersion: { number: number };
  originRegions: Body[];
  lineage: { ancestors: { relation: string; symbol: string }[] };
  decision: Decision | null;
}

interface Undecided {
  id: string;
  ballots: {
    state: string;
    amendment: { id: string } | null;
    motion: { id: string } | null;
    decision: Decision | null;
  }[];
}
