import { type EntityManager, LessThan, MoreThanOrEqual } from "typeorm";
import { insertInBatches, writePart } from "../../../platform/database/batch-insert.js";
import { Locale } from "../../../platform/graphql/locale.js";
import { uuidv7 } from "../../../platform/kernel/ids.js";
import { Conference, ConferenceState } from "../../conference/conference.entity.js";
import { Region } from "../../conference/regions/region.entity.js";
import { Series } from "../../conference/series.entity.js";
import { storeRuleSet } from "../../conference/rule-sets/store-rule-set.js";
import type { ConferenceFile } from "../file/conference-file.rules.js";

/** The stored conference of a file, for the functions that import the other parts. */
export interface ImportedConference {
  readonly conferenceId: string;
  readonly file: ConferenceFile;
  /** Region ids by code. */
  readonly regions: ReadonlyMap<string, string>;
}

/** The series already has a conference with this number. An import never replaces a conference. */
export class ConferenceExists extends Error {
  override readonly name = "ConferenceExists";

  constructor(
    readonly series: string,
    readonly number: number,
    title: string,
  ) {
    super(
      `The series ${series} already has a conference number ${number} ("${title}"). Nothing was loaded. ` +
        "If the file describes another conference, change conference.number.",
    );
  }
}

/**
 * Creates the conference with its regions, and with the masthead of the previous edition. Also creates its series and rule set if
 * they do not exist yet. The latest edition gives the series its title.
 */
export async function importConference(
  tx: EntityManager,
  file: ConferenceFile,
  isDemo: boolean,
  conferenceId: string,
): Promise<ImportedConference> {
  const seriesId = await writePart(["series"], () => lockSeries(tx, file));
  await requireNewEdition(tx, seriesId, file);
  if (await renamedSeries(tx, file)) await tx.update(Series, { id: seriesId }, { title: file.series.title });
  const ruleSetId = await writePart(["ruleSet"], () => storeRuleSet(tx, seriesId, file.ruleSet));
  const {
    id: sourceId = null,
    attendance,
    titles,
    theme,
    workingLanguages,
    organisation,
    ...columns
  } = file.conference;
  const previous = await tx.findOne(Conference, {
    where: { seriesId, number: LessThan(columns.number) },
    order: { number: "DESC" },
  });
  const row = {
    ...columns,
    id: conferenceId,
    sourceId,
    seriesId,
    seriesTitle: file.series.title,
    ruleSetId,
    isDemo,
    isStructureAudited: true,
    titleTranslations: titles ?? {},
    theme: theme ?? null,
    organisationNames: organisation ?? previous?.organisationNames ?? {},
    workingLanguages: workingLanguages.map(localeOf),
    state: ConferenceState[file.state],
    officialsAttended: attendance?.officials ?? null,
    countriesAttended: attendance?.countries ?? null,
  };
  await writePart(["conference"], () => tx.insert(Conference, row));
  if (previous) await tx.query(COPY_EMBLEM, [previous.id, conferenceId]);
  return { conferenceId, file, regions: await importRegions(tx, conferenceId, file) };
}

/** Returns the series if this file changes its title, which only an edition after all others does; otherwise null. */
export async function renamedSeries(tx: EntityManager, file: ConferenceFile): Promise<Series | null> {
  const series = await tx.findOneBy(Series, { code: file.series.code });
  if (!series || series.title === file.series.title) return null;
  const number = MoreThanOrEqual(file.conference.number);
  return (await tx.existsBy(Conference, { seriesId: series.id, number })) ? null : series;
}

const COPY_EMBLEM = `INSERT INTO emblem (conference_id, width, height, png)
  SELECT $2, width, height, png FROM emblem WHERE conference_id = $1`;

export function localeOf(tag: ConferenceFile["conference"]["workingLanguages"][number]): Locale {
  return Locale[tag.toUpperCase() as Uppercase<typeof tag>];
}

/**
 * Returns the id of the series. The update changes nothing but locks the row, so that two imports of a series run one
 * after the other.
 */
async function lockSeries(tx: EntityManager, { series }: ConferenceFile): Promise<string> {
  const [row]: { id: string }[] = await tx.query(
    `INSERT INTO series (id, code, title) VALUES ($1, $2, $3)
     ON CONFLICT (code) DO UPDATE SET code = excluded.code RETURNING id`,
    [uuidv7(), series.code, series.title],
  );
  return row!.id;
}

async function requireNewEdition(tx: EntityManager, seriesId: string, file: ConferenceFile): Promise<void> {
  const found = await tx.findOneBy(Conference, { seriesId, number: file.conference.number });
  if (found) throw new ConferenceExists(file.series.code, found.number, found.title);
}

/** Returns region ids by code. */
async function importRegions(
  tx: EntityManager,
  conferenceId: string,
  { regions }: ConferenceFile,
): Promise<Map<string, string>> {
  const rows = regions.map(({ code, names }, index) => ({
    path: ["regions", index],
    row: { id: uuidv7(), conferenceId, code, names },
  }));
  await insertInBatches(tx, Region, rows);
  return new Map(rows.map(({ row }) => [row.code, row.id]));
}
