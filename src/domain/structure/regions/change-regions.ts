import { Not } from "typeorm";
import { languageTag, Locale, type Translations } from "../../../platform/graphql/locale.js";
import type { TranslationInput } from "../../../platform/graphql/translations.js";
import { uuidv7 } from "../../../platform/kernel/ids.js";
import { canonicalJson } from "../../../platform/kernel/json.js";
import { CONFERENCE_CONTENT } from "../../conference/conference.audit.js";
import type { Conference } from "../../conference/conference.entity.js";
import { orderLanguage } from "../../conference/delegations/delegation-order.rules.js";
import { Delegation } from "../../conference/delegations/delegation.entity.js";
import { Region } from "../../conference/regions/region.entity.js";
import { LENGTHS, MOST, REGION_CODE } from "../../conference/structure.rules.js";
import { REASONS } from "../../error-reason.enums.js";
import { followSource, type Titles } from "../../programme/followed-titles.js";
import { refuseInput, refuseState, requireRoom } from "../../refusals.js";
import { changeRoundTable } from "../round-tables/change-round-tables.js";
import { regionCodeFor } from "../derive-codes.rules.js";
import type { ChangeRegionInput, CreateRegionInput, RemoveRegionInput } from "./regions.inputs.js";
import { requireCode, requireLine, requireLines } from "../require-values.js";
import {
  deleteIfUnused,
  findOwn,
  publishToAll,
  requireConferenceNotClosed,
  type StructureChange,
} from "../structure-change.js";
import { RegionChangedEvent, RegionCreatedEvent, RegionRemovedEvent } from "../structure.events.js";

export async function createRegion(change: StructureChange, input: CreateRegionInput): Promise<Region> {
  requireConferenceNotClosed(change);
  return addRegion(change, input);
}

export async function addRegion(
  change: StructureChange,
  input: Pick<CreateRegionInput, "name" | "nameTranslations" | "code">,
): Promise<Region> {
  const { tx, conference } = change;
  const others = await tx.findBy(Region, { conferenceId: conference.id });
  requireRoom("QUOTA_REACHED", others.length, MOST.regions, "A conference can have {quota} regions.");
  const names = requireNames(conference, input, {}, others);
  const taken = others.map(({ code }) => code);
  const code =
    input.code == null
      ? regionCodeFor(names["en"] ?? input.name, new Set(taken))
      : requireCode("code", input.code, REGION_CODE, taken);
  await tx.auditChange(CONFERENCE_CONTENT, conference.id);
  const id = uuidv7();
  await tx.insert(Region, { id, conferenceId: conference.id, code, names });
  publishToAll(change, RegionCreatedEvent, { regionId: id });
  return tx.findOneByOrFail(Region, { id });
}

export async function changeRegion(change: StructureChange, input: ChangeRegionInput): Promise<Region> {
  const { tx, conference } = change;
  const region = await findOwn(change, Region, input.regionId);
  const { id } = region;
  const others = await tx.findBy(Region, { conferenceId: conference.id, id: Not(id) });
  const names = requireNames(conference, input, region.names, others);
  const taken = others.map((one) => one.code);
  const code = input.code == null ? region.code : requireCode("code", input.code, REGION_CODE, taken);
  if (code === region.code && canonicalJson(names) === canonicalJson(region.names)) return region;
  await tx.auditChange(CONFERENCE_CONTENT, conference.id);
  await tx.update(Region, { id }, { code, names });
  publishToAll(change, RegionChangedEvent, { regionId: id });
  await renameRoundTables(change, region, names);
  return { ...region, code, names };
}

/** A round table that is called as its region, as those of a split are, follows the new names. */
async function renameRoundTables(
  change: StructureChange,
  { id, names: before }: Region,
  after: Region["names"],
): Promise<void> {
  const main = orderLanguage(undefined, change.conference.workingLanguages.map(languageTag));
  for (const roundTable of change.roundTables.filter(({ regionId }) => regionId === id)) {
    const own = [main, ...Object.keys(before)].find((tag) => before[tag] === roundTable.title);
    const titlesOf = (names: Region["names"]): Titles => ({ title: names[own!]!, titleTranslations: names });
    const titles = own && followSource(roundTable, titlesOf(before), titlesOf(after));
    if (!titles) continue;
    const titleTranslations = translationInputs(titles.titleTranslations);
    await changeRoundTable(change, { roundTableId: roundTable.id, title: titles.title, titleTranslations });
  }
}

export function translationInputs(names: Translations): TranslationInput[] {
  return Object.values(Locale).flatMap((locale) => {
    const text = names[languageTag(locale)];
    return text === undefined ? [] : { locale, text };
  });
}

export async function removeRegion(change: StructureChange, input: RemoveRegionInput): Promise<void> {
  const { tx, conference, roundTables } = change;
  const { id } = await findOwn(change, Region, input.regionId);
  requireConferenceNotClosed(change);
  await tx.auditChange(CONFERENCE_CONTENT, conference.id);
  if (!(await deleteIfUnused(tx, () => tx.delete(Region, { id })))) {
    const users = [
      ...roundTables.filter(({ regionId }) => regionId === id),
      ...(await tx.findBy(Delegation, { regionId: id })),
    ];
    refuseState("REGION_IN_USE", "IN_USE", REASONS.REGION_IN_USE, users);
  }
  publishToAll(change, RegionRemovedEvent, { regionId: id });
}

/** Returns the names with those of the input. Throws `InvalidInput` if another region has one of the new names. */
function requireNames(
  { workingLanguages }: Conference,
  { name, nameTranslations }: Pick<ChangeRegionInput, "name" | "nameTranslations">,
  earlier: Region["names"],
  others: readonly Region[],
): Region["names"] {
  const translations: Region["names"] = { ...requireLines("nameTranslations", nameTranslations, LENGTHS.region) };
  const names = { ...earlier };
  const tags = workingLanguages.map(languageTag);
  const main = orderLanguage(undefined, tags);
  if (name != null) {
    const text = requireLine("name", name, LENGTHS.region);
    // If the main language has a translation, the name must be in another one.
    const own = [main, ...tags].find((tag) => !(tag in translations)) ?? main;
    for (const tag of Object.keys(earlier)) if (earlier[tag] === earlier[own]) names[tag] = text;
    names[own] = text;
  }
  Object.assign(names, translations);
  for (const [tag, text] of Object.entries(names)) {
    const same = text !== earlier[tag] && others.find((one) => one.names[tag]?.toLowerCase() === text.toLowerCase());
    const field = tag in translations ? "nameTranslations" : "name";
    if (same) refuseInput("VALUE_REPEATED", field, `Another region is already called “${text}”.`, [same]);
  }
  return names;
}
