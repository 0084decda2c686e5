import { parse } from "graphql";
import type { Locale } from "../../../../platform/graphql/locale.js";
import { type Seat, SEATS } from "../attendance.js";
import type { IdeaData } from "../breakout-data.js";
import type { LabelledParagraph } from "../paragraph-block.rules.js";
import type { Query } from "../query.js";
import { type ListPage, PAGE_INFO, readAll } from "../read-all.js";
import { type Translated, TRANSLATIONS } from "../translated-words.js";
import { type Body, ITEM, type ItemName, type Meeting, readTexts, REGION, type Text } from "./meeting-data.js";
import { isRejected, isUndecided } from "./outcome.js";

/** What the internal record adds to the report. It depends on the reader's admissions. */
export interface Internal {
  readonly seats: readonly Seat[];
  readonly own: Work;
  /** The regions that the reader may read, and that have something to add. Only a plenary has any. */
  readonly regions: readonly RegionWork[];
}

/** What a round table has not passed on. */
export interface Work {
  readonly breakouts: readonly { readonly item: ItemName; readonly ideas: readonly Idea[] }[];
  readonly texts: readonly WordedText[];
}

export interface RegionWork extends Work {
  readonly region: Body;
}

/** Neither its author nor its supporters are read. */
export interface Idea extends Pick<IdeaData, "kind" | "body" | "translations" | "supportCount"> {
  /** `ideaId` is set if the server made the topic of an idea, whose words are then its title. */
  readonly topic:
    (Translated & { readonly id: string; readonly ideaId: string | null; readonly original: string }) | null;
}

export interface WordedText extends Text {
  /** The original language, if the paragraphs are in it because there is no complete translation. */
  readonly untranslated: Locale | null;
  readonly paragraphs: readonly LabelledParagraph[];
}

export async function readInternal(query: Query, meeting: Meeting): Promise<Internal> {
  const { attendanceRecord, conference } = await query<Access>(ACCESS);
  const isOpen = (text: Text): boolean => isRejected(text) || isUndecided(text);
  const own = await readWork(query, meeting.id, meeting.texts.filter(isOpen));
  const regions: RegionWork[] = [];
  for (const { id, region } of meeting.kind === "PLENARY" ? conference.roundTables : []) {
    if (!region) continue;
    const texts = (await readTexts(query, id)).filter((text) => isOpen(text) || text.state === "ADOPTED");
    const work = await readWork(query, id, texts);
    if (work.breakouts.length + work.texts.length > 0) regions.push({ ...work, region });
  }
  return { seats: attendanceRecord.seats, own, regions };
}

async function readWork(query: Query, id: string, texts: readonly Text[]): Promise<Work> {
  const { agendaItems } = await query<Agenda>(AGENDA, { id });
  const breakouts: Work["breakouts"][number][] = [];
  for (const { breakout, ...item } of agendaItems) {
    if (!breakout) continue;
    const ideas = await readAll(
      async (after) => (await query<{ ideas: ListPage<Idea> }>(IDEAS, { id: breakout.id, after })).ideas,
    );
    if (ideas.length > 0) breakouts.push({ item, ideas });
  }
  const worded: WordedText[] = [];
  for (const text of texts) worded.push(await withWording(query, text));
  return { breakouts, texts: worded };
}

async function withWording(query: Query, text: Text): Promise<WordedText> {
  const { currentVersion } = await query<{ currentVersion: Version }>(WORDING, { id: text.id });
  const { originalLocale, original, translated } = currentVersion;
  const isTranslated = translated.every((paragraph) => paragraph.text !== null);
  return {
    ...text,
    untranslated: isTranslated ? null : originalLocale,
    paragraphs: isTranslated ? (translated as LabelledParagraph[]) : original,
  };
}

/** `roundTables` has only those to which the reader is admitted. */
const ACCESS = parse(`query ($id: ID!, $locale: Locale!) {
  roundTable(id: $id) { attendanceRecord { ${SEATS} } conference { roundTables { id region { ${REGION} } } } }
}`);

const AGENDA = parse(`query ($id: ID!, $locale: Locale!) {
  roundTable(id: $id) { agendaItems { ${ITEM} breakout { id } } }
}`);

const IDEAS = parse(`query ($id: ID!, $locale: Locale!, $after: String) {
  breakout(id: $id) {
    ideas(first: 100, after: $after) {
      ${PAGE_INFO} nodes { kind body ${TRANSLATIONS} supportCount topic { id ideaId original: title ${TRANSLATIONS} } }
    }
  }
}`);

const WORDING = parse(`query ($id: ID!, $locale: Locale!) {
  recommendation(id: $id) {
    currentVersion {
      originalLocale original: paragraphs { level label text } translated: paragraphs(locale: $locale) { level label text }
    }
  }
}`);

interface Access {
  attendanceRecord: { seats: Seat[] };
  conference: { roundTables: { id: string; region: Body | null }[] };
}

interface Agenda {
  agendaItems: (ItemName & { breakout: { id: string } | null })[];
}

interface Version {
  originalLocale: Locale;
  original: LabelledParagraph[];
  translated: (Omit<LabelledParagraph, "text"> & { text: string | null })[];
}
