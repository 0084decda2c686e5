import { lazy, Suspense, useEffect } from "react";
import type { HallTextQuery } from "../../api/generated/types.js";
import { number } from "../../messages/formats.js";
import { withMessages } from "../../messages/messages.js";
import { ErrorBoundary } from "../../parts/error-boundary.js";
import { useStrawPollId } from "../../parts/use-straw-poll-id.js";
import { BallotScene } from "./ballot-scene.js";
import { Multilingual, Title } from "../../features/hall/hall-languages.js";
import type { HallRoundTable } from "../../features/hall/types.js";
import type { HallBallot, Scene } from "./scene.js";
import { SpeakerScene } from "./speaker-scene.js";

const loadResult = () => import("./result-scene.js");
const ResultScene = lazy(async () => ({ default: (await loadResult()).ResultScene }));
const TextScene = lazy(async () => ({ default: (await import("./text-scene.js")).TextScene }));
const StrawPollScene = lazy(() => withMessages("strawPoll", import("../../features/straw-poll/scene.js")));
const PresentationScene = lazy(() => withMessages("presentation", import("./presentation-scene.js")));
const loadBreakout = () => withMessages("takingPart", withMessages("breakout", import("./breakout-scene.js")));
const BreakoutScene = lazy(() => withMessages("priorities", loadBreakout()));
const DraftingScene = lazy(() => withMessages("drafting", import("../../features/drafting/scene.js")));
const loadTakingPart = () => withMessages("takingPart", import("./taking-part.js"));
const PauseScene = lazy(async () => ({ default: (await loadTakingPart()).PauseScene }));
const TakingPartLine = lazy(async () => ({ default: (await loadTakingPart()).TakingPartLine }));
const RegionsScene = lazy(() => withMessages("priorities", import("./regions-scene.js")));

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
      <Suspense>
        <TakingPartLine roundTable={content.roundTable} />
      </Suspense>
    </>
  );
}

/** A straw poll replaces every scene of an open sitting, except a ballot whose result is not announced yet. */
function SceneOrStrawPoll(content: HallContent) {
  const { roundTable, scene, ballot } = content;
  const id = useStrawPollId(roundTable);
  const declaredAt = scene.kind === "ballot" ? ballot?.declaredAt : undefined;
  const other = <SceneOf {...content} />;
  if (!id || declaredAt === null || roundTable.state !== "OPEN") return other;
  return (
    <Suspense fallback={other}>
      <StrawPollScene id={id} seats={roundTable.seats} declaredAt={declaredAt}>
        {other}
      </StrawPollScene>
    </Suspense>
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
      return (
        <Suspense>
          <PresentationScene id={scene.presentationId} roundTable={roundTable} />
        </Suspense>
      );
    case "breakout":
      return (
        <Suspense>
          <BreakoutScene item={scene.item} roundTable={roundTable} key={scene.item.id} />
        </Suspense>
      );
    case "drafting":
      return (
        <Suspense>
          <DraftingScene id={scene.textId} roundTable={roundTable} key={scene.textId} />
        </Suspense>
      );
    case "regions":
      return (
        <Suspense>
          <RegionsScene roundTable={roundTable} />
        </Suspense>
      );
    case "text":
      return <Suspense>{text && <TextScene text={text} key={text.id} />}</Suspense>;
    case "ballot":
      if (!ballot) return null;
      return <BallotOrResult ballot={ballot} roundTable={roundTable} />;
    default:
      return (
        <Suspense>
          <PauseScene kind={scene.kind} roundTable={roundTable} />
        </Suspense>
      );
  }
}

/** The code of the result loads while the room votes. */
function BallotOrResult(props: { readonly ballot: HallBallot; readonly roundTable: HallRoundTable }) {
  useEffect(() => void loadResult(), []);
  const voting = <BallotScene {...props} />;
  if (!props.ballot.declaredAt) return voting;
  return (
    <Suspense fallback={voting}>
      <ResultScene {...props} key={props.ballot.id} />
    </Suspense>
  );
}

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
