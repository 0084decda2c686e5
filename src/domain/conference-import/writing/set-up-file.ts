import { type EntityManager, In, Not, IsNull } from "typeorm";
import { languageTag } from "../../../platform/graphql/locale.js";
import { prose } from "../../conference/checks/plain-text.rules.js";
import { dayOf } from "../../conference/clock-times.rules.js";
import { Conference } from "../../conference/conference.entity.js";
import { orderLanguage } from "../../conference/delegations/delegation-order.rules.js";
import { LENGTHS } from "../../conference/structure.rules.js";
import { DraftingGroup } from "../../drafting/groups/drafting-group.entity.js";
import { Presentation, PresentationSpeaker } from "../../presentations/presentation.entity.js";
import { findClashes } from "../../programme/clashes.rules.js";
import { Sitting } from "../../programme/sitting.entity.js";
import { AgendaItem } from "../../round-table/agenda-items/agenda-item.entity.js";
import { RoundTable, RoundTableState } from "../../round-table/round-table.entity.js";
import {
  delegationOf,
  firstKeysOf,
  readStructure,
  refOfRoundTable,
  roundTableOf,
  type Structure,
} from "./file-parts.js";
import { inWorkingLanguages, titlesIn, toLine, toLines } from "./lines.rules.js";
import { type People, readPeople } from "./set-up-people.js";

/**
 * Returns the current set-up of a conference as a conference file. It can be imported on any server, so it names no earlier
 * conclusions. What has happened at the conference is left out, and with it the drafting groups that chairs have formed.
 */
export async function setUpFile(tx: EntityManager, conferenceId: string): Promise<string> {
  const conference = await tx.findOneByOrFail(Conference, { id: conferenceId });
  const structure = await readStructure(tx, conference, await plannedRoundTables(tx, conferenceId));
  const people = await readPeople(tx, structure);
  const sittings = await readSittings(tx, structure);
  const agendas = await readAgendas(tx, structure, people, sittings);
  const details = {
    id: conferenceId,
    titles: conference.titleTranslations,
    ...(conference.theme !== null && { theme: conference.theme }),
    organisation: toLines(conference.organisationNames, LENGTHS.name),
  };
  const file = {
    ...(await firstKeysOf(tx, structure, details)),
    delegations: structure.delegations.map((one) => ({
      ...delegationOf(structure, one),
      credentials: one.credentials,
      delegates: people.delegates.get(one.id),
    })),
    staff: people.staff,
    roundTables: structure.roundTables.map((one) => ({
      ...roundTableOf(structure, one),
      agenda: agendas.get(one.id) ?? [],
    })),
    sittings: [...sittings.values()],
  };
  return `${JSON.stringify(file, null, 2)}\n`;
}

async function plannedRoundTables(tx: EntityManager, conferenceId: string): Promise<RoundTable[]> {
  const where = { conferenceId, state: Not(RoundTableState.CANCELLED) };
  const all = await tx.find(RoundTable, { where, order: { position: "ASC", id: "ASC" } });
  const groups = await tx.findBy(DraftingGroup, { roundTableId: In(all.map(({ id }) => id)) });
  return all.filter(({ id }) => !groups.some(({ roundTableId }) => roundTableId === id));
}

/** The sittings of a file, by their ids. */
type Sittings = ReadonlyMap<string, { readonly ref: string }>;

async function readSittings(tx: EntityManager, { conference, roundTables }: Structure): Promise<Sittings> {
  const refs = new Map(roundTables.map((one) => [one.id, refOfRoundTable(one)]));
  const where = { conferenceId: conference.id, isCancelled: false };
  const sittings = (await tx.find(Sitting, { where, order: { startsAt: "ASC", id: "ASC" } }))
    .filter(({ roundTableId }) => roundTableId === null || refs.has(roundTableId))
    .map((sitting) => ({ ...sitting, room: sitting.room && toLine(sitting.room, 100) }));
  // A move across a change of the clocks can make two overlap. A sitting without an end clashes with none.
  const overlapping = new Set(findClashes(sittings, new Map()).map((clash) => clash.sittings[0].id));
  return new Map(
    sittings.map((sitting, index) => {
      const { id, roundTableId, kind, title, room, startsAt, endsAt, interpretation, bilateralTables } = sitting;
      const day = startsAt && dayOf(startsAt, conference.timeZone);
      const entry = {
        ref: `sitting-${index + 1}`,
        ...(roundTableId !== null && { roundTable: refs.get(roundTableId) }),
        kind,
        ...(title !== null && titlesIn(conference, { ...sitting, title })),
        ...(room !== null && { room }),
        startsAt,
        ...(day !== null && (day < conference.startsOn || day > conference.endsOn) && { outsideDays: true }),
        ...(startsAt !== null && endsAt !== null && !overlapping.has(id) && { endsAt }),
        interpretation: interpretation.map(languageTag),
        ...(bilateralTables > 0 && { bilateralTables }),
      };
      return [id, entry];
    }),
  );
}

/** Returns the agendas by the ids of their round tables. */
async function readAgendas(
  tx: EntityManager,
  { conference, roundTables }: Structure,
  people: People,
  sittings: Sittings,
): Promise<ReadonlyMap<string, object[]>> {
  const where = { roundTableId: In(roundTables.map(({ id }) => id)) };
  const items = await tx.find(AgendaItem, { where: { ...where, plenaryItemId: IsNull() }, order: { position: "ASC" } });
  const presentations = new Map((await tx.findBy(Presentation, where)).map((one) => [one.agendaItemId, one]));
  const presentationId = In([...presentations.values()].map(({ id }) => id));
  const speakers = Map.groupBy(
    await tx.find(PresentationSpeaker, { where: { presentationId }, order: { position: "ASC" } }),
    (speaker) => speaker.presentationId,
  );
  const entryOf = (item: AgendaItem): object => {
    const sitting = item.sittingId === null ? undefined : sittings.get(item.sittingId);
    const presentation = presentations.get(item.id);
    return {
      ...titlesIn(conference, item),
      kind: item.kind,
      ...(item.minutes !== null && { minutes: item.minutes }),
      ...(sitting && { sitting: sitting.ref }),
      ...(presentation && {
        presentation: {
          form: presentation.form,
          ...abstractOf(conference, presentation),
          speakers: (speakers.get(presentation.id) ?? []).flatMap((speaker) => speakerOf(people, speaker)),
        },
      }),
    };
  };
  return new Map([...Map.groupBy(items, (item) => item.roundTableId)].map(([id, own]) => [id, own.map(entryOf)]));
}

/** The language of the original is not stored. It takes the place of the main language, unless that has a translation. */
function abstractOf(conference: Conference, { abstract, abstractTranslations }: Presentation): object {
  if (abstract === null) return {};
  const main = orderLanguage(undefined, conference.workingLanguages.map(languageTag));
  const translations = inWorkingLanguages(conference, abstractTranslations);
  const texts = Object.values(translations).includes(abstract) ? translations : { [main]: abstract, ...translations };
  const entries = Object.entries(texts).map(
    ([tag, text]) => [tag, ABSTRACT.safeParse(text).data ?? toLine(text, 5_000)] as const,
  );
  return { abstract: Object.fromEntries(entries) };
}

const ABSTRACT = prose(5_000);

/** Returns nothing for an anonymised person. */
function speakerOf({ speakers }: People, { participationId, name, office }: PresentationSpeaker): object[] {
  const person = participationId === null ? { name: toLine(name!, LENGTHS.name) } : speakers.get(participationId);
  return person ? [{ ...person, ...(office !== null && { office: toLine(office, LENGTHS.name) }) }] : [];
}
