import DataLoader from "dataloader";
import type { LiveEvent } from "../../event-log/live-event.js";
import type { Attributes, EventFilter } from "../../event-log/subscription.types.js";
import type { Database } from "../../platform/database/database.js";
import { readFilterIds } from "../../platform/graphql/filter-ids.js";
import { SHOWN_KIND, shownKindOf } from "../ballot/motion.events.js";
import type { CommentAudience } from "../comments/comment.entity.js";
import { mayReadComment } from "../comments/comment.policy.js";
import type { ViewerRole } from "../round-table/admission.policy.js";
import { type RoundTableEventFilter, storedKindsOf } from "./event-filter.types.js";

/** The keys of payloads that say what an event is about. */
interface Subjects {
  readonly agendaItemId?: string;
  /** The item from which a recommendation was moved. */
  readonly previousItemId?: string;
  readonly recommendationId?: string;
  /** The recommendations that were merged. */
  readonly sourceIds?: readonly string[];
  readonly ballotId?: string;
  readonly presentationId?: string;
  /** Only of comments. */
  readonly audience?: CommentAudience;
}

/** When so many parents are cached, all are forgotten. */
const MAX_PARENTS = 10_000;

const PARENTS = `
  SELECT id, recommendation_id AS parent FROM ballot WHERE id = ANY($1)
  UNION ALL SELECT id, agenda_item_id FROM presentation WHERE id = ANY($1)`;

const ITEMS_OF_TEXTS = "SELECT id, agenda_item_id AS parent FROM recommendation WHERE id = ANY($1)";

/** `ids` is SQL that returns ids of recommendations. */
const aboutRecommendations = (ids: string): string => `
  e.body->>'recommendationId' IN (SELECT id::text FROM (${ids}) r) OR e.body ? 'sourceIds'
  OR e.body->>'ballotId' IN (SELECT id::text FROM ballot WHERE round_table_id = $1 AND recommendation_id IN (${ids}))`;

// $5 to $8 are the lists of the filter; null if one is not given.
const CONDITION = `
  ($5::text[] IS NULL OR ${SHOWN_KIND} = ANY($5)) AND ($8::text[] IS NULL OR ${SHOWN_KIND} <> ALL($8))
  AND ($6::uuid[] IS NULL OR ${aboutRecommendations("SELECT unnest($6) AS id")})
  AND ($7::uuid[] IS NULL OR e.body->>'agendaItemId' = ANY($7::text[]) OR e.body->>'previousItemId' = ANY($7::text[])
       OR e.body->>'presentationId' IN (SELECT id::text FROM presentation WHERE agenda_item_id = ANY($7))
       OR ${aboutRecommendations("SELECT id FROM recommendation WHERE agenda_item_id = ANY($7)")})`;

/** Turns the argument `filterBy` of a subscription into a filter for the event log. */
export class EventFilters {
  /** The recommendation of a ballot, and the agenda item of a presentation. These never change. */
  private readonly parents: DataLoader<string, string | undefined>;
  private cachedParents = 0;
  /** Not cached, because any server can move a text. */
  private readonly itemsOfTexts: DataLoader<string, string | undefined>;

  constructor(database: Database) {
    const read = async (sql: string, ids: readonly string[]): Promise<(string | undefined)[]> => {
      const rows: { id: string; parent: string }[] = await database.read((tx) => tx.query(sql, [[...new Set(ids)]]));
      const byId = new Map(rows.map(({ id, parent }) => [id, parent]));
      return ids.map((id) => byId.get(id));
    };
    this.itemsOfTexts = new DataLoader((ids) => read(ITEMS_OF_TEXTS, ids), { cache: false });
    this.parents = new DataLoader(async (ids) => {
      if ((this.cachedParents += ids.length) > MAX_PARENTS) {
        this.parents.clearAll();
        this.cachedParents = 0;
      }
      return read(PARENTS, ids);
    });
  }

  /** Returns undefined if the argument selects all events. Ids that do not exist match nothing, so they reveal nothing. */
  filterFor(filterBy: RoundTableEventFilter | null | undefined): EventFilter | undefined {
    const kinds = filterBy?.kinds ? storedKindsOf(filterBy.kinds) : null;
    const exceptKinds = filterBy?.exceptKinds ? storedKindsOf(filterBy.exceptKinds) : null;
    const recommendationIds = readFilterIds("recommendationIds", filterBy?.recommendationIds);
    const agendaItemIds = readFilterIds("agendaItemIds", filterBy?.agendaItemIds);
    if (!kinds && !exceptKinds && !recommendationIds && !agendaItemIds) return undefined;
    const values = [kinds, recommendationIds, agendaItemIds, exceptKinds].map((set) => set && [...set].sort());
    const isWanted = (kind: string): boolean => (!kinds || kinds.has(kind)) && !exceptKinds?.has(kind);
    const hasSubject = async (event: LiveEvent, attributes: Attributes): Promise<boolean> => {
      const subjects = await this.subjectsOf(
        event.payload,
        attributes["viewerRole"] as ViewerRole,
        agendaItemIds !== null,
      );
      return hasAny(recommendationIds, subjects.recommendations) && hasAny(agendaItemIds, subjects.agendaItems);
    };
    return {
      key: JSON.stringify(values),
      condition: { sql: CONDITION, values },
      select: async (events, attributes) => {
        const ofKind = events.filter((event) => isWanted(shownKindOf(event)));
        if (!recommendationIds && !agendaItemIds) return ofKind;
        const matches = await Promise.all(ofKind.map((event) => hasSubject(event, attributes)));
        return ofKind.filter((_event, index) => matches[index]);
      },
    };
  }

  private async subjectsOf(
    { agendaItemId, previousItemId, recommendationId, sourceIds = [], ballotId, presentationId, audience }: Subjects,
    viewerRole: ViewerRole,
    needsItem: boolean,
  ): Promise<Record<"recommendations" | "agendaItems", readonly (string | undefined)[]>> {
    // The event does not show which text a hidden comment is about, so a filter must not either.
    if (audience && !mayReadComment(viewerRole, { audience })) return { recommendations: [], agendaItems: [] };
    const recommendation = recommendationId ?? (await this.parentOf(ballotId));
    const agendaItem =
      agendaItemId ??
      (await this.parentOf(presentationId)) ??
      (needsItem && recommendation ? await this.itemsOfTexts.load(recommendation) : undefined);
    return { recommendations: [recommendation, ...sourceIds], agendaItems: [agendaItem, previousItemId] };
  }

  private async parentOf(id: string | undefined): Promise<string | undefined> {
    return id && this.parents.load(id);
  }
}

function hasAny(wanted: ReadonlySet<string> | null, ids: readonly (string | undefined)[]): boolean {
  return !wanted || ids.some((id) => id !== undefined && wanted.has(id));
}
