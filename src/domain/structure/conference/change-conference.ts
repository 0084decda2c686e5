import { isDeepStrictEqual } from "node:util";
import { type EntityManager, IsNull, Not } from "typeorm";
import type { Locale } from "../../../platform/graphql/locale.js";
import { isSameJson } from "../../../platform/kernel/json.js";
import { Conclusions } from "../../conclusions/conclusions.entity.js";
import { CONFERENCE_CONTENT } from "../../conference/conference.audit.js";
import { Conference } from "../../conference/conference.entity.js";
import { reorderDelegations } from "../../conference/delegations/insert-delegations.js";
import { lockSeriesCodes } from "../../conference/lock-series-codes.js";
import { RuleSet } from "../../conference/rule-sets/rule-set.entity.js";
import { rulesOf } from "../../conference/rule-sets/rule-set.rules.js";
import { Series } from "../../conference/series.entity.js";
import { LENGTHS, SERIES_CODE } from "../../conference/structure.rules.js";
import { keepVenue } from "../../documents/masthead/keep-venue.js";
import { renameItems } from "../../programme/agenda-change.service.js";
import { refuseInput } from "../../refusals.js";
import { RoundTableState } from "../../round-table/round-table.entity.js";
import { changeRoundTable } from "../round-tables/change-round-tables.js";
import type { ChangeConferenceInput } from "./conference-details.inputs.js";
import { moveDates } from "./move-dates.js";
import { requireDetails } from "./require-details.js";
import { requireCode, requireLine } from "../require-values.js";
import { publishToAll, type StructureChange } from "../structure-change.js";
import { ConferenceChangedEvent } from "../structure.events.js";
import { requireNotSentByToken } from "../token-limits.js";

const FOR_TOKENS: ReadonlySet<string> = new Set<keyof ChangeConferenceInput>([
  "conferenceId",
  "dryRun",
  "title",
  "titleTranslations",
  "seriesTitle",
  "theme",
]);

/** Changes the details of a conference, and returns it as it is then. */
export async function changeConference(change: StructureChange, input: ChangeConferenceInput): Promise<Conference> {
  const { tx, conference: before } = change;
  const { id } = before;
  // The last day, for example, would prolong access codes.
  requireNotSentByToken(change, Object.fromEntries(Object.entries(input).filter(([name]) => !FOR_TOKENS.has(name))));
  const details = requireDetails(input, before);
  await tx.auditChange(CONFERENCE_CONTENT, id);
  const hasNewCode = await changeSeriesCode(change, input.seriesCode, details.number);
  const hasNewSeriesTitle = await changeSeriesTitle(change, input.seriesTitle, details.title);
  const hasMoved = await moveDates(change, details, input.moveSittingsByDays ?? null);
  const hasNewDetails = !isSameJson({ ...before, ...details }, before);
  if (!hasNewCode && !hasNewSeriesTitle && !hasMoved && !hasNewDetails) return before;
  if (details.title !== before.title || !isDeepStrictEqual(details.titleTranslations, before.titleTranslations)) {
    await keepPublishedTitle(change);
    await renameNamesakes(change, input, details);
  }
  await keepVenue(tx, before, details);
  await tx.update(Conference, { id }, details);
  if (details.workingLanguages.join() !== before.workingLanguages.join())
    await followLanguages(change, details.workingLanguages);
  publishToAll(change, ConferenceChangedEvent, {});
  return tx.findOneByOrFail(Conference, { id });
}

async function renameNamesakes(
  change: StructureChange,
  { titleTranslations = null }: ChangeConferenceInput,
  details: Pick<Conference, "title" | "titleTranslations">,
): Promise<void> {
  const { title } = details;
  const titles = titleTranslations ? { title, titleTranslations: details.titleTranslations } : { title };
  for (const roundTable of change.roundTables) {
    if (roundTable.state === RoundTableState.CANCELLED) continue;
    await renameItems(change.tx, roundTable, change.conference.title, titles);
    if (roundTable.title === change.conference.title)
      await changeRoundTable(change, { roundTableId: roundTable.id, title, titleTranslations });
  }
}

/** Later editions may read what earlier ones have concluded, so a conference cannot change its place among them. */
async function changeSeriesCode(
  { tx, conference }: StructureChange,
  requested: string | null | undefined,
  number: number,
): Promise<boolean> {
  const { id, seriesId } = conference;
  const { code: before } = await tx.findOneByOrFail(Series, { id: seriesId });
  const code = requested == null ? before : requireCode("seriesCode", requested, SERIES_CODE);
  if (code === before && number === conference.number) return false;
  const taken = await lockSeriesCodes(tx);
  await tx.query("SELECT FROM series WHERE id = $1 FOR UPDATE", [seriesId]); // against the import of another edition
  const [{ isFixed }]: [{ isFixed: boolean }] = await tx.query(
    `SELECT EXISTS (SELECT FROM conference WHERE series_id = $2 AND id <> $1)
       OR EXISTS (SELECT FROM recommendation r JOIN round_table t ON t.id = r.round_table_id WHERE t.conference_id = $1)
       OR EXISTS (SELECT FROM conclusions WHERE conference_id = $1 AND published_at IS NOT NULL) AS "isFixed"`,
    [id, seriesId],
  );
  if (isFixed)
    refuseInput(
      "SYMBOLS_FIXED",
      code === before ? "number" : "seriesCode",
      "The series code and the number are fixed, because the conference has a text or its series another edition.",
    );
  if (code !== before)
    await tx.update(Series, { id: seriesId }, { code: requireCode("seriesCode", code, SERIES_CODE, taken) });
  return true;
}

/**
 * Corrects the title that the series has at this edition, and returns whether it has changed. The series itself has that of
 * its last edition. One that is named after its only conference follows the title of that.
 */
async function changeSeriesTitle(
  { tx, conference }: StructureChange,
  requested: string | null | undefined,
  conferenceTitle: string,
): Promise<boolean> {
  const { id, seriesId, number, seriesTitle: before } = conference;
  const others = await tx.findBy(Conference, { seriesId, id: Not(id) });
  const usual = before === conference.title && others.length === 0 ? conferenceTitle : before;
  const title = requested == null ? usual : requireLine("seriesTitle", requested, LENGTHS.title);
  if (title === before) return false;
  await tx.update(Conference, { id }, { seriesTitle: title });
  if (others.every((other) => other.number < number)) await tx.update(Series, { id: seriesId }, { title });
  return true;
}

/** Call it before the title of the conference or a translation of it changes. */
async function keepPublishedTitle({ tx, conference }: StructureChange): Promise<void> {
  const { id, title, titleTranslations, conclusionsTitle } = conference;
  if (conclusionsTitle === null && (await areConclusionsPublished(tx, id)))
    await tx.update(Conference, { id }, { conclusionsTitle: title, conclusionsTitles: titleTranslations });
}

export function areConclusionsPublished(tx: EntityManager, conferenceId: string): Promise<boolean> {
  return tx.existsBy(Conclusions, { conferenceId, publishedAt: Not(IsNull()) });
}

async function followLanguages(change: StructureChange, languages: readonly Locale[]): Promise<void> {
  const { tx, conference, roundTables, consequences } = change;
  const removed = conference.workingLanguages.filter((one) => !languages.includes(one));
  const added = languages.filter((one) => !conference.workingLanguages.includes(one));
  const texts = `recommendation r JOIN recommendation_version v ON v.recommendation_id = r.id AND v.number = r.current_version
    WHERE r.round_table_id = ANY($1) AND r.removed_at IS NULL`;
  const [written]: { id: string; symbol: string; locale: string }[] = await tx.query(
    `SELECT r.id, r.symbol, v.original_locale AS locale FROM ${texts} AND v.original_locale = ANY($2) ORDER BY r.id LIMIT 1`,
    [roundTables.map(({ id }) => id), removed],
  );
  if (written) {
    const message = `${written.symbol} is written in ${written.locale}, which must stay a working language.`;
    refuseInput("LANGUAGE_IN_USE", "workingLanguages", message, [written]);
  }
  const { rules } = await tx.findOneByOrFail(RuleSet, { id: conference.ruleSetId });
  const [{ count }]: [{ count: number }] = await tx.query(
    `SELECT count(*)::int AS count FROM ${texts} AND r.state IN ('DRAFT', 'PROPOSED', 'UNDER_CONSIDERATION')
       AND NOT $2::text[] <@ ARRAY(SELECT locale FROM recommendation_text WHERE version_id = v.id AND conformity <> 'DRAFT')`,
    [roundTables.flatMap(({ id, kind }) => (rulesOf(rules, kind).languageGate ? id : [])), added],
  );
  consequences.untranslatedTextCount = count;
  await reorderDelegations(tx, conference.id);
}
