import { useEffect, useId, useRef, useState } from "react";
import { FacilitatorCloseStrawPollDocument } from "../../api/generated/straw-polls.js";
import { t } from "../../messages/messages.js";
import { useAction } from "../../parts/forms/action.js";
import { useDialogs } from "../../parts/forms/dialog.js";
import { withErrorBoundary } from "../../parts/error-boundary.js";
import { Loading } from "../../parts/frame/loading.js";
import { Problem } from "../../parts/problem.js";
import { useStrawPollId } from "../../parts/requests/use-straw-poll-id.js";
import { InlineAction } from "../chair/inline-action.js";
import { NextButton } from "../chair/next-button.js";
import { useRoundTable } from "../chair/round-table-context.js";
import { useAnswerAloud } from "./answer-aloud.js";
import { Answers } from "./answers.js";
import { CorrectionButtons } from "./correction-buttons.js";
import { CloseDialog } from "./correction-dialogs.js";
import { askedAmong, Question } from "./parts.js";
import { useStrawPoll } from "./use-straw-poll.js";

/** The straw poll that is open on the chair's page, and then its result until the user hides it. */
export const LatestStrawPoll = withErrorBoundary(function LatestStrawPoll() {
  const id = useStrawPollId(useRoundTable().roundTable);
  const [hiddenId, hide] = useState<string>();
  return id && id !== hiddenId && <Panel id={id} key={id} hide={() => hide(id)} />;
});

/** The chair's next step while a straw poll is open. It asks first if somebody has not answered. */
export const CloseStep = withErrorBoundary(function CloseStep() {
  const { openStrawPoll } = useRoundTable().roundTable;
  return openStrawPoll && <CloseButton id={openStrawPoll.id} key={openStrawPoll.id} />;
});

function CloseButton({ id }: { readonly id: string }) {
  const { seats } = useRoundTable().roundTable;
  const { poll } = useStrawPoll(id);
  const close = useAction(FacilitatorCloseStrawPollDocument);
  const openDialog = useDialogs();
  const closeOrAsk = (): void => {
    if (poll!.answers.size >= askedAmong(seats, poll!).length) void close.run({ input: { strawPollId: id } });
    else openDialog((onClose) => <CloseDialog poll={poll!} onClose={onClose} />);
  };
  return (
    <NextButton
      label={t("strawPoll.close")}
      isBusy={!poll || close.isBusy}
      note={<Problem message={close.problem} />}
      onPress={closeOrAsk}
    />
  );
}

function Panel({ id, hide }: { readonly id: string; readonly hide: () => void }) {
  const { roundTable, mayPreside } = useRoundTable();
  const { poll, error, store } = useStrawPoll(id);
  const aloud = useAnswerAloud();
  const heading = useId();
  const panel = useRef<HTMLElement>(null);
  const isLoaded = poll !== undefined;
  // The chair may have asked far down in the text. Somebody who is typing stays where they are.
  useEffect(() => {
    if (mayPreside && !document.activeElement?.matches("input, textarea"))
      panel.current?.scrollIntoView({ block: "nearest" });
  }, [isLoaded, mayPreside]);
  if (!poll) return <Loading error={error} retry={store.reload} />;
  return (
    <section className="straw-poll straw-panel" aria-labelledby={heading} ref={panel}>
      <Question poll={poll} headingId={heading} />
      {/* Above the names, whose growing lists would move it. */}
      <p className="straw-steps">
        {poll.isOpen && <InlineAction action={aloud} />}
        <CorrectionButtons poll={poll} />
        {!poll.isOpen && (
          <button type="button" className="button is-small" onClick={hide}>
            {t("strawPoll.hide")}
          </button>
        )}
      </p>
      {!poll.isDiscarded && <Answers poll={poll} seats={roundTable.seats} />}
    </section>
  );
}
