import {
  FacilitatorCloseStrawPollDocument,
  FacilitatorCorrectStrawPollDocument,
  FacilitatorDiscardStrawPollDocument,
} from "../../api/generated/straw-polls.js";
import { locale, t } from "../../messages/messages.js";
import { useAction } from "../../parts/forms/action.js";
import { type Closable, FormDialog } from "../../parts/forms/form-dialog.js";
import { useDraft } from "../../parts/forms/use-draft.js";
import { useWrittenLanguage } from "../../parts/languages/language-choice.js";
import { useRoundTable } from "../chair/round-table-context.js";
import { useReportChange } from "../chair/undo.js";
import { optionsIn, OwnWords } from "./ask-dialog.js";
import { turnoutOf } from "./parts.js";
import type { StrawPoll } from "./straw-poll-store.js";
import { useStrawPoll } from "./use-straw-poll.js";

export type PollDialogProps = Closable & { readonly poll: StrawPoll };

/** A dialog gets the straw poll as it was when it opened. Answers arrive meanwhile, and a colleague can close it. */
const useCurrent = (poll: StrawPoll): StrawPoll => useStrawPoll(poll.id).poll ?? poll;

export function CorrectDialog({ poll, onClose }: PollDialogProps) {
  const { isOpen } = useCurrent(poll);
  const correct = useAction(FacilitatorCorrectStrawPollDocument);
  const say = useReportChange();
  const question = useDraft(`straw question ${poll.id}`, poll.question);
  const options = useDraft(`straw options ${poll.id}`, poll.hasOwnOptions ? poll.options.join("\n") : "");
  const stored = poll.questionLocale ?? locale();
  const language = useWrittenLanguage(question.name, `${question.text}\n${options.text}`, {
    expected: stored,
    present: `${question.present}\n${options.present}`,
  });
  const send = async () => {
    const written = isOpen ? language.locale : stored;
    // Otherwise the standard question would become the chair's own, and lose its translations.
    if (question.key === "" && options.key === "" && written === stored) return { kind: "done" };
    const words = { question: question.text, options: optionsIn(options), locale: written };
    const outcome = await correct.run({ input: { strawPollId: poll.id, ...words } });
    if (outcome?.kind !== "done") return outcome;
    for (const draft of [question, options, language]) draft.remove();
    say(t("strawPoll.corrected"), null);
    return outcome;
  };
  const label = t(isOpen ? "strawPoll.askAgain" : "strawPoll.save");
  return (
    <FormDialog title={t("strawPoll.correct")} label={label} action={correct} onSend={send} onClose={onClose}>
      <div className="straw-form">
        <OwnWords question={question} options={options} language={isOpen ? language : null} />
        <p className="notice">{t(isOpen ? "strawPoll.correctOpen" : "strawPoll.correctClosed")}</p>
        {!isOpen && <p className="notice is-warning">{t("strawPoll.correctWarning")}</p>}
      </div>
    </FormDialog>
  );
}

export function DiscardDialog({ poll, onClose }: PollDialogProps) {
  const discard = useAction(FacilitatorDiscardStrawPollDocument);
  const say = useReportChange();
  const send = async () => {
    const outcome = await discard.run({ input: { strawPollId: poll.id } });
    if (outcome?.kind === "done") say(t("strawPoll.discarded"), null);
    return outcome;
  };
  const title = t("strawPoll.discardNow");
  return (
    <FormDialog title={title} label={title} action={discard} onSend={send} onClose={onClose}>
      <p dir="auto" lang={poll.questionLocale?.toLowerCase()}>
        <strong>{poll.question}</strong>
      </p>
      <p>{t("strawPoll.discardWords")}</p>
    </FormDialog>
  );
}

/** Asks before a straw poll is closed while answers are missing. */
export function CloseDialog({ poll, onClose }: PollDialogProps) {
  const { seats } = useRoundTable().roundTable;
  const close = useAction(FacilitatorCloseStrawPollDocument);
  const send = () => close.run({ input: { strawPollId: poll.id } });
  const title = t("strawPoll.close");
  return (
    <FormDialog title={title} label={t("strawPoll.closeNow")} action={close} onSend={send} onClose={onClose}>
      <p>{turnoutOf(useCurrent(poll), seats)}</p>
      <p>{t("strawPoll.closeWords")}</p>
    </FormDialog>
  );
}
