import { type FormEvent, useId, useState } from "react";
import {
  FacilitatorClosePollDocument,
  FacilitatorDeletePollDocument,
  FacilitatorOpenPollDocument,
  FacilitatorPreparePollDocument,
  FacilitatorShowPollResultsDocument,
} from "../../api/generated/presentation-actions.js";
import type { PollKind } from "../../api/generated/types.js";
import { enumLabel, useAction } from "../../parts/forms/action.js";
import { Confirmation } from "../../parts/forms/confirmation.js";
import { LimitedInput } from "../../parts/forms/limited-field.js";
import { Problem } from "../../parts/problem.js";
import { useDraft } from "../../parts/forms/use-draft.js";
import { LanguageChoice, useWrittenLanguage } from "../../parts/languages/language-choice.js";
import { t } from "../../messages/messages.js";
import { QUOTAS } from "../limits/limits.js";
import { QuotaWarning } from "../limits/warnings.js";
import { Label, useTranslated } from "../translation/translated.js";
import { Results } from "./results.js";
import { inWords, writtenPoll } from "./translated-poll.js";
import { warningOf } from "./too-few-answers.js";
import { usePolls } from "./use-polls.js";
import type { Poll, Presentation } from "./use-presentation.js";

interface PollControlsProps {
  readonly presentation: Presentation;
}

/** The polls for the chair and the speakers: prepare, open, close, and show the results. */
export function PollControls({ presentation }: PollControlsProps) {
  const heading = useId();
  const [isPreparing, setPreparing] = useState(false);
  const polls = usePolls(presentation);
  return (
    <section className="panel stack" aria-labelledby={heading}>
      <h3 id={heading}>{t("presentation.polls.run")}</h3>
      <ul className="stack">
        {polls.map((poll) => (
          <PollRow key={poll.id} poll={poll} />
        ))}
      </ul>
      <QuotaWarning pollsOfPresentation={polls.length} />
      {isPreparing ? (
        <PrepareForm presentationId={presentation.id} onClose={() => setPreparing(false)} />
      ) : (
        <button
          type="button"
          className="button is-small"
          disabled={polls.length >= QUOTAS.pollsOfPresentation}
          onClick={() => setPreparing(true)}
        >
          {t("presentation.polls.prepare")}
        </button>
      )}
    </section>
  );
}

/** No step of a poll can be undone, so each asks first. */
const QUESTIONS = {
  open: "presentation.polls.openWords",
  close: "presentation.polls.closeWords",
  show: "presentation.polls.showWords",
  delete: "presentation.polls.deleteWords",
} as const;
type Step = keyof typeof QUESTIONS;

const STEPS: Record<Poll["state"], readonly Step[]> = {
  PREPARED: ["open", "delete"],
  OPEN: ["close"],
  CLOSED: ["show"],
  SHOWN: [],
};

function PollRow({ poll }: { readonly poll: Poll }) {
  const open = useAction(FacilitatorOpenPollDocument);
  const close = useAction(FacilitatorClosePollDocument);
  const show = useAction(FacilitatorShowPollResultsDocument);
  const remove = useAction(FacilitatorDeletePollDocument);
  const actions = { open, close, show, delete: remove };
  const translated = useTranslated(writtenPoll(poll));
  const shown = inWords(poll, translated.parts);
  const offered = STEPS[poll.state];
  const [chosen, choose] = useState<Step | null>(null);
  /** The question ends when somebody else moves the poll on. */
  const asked = offered.find((step) => step === chosen);
  return (
    <li className="remark">
      <p dir="auto">
        <strong>{shown.question}</strong>
      </p>
      {poll.state !== "PREPARED" && <Label of={translated} />}
      <p className="small quiet">
        {enumLabel("pollState", poll.state)}
        {poll.state !== "PREPARED" && <> · {t("presentation.poll.answers", { count: poll.answerCount ?? 0 })}</>}
      </p>
      {poll.state === "SHOWN" && <Results poll={shown} />}
      {asked ? (
        <Confirmation
          label={t(`presentation.polls.${asked}`)}
          action={actions[asked]}
          onCancel={() => choose(null)}
          onConfirm={() => void actions[asked].run({ input: { pollId: poll.id } })}
        >
          {asked === "close" && <strong role="alert">{warningOf(poll)}</strong>} {t(QUESTIONS[asked])}
        </Confirmation>
      ) : (
        <div className="row-of-buttons">
          {offered.map((step) => (
            <button
              key={step}
              type="button"
              className={step === "delete" ? "button is-plain" : "button"}
              onClick={() => choose(step)}
            >
              {t(`presentation.polls.${step}`)}
            </button>
          ))}
        </div>
      )}
    </li>
  );
}

const KINDS: readonly PollKind[] = ["CHOICE", "SCALE", "WORDS"];

interface NewPoll {
  readonly kind: PollKind;
  readonly question: string;
  /** One option per line. */
  readonly options: string;
  readonly allowsSeveral: boolean;
}

const EMPTY_POLL: NewPoll = { kind: "CHOICE", question: "", options: "", allowsSeveral: false };

function PrepareForm({ presentationId, onClose }: { readonly presentationId: string; readonly onClose: () => void }) {
  const draft = useDraft(`poll ${presentationId}`, JSON.stringify(EMPTY_POLL));
  const poll = JSON.parse(draft.text) as NewPoll;
  const { kind, question, options, allowsSeveral } = poll;
  const change = (next: Partial<NewPoll>): void => draft.write(JSON.stringify({ ...poll, ...next }));
  const language = useWrittenLanguage(draft.name, `${question}\n${options}`);
  const prepare = useAction(FacilitatorPreparePollDocument);
  const submit = async (event: FormEvent): Promise<void> => {
    event.preventDefault();
    const lines = options.split("\n").flatMap((line) => line.trim() || []);
    const input = {
      presentationId,
      kind,
      question: question.trim(),
      options: kind === "WORDS" ? [] : lines,
      allowsSeveral: kind === "CHOICE" && allowsSeveral,
      locale: language.locale,
      idempotencyKey: draft.key + language.locale,
    };
    if ((await prepare.run({ input }))?.kind !== "done") return;
    draft.remove();
    language.remove();
    onClose();
  };
  return (
    <form className="stack" onSubmit={(event) => void submit(event)}>
      <label>
        {t("presentation.polls.question")}
        <LimitedInput
          dir="auto"
          limit={300}
          value={question}
          onChange={({ target }) => change({ question: target.value })}
        />
      </label>
      <label>
        {t("presentation.polls.kind")}
        <select value={kind} onChange={({ target }) => change({ kind: target.value as PollKind })}>
          {KINDS.map((one) => (
            <option key={one} value={one}>
              {enumLabel("pollKind", one)}
            </option>
          ))}
        </select>
      </label>
      {kind !== "WORDS" && (
        <label>
          {t(kind === "CHOICE" ? "presentation.polls.options" : "presentation.polls.ends")}
          <textarea
            dir="auto"
            rows={kind === "CHOICE" ? 4 : 2}
            value={options}
            onChange={({ target }) => change({ options: target.value })}
          />
        </label>
      )}
      {kind === "CHOICE" && (
        <label className="poll-option">
          <input
            type="checkbox"
            checked={allowsSeveral}
            onChange={({ target }) => change({ allowsSeveral: target.checked })}
          />
          {t("presentation.polls.several")}
        </label>
      )}
      <LanguageChoice language={language} />
      <Problem message={prepare.problem} />
      <div className="row-of-buttons">
        <button type="button" className="button" onClick={onClose}>
          {t("page.back")}
        </button>
        <button type="submit" className="button" disabled={prepare.isBusy || question.trim() === ""}>
          {t("presentation.polls.save")}
        </button>
      </div>
    </form>
  );
}
