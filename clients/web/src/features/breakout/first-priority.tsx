import { useState } from "react";
import { PrivateDraftsDocument } from "../../api/generated/private-drafts.js";
import { t } from "../../messages/messages.js";
import { useDialogs } from "../../parts/dialog.js";
import { usePolledQuery } from "../../parts/use-polled-query.js";
import { useRoundTable } from "../chair/round-table-context.js";
import { useNewDraft } from "../writing/use-new-draft.js";
import { useBoard } from "./board-context.js";
import { firstPriorities } from "./board-situation.js";
import type { Topic } from "./breakout-state.js";
import { type Closable, FormDialog } from "../../parts/form-dialog.js";
import { titleOf } from "../../parts/topic-title.js";
import { TopicTitle } from "./idea-parts.js";

/** Begins a chair's text from the first priority. If topics share the rank, the chair chooses one. */
export function useDraftFromPriority(isNext: boolean) {
  // If the rapporteur begins the draft, the next step is to show it.
  usePolledQuery(PrivateDraftsDocument, { id: useRoundTable().roundTable.id }, isNext ? 5 : null);
  const { breakout, item } = useBoard();
  const openDialog = useDialogs();
  const { begin, isBusy, problem } = useNewDraft();
  const topics = firstPriorities(breakout);
  const run = (): unknown =>
    topics.length > 1
      ? openDialog((close) => <SharedRankDialog topics={topics} onClose={close} />)
      : begin(item.id, titleOf(topics[0]!), topics[0]!.id);
  return { run, isBusy, problem };
}

function SharedRankDialog({ topics, onClose }: Closable & { readonly topics: readonly Topic[] }) {
  const { item } = useBoard();
  const draft = useNewDraft();
  const [chosen, choose] = useState(topics[0]!);
  const title = t("board.step.draftFromPriority");
  const send = () => draft.begin(item.id, titleOf(chosen), chosen.id);
  return (
    <FormDialog title={title} label={title} action={draft} onSend={send} onClose={onClose}>
      <fieldset>
        <legend>{t("board.sharedRank")}</legend>
        {topics.map((topic) => (
          <label key={topic.id} className="radio">
            <input type="radio" name="topic" checked={topic === chosen} onChange={() => choose(topic)} />
            <TopicTitle topic={topic} />
          </label>
        ))}
      </fieldset>
    </FormDialog>
  );
}
