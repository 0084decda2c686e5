import { type ReactNode, use } from "react";
import { FacilitatorForwardingTargetsDocument } from "../../api/generated/facilitator.js";
import {
  isBreakoutStep,
  nextItem,
  PLACES,
  type Situation,
  type Step,
  textStep,
} from "../../features/chair/next-step.js";
import { OpenPollContext } from "../../features/chair/open-poll.js";
import type { StepsProps } from "../../features/chair/page-parts.js";
import { type RoundTable, useRoundTable } from "../../features/chair/round-table-context.js";
import { currentItem } from "../../features/chair/shown.js";
import { obstacleTo, type Offer, offerIn, situationOf } from "../../features/chair/situation.js";
import { useText } from "../../features/chair/text-query.js";
import type { Ballot, OtherStep, TextDetails } from "../../features/chair/types.js";
import { LastChange } from "../../features/chair/undo.js";
import { useJoining } from "../../features/joining/use-joining.js";
import { t } from "../../messages/messages.js";
import { useTimes } from "../../parts/app-context.js";
import { useSecondsUntil } from "../../parts/countdown.js";
import { Icon } from "../../parts/icon.js";
import { Problem } from "../../parts/problem.js";
import { StepButton } from "../../parts/step-button.js";
import { usePolledQuery } from "../../parts/use-polled-query.js";
import { useBallot } from "./ballot/ballot-panel.js";
import { rollCallState } from "./ballot/roll-call.js";
import { firstItem, useStep } from "./use-step.js";
import { useItemDraft } from "./text/lazy-dialogs.js";
import { ReopenButton } from "../../features/structure/reopen-button.js";
import { JoiningPart } from "./people/joining.js";
import { Obstacle } from "./ballot/obstacle.js";
import { OtherSteps, RapporteurSteps } from "./other-steps.js";
import { CloseStep } from "../../features/straw-poll/chair.js";

/** The bar at the bottom: what is done, the one button that comes next, and what follows. Its height never changes. */
export function Steps({ roundTable, breakout }: StepsProps) {
  const { liveBallotId, currentTextId, mayPreside } = useRoundTable();
  const ballot = useBallot(liveBallotId);
  const { text } = useText(currentTextId);
  const { label, run } = useStep(roundTable, ballot, text);
  const situation = useSituation({ roundTable, breakout }, ballot, text);
  if (!mayPreside)
    return (
      <footer className="steps" aria-label={t("steps.title")}>
        <RapporteurSteps text={text} />
        <p className="steps-follow">{t(roundTable.state === "CLOSED" ? "steps.over" : "steps.follow")}</p>
        <LastChange />
      </footer>
    );
  // The steps of a ballot do not need its text, so they work even if the text cannot be loaded.
  const isLoading = liveBallotId !== null ? !ballot : currentTextId !== null && !text;
  const offer = offerIn(situation, roundTable, text);
  const step = isLoading ? null : offer.step;
  const isFree = roundTable.state === "OPEN" && !liveBallotId;
  const onText =
    (situation.breakout || step === "showText") && isFree && textStep({ ...situation, mayGoThrough: false });
  const displaced = step === "admit" ? "openSitting" : onText;
  const first: readonly OtherStep[] = displaced
    ? [[!obstacleTo(displaced, roundTable, text), label(displaced), () => run(displaced)]]
    : [];
  const place = step ? PLACES[step] : 0;
  return (
    <footer className="steps" aria-label={t("steps.title")}>
      <OtherSteps roundTable={roundTable} ballot={ballot} text={text} first={first} ofBoard={breakout?.otherSteps} />
      <ol className="track">
        {step && isBreakoutStep(step)
          ? breakout!.track(step, place)
          : [1, 2, 3].map((number) => (
              <li key={number} data-now={number === place || undefined}>
                {step && number === place ? (
                  <CurrentStep {...offer} key={step} step={step} ballot={ballot} text={text} />
                ) : (
                  <OtherPlace number={number} place={place} step={step} ballot={ballot} roundTable={roundTable} />
                )}
              </li>
            ))}
      </ol>
      {roundTable.state === "CLOSED" ? <Closed roundTable={roundTable} /> : <LastChange />}
    </footer>
  );
}

/** Adds what only this page knows, or what has queries of its own. */
function useSituation(props: StepsProps, ballot: Ballot | null, text: TextDetails | null): Situation {
  const { roundTable, breakout } = props;
  const { seats, boardItem, draftId, otherItem } = useRoundTable();
  const draft = useItemDraft();
  const awaitsPlenary = roundTable.kind === "REGIONAL" && text?.forwardingTargets?.length === 0;
  usePolledQuery(FacilitatorForwardingTargetsDocument, { id: text?.id ?? "" }, awaitsPlenary ? 10 : null);
  const item = currentItem(roundTable);
  const hasBreakout = item?.breakout?.isOpen;
  const rollCall = ballot?.mode === "ROLL_CALL" ? rollCallState(ballot, seats) : null;
  return {
    ...situationOf(roundTable, ballot, text, otherItem),
    isCalling: rollCall !== null && (rollCall.next !== undefined || rollCall.unmarked > 0),
    mayAdmit: Boolean(useJoining()?.firsts.length),
    hasPoll: use(OpenPollContext),
    draft: draft ? (draft === draftId ? "OPEN" : "WAITING") : undefined,
    breakout: hasBreakout ? (breakout?.situation ?? (boardItem === item ? "LOADING" : "HIDDEN")) : undefined,
  };
}

function Closed({ roundTable: { id, title, conference } }: { readonly roundTable: RoundTable }) {
  return (
    <p className="last-change">
      {t("steps.over")}{" "}
      {conference.myParticipation?.isSecretariat && (
        <ReopenButton kind="roundTable" id={id} name={title} className="button is-small" />
      )}
    </p>
  );
}

interface StepProps extends Offer {
  readonly step: Step;
  readonly ballot: Ballot | null;
  readonly text: TextDetails | null;
}

function CurrentStep({ step, obstacle, alternative, ballot, text }: StepProps) {
  const { label, run, problem, isBusy } = useStep(useRoundTable().roundTable, ballot, text);
  const seconds = useSecondsUntil(step === "countdown" ? (ballot?.closesAt ?? null) : null);
  if (step === "admit") return <JoiningPart place="step" />;
  if (step === "closeStrawPoll") return <CloseStep />;
  if (step === "countdown") return <p className="countdown-step">{t("steps.closingIn", { seconds: seconds ?? 0 })}</p>;
  return (
    <>
      {obstacle ? (
        <Obstacle obstacle={obstacle} text={text} />
      ) : (
        <StepButton label={label(step)} isBusy={isBusy} onPress={() => void run(step)} />
      )}
      {alternative && (
        <StepButton isPlain label={label(alternative)} isBusy={isBusy} onPress={() => void run(alternative)} />
      )}
      <Problem message={problem} />
    </>
  );
}

/** What is done, in places before the current one; what follows, in places after it. */
function OtherPlace({
  number,
  place,
  step,
  ballot,
  roundTable,
}: {
  readonly number: number;
  readonly place: number;
  readonly step: Step | null;
  readonly ballot: Ballot | null;
  readonly roundTable: RoundTable;
}): ReactNode {
  const times = useTimes();
  const { otherItem } = useRoundTable();
  if (number < place) {
    if (!ballot) return null;
    const at = number === 1 ? ballot.openedAt : ballot.closedAt;
    return (
      at && (
        <>
          <Icon name="check" /> {t(number === 1 ? "steps.openedAt" : "steps.closedAt", { at: times.time(at) })}
        </>
      )
    );
  }
  if (step === "admit" && number === 2) return <span className="later">{t("steps.thenOpen")}</span>;
  const first = firstItem(roundTable, otherItem);
  if (step === "openSitting" && number === 2 && first)
    return <span className="later">{t("steps.itemOpensToo", { number: first.position })}</span>;
  const next = nextItem(roundTable.agendaItems);
  if (step === "finishItem" && number === 2 && next)
    return <span className="later">{t("steps.itemFollows", { number: next.position })}</span>;
  const isVote = ballot !== null || step === "voteOnAmendment" || step === "voteOnText" || step === "voteAgain";
  return isVote && <span className="later">{t(number === 2 ? "close.now" : "steps.announce")}</span>;
}
