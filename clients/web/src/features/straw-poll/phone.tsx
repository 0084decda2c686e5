import { useEffect, useId } from "react";
import { DelegateAnswerStrawPollDocument } from "../../api/generated/straw-polls.js";
import { t } from "../../messages/messages.js";
import { useAction } from "../../parts/forms/action.js";
import { announce } from "../../parts/announcer.js";
import { Loading } from "../../parts/frame/loading.js";
import { Problem } from "../../parts/problem.js";
import type { Viewer } from "../delegation/viewer.js";
import { InLine } from "../translation/translated.js";
import { askedAmong, Bar, Question, turnoutOf, usePollWords } from "./parts.js";
import { countsOf, type StrawPoll, type StrawPollStore } from "./straw-poll-store.js";
import { useStrawPoll } from "./use-straw-poll.js";

interface PhoneProps {
  readonly id: string;
  readonly viewer: Viewer;
  readonly maySpeak: boolean;
  /** Gets a message that names the question. */
  readonly onRefused: (message: string) => void;
}

/** A straw poll for a delegation. It never takes the focus, because somebody may be typing. */
export function PhoneStrawPoll({ id, viewer, maySpeak, onRefused }: PhoneProps) {
  const { poll, error, store } = useStrawPoll(id);
  if (!poll) return <Loading error={error} retry={store.reload} />;
  if (poll.isDiscarded) return <Discarded poll={poll} />;
  return <Card poll={poll} store={store} viewer={viewer} maySpeak={maySpeak} onRefused={onRefused} />;
}

function Discarded({ poll }: { readonly poll: StrawPoll }) {
  const heading = useId();
  return (
    <section className="straw-poll" aria-labelledby={heading}>
      <Question poll={poll} headingId={heading} />
    </section>
  );
}

interface CardProps extends Pick<PhoneProps, "viewer" | "maySpeak" | "onRefused"> {
  readonly poll: StrawPoll;
  readonly store: StrawPollStore;
}

function Card({ poll, store, viewer: { delegation, roundTable, seat }, maySpeak, onRefused }: CardProps) {
  const answer = useAction(DelegateAnswerStrawPollDocument);
  const heading = useId();
  const { question, options } = usePollWords(poll);
  const asked = poll.isOpen ? `${poll.isAskedAgain ? t("strawPoll.askedAgain") : ""} ${question.text}`.trim() : null;
  useEffect(() => {
    if (asked) announce("say-politely", `${t("strawPoll.kind")}. ${asked}`);
  }, [asked]);
  const mayAnswer = maySpeak && seat !== undefined;
  const ours = poll.answers.get(delegation.id);
  const counts = countsOf(poll);
  const total = poll.isOpen ? askedAmong(roundTable.seats, poll).length : poll.answers.size;
  const send = (option: number): void =>
    void store.answer(delegation.id, option, async () => {
      const outcome = await answer.run({ input: { strawPollId: poll.id, option, expectedOption: ours ?? null } });
      if (outcome?.kind === "refused") onRefused(t("strawPoll.notCounted", { question: question.text }));
      return outcome?.kind === "done";
    });
  return (
    <section className="straw-poll" aria-labelledby={heading}>
      <Question poll={poll} headingId={heading} />
      <ul className="straw-options">
        {options.map((label, index) => {
          const bar = (
            <Bar count={counts[index]!} total={total}>
              {ours === index + 1 && <span aria-hidden="true">✓ </span>}
              <InLine words={label} />
            </Bar>
          );
          return (
            <li key={index}>
              {poll.isOpen && mayAnswer ? (
                <button
                  type="button"
                  aria-pressed={ours === index + 1}
                  aria-disabled={answer.isBusy}
                  onClick={() => send(index + 1)}
                >
                  {bar}
                </button>
              ) : (
                bar
              )}
            </li>
          );
        })}
      </ul>
      <Problem message={answer.problem} />
      <p role="status">{statusOf(poll, options[(ours ?? 0) - 1]?.text, mayAnswer)}</p>
      <p className="small quiet">{turnoutOf(poll, roundTable.seats)}</p>
    </section>
  );
}

function statusOf({ isOpen }: StrawPoll, ours: string | undefined, mayAnswer: boolean): string {
  if (ours === undefined) return isOpen ? t(mayAnswer ? "strawPoll.tap" : "strawPoll.mayNot") : "";
  const answer = t("strawPoll.ours", { option: ours });
  return isOpen && mayAnswer ? `${answer} ${t("strawPoll.mayChange")}` : answer;
}
