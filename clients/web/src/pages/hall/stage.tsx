import type { HallTextQuery } from "../../api/generated/types.js";
import { number } from "../../messages/formats.js";
import { isRunning } from "../../parts/ballot/joint-ballots.js";
import { ErrorBoundary } from "../../parts/error-boundary.js";
import { useStrawPollId } from "../../parts/requests/use-straw-poll-id.js";
import { BallotScene } from "./scenes/ballot-scene.js";
import { Multilingual, Title } from "../../features/hall/hall-languages.js";
import type { HallRoundTable } from "../../features/hall/types.js";
import type { HallBallot, Scene } from "./scenes/scene.js";
import { SpeakerScene } from "./scenes/speaker-scene.js";
import { ResultScene } from "./scenes/result-scene.js";
import { TextScene } from "./scenes/text-scene.js";
import { StrawPollScene } from "../../features/straw-poll/scene.js";
import { PresentationScene } from "./scenes/presentation-scene.js";
import { BreakoutScene } from "./scenes/breakout-scene.js";
import { CardsScene } from "./scenes/cards-scene.js";
import { DraftingScene } from "../../features/drafting/scene.js";
import { PauseScene, TakingPartLine } from "./scenes/taking-part.js";
import { EndingScene } from "./scenes/ending-scene.js";
import { ListScene } from "./scenes/list-scene.js";
import { RegionsScene } from "./scenes/regions-scene.js";
import { SplitScene } from "./scenes/split-scene.js";

/** A scene with all data that it needs. */
export interface HallContent {
  readonly scene: Scene;
  readonly roundTable: HallRoundTable;
  readonly ballot: HallBallot | null;
  readonly text: HallTextQuery["recommendation"];
}

/** The main area of the hall screen, which shows one scene, and the line that says how to take part. */
export function Stage(content: HallContent) {
  return (
    <>
      <section className="hall-stage">
        <ErrorBoundary key={content.scene.kind}>
          <SceneOrStrawPoll {...content} />
        </ErrorBoundary>
      </section>
      <TakingPartLine roundTable={content.roundTable} />
    </>
  );
}

/** A straw poll replaces every scene of an open sitting, except a ballot whose result is not announced yet. */
function SceneOrStrawPoll(content: HallContent) {
  const { roundTable, scene, ballot } = content;
  const id = useStrawPollId(roundTable);
  const shown = scene.kind === "list" ? scene.ballots : scene.kind === "ballot" && ballot ? [ballot] : [];
  const declaredAt = (shown.find(isRunning) ?? shown.at(-1))?.declaredAt;
  const other = <SceneOf {...content} />;
  if (!id || declaredAt === null || roundTable.state !== "OPEN") return other;
  return (
    <StrawPollScene id={id} seats={roundTable.seats} declaredAt={declaredAt}>
      {other}
    </StrawPollScene>
  );
}

function SceneOf({ scene, roundTable, ballot, text }: HallContent) {
  switch (scene.kind) {
    case "idle":
      return (
        <p className="hall-name" dir="auto">
          {roundTable.conference.title}
        </p>
      );
    case "speaker":
      return <SpeakerScene roundTable={roundTable} />;
    case "item":
      return <ItemScene item={scene.item} />;
    case "presentation":
      return <PresentationScene id={scene.presentationId} roundTable={roundTable} />;
    case "breakout":
      return <BreakoutScene item={scene.item} roundTable={roundTable} key={scene.item.id} />;
    case "drafting":
      return <DraftingScene id={scene.textId} roundTable={roundTable} key={scene.textId} />;
    case "regions":
      return <RegionsScene roundTable={roundTable} key={currentItemId(roundTable)} />;
    case "cards":
      return <CardsScene item={scene.item} key={scene.item.id} />;
    case "split":
      return <SplitScene roundTable={roundTable} />;
    case "closed":
      return <EndingScene roundTable={roundTable} />;
    case "text":
      return text && <TextScene text={text} key={text.id} />;
    case "list":
      return <ListScene ballots={scene.ballots} roundTable={roundTable} />;
    case "ballot":
      if (!ballot) return null;
      if (ballot.declaredAt) return <ResultScene ballot={ballot} roundTable={roundTable} key={ballot.id} />;
      // Nobody votes in a consensus, so the words of its text take the place of the seats.
      if (ballot.mode === "CONSENSUS" && !ballot.amendment && !ballot.motion)
        return <ListScene ballots={[ballot]} roundTable={roundTable} />;
      return <BallotScene ballot={ballot} roundTable={roundTable} />;
    default:
      return <PauseScene kind={scene.kind} roundTable={roundTable} />;
  }
}

/** An item that was split has a table of priorities of its own. */
const currentItemId = ({ agendaItems }: HallRoundTable): string | undefined =>
  agendaItems.find(({ state }) => state === "UNDER_DISCUSSION")?.id;

/** An agenda item without a text, or with several. */
function ItemScene({ item }: { readonly item: Extract<Scene, { kind: "item" }>["item"] }) {
  return (
    <div className="hall-item">
      <p className="hall-label">
        <Multilingual text={({ t }) => t("hall.item", { position: number(item.position) })} />
      </p>
      <p className="hall-headline">
        <Title of={item} />
      </p>
      <ul>
        {item.recommendations.map((text) => (
          <li key={text.id}>
            <Title of={text} />
          </li>
        ))}
      </ul>
    </div>
  );
}
