import { useState } from "react";
import { AloudAnswerStrawPollDocument } from "../../api/generated/said-aloud.js";
import { t } from "../../messages/messages.js";
import type { Closable } from "../../parts/forms/form-dialog.js";
import { useSend } from "../../parts/forms/use-send.js";
import { action, type ChairAction, unless } from "../chair/actions.js";
import { EntryDialog } from "../chair/entry-dialog.js";
import { useRoundTable } from "../chair/round-table-context.js";
import { useOpening } from "../chair/use-opening.js";
import { useStrawPoll } from "./use-straw-poll.js";

export function useAnswerAloud(): ChairAction {
  const { openStrawPoll } = useRoundTable().roundTable;
  const opening = useOpening();
  return action(
    "answerAloud",
    unless(openStrawPoll, "noOpenPoll"),
    opening(AnswerDialog, { id: openStrawPoll?.id ?? "" }),
  );
}

function AnswerDialog({ id, onClose }: Closable & { readonly id: string }) {
  const { poll } = useStrawPoll(id);
  const send = useSend();
  const [chosen, choose] = useState<number | null>(null);
  const answering = (option: number) => (onBehalfOfId: string) => {
    const expectedOption = poll?.answers.get(onBehalfOfId) ?? null;
    return send(AloudAnswerStrawPollDocument, { input: { strawPollId: id, option, expectedOption, onBehalfOfId } });
  };
  return (
    <EntryDialog
      title={t("aloud.answer")}
      enter={chosen === null ? null : answering(chosen)}
      takeBack={answering(0)}
      onClose={onClose}
    >
      <fieldset>
        <legend dir="auto">{poll?.question ?? t("page.loading")}</legend>
        {poll?.options.map((option, index) => (
          <label key={index} className="radio">
            <input
              type="radio"
              name="option"
              required
              checked={chosen === index + 1}
              onChange={() => choose(index + 1)}
            />
            <bdi>{option}</bdi>
          </label>
        ))}
      </fieldset>
    </EntryDialog>
  );
}
