import { textIn } from "../phrases.js";
import { SeededRandom } from "../random.js";
import { type Activity, action, type Action, ideasOfStory, inTurn, type Scene } from "./scene.js";
import { type Breakout, nodesOf } from "./state.js";

/** Returns what the delegations do in the open breakout: they post and support ideas, and name their priorities. */
export function breakoutActivities(scene: Scene): Activity[] {
  const breakout = scene.item?.breakout;
  if (!breakout?.isOpen) return [];
  // Without the topics of the story, a visitor would rank the first ideas as they are, and no text would fit.
  const awaitsTopics = scene.isChairedByVisitor && breakout.topics.length < 2 && breakout.ideas.edges.length === 0;
  return [
    { name: "ideas", seconds: 1.4, actions: breakout.ranking || awaitsTopics ? [] : postIdeas(scene, breakout) },
    { name: "support for ideas", seconds: 0.3, actions: supportIdeas(scene, breakout) },
    { name: "priorities", seconds: 6 / scene.cast.length, actions: namePriorities(scene, breakout) },
  ];
}

function postIdeas(scene: Scene, { id: breakoutId, ideas }: Breakout): Action[] {
  const authorIds = new Set(nodesOf(ideas).map(({ delegation }) => delegation?.id));
  return ideasOfStory(scene)
    .filter(({ author }) => !authorIds.has(author.delegationId))
    .map(({ author: { head, locale }, kind, body }) =>
      action(scene, head, "PostIdea", { breakoutId, kind, locale, body: textIn(body, locale) }),
    );
}

/** The newest idea comes first, so that a visitor sees an answer at once. */
function supportIdeas(scene: Scene, { ideas }: Breakout): Action[] {
  return nodesOf(ideas)
    .reverse()
    .flatMap(({ id: ideaId, delegation, supportCount }) => {
      const others = inTurn(scene, ideaId).filter(({ delegationId }) => delegationId !== delegation?.id);
      const count = others.length === scene.cast.length ? 7 : SeededRandom.forPart(1, ideaId).int(1, 6);
      return others
        .slice(supportCount, count)
        .map(({ head }) => action(scene, head, "SupportIdea", { ideaId, isSupported: true }));
    });
}

/** Most delegations name the favourite topic, because its text is about that one. */
function namePriorities(scene: Scene, { ranking, topics }: Breakout): Action[] {
  if (!ranking?.isOpen) return [];
  const favourite = topics.filter(({ title }) => title === scene.favourite.title.en);
  const random = SeededRandom.forPart(1, ranking.id);
  return inTurn(scene, ranking.id).map(({ head }, turn) => {
    const liked = new Set([...(turn % 6 === 5 ? [] : favourite), ...random.shuffled(topics)]);
    const count = Math.min(ranking.priorityCount, Math.max(1, topics.length - 1));
    const topicIds = [...liked].slice(0, count).map(({ id }) => id);
    return action(scene, head, "NamePriorities", { rankingId: ranking.id, topicIds });
  });
}
