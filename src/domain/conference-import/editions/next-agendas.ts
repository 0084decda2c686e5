import { type EntityManager, In, IsNull, Not } from "typeorm";
import type { Conference } from "../../conference/conference.entity.js";
import { Consultation } from "../../../extensions/consultation/consultation.entity.js";
import { AgendaSource, Theme } from "../../../extensions/consultation/theme.entity.js";
import { AgendaConclusion } from "../../../extensions/follow-up/agenda-conclusion.entity.js";
import { unfinishedConclusions } from "./unfinished-conclusions.js";
import { Presentation } from "../../presentations/presentation.entity.js";
import { lineageOf } from "../../forwarding/lineage.loaders.js";
import { AgendaItem } from "../../round-table/agenda-items/agenda-item.entity.js";
import { type RoundTable, RoundTableKind } from "../../round-table/round-table.entity.js";
import { titlesIn } from "../writing/lines.rules.js";

/** Maximum number of agenda items of a round table in a conference file. */
const MAX_ITEMS = 100;

/** An agenda item of the next edition. */
interface NextItem {
  /** The round table of the last edition on whose agenda it is; null for the plenary. */
  readonly roundTableId: string | null;
  readonly item: object;
}

/**
 * Returns the agendas of the next edition by the ids of the last edition's round tables: its items, then one for each conclusion that
 * a country has not finished, and one for each open theme. What comes from a single region returns to its round table.
 */
export async function nextAgendas(
  tx: EntityManager,
  conference: Conference,
  roundTables: readonly RoundTable[],
): Promise<ReadonlyMap<string, object[]>> {
  const plenary = roundTables.find(({ kind }) => kind === RoundTableKind.PLENARY) ?? roundTables[0];
  const kept = await keptItems(tx, conference, roundTables);
  const open = [...(await conclusionItems(tx, conference)), ...(await themeItems(tx, conference, roundTables))];
  return new Map(
    roundTables.map(({ id }) => {
      const itemsIn = (items: readonly NextItem[]): object[] =>
        items.flatMap(({ roundTableId, item }) => ((roundTableId ?? plenary?.id) === id ? [item] : []));
      const added = itemsIn(open).slice(0, MAX_ITEMS);
      return [id, [...itemsIn(kept).slice(0, MAX_ITEMS - added.length), ...added]];
    }),
  );
}

/** Returns the items of the last edition, except copies from splits and those from a theme or an earlier conclusion. */
async function keptItems(
  tx: EntityManager,
  conference: Conference,
  roundTables: readonly RoundTable[],
): Promise<NextItem[]> {
  const roundTableId = In(roundTables.map(({ id }) => id));
  const items = await tx.find(AgendaItem, {
    where: { roundTableId, plenaryItemId: IsNull() },
    order: { position: "ASC" },
  });
  const agendaItemId = In(items.map(({ id }) => id));
  const sources = [
    ...(await tx.findBy(AgendaSource, { agendaItemId })),
    ...(await tx.findBy(AgendaConclusion, { agendaItemId })),
  ];
  const withSource = new Set(sources.map((source) => source.agendaItemId));
  const presentations = await tx.findBy(Presentation, { agendaItemId });
  const forms = new Map(presentations.map((one) => [one.agendaItemId, one.form]));
  return items
    .filter(({ id }) => !withSource.has(id))
    .map((item) => ({
      roundTableId: item.roundTableId,
      item: {
        ...titlesIn(conference, item),
        kind: item.kind,
        ...(item.minutes !== null && { minutes: item.minutes }),
        ...(forms.has(item.id) && { presentation: { form: forms.get(item.id) } }),
      },
    }));
}

/** Returns an item for each conclusion for which a country has an unfinished action. */
async function conclusionItems(tx: EntityManager, conference: Conference): Promise<NextItem[]> {
  const conclusions = await unfinishedConclusions(tx, conference.id);
  const lineages = await lineageOf(
    { read: (work) => work(tx) },
    conclusions.map(({ id }) => id),
  );
  return conclusions.map((conclusion, index) => {
    const regional = lineages[index]!.ancestors.filter(({ bodyKind }) => bodyKind === RoundTableKind.REGIONAL);
    const roundTableIds = new Set(regional.map(({ roundTableId }) => roundTableId));
    return {
      roundTableId: roundTableIds.size === 1 ? [...roundTableIds][0]! : null,
      item: {
        ...titlesIn(conference, conclusion),
        kind: "DISCUSSION",
        earlierConclusions: [conclusion.symbol],
      },
    };
  });
}

/** Returns an item for each theme that all participants can see and that no agenda item names. */
async function themeItems(
  tx: EntityManager,
  conference: Conference,
  roundTables: readonly RoundTable[],
): Promise<NextItem[]> {
  const published = await tx.find(Consultation, {
    where: { conferenceId: conference.id, publishedAt: Not(IsNull()) },
    order: { id: "ASC" },
  });
  const consultationId = In(published.map(({ id }) => id));
  const themes = await tx.find(Theme, { where: { consultationId }, order: { consultationId: "ASC", position: "ASC" } });
  const sources = await tx.findBy(AgendaSource, { themeId: In(themes.map(({ id }) => id)) });
  const named = new Set(sources.map(({ themeId }) => themeId));
  return themes
    .filter(({ id, groups }) => groups.length > 0 && !named.has(id))
    .map((theme) => {
      const [group, ...others] = theme.groups;
      const own = roundTables.find(({ regionId }) => regionId !== null && regionId === group?.regionId);
      return {
        roundTableId: others.length === 0 && own ? own.id : null,
        item: { ...titlesIn(conference, theme), kind: "DISCUSSION" },
      };
    });
}
