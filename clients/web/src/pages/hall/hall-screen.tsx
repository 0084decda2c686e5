import { useEffect, useRef, useState } from "react";
import type { CombinedError } from "urql";
import { HallBallotDocument, HallRoundTableDocument, HallTextDocument } from "../../api/generated/hall.js";
import { HALL_KEY } from "../../api/session.js";
import { tryToStore } from "../../api/try-to-store.js";
import { ofBallot, ofText, ofType } from "../../live/event-subjects.js";
import { TimesProvider, useApp, useFeed, useFeedState } from "../../parts/app-context.js";
import { useRoundTableQuery } from "../../parts/requests/use-round-table-query.js";
import { locale, t } from "../../messages/messages.js";
import { causeOf } from "../../parts/failure.js";
import { useRoundTableData } from "../../parts/requests/use-round-table-data.js";
import { Header } from "./header.js";
import { useProjector } from "./projector.js";
import type { HallRoundTable } from "../../features/hall/types.js";
import { sceneOf } from "./scenes/scene.js";
import { type HallContent, Stage } from "./stage.js";
import { NextSpeakers } from "./scenes/speaker-scene.js";
import { useMoving } from "../../features/moving/use-moving.js";
import { HallLanguagesProvider, useLoadedLanguages } from "../../features/hall/hall-languages.js";
import { NewRuling } from "../../parts/round-table/ruling.js";

/** Events that change the list of delegations or reservations. With the declaration, the votes by name become visible. */
const CHANGES_BALLOT = /^(Admitted|DelegationsPassedOver|VoteIntention|DecisionDeclared|BallotCancelled)/;

export function HallScreen({ leave }: { readonly leave: () => void }) {
  useProjector();
  useEffect(() => void tryToStore(sessionStorage, HALL_KEY, ""), []);
  const roundTable = useRoundTable(leave);
  // An observer delegation follows its region. The screen of a hall stays.
  useMoving(roundTable?.myAdmission.delegation ? roundTable : undefined);
  const languages = useLoadedLanguages(roundTable?.conference.workingLanguages);
  const { content, contentError } = useHallContent(roundTable);
  const { ended, error = contentError } = useFeedState();
  if (ended === "REVOKED" || ended === "NOT_FOUND") return <Message text={t("connection.notAdmitted")} />;
  if (!roundTable || !languages || !content) return <Message text={error ? causeOf(error) : t("page.loading")} />;
  const { kind } = content.scene;
  const ruled = roundTable.agendaItems.find(({ state }) => state === "UNDER_DISCUSSION")?.speakersList.lastRuling;
  // A ruling must not cover a vote that has begun since, nor its result.
  const voted = content.scene.kind === "list" ? content.scene.ballots.at(-1) : kind === "ballot" && content.ballot;
  const votedAt = voted && (voted.declaredAt ?? voted.openedAt);
  const showsRuling = ruled && !(votedAt && votedAt > ruled.endedAt!);
  return (
    <TimesProvider conference={roundTable.conference}>
      <HallLanguagesProvider value={languages}>
        <main className="hall">
          <Header {...content} roundTable={roundTable} />
          <Stage {...content} />
          {(kind === "speaker" || kind === "text" || kind === "item") && <NextSpeakers roundTable={roundTable} />}
          {showsRuling && <NewRuling ruled={ruled} className="hall-ruling" />}
        </main>
      </HallLanguagesProvider>
    </TimesProvider>
  );
}

const Message = ({ text }: { readonly text: string }) => (
  <main className="hall">
    <p className="hall-alone">{text}</p>
  </main>
);

/** Returns the round table from the cache. If the cache is incomplete for a moment, returns the previous value. */
function useRoundTable(leave: () => void): HallRoundTable | null {
  const data = useRoundTableData(HallRoundTableDocument, "cache-first");
  const kept = useRef<HallRoundTable | null>(null);
  if (data?.roundTable) kept.current = data.roundTable;
  const standing = kept.current?.myAdmission.standing;
  const mustLeave = standing !== undefined && standing !== "OBSERVER";
  useEffect(() => {
    if (mustLeave) leave();
  }, [mustLeave, leave]);
  return mustLeave ? null : kept.current;
}

/**
 * Returns the current scene. It keeps the previous one until the data of the next has loaded, so the screen is never
 * half empty.
 */
function useHallContent(roundTable: HallRoundTable | null): {
  readonly content: HallContent | null;
  readonly contentError: CombinedError | undefined;
} {
  const now = useServerTime();
  const draftedAt = useDraftedAt();
  const scene = roundTable && sceneOf(roundTable, now, draftedAt);
  const ballotId = scene?.kind === "ballot" ? scene.ballotId : null;
  const textId = scene?.kind === "text" ? scene.textId : null;
  // With the visibility TURNOUT, the hall may see who has voted, but the event of a vote does not say it.
  const showsTurnout = useRef(false);
  const ballotQuery = useRoundTableQuery(
    HallBallotDocument,
    { id: ballotId ?? "", locale: locale() },
    {
      pause: ballotId === null,
      changedBy: (event) =>
        ofBallot(ballotId, CHANGES_BALLOT)(event) ||
        ofType(/^(Corrigendum|AmendmentTranslated|TranslationFiled)/)(event) ||
        (showsTurnout.current && ofBallot(ballotId, /^VoteCast/)(event)),
    },
  );
  const ballot = ballotQuery.data?.ballot;
  showsTurnout.current = !ballot || ballot.tallyVisibility === "TURNOUT";
  const textQuery = useRoundTableQuery(
    HallTextDocument,
    { id: textId ?? "" },
    { pause: textId === null, changedBy: ofText(textId, /^(RecommendationRevised|TranslationFiled)/) },
  );
  const text = textQuery.data?.recommendation;
  const kept = useRef<HallContent | null>(null);
  const isWhole = scene && (ballotId === null || ballot?.id === ballotId) && (textId === null || text?.id === textId);
  if (isWhole) kept.current = { scene, roundTable, ballot: ballot ?? null, text: text ?? null };
  return { content: kept.current, contentError: ballotQuery.error ?? textQuery.error };
}

/** Returns when the chair last took up or marked a paragraph. */
function useDraftedAt(): number {
  const { clock } = useApp();
  const feed = useFeed();
  const [at, setAt] = useState(0);
  useEffect(
    () => feed.onEvent(({ __typename }) => __typename.startsWith("Paragraph") && setAt(clock.now())),
    [feed, clock],
  );
  return at;
}

/** Returns the server's time, updated every 5 seconds. It decides when a result has been shown long enough. */
function useServerTime(): number {
  const { clock } = useApp();
  const [now, setNow] = useState(() => clock.now());
  useEffect(() => {
    const timer = setInterval(() => setNow(clock.now()), 5_000);
    return () => clearInterval(timer);
  }, [clock]);
  return now;
}
