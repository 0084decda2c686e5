import type { Transaction, Transactions } from "../../../event-log/transactions.js";
import { NotFound } from "../../../platform/graphql/domain-errors.js";
import { requireId, requireText } from "../../../platform/graphql/input.js";
import { findIn } from "../../../platform/graphql/row-loaders.js";
import { uuidv7 } from "../../../platform/kernel/ids.js";
import { refuse } from "../../../platform/kernel/refusal.js";
import type { Viewer } from "../../identity/viewer.policy.js";
import { QUOTAS, RATES } from "../../quotas.rules.js";
import { refuseInput, refuseState, requireRoom } from "../../refusals.js";
import { requireSeen } from "../../require-seen.js";
import { requireNotOver } from "../../round-table/access.js";
import { limitRate } from "../../round-table/limit-rate.js";
import { forgetTranslations, noteTypedTitle } from "../../translation/stored-translations.js";
import type { Breakout } from "../breakout.entity.js";
import * as events from "../breakout.events.js";
import { shownIdeaById, topicById } from "../breakout.loaders.js";
import { requireStaff } from "../breakout.policy.js";
import { IdeaTopic } from "./idea-topic.entity.js";
import type {
  CreateIdeaTopicInput,
  CreateTopicFromIdeaInput,
  MoveIdeaInput,
  RenameIdeaTopicInput,
} from "./idea-topic.inputs.js";
import { Idea } from "../ideas/idea.entity.js";
import { insertTopicFrom } from "./ideas-as-topics.js";
import { type BreakoutAccess, keysOf, lockBreakout, lockPart } from "../lock-breakout.js";
import { removePriority } from "../rankings/ranking.service.js";
import { show } from "../screens.js";
import { MAX_IDEA_LENGTH, MAX_TITLE_LENGTH, titleForEvent, withTitle, writtenTitle } from "../titles.js";

/**
 * Groups ideas. Several people do this at once, so each method changes one thing, and the id of a topic that was merged
 * meanwhile stands for the topic that it has become.
 */
export class IdeaTopicService {
  constructor(private readonly transactions: Transactions) {}

  create(viewer: Viewer, input: CreateIdeaTopicInput): Promise<IdeaTopic> {
    const naming = { title: requireText("title", input.title, MAX_TITLE_LENGTH), locale: input.locale };
    const wanted = (input.ideaIds ?? []).map(requireId);
    return this.transactions.run(viewer, async (tx) => {
      const access = await lockBreakout(tx, viewer, input.breakoutId);
      const { breakout } = access;
      const { id: breakoutId, roundTableId } = breakout;
      await requireRoomForTopic(tx, access);
      const fromId = await placeOf(tx, breakout, input.fromTopicId);

      const id = uuidv7();
      await tx.insert(IdeaTopic, { id, roundTableId, breakoutId, ...naming });
      return fillNewTopic(tx, breakout, id, wanted, fromId);
    });
  }

  createFromIdea(viewer: Viewer, input: CreateTopicFromIdeaInput): Promise<IdeaTopic> {
    const wanted = (input.ideaIds ?? []).map(requireId);
    return this.transactions.run(viewer, async (tx) => {
      const { row: idea, ...access } = await lockPart(tx, viewer, shownIdeaById, input.ideaId);
      const { breakout } = access;
      await requireRoomForTopic(tx, access);
      const fromId = await placeOf(tx, breakout, input.fromTopicId);
      // Otherwise two people who press at once would make two topics of one idea.
      requireSeenPlace(idea, "fromTopicId", fromId);

      const id = uuidv7();
      await insertTopicFrom(tx, breakout, idea.id, id);
      return fillNewTopic(tx, breakout, id, [...wanted, idea.id], fromId);
    });
  }

  rename(viewer: Viewer, input: RenameIdeaTopicInput): Promise<IdeaTopic> {
    const { locale } = input;
    return this.transactions.run(viewer, async (tx) => {
      const { row: topic, ...access } = await lockPart(tx, viewer, topicById, input.topicId);
      const title = requireText("title", input.title, topic.ideaId ? MAX_IDEA_LENGTH : MAX_TITLE_LENGTH);
      requireGrouping(access);
      requireNotRemoved(topic); // the title was meant for this topic, not for the one that it has become
      if (writtenTitle(topic, locale) === title) return topic;

      await noteTypedTitle(tx, "idea_topic", topic, locale);
      await tx.update(IdeaTopic, { id: topic.id }, withTitle(topic, locale, title));
      const payload = { ...keysOf(access.breakout), topicId: topic.id, title: titleForEvent(topic, title), locale };
      tx.publish(events.IdeaTopicRenamedEvent, topic.roundTableId, payload);
      return tx.findOneByOrFail(IdeaTopic, { id: topic.id });
    });
  }

  move(viewer: Viewer, input: MoveIdeaInput): Promise<Idea> {
    return this.transactions.run(viewer, async (tx) => {
      const { row: idea, ...access } = await lockPart(tx, viewer, shownIdeaById, input.ideaId);
      const { breakout } = access;
      requireGrouping(access);
      const topicId = input.topicId == null ? null : requireNotRemoved(await findTopic(tx, breakout, input.topicId)).id;
      if (topicId === idea.topicId) return idea;
      requireSeenPlace(idea, "from.topicId", await placeOf(tx, breakout, input.from?.topicId));

      await tx.update(Idea, { id: idea.id }, { topicId });
      tx.publish(events.IdeaMovedEvent, idea.roundTableId, { ...keysOf(breakout), ideaId: idea.id, topicId });
      return Object.assign(idea, { topicId });
    });
  }

  /** Returns the remaining topic. If two people merge two topics in opposite directions, the second changes nothing. */
  merge(viewer: Viewer, topicId: string, intoTopicId: string): Promise<IdeaTopic> {
    return this.transactions.run(viewer, async (tx) => {
      const { row: topic, ...access } = await lockPart(tx, viewer, topicById, topicId);
      requireGrouping(access);
      if (topic.id === requireId(intoTopicId))
        refuseInput("VALUES_CONFLICT", "intoTopicId", "A topic cannot be merged into itself.");
      const into = requireNotRemoved(await findTopic(tx, access.breakout, intoTopicId));
      if (into.id === (topic.mergedIntoId ?? topic.id)) return into;
      requireNotRemoved(topic);

      if (access.breakout.shownTopicId === topic.id) await show(tx, access.breakout, { topicId: into.id });
      const ids = [into.id, topic.id];
      await tx.query("UPDATE idea SET topic_id = $1 WHERE topic_id = $2", ids);
      await tx.query(
        "UPDATE idea_topic SET is_removed = true, merged_into_id = $1 WHERE breakout_id = $3 AND $2 IN (id, merged_into_id)",
        [...ids, topic.breakoutId],
      );
      await forgetTranslations(tx, topic.roundTableId, [topic.id]);
      const payload = { ...keysOf(access.breakout), topicId: topic.id, intoTopicId: into.id };
      tx.publish(events.IdeaTopicMergedEvent, topic.roundTableId, payload);
      return into;
    });
  }

  delete(viewer: Viewer, topicId: string): Promise<Breakout> {
    return this.transactions.run(viewer, async (tx) => {
      const { row: topic, ...access } = await lockPart(tx, viewer, topicById, topicId);
      requireGrouping(access);
      if (!topic.isRemoved) await deleteTopic(tx, access, topic.id);
      return access.breakout;
    });
  }
}

export async function deleteTopic(tx: Transaction, access: BreakoutAccess, topicId: string): Promise<void> {
  const { breakout } = access;
  if (breakout.shownTopicId === topicId) await show(tx, breakout, {});
  await removePriority(tx, access, topicId);
  await tx.update(Idea, { topicId }, { topicId: null });
  await tx.update(IdeaTopic, { id: topicId }, { isRemoved: true });
  await forgetTranslations(tx, breakout.roundTableId, [topicId]);
  tx.publish(events.IdeaTopicDeletedEvent, breakout.roundTableId, { ...keysOf(breakout), topicId });
}

async function requireRoomForTopic(tx: Transaction, access: BreakoutAccess): Promise<void> {
  requireGrouping(access);
  const count = await tx.countBy(IdeaTopic, { breakoutId: access.breakout.id, isRemoved: false });
  requireRoom("QUOTA_REACHED", count, QUOTAS.topicsOfBreakout, "An item can have {quota} topics.");
  await limitRate(tx, access.admission, "ideas", RATES.ideas);
}

/** Moves those of the ideas into a new topic that are still in `fromId`, and publishes the topic. */
async function fillNewTopic(
  tx: Transaction,
  breakout: Breakout,
  id: string,
  wanted: readonly string[],
  fromId: string | null,
): Promise<IdeaTopic> {
  const topic = await tx.findOneByOrFail(IdeaTopic, { id });
  const moved: { id: string }[] = await tx.query(MOVE_IDEAS, [id, breakout.id, wanted, fromId]);
  const ideaIds = moved.map((idea) => idea.id);
  const title = titleForEvent(topic, topic.title);
  const payload = { ...keysOf(breakout), topicId: id, title, locale: topic.locale, ideaIds };
  tx.publish(events.IdeaTopicCreatedEvent, breakout.roundTableId, payload);
  return topic;
}

function requireSeenPlace(idea: Idea, field: string, sent: string | null): void {
  const refusal = { reason: "IDEA_MOVED", state: "MOVED" } as const;
  requireSeen({ field, sent, ifOmitted: null, current: idea.topicId, refusal, objects: [idea] });
}

const MOVE_IDEAS = `
  WITH moved AS (
    UPDATE idea SET topic_id = $1
    WHERE breakout_id = $2 AND id = ANY($3) AND topic_id IS NOT DISTINCT FROM $4 AND withdrawn_at IS NULL RETURNING id
  ) SELECT id FROM moved ORDER BY id`;

/** Grouping is possible after the close of the breakout, so that the rapporteur can tidy up. */
function requireGrouping({ admission, roundTable }: BreakoutAccess): void {
  requireStaff(admission, "Grouping ideas");
  requireNotOver(roundTable);
}

/** Returns the topic of this breakout that the id stands for now. */
export async function findTopic(tx: Transaction, breakout: Breakout, id: string): Promise<IdeaTopic> {
  const topic = await findIn(tx, topicById, requireId(id));
  if (topic?.breakoutId !== breakout.id) return refuse(new NotFound());
  return topic.mergedIntoId ? (await findIn(tx, topicById, topic.mergedIntoId))! : topic;
}

/** Returns where the ideas of a topic are now: the id of a topic, or null for none. */
async function placeOf(tx: Transaction, breakout: Breakout, id: string | null | undefined): Promise<string | null> {
  const topic = id == null ? null : await findTopic(tx, breakout, id);
  return topic && !topic.isRemoved ? topic.id : null;
}

export function requireNotRemoved(topic: IdeaTopic): IdeaTopic {
  if (topic.isRemoved) refuseState("TOPIC_REMOVED", "REMOVED", "The topic was deleted or merged meanwhile.", [topic]);
  return topic;
}
