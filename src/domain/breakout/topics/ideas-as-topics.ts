/**
 * Makes topics whose title is the words of an idea. An idea can be erased, so no event may contain these words. Lock the
 * breakout first.
 */
import type { Transaction } from "../../../event-log/transactions.js";
import { languageTag } from "../../../platform/graphql/locale.js";
import { findIn } from "../../../platform/graphql/row-loaders.js";
import { uuidv7 } from "../../../platform/kernel/ids.js";
import { QUOTAS } from "../../quotas.rules.js";
import { copyTranslationsTo, lockTranslations } from "../../translation/stored-translations.js";
import { passagesOf } from "../../translation/translation.loaders.js";
import { translationsOf } from "../../translation/translation.types.js";
import type { Breakout } from "../breakout.entity.js";
import { IdeaTopicCreatedEvent } from "../breakout.events.js";
import { IdeaTopic } from "./idea-topic.entity.js";
import { Idea } from "../ideas/idea.entity.js";
import { keysOf } from "../lock-breakout.js";
import { type Candidate, mostSupported } from "../reports/most-supported.rules.js";

/** More are too many to choose from on a phone. */
export const MAX_RANKED_IDEAS = 12;

/** Returns the ids of the ideas that a ranking with `includesIdeas` makes topics of. */
export async function chooseIdeas(tx: Transaction, { id: breakoutId, hidesNames }: Breakout): Promise<string[]> {
  const room = QUOTAS.topicsOfBreakout - (await tx.countBy(IdeaTopic, { breakoutId, isRemoved: false }));
  const ungrouped = (await readCandidates(tx, breakoutId)).filter(({ topicId }) => topicId === null);
  return mostSupported(ungrouped, Math.min(MAX_RANKED_IDEAS, room), hidesNames).map(({ ideaId }) => ideaId);
}

/** Puts each of these ungrouped ideas into a topic of its own. Returns the ids of the topics. */
export async function makeTopics(tx: Transaction, breakout: Breakout, ideaIds: readonly string[]): Promise<string[]> {
  const topicIds: string[] = [];
  for (const ideaId of ideaIds) {
    const { id: topicId, locale } = await insertTopicFrom(tx, breakout, ideaId);
    await tx.update(Idea, { id: ideaId }, { topicId });
    const payload = { ...keysOf(breakout), topicId, title: "", locale, ideaIds: [ideaId] };
    tx.publish(IdeaTopicCreatedEvent, breakout.roundTableId, payload);
    topicIds.push(topicId);
  }
  return topicIds;
}

/** Copies the words of an idea with their translations. The caller moves the idea, and publishes the event. */
export async function insertTopicFrom(
  tx: Transaction,
  { id: breakoutId, roundTableId, agendaItemId }: Breakout,
  ideaId: string,
  id: string = uuidv7(),
): Promise<Pick<IdeaTopic, "id" | "locale">> {
  await lockTranslations(tx, roundTableId);
  const passages = (await findIn(tx, passagesOf, ideaId))!;
  const { original: title, originalLocale: locale } = passages[0]!;
  // What people have translated becomes a title, because reports and files take only these.
  const written = translationsOf(passages, null).filter(({ isByMachine, isOutdated }) => !isByMachine && !isOutdated);
  const titleTranslations = Object.fromEntries(written.map((words) => [languageTag(words.locale), words.text]));
  await tx.insert(IdeaTopic, { id, roundTableId, breakoutId, ideaId, title, locale, titleTranslations });
  await copyTranslationsTo(tx, { id: ideaId, roundTableId, agendaItemId }, id);
  return { id, locale };
}

export interface IdeaOrTopic extends Candidate {
  readonly topicId: string | null;
}

/**
 * Returns each topic that has an idea, and each idea that is in no topic. With `skipsFreed`, it leaves out an idea that staff
 * have taken out of its own topic, or whose topic they have deleted.
 */
export function readCandidates(
  tx: Transaction,
  breakoutId: string,
  { skipsFreed = false } = {},
): Promise<IdeaOrTopic[]> {
  return tx.query(
    `SELECT (array_agg(i.id ORDER BY i.id))[1] AS "ideaId", (array_agg(i.delegation_id ORDER BY i.id))[1] AS "delegationId",
       (array_agg(i.topic_id))[1] AS "topicId", count(DISTINCT s.delegation_id)::int AS support
     FROM idea i CROSS JOIN LATERAL (
       SELECT i.delegation_id UNION SELECT delegation_id FROM idea_support WHERE idea_id = i.id) s
     WHERE i.breakout_id = $1 AND i.withdrawn_at IS NULL
       AND NOT ($2 AND i.topic_id IS NULL AND EXISTS (SELECT FROM idea_topic WHERE idea_id = i.id))
     GROUP BY coalesce(i.topic_id, i.id)`,
    [breakoutId, skipsFreed],
  );
}
