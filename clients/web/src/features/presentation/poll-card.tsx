import { type FormEvent, useId } from "react";
import { DelegateAnswerPollDocument } from "../../api/generated/presentations.js";
import { useAction } from "../../parts/forms/action.js";
import { LimitedInput } from "../../parts/forms/limited-field.js";
import { Problem } from "../../parts/problem.js";
import { UnsentWords } from "../../parts/forms/unsent-words.js";
import { useDraft } from "../../parts/forms/use-draft.js";
import { list } from "../../messages/formats.js";
import { t } from "../../messages/messages.js";
import { type Change, ownAnswer } from "./presentation-changes.js";
import { attributesOf, Label, useTranslated } from "../translation/translated.js";
import { Results } from "./results.js";
import { inWords, writtenPoll } from "./translated-poll.js";
import type { Presentation } from "./use-presentation.js";

type AnsweredPoll = Presentation["polls"][number];
interface Answer {
  readonly choices?: readonly number[];
  readonly words?: readonly string[];
}

interface PollCardProps {
  readonly poll: AnsweredPoll;
  /** Null if the page shows the number elsewhere. */
  readonly answerCount: number | null;
  readonly change: (change: Change) => void;
}

/** A poll for the people at the round table. The answer can be changed until the poll closes. */
export function PollCard({ poll: asked, answerCount, change }: PollCardProps) {
  const translated = useTranslated(writtenPoll(asked));
  const poll = inWords(asked, translated.parts);
  const answer = useAction(DelegateAnswerPollDocument);
  const heading = useId();
  const draft = useDraft(`poll answer ${poll.id}`);
  const unsent = draft.text === "" ? null : (JSON.parse(draft.text) as Answer);
  const entered = { answer: unsent ?? poll.myAnswer ?? {}, write: (next: Answer) => draft.write(JSON.stringify(next)) };
  const unsentWords = list([...(unsent?.choices ?? []).map((one) => poll.options[one - 1]!), ...given(unsent?.words)]);
  const send = ({ choices = [], words = [] }: Answer): void =>
    void answer.run({ input: { pollId: poll.id, choices: [...choices], words: [...words] } }).then((outcome) => {
      if (outcome?.kind !== "done") return;
      change(ownAnswer(poll.id, outcome.success.poll.myAnswer));
      draft.remove();
    });
  const hasTooFew = poll.answerCount !== null && poll.answerCount < poll.requiredAnswerCount;
  const isAnswered = poll.myAnswer !== null;
  return (
    <section className="panel stack poll" aria-labelledby={heading} data-state={poll.state}>
      <p className="small quiet">
        {t("presentation.poll")}
        {answerCount !== null && poll.state !== "SHOWN" && (
          <> · {t("presentation.poll.answers", { count: answerCount })}</>
        )}
      </p>
      <h3 id={heading} {...attributesOf(translated.parts[0]!)}>
        {poll.question}
      </h3>
      <Label of={translated} />
      {poll.state === "OPEN" && <Form poll={poll} send={send} isBusy={answer.isBusy} {...entered} />}
      {poll.state !== "OPEN" && !answer.isBusy && unsentWords !== "" && (
        <UnsentWords text={unsentWords} onDiscard={draft.remove} />
      )}
      <Problem message={answer.problem} />
      {poll.state === "OPEN" && (
        <p className="small quiet" role="status">
          {t(isAnswered ? "presentation.poll.recorded" : "presentation.poll.noBallot")}
        </p>
      )}
      {poll.state === "CLOSED" && <p>{t(hasTooFew ? "presentation.poll.tooFew" : "presentation.poll.closed")}</p>}
      {poll.state === "SHOWN" && <Results poll={poll} />}
    </section>
  );
}

interface FormProps {
  readonly poll: AnsweredPoll;
  readonly send: (answer: Answer) => void;
  readonly isBusy: boolean;
  /** What the user has entered, or else has sent. */
  readonly answer: Answer;
  readonly write: (answer: Answer) => void;
}

const given = (words: readonly string[] = []): string[] => words.flatMap((word) => word.trim() || []);

function Form(props: FormProps) {
  const { poll, send, isBusy } = props;
  if (poll.kind === "WORDS") return <Words {...props} />;
  if (poll.allowsSeveral) return <SeveralChoices {...props} />;
  const isScale = poll.kind === "SCALE";
  const labels = isScale ? ["1", "2", "3", "4", "5"] : poll.options;
  return (
    <>
      <div className={isScale ? "poll-scale" : "stack"} role="group" aria-label={poll.question}>
        {labels.map((label, index) => (
          <button
            key={index}
            type="button"
            className="button is-wide"
            aria-pressed={poll.myAnswer?.choices.includes(index + 1) ?? false}
            disabled={isBusy}
            onClick={() => send({ choices: [index + 1] })}
          >
            <bdi>{label}</bdi>
          </button>
        ))}
      </div>
      {isScale && (
        <p className="poll-ends small quiet">
          <bdi>{poll.options[0]}</bdi> <bdi>{poll.options[1]}</bdi>
        </p>
      )}
    </>
  );
}

function SeveralChoices({ poll, send, isBusy, answer, write }: FormProps) {
  const chosen = answer.choices ?? [];
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    send({ choices: chosen });
  };
  return (
    <form className="stack" onSubmit={submit}>
      {poll.options.map((label, index) => (
        <label key={index} className="poll-option">
          <input
            type="checkbox"
            checked={chosen.includes(index + 1)}
            onChange={({ target }) =>
              write({ choices: target.checked ? [...chosen, index + 1] : chosen.filter((one) => one !== index + 1) })
            }
          />
          <bdi>{label}</bdi>
        </label>
      ))}
      <button type="submit" className="button" disabled={isBusy || chosen.length === 0}>
        {t("presentation.poll.send")}
      </button>
    </form>
  );
}

const MAXIMUM_WORDS = 3;

function Words({ send, isBusy, answer, write }: FormProps) {
  const words = [...(answer.words ?? []), "", "", ""].slice(0, MAXIMUM_WORDS);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    send({ words: given(words) });
  };
  return (
    <form className="stack" onSubmit={submit}>
      {Array.from({ length: MAXIMUM_WORDS }, (_, index) => (
        <LimitedInput
          key={index}
          dir="auto"
          limit={30}
          aria-label={t("presentation.poll.word", { number: index + 1 })}
          placeholder={t("presentation.poll.word", { number: index + 1 })}
          value={words[index]}
          onChange={({ target }) => write({ words: words.with(index, target.value) })}
        />
      ))}
      <button type="submit" className="button" disabled={isBusy || given(words).length === 0}>
        {t("presentation.poll.send")}
      </button>
    </form>
  );
}
