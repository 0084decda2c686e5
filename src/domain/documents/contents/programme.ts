import { parse } from "graphql";
import type { Locale } from "../../../platform/graphql/locale.js";
import { itemsOfSitting, roundTablesWithoutSitting, unplacedItems } from "../../../../common/programme.js";
import { type Block, type Document, optionalBlock } from "../document.js";
import { isolate } from "../text-direction.rules.js";
import { Wording } from "../wording.js";
import { CONFERENCE, type ConferenceData, pagesOf, type Query, referenceOf } from "./query.js";
import { factLine, section } from "./report/layout.rules.js";

/** The sittings by day, with their items and speakers. It reads nothing about bilateral meetings, because files are passed on. */
export async function readProgramme(query: Query, locale: Locale, isInternal: boolean): Promise<Document> {
  const whole = await query<Conference>(PROGRAMME);
  const conference = isInternal ? whole : withoutPrivate(whole);
  const { sittings, roundTables, timeZone } = conference;
  const wording = new Wording(locale, timeZone);
  // All agendas together can have more rows than one query may load.
  const agendas = new Map<string, Agenda>();
  for (const { id } of roundTables) agendas.set(id, await query<Agenda>(AGENDA, { id }));
  const blocksOf = (sitting: Sitting): Block[] => {
    const agenda = sitting.roundTable && agendas.get(sitting.roundTable.id);
    const items = agenda ? itemsOfSitting(agenda, sitting.id) : [];
    return [...sittingBlocks(sitting, wording), ...itemBlocks(items, sitting.title, wording)];
  };
  const days = Map.groupBy(sittings, ({ startsAt }) => startsAt && wording.weekday(startsAt));
  const dated = [...days].flatMap(([day, ofDay]) => (day ? section("heading", day, ofDay.flatMap(blocksOf)) : []));
  const agendaBlocks = (title: string, items: readonly Item[]): Block[] => [
    { kind: "subheading", text: isolate(title, wording.language) },
    ...itemBlocks(items, title, wording),
  ];
  const unplaced = roundTables.flatMap(({ id, title }) => {
    const items = unplacedItems(agendas.get(id)!);
    return items.length > 0 ? agendaBlocks(title, items) : [];
  });
  const undated = roundTablesWithoutSitting(conference).flatMap(({ id, title }) =>
    agendaBlocks(title, agendas.get(id)!.agendaItems),
  );
  const blocks = [
    ...optionalBlock("small", dated.length > 0 && wording.text("timeZone", { timeZone })),
    ...dated,
    ...section("heading", wording.text("programme.unplaced"), unplaced),
    ...section("heading", wording.text("programme.noTime"), [...(days.get(null) ?? []).flatMap(blocksOf), ...undated]),
  ];
  const reference = referenceOf(conference);
  const heading = { title: wording.text("programme.title"), symbol: `${reference}/PROG${isInternal ? "/INT" : ""}` };
  const body = blocks.length > 0 ? blocks : optionalBlock("paragraph", wording.text("programme.empty"));
  return { reference, pages: pagesOf(wording, heading, { conference }, body) };
}

function withoutPrivate(conference: Conference): Conference {
  const roundTables = conference.roundTables.filter(({ isPrivate }) => !isPrivate);
  const ids = new Set(roundTables.map(({ id }) => id));
  const sittings = conference.sittings.filter(({ roundTable }) => roundTable === null || ids.has(roundTable.id));
  return { ...conference, roundTables, sittings };
}

function sittingBlocks(
  { title, startsAt, endsAt, room, interpretation, isCancelled }: Sitting,
  wording: Wording,
): Block[] {
  const time = [startsAt, endsAt].flatMap((at) => (at ? wording.timeOfDay(at) : [])).join("–");
  const name = isCancelled ? wording.text("programme.cancelled", { title }) : isolate(title, wording.language);
  const languages = wording.conjunction(interpretation.map((locale) => wording.languageName(locale)));
  const facts = [room, languages && wording.text("programme.interpretation", { languages })];
  return [
    { kind: "subheading", text: time ? `${time} · ${name}` : name },
    ...optionalBlock("small", factLine(facts, wording)),
  ];
}

/** The only item of a panel often has the title that stands above it. */
function itemBlocks(items: readonly Item[], titleAbove: string, wording: Wording): Block[] {
  const hasTitles = items.length > 1 || items[0]?.title !== titleAbove;
  return items.flatMap(({ position, title, presentation }): Block[] => {
    const speakers = (presentation?.speakers ?? []).map(({ name, office }) => factLine([name, office], wording));
    const details = [
      ...optionalBlock("paragraph", presentation?.abstract),
      ...optionalBlock(
        "paragraph",
        speakers.length > 0 && [wording.text("programme.speakers"), ...speakers].join("\n"),
      ),
    ];
    if (!hasTitles) return details;
    return [
      {
        kind: details.length > 0 ? "strong" : "paragraph",
        label: `${position}.`,
        text: isolate(title, wording.language),
      },
      ...details.map((block) => ({ ...block, indent: 1 })),
    ];
  });
}

const PROGRAMME = parse(`query ($id: ID!, $locale: Locale!) {
  conference(id: $id) {
    ${CONFERENCE}
    sittings { id title(locale: $locale) startsAt endsAt room interpretation isCancelled roundTable { id } }
    roundTables { id title(locale: $locale) kind state meetsOnlyInSplits isPrivate }
  }
}`);

const AGENDA = parse(`query ($id: ID!, $locale: Locale!) {
  roundTable(id: $id) {
    sittings { id isCancelled }
    agendaItems {
      position title(locale: $locale) sitting { id }
      presentation { abstract(locale: $locale) speakers { name office } }
    }
  }
}`);

interface Conference extends ConferenceData {
  sittings: Sitting[];
  roundTables: {
    id: string;
    title: string;
    kind: string;
    state: string;
    meetsOnlyInSplits: boolean;
    isPrivate: boolean;
  }[];
}

interface Sitting {
  id: string;
  title: string;
  startsAt: string | null;
  endsAt: string | null;
  room: string | null;
  interpretation: Locale[];
  isCancelled: boolean;
  roundTable: { id: string } | null;
}

interface Agenda {
  sittings: { id: string; isCancelled: boolean }[];
  agendaItems: Item[];
}

interface Item {
  position: number;
  title: string;
  sitting: { id: string } | null;
  presentation: { abstract: string | null; speakers: { name: string; office: string | null }[] } | null;
}
