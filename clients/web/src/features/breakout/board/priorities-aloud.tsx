import { use, useState } from "react";
import { AloudEnteredPrioritiesDocument, AloudNamePrioritiesDocument } from "../../../api/generated/said-aloud.js";
import { t } from "../../../messages/messages.js";
import { useApp } from "../../../parts/app-context.js";
import type { Closable } from "../../../parts/forms/form-dialog.js";
import { titleOf } from "../../../parts/round-table/topic-title.js";
import { useSend } from "../../../parts/forms/use-send.js";
import { action, type ChairAction, unless } from "../../chair/actions.js";
import { EntryDialog } from "../../chair/entry-dialog.js";
import { useRoundTable } from "../../chair/round-table-context.js";
import { openingWith } from "../../chair/use-opening.js";
import { BoardContext, useBoard, useBoardDialogs } from "./board-context.js";
import type { Ranking } from "../state/breakout-state.js";

export function usePrioritiesAloud(): ChairAction {
  const breakout = use(BoardContext)?.breakout;
  const opening = openingWith(useBoardDialogs());
  const ranking = breakout?.ranking;
  const lack = unless(breakout?.isOpen && ranking?.isOpen, "noRanking");
  return action("prioritiesAloud", lack, opening(PrioritiesDialog, { ranking: ranking! }));
}

function PrioritiesDialog({ ranking, onClose }: Closable & { readonly ranking: Ranking }) {
  const { id: breakoutId, topics } = useBoard().breakout;
  const { urql } = useApp().api;
  const ownId = useRoundTable().roundTable.myAdmission.delegation?.id;
  const send = useSend();
  const [ticked, setTicked] = useState<readonly string[]>([]);
  const chosen = topics.map(({ id }) => id).filter((id) => ticked.includes(id));
  const naming = (topicIds: string[]) => async (onBehalfOfId: string) => {
    // With this guard, an entry that is held up on its way cannot replace a later one of the same person.
    const variables = { breakoutId, delegationId: onBehalfOfId };
    const { data } = await urql.query(AloudEnteredPrioritiesDocument, variables, { requestPolicy: "network-only" });
    const { ourPriorities, myEnteredPriorities } = data?.breakout?.ranking ?? {};
    const earlier = onBehalfOfId === ownId ? ourPriorities : myEnteredPriorities;
    const expectedTopicIds = earlier?.map(({ id }) => id) ?? [];
    const input = { rankingId: ranking.id, topicIds, expectedTopicIds, onBehalfOfId };
    return send(AloudNamePrioritiesDocument, { input });
  };
  return (
    <EntryDialog title={t("aloud.priorities")} enter={naming(chosen)} takeBack={naming([])} onClose={onClose}>
      <fieldset>
        <legend>{t("aloud.priorities.count", { max: ranking.priorityCount })}</legend>
        {topics.map((topic) => (
          <label key={topic.id} className="radio">
            <input
              type="checkbox"
              ref={(box) => box?.setCustomValidity(chosen.length === 0 ? t("aloud.priorities.none") : "")}
              checked={chosen.includes(topic.id)}
              disabled={chosen.length >= ranking.priorityCount && !chosen.includes(topic.id)}
              onChange={({ target }) =>
                setTicked(target.checked ? [...chosen, topic.id] : chosen.filter((id) => id !== topic.id))
              }
            />
            <bdi>{titleOf(topic)}</bdi>
          </label>
        ))}
      </fieldset>
    </EntryDialog>
  );
}
