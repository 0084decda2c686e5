import type { ReactNode } from "react";
import { ActionButtons } from "../../../features/chair/action-menu.js";
import { isUndecided } from "../../../features/chair/questions.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import type { Item } from "../../../features/chair/types.js";
import { UnreadCount } from "../../../features/unread/unread-mark.js";
import { t } from "../../../messages/messages.js";
import { enumLabel } from "../../../parts/forms/action.js";
import { Menu } from "../../../parts/menu.js";
import { useTextListActions } from "./text-actions.js";

/** "Text 1 of 2": the texts and drafts of the item, and the actions that change this list. */
export function TextChoice({ isOfList = false }: { readonly isOfList?: boolean }) {
  const { item, textId, drafts, draftId, chooseText, chooseDraft, reloadDrafts } = useRoundTable();
  const actions = useTextListActions();
  const texts = item?.recommendations ?? [];
  const own = drafts.filter(({ agendaItemId }) => agendaItemId === item?.id);
  const ids = [...texts.filter(({ state }) => state !== "MERGED"), ...own].map(({ id }) => id);
  const shownId = isOfList ? "" : (draftId ?? textId ?? "");
  if (ids.length === 0 && actions.every(({ lack }) => lack)) return null;
  const label = ids.includes(shownId)
    ? t("text.numberOf", { number: ids.indexOf(shownId) + 1, count: ids.length })
    : t("text.list");
  const entry = (id: string, title: string, note: string, choose: (id: string) => void): ReactNode => (
    <li key={id}>
      <button type="button" className="button is-plain" aria-current={id === shownId} onClick={() => choose(id)}>
        <bdi>{title}</bdi> <UnreadCount of={[{ id }]} /> <span className="small quiet item-state">{note}</span>
      </button>
    </li>
  );
  return (
    <Menu className="text-choice" label={label} onOpen={reloadDrafts}>
      {() => (
        <>
          <ul>
            {texts.map((text) => entry(text.id, text.title, stateOf(text), chooseText))}
            {own.map(({ id, title }) => entry(id, title, t("text.privateDraft"), chooseDraft))}
          </ul>
          <ActionButtons actions={actions} />
        </>
      )}
    </Menu>
  );
}

/** A result is told only when it is announced. */
const stateOf = (text: Item["recommendations"][number]): string =>
  isUndecided(text) || text.ballots.some(({ state }) => state === "CLOSED") ? "" : enumLabel("textState", text.state);
