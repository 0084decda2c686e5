import { type Breakout, type Idea, ideasByTopic, type Topic } from "../../../features/breakout/state/breakout-state.js";
import { BreakoutTimer } from "../../../features/breakout/participation/timer.js";
import { writtenIdea } from "../../../features/breakout/state/written.js";
import { delegationNameIn } from "../../../features/hall/hall-languages.js";
import type { HallRoundTable } from "../../../features/hall/types.js";
import { number } from "../../../messages/formats.js";
import { language, t } from "../../../messages/messages.js";
import { IdeaBy, IdeaWords, type PartProps, titlesOf, wordingsOf } from "./breakout-contents.js";
import { Head, Paged } from "./breakout-parts.js";
import { kindKey, SpeakerClock } from "./speaker-scene.js";

/** Fractions of the height of the screen. */
const IDEA_SIZES = { largest: 0.085, smallest: 0.03 };
const TOPIC_SIZES = { largest: 0.05, smallest: 0.033 };

/** Returns the idea or the topic that the chair shows. */
export const shownIn = ({ shown, ideas, topics }: Breakout): Idea | Topic | undefined =>
  shown ? (ideas.get(shown.id) ?? topics.find(({ id }) => id === shown.id)) : undefined;

/** One idea or topic, large and whole. The discussion is about it, so the speaker gets only a line. */
export function ShownScene({ shown, ...props }: PartProps & { readonly shown: Idea | Topic }) {
  return (
    <>
      {"body" in shown ? <ShownIdea {...props} idea={shown} /> : <ShownTopic {...props} topic={shown} />}
      <Speaker roundTable={props.roundTable} />
    </>
  );
}

function ShownIdea({ idea, ...props }: PartProps & { readonly idea: Idea }) {
  return (
    <>
      <div className="hall-head breakout-head hall-shown-by">
        <IdeaBy idea={idea} {...props} />
        <BreakoutTimer breakout={props.breakout} />
      </div>
      <Paged of={JSON.stringify(wordingsOf(writtenIdea(idea), props))} sizes={IDEA_SIZES}>
        <p className="hall-shown-idea">
          <IdeaWords idea={idea} {...props} />
        </p>
      </Paged>
    </>
  );
}

function ShownTopic({ topic, ...props }: PartProps & { readonly topic: Topic }) {
  const ideas = ideasByTopic(props.breakout).get(topic.id)!;
  // New support changes the order, but must not send the room back to the first page.
  const versions = ideas.map((idea) => JSON.stringify(wordingsOf(writtenIdea(idea), props))).sort();
  return (
    <>
      <Head title={titlesOf(topic, props)} breakout={props.breakout}>
        <b>{number(ideas.length)}</b>
        <br />
        {t("priorities.hall.ideas", { count: ideas.length })}
      </Head>
      <Paged of={versions.join()} sizes={TOPIC_SIZES}>
        <ul className="hall-shown-ideas" aria-label={t("breakout.ideas")}>
          {ideas.map((idea) => (
            <li key={idea.id}>
              <IdeaBy idea={idea} {...props} />
              <p>
                <IdeaWords idea={idea} {...props} />
              </p>
            </li>
          ))}
        </ul>
      </Paged>
    </>
  );
}

function Speaker({ roundTable }: { readonly roundTable: HallRoundTable }) {
  const { speaker } = roundTable;
  if (!speaker) return null;
  return (
    <p className="hall-shown-speaker">
      {t(kindKey(speaker))}: <bdi>{delegationNameIn(language(), roundTable, speaker.delegation.id)}</bdi>{" "}
      <SpeakerClock speaker={speaker} />
    </p>
  );
}
