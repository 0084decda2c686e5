import { use } from "react";
import {
  FacilitatorCloseSpeakersListDocument,
  FacilitatorOpenSpeakersListDocument,
} from "../../api/generated/facilitator-actions.js";
import { BoardContext } from "../../features/breakout/board/board-context.js";
import { LoadingBoard } from "../../features/breakout/board/board-provider.js";
import { QuestionForm } from "../../features/breakout/board/board-question.js";
import { Board } from "../../features/breakout/board/board.js";
import { useNeeds } from "../../features/chair/actions.js";
import { usePanel } from "../../features/chair/panel-context.js";
import { useRoundTable } from "../../features/chair/round-table-context.js";
import { isDebating } from "../../features/chair/situation.js";
import type { Item } from "../../features/chair/types.js";
import { useAct } from "../../features/chair/use-act.js";
import { BesideBreakout } from "../../features/presentation/beside-breakout.js";
import { ChairPresentation } from "../../features/presentation/chair.js";
import { useNewDraft } from "../../features/writing/use-new-draft.js";
import { t } from "../../messages/messages.js";
import { ErrorBoundary } from "../../parts/error-boundary.js";
import { Icon } from "../../parts/icon.js";
import { Problem } from "../../parts/problem.js";
import { USUAL_SPEAKING_SECONDS } from "./people/list-controls.js";
import { useSplitAction } from "./regions/split-action.js";
import { TextChoice } from "./text/text-choice.js";

/** The step "Ideas": the board, or how the item can begin. A presentation stands here too. */
export function IdeasView({ item }: { readonly item: Item }) {
  const { mayPreside } = useRoundTable();
  const breakout = use(BoardContext)?.breakout;
  const needs = useNeeds();
  const presentationId = item.state === "UNDER_DISCUSSION" && item.presentation?.id;
  const mayAsk = !(needs.chair ?? needs.free ?? needs.item);
  // A question that was taken back can be asked anew.
  const isUnused = breakout && !breakout.isOpen && breakout.ideas.size === 0 && !breakout.ranking;
  if (item.breakout && !(isUnused && mayAsk))
    return (
      <>
        {presentationId && (
          <ErrorBoundary>
            <BesideBreakout id={presentationId} mayPreside={mayPreside} />
          </ErrorBoundary>
        )}
        {breakout ? <Board /> : <LoadingBoard />}
      </>
    );
  return (
    <>
      {presentationId && <ChairPresentation id={presentationId} mayPreside={mayPreside} />}
      {mayAsk && <Beginning item={item} />}
      {!mayAsk && !presentationId && (
        <header className="lead">
          <h1 dir="auto">{item.title}</h1>
          <TextChoice />
          <p className="lead-note">{t("board.notAsked")}</p>
        </header>
      )}
    </>
  );
}

function Beginning({ item }: { readonly item: Item }) {
  const { roundTable } = useRoundTable();
  const draft = useNewDraft();
  const split = useSplitAction();
  const { show } = usePanel();
  const { act, send, report } = useAct();
  const discuss = async (): Promise<void> => {
    show("speakers");
    const input = { agendaItemId: item.id };
    document.getElementById("tab-speakers")?.focus();
    if (
      await act(FacilitatorOpenSpeakersListDocument, {
        input: { ...input, seconds: item.speakersList.seconds ?? USUAL_SPEAKING_SECONDS },
      })
    )
      report(t("begin.listIsOpen"), () => send(FacilitatorCloseSpeakersListDocument, { input }));
  };
  return (
    <div className="beginning">
      <QuestionForm item={item} />
      <h2>{t("begin.otherWay")}</h2>
      <div className="ways">
        {!split.lack && (
          <button type="button" onClick={() => void split.run()}>
            <Icon name="people" />
            <strong>{t("split.title")}</strong> <span className="small quiet">{t("begin.splitWords")}</span>
          </button>
        )}
        <button type="button" onClick={() => void draft.begin(item.id, item.title, null)}>
          <Icon name="page" />
          <strong>{t("begin.text")}</strong> <span className="small quiet">{t("begin.textWords")}</span>
        </button>
        {isDebating(roundTable, item) ? (
          <p className="notice is-good">{t("begin.debate")}</p>
        ) : (
          <button type="button" onClick={() => void discuss()}>
            <Icon name="speaker" />
            <strong>{t("begin.discuss")}</strong> <span className="small quiet">{t("begin.discussWords")}</span>
          </button>
        )}
      </div>
      <Problem message={draft.problem} />
    </div>
  );
}
