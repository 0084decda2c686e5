import { type EntityManager, In } from "typeorm";
import type { Transaction, Transactions } from "../../event-log/transactions.js";
import { requireDistinct, requireId, requireText } from "../../platform/graphql/input.js";
import { languageTag, type Locale, type Translations } from "../../platform/graphql/locale.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { refuse } from "../../platform/kernel/refusal.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { requireNoWaitingProposal } from "../recommendation/proposals/end-proposals.js";
import { firstWordingOf } from "../recommendation/versions/version-guards.js";
import { refuseInput, refuseState } from "../refusals.js";
import { paragraphName } from "../recommendation/paragraphs/paragraph-name.rules.js";
import { isPreambleFirst, joinText, MAX_PARAGRAPHS } from "../recommendation/paragraphs.rules.js";
import { Recommendation, RecommendationState } from "../recommendation/recommendation.entity.js";
import { isVotable } from "../recommendation/recommendation.rules.js";
import { requireNotWithGroup } from "../recommendation/require-not-with-group.js";
import { MAX_STORED_TEXT_LENGTH, MAX_TITLE_LENGTH } from "../recommendation/text-input.js";
import { requireSeen } from "../require-seen.js";
import { AgendaItem } from "../round-table/agenda-items/agenda-item.entity.js";
import { lockRow, requireChair, requireItemNotOver, requireNotOver } from "../round-table/access.js";
import { RoundTableKind } from "../round-table/round-table.entity.js";
import {
  allParagraphs,
  assemble,
  type AssembledText,
  findDisplaced,
  groupIdentical,
  type ParagraphSource,
  type Source,
  unreliableIn,
} from "./assemble-text.rules.js";
import { RecommendationsMergedEvent } from "./forwarding.events.js";
import type { MergeAlternativeInput, MergeRecommendationsInput } from "./forwarding.inputs.js";
import { LineageRelation } from "./lineage.enums.js";
import { createText, readSource, type TextFromSources } from "./create-text.js";
import { proposeAlternatives, requireAlternatives } from "./merge-alternatives.js";
import { isChairsText } from "../recommendation/chairs-text.js";
import { changeState } from "../recommendation/change-state.js";

export const MAX_MERGED = 20;

/** Merges recommendations of the plenary into a new one. */
export class MergeService {
  constructor(private readonly transactions: Transactions) {}

  /** Creates the new recommendation and marks the merged ones as MERGED. They must not have a final decision. */
  async merge(viewer: Viewer, input: MergeRecommendationsInput): Promise<Recommendation> {
    const agendaItemId = requireId(input.agendaItemId);
    const ids = input.recommendationIds.map(requireId);
    const chosen = input.paragraphIds?.map(requireId) ?? null;
    const alternatives = (input.alternatives ?? []).map(({ paragraphId, insteadOfId }) => ({
      paragraphId: requireId(paragraphId),
      insteadOfId: requireId(insteadOfId),
    }));
    return this.transactions.run(viewer, async (tx) => {
      const { row: item, roundTable, admission } = await lockRow(tx, viewer, AgendaItem, agendaItemId, "write");
      const title = requireText("title", input.title, MAX_TITLE_LENGTH);
      requireChair(admission, "Merging recommendations");
      requireSeveral(ids);
      if (roundTable.kind !== RoundTableKind.PLENARY)
        refuseState("PLENARY_ONLY", roundTable.kind, "Recommendations can be merged only in the plenary.", [
          roundTable,
        ]);
      requireNotOver(roundTable);
      requireItemNotOver(item);
      const recommendations = await lockRecommendations(tx, roundTable.id, ids);
      await requireVersions(tx, recommendations, input.expectedVersions);
      await requireMergeable(tx, recommendations);
      // The wording of a drafting group does not come back to a merged text, so it would be lost.
      for (const one of recommendations) await requireNotWithGroup(tx, one);
      return writeMerge(tx, recommendations, {
        id: uuidv7(),
        roundTable,
        agendaItemId,
        title,
        locale: input.locale ?? null,
        chosen,
        alternatives,
        by: admission.participationId,
      });
    });
  }
}

interface Merge extends Pick<TextFromSources, "id" | "roundTable" | "agendaItemId" | "title" | "by"> {
  readonly locale: Locale | null;
  readonly chosen: readonly string[] | null;
  readonly alternatives: readonly MergeAlternativeInput[];
}

async function writeMerge(
  tx: Transaction,
  recommendations: readonly Recommendation[],
  merge: Merge,
): Promise<Recommendation> {
  const { id, roundTable, agendaItemId, title, chosen, by } = merge;
  const sources: Source[] = [];
  for (const one of recommendations) sources.push(await readSource(tx, one));
  const locale = merge.locale ?? (sources[0]!.locale as Locale);
  requireReliable(allParagraphs(sources), locale);
  const text = textOf(sources, chosen, locale);
  const alternatives = requireAlternatives(sources, text, locale, merge.alternatives);
  const paragraphIds = await createText(tx, {
    id,
    roundTable,
    agendaItemId,
    title,
    locale,
    text,
    sources,
    proposedById: await proposerOf(tx, recommendations),
    by,
    relation: LineageRelation.MERGED,
    titleTranslations: translationsOf(title, locale, recommendations, sources),
    outdatedTitles: recommendations.find((one) => one.title === title)?.outdatedTitles ?? {},
  });
  const sourceIds = recommendations.map((one) => one.id);
  await changeState(tx, sourceIds, RecommendationState.MERGED);
  tx.publish(RecommendationsMergedEvent, roundTable.id, { recommendationId: id, sourceIds });
  const recommendation = await tx.findOneByOrFail(Recommendation, { id });
  const { conferenceId } = roundTable;
  await proposeAlternatives(tx, { recommendation, conferenceId, text, paragraphIds, locale, by }, alternatives);
  return recommendation;
}

function requireSeveral(ids: readonly string[]): void {
  const field = "recommendationIds";
  requireDistinct(field, ids, "Send each recommendation only once.");
  if (ids.length < 2 || ids.length > MAX_MERGED)
    refuseInput("VALUE_OUT_OF_RANGE", field, `Send 2 to ${MAX_MERGED} recommendations.`);
}

/** Locks the rows in ascending order of their ids, to avoid deadlocks. Returns them in the order of `ids`. */
async function lockRecommendations(
  tx: EntityManager,
  roundTableId: string,
  ids: readonly string[],
): Promise<Recommendation[]> {
  const locked = await tx.find(Recommendation, {
    where: { id: In([...ids]), roundTableId },
    order: { id: "ASC" },
    lock: { mode: "pessimistic_write" },
  });
  return ids.map((id) => locked.find((one) => one.id === id) ?? refuse(new NotFound()));
}

/** Throws `StaleVersion` if somebody has changed one of the texts since the client loaded it. */
async function requireVersions(
  tx: EntityManager,
  texts: readonly Recommendation[],
  sent: readonly number[] | null | undefined,
): Promise<void> {
  const field = "expectedVersions";
  if (sent && sent.length !== texts.length)
    refuseInput("VALUE_OUT_OF_RANGE", field, "Send the number of one version for each recommendation.");
  const ifOmitted: number[] = [];
  if (!sent) for (const text of texts) ifOmitted.push(await firstWordingOf(tx, text));
  const changed = texts.find(({ currentVersion }, index) => currentVersion !== (sent ?? ifOmitted)[index]);
  if (!changed) return;
  const current = texts.map(({ currentVersion }) => currentVersion);
  requireSeen({ field, sent, ifOmitted, current, refusal: { version: changed.currentVersion }, objects: [changed] });
}

async function requireMergeable(tx: EntityManager, recommendations: readonly Recommendation[]): Promise<void> {
  for (const { id, state, symbol } of recommendations)
    if (!isVotable(state))
      refuseState(
        "RECOMMENDATION_STATE",
        state,
        `${symbol} is ${state}. Only PROPOSED and UNDER_CONSIDERATION recommendations can be merged.`,
        [{ id }],
      );
  for (const text of recommendations) await requireNoWaitingProposal(tx, text, "RECOMMENDATION_UNSETTLED");
  const [blocked]: { id: string; symbol: string; state: string; amended: boolean }[] = await tx.query(
    `SELECT r.id, r.symbol, r.state, a.recommendation_id IS NOT NULL AS amended FROM recommendation r
     LEFT JOIN LATERAL (SELECT recommendation_id FROM amendment WHERE recommendation_id = r.id AND settled_at IS NULL LIMIT 1) a ON true
     WHERE r.id = ANY($1) AND (a.recommendation_id IS NOT NULL OR EXISTS (
       SELECT FROM ballot b LEFT JOIN decision d ON d.ballot_id = b.id
       WHERE b.recommendation_id = r.id AND (b.closed_at IS NULL OR b.state = 'CLOSED' AND (d.outcome = 'ADOPTED' OR d.outcome = 'NOT_ADOPTED' AND b.mode <> 'CONSENSUS'))))
     ORDER BY r.number LIMIT 1`,
    [recommendations.map(({ id }) => id)],
  );
  if (!blocked) return;
  const problem = blocked.amended ? "has open amendments" : "has a ballot that is open or not declared";
  refuseState("RECOMMENDATION_UNSETTLED", blocked, `${blocked.symbol} ${problem}. Settle this first.`);
}

/** A title that one of the merged texts has in the same language keeps its translations. A new title has none. */
function translationsOf(
  title: string,
  locale: Locale,
  recommendations: readonly Recommendation[],
  sources: readonly Source[],
): Translations {
  const titles = recommendations.map((one, index): Translations => ({
    ...one.titleTranslations,
    [languageTag(sources[index]!.locale as Locale)]: one.title,
  }));
  const same = titles.find((one) => one[languageTag(locale)] === title) ?? {};
  return Object.fromEntries(Object.entries(same).filter(([tag]) => tag !== languageTag(locale)));
}

function textOf(sources: readonly Source[], chosen: readonly string[] | null, locale: string): AssembledText {
  const paragraphs = chosen ? findChosen(sources, chosen) : allParagraphs(sources);
  const groups = groupIdentical(paragraphs, locale);
  const displaced = findDisplaced(groups);
  if (displaced)
    refuseInput(
      "PARAGRAPH_ORDER",
      "paragraphIds",
      `In this order, ${paragraphName(displaced.source.paragraphs, displaced.paragraph.id)} of ${displaced.source.symbol} would belong to another paragraph or annex. Keep sub-paragraphs with their paragraph, and annexes with their content at the end.`,
    );
  const text = assemble([...groups.values()], locale);
  const textsByLanguage = [locale, ...text.languages.map((one) => one.locale)].map((one) =>
    joinText(text.paragraphs.map(({ texts }) => texts.get(one)!)),
  );
  if (text.paragraphs.length > MAX_PARAGRAPHS || textsByLanguage.some((one) => one.length > MAX_STORED_TEXT_LENGTH))
    refuseInput(
      "VALUE_TOO_LONG",
      "paragraphIds",
      `The merged text is too long. It can have at most ${MAX_PARAGRAPHS} paragraphs and ${MAX_STORED_TEXT_LENGTH} characters.`,
    );
  return text;
}

function requireReliable(paragraphs: readonly ParagraphSource[], locale: string): void {
  const unreliable = unreliableIn(paragraphs, locale);
  if (unreliable.length > 0)
    refuseInput(
      "NOT_CONFORMED",
      "locale",
      `The new text cannot have ${locale} as its original language, because these texts are not conformed in it: ${unreliable.join(", ")}.`,
    );
}

function findChosen(sources: readonly Source[], chosen: readonly string[]): ParagraphSource[] {
  const byId = new Map(allParagraphs(sources).map((one) => [one.paragraph.id, one]));
  const paragraphs = [...new Set(chosen)].map(
    (id) =>
      byId.get(id) ??
      refuseInput(
        "VALUE_UNKNOWN",
        "paragraphIds",
        "A paragraph does not belong to the current version of any of these recommendations.",
      ),
  );
  if (paragraphs.length === 0) refuseInput("VALUE_MISSING", "paragraphIds", "Choose at least one paragraph.");
  if (!isPreambleFirst(paragraphs.map(({ paragraph }) => paragraph)))
    refuseInput("PARAGRAPH_ORDER", "paragraphIds", "Preambular paragraphs must come before the operative ones.");
  return paragraphs;
}

/** What contains a chair's text stays the chair's, so it needs no sponsors either. */
async function proposerOf(tx: EntityManager, texts: readonly Recommendation[]): Promise<string> {
  for (const text of texts) if (await isChairsText(tx, text)) return text.proposedById;
  return texts[0]!.proposedById;
}
