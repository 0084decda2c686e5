import { textIn } from "../phrases.js";
import { SeededRandom } from "../random.js";
import { type Activity, action, type Action, inTurn, type Scene } from "./scene.js";
import { says } from "./script.js";
import { type Breakout, nodesOf } from "./state.js";

/** Returns what the delegations do in the open breakout: they post and support ideas, and name their priorities. */
export function breakoutActivities(scene: Scene): Activity[] {
  const breakout = scene.item?.breakout;
  if (!breakout?.isOpen) return [];
  // The first two come at once, so that there is something to see and to rank. The others fill the minute of the plan.
  const seconds = breakout.ideas.edges.length === 0 ? 1 : 12;
  return [
    { name: "ideas", seconds, actions: breakout.ranking ? [] : postIdeas(scene, breakout) },
    { name: "support for ideas", seconds: 2.5, actions: breakout.ranking ? [] : supportIdeas(scene, breakout) },
    { name: "priorities", seconds: 10 / scene.cast.length, actions: namePriorities(scene, breakout) },
  ];
}

function postIdeas(scene: Scene, { id: breakoutId, ideas }: Breakout): Action[] {
  const authorIds = new Set(nodesOf(ideas).map(({ delegation }) => delegation?.id));
  return scene.part.ideas.flatMap(({ kind, body }, place) => {
    const { delegationId, head, locale } = scene.cast[place]!;
    const input = { breakoutId, kind, locale, body: textIn(body, locale) };
    return authorIds.has(delegationId) ? [] : action(scene, head, "PostIdea", input);
  });
}

/** The newest idea comes first, so that a visitor sees an answer soon. */
function supportIdeas(scene: Scene, { ideas }: Breakout): Action[] {
  return nodesOf(ideas)
    .reverse()
    .flatMap(({ id: ideaId, delegation, supportCount }) => {
      const others = inTurn(scene, ideaId).filter(({ delegationId }) => delegationId !== delegation?.id);
      const count = others.length === scene.cast.length ? 7 : SeededRandom.forPart(1, ideaId).int(2, 5);
      return others
        .slice(supportCount, count)
        .map(({ head }) => action(scene, head, "SupportIdea", { ideaId, isSupported: true }));
    });
}

/** Most delegations name the first three ideas of their part. Who leaves one out names another topic. */
function namePriorities(scene: Scene, { ranking, topics }: Breakout): Action[] {
  if (!ranking?.isOpen) return [];
  const favourites = scene.part.ideas.slice(0, 3).map(({ body }) => topics.find(({ title }) => says(body, title)));
  const others = topics.filter((topic) => !favourites.includes(topic));
  const count = Math.min(ranking.priorityCount, Math.max(1, topics.length - 1));
  return inTurn(scene, ranking.id).map(({ head }, turn) => {
    const isLeftOut = [turn % 8 === 7, turn % 4 === 2, turn % 5 === 1 || turn % 5 === 3];
    const liked = favourites.filter((_, place) => !isLeftOut[place]);
    const named = new Set([...liked, others[turn % others.length], ...others, ...topics]);
    const topicIds = [...named].flatMap((topic) => topic?.id ?? []).slice(0, count);
    return action(scene, head, "NamePriorities", { rankingId: ranking.id, topicIds });
  });
}
