import { useEffect, useState } from "react";
import { FacilitatorClosePollDocument } from "../../api/generated/presentation-actions.js";
import { t } from "../../messages/messages.js";
import { useFeed } from "../../parts/app-context.js";
import { useAction } from "../../parts/forms/action.js";
import { type Closable, FormDialog } from "../../parts/forms/form-dialog.js";
import { warningOf } from "./too-few-answers.js";
import { usePolls } from "./use-polls.js";
import { type Presentation, usePresentation } from "./use-presentation.js";

/** Asks before the chair's next step closes the last open poll of a presentation. */
export function ClosePollDialog({ id, onClose }: Closable & { readonly id: string }) {
  const { presentation } = usePresentation(id, 0, useFeed());
  return presentation && <Question presentation={presentation} onClose={onClose} />;
}

function Question({ presentation, onClose }: Closable & { readonly presentation: Presentation }) {
  const open = usePolls(presentation).filter(({ state }) => state === "OPEN");
  const close = useAction(FacilitatorClosePollDocument);
  // A poll that a speaker opens meanwhile is not the one that the chair means.
  const [pollId] = useState(open.at(-1)?.id);
  const poll = open.find(({ id }) => id === pollId);
  useEffect(() => void (poll || onClose()), [poll, onClose]);
  if (!poll) return null;
  const title = t("presentation.polls.close");
  const send = () => close.run({ input: { pollId: poll.id } });
  return (
    <FormDialog title={title} label={title} action={close} onSend={send} onClose={onClose}>
      <p dir="auto">{poll.question}</p>
      <p>{t("presentation.poll.answers", { count: poll.answerCount ?? 0 })}</p>
      <p>
        <strong role="alert">{warningOf(poll)}</strong> {t("presentation.polls.closeWords")}
      </p>
    </FormDialog>
  );
}
