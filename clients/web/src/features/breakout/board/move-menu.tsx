import { type KeyboardEvent, useEffect, useId, useLayoutEffect, useRef, useState } from "react";
import { isRightToLeft, t } from "../../../messages/messages.js";
import type { Closable } from "../../../parts/forms/form-dialog.js";
import { searchable } from "../../../parts/names.js";
import { shortTitleOf, titleOf } from "../../../parts/round-table/topic-title.js";
import { useRoundTable } from "../../chair/round-table-context.js";
import { useBoard, useBoardDialogs } from "./board-context.js";
import type { Idea } from "../state/breakout-state.js";
import { EditDialog, WithdrawDialog } from "./idea-dialogs.js";
import { useGrouping } from "./use-grouping.js";
import { useShowing } from "./use-showing.js";
import "./move-menu.css";

interface MoveMenuProps extends Closable {
  /** The idea as it was when the menu opened. */
  readonly idea: Idea;
  /** Its element in the list. */
  readonly row: HTMLElement;
}

interface Choice {
  readonly key: string;
  readonly label: string;
  /** What typed letters are looked for in, if that is more than the label. */
  readonly words?: string;
  readonly run: () => unknown;
  /** Whether the idea stays in its list. */
  readonly stays?: boolean;
}

/** Where an idea can go. Letters filter, the arrows choose, Enter moves and Escape leaves. */
export function MoveMenu({ idea, row, onClose }: MoveMenuProps) {
  const id = useId();
  const menu = useMenuBeside(row);
  const [typed, setTyped] = useState("");
  const [active, setActive] = useState(0);
  const choices = useChoices(idea, typed.trim());
  useEffect(() => void document.getElementById(`${id}-${active}`)?.scrollIntoView({ block: "nearest" }), [id, active]);
  const choose = ({ run, stays }: Choice): void => {
    menu.current?.close();
    onClose();
    if (!stays) ((row.nextElementSibling ?? row.previousElementSibling) as HTMLElement | null)?.focus();
    void run();
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const step = { ArrowDown: 1, ArrowUp: choices.length - 1 }[event.key];
    if (step !== undefined) setActive((active + step) % choices.length);
    else if (event.key === "Enter" && !event.nativeEvent.isComposing) choose(choices[active]!);
    else return;
    event.preventDefault();
  };
  return (
    <dialog
      ref={menu}
      className="move-menu"
      aria-label={t("board.moveTo")}
      onClose={onClose}
      onClick={({ target, currentTarget }) => target === currentTarget && currentTarget.close()}
    >
      <input
        role="combobox"
        dir="auto"
        autoComplete="off"
        aria-expanded="true"
        aria-controls={id}
        aria-activedescendant={`${id}-${active}`}
        aria-label={t("board.findTopic")}
        placeholder={t("board.findTopic")}
        value={typed}
        onChange={({ target }) => (setTyped(target.value), setActive(0))}
        onKeyDown={onKeyDown}
      />
      <ul id={id} role="listbox" aria-label={t("board.moveTo")}>
        {choices.map((choice, index) => (
          <li
            key={choice.key}
            id={`${id}-${index}`}
            role="option"
            aria-selected={index === active}
            onClick={() => choose(choice)}
          >
            <bdi>{choice.label}</bdi>
          </li>
        ))}
      </ul>
    </dialog>
  );
}

function useChoices(idea: Idea, typed: string): readonly Choice[] {
  const { breakout, mayLead } = useBoard();
  const showing = useShowing().choiceFor({ kind: "IDEA", id: idea.id });
  const { mayPreside } = useRoundTable();
  const { move, createTopic } = useGrouping();
  const openDialog = useBoardDialogs();
  /** The choices keep their places while somebody else adds or merges topics. */
  const [topics] = useState(breakout.topics.filter(({ id }) => id !== idea.topic?.id));
  const matches = ({ label, words = label }: Choice): boolean => searchable(words).includes(searchable(typed));
  // Enter after the title of a new topic, such as "Screen", must not put the idea before the room.
  const beginsWithTyped = ({ label }: Choice): boolean => searchable(label).startsWith(searchable(typed));
  const toTopics = topics.map((topic) => ({
    key: topic.id,
    label: shortTitleOf(topic),
    words: titleOf(topic),
    run: () => move(idea, topic),
  }));
  const edit = (): void => openDialog((close) => <EditDialog idea={idea} onClose={close} />);
  const withdraw = (): void => openDialog((close) => <WithdrawDialog idea={idea} onClose={close} />);
  const isTopic = breakout.topics.some(({ id, ideaId }) => ideaId === idea.id && id === idea.topic?.id);
  const others: readonly Choice[] = [
    ...(isTopic ? [] : [{ key: "new", label: t("board.makeTopic"), run: () => createTopic(idea) }]),
    ...(idea.topic ? [{ key: "none", label: t("board.notGrouped"), run: () => move(idea, null) }] : []),
    ...(mayLead ? [{ key: "show", ...showing, stays: true }] : []),
    ...(idea.isEnteredByStaff && breakout.isOpen
      ? [{ key: "edit", label: `${t("board.editIdea")} …`, run: edit, stays: true }]
      : []),
    ...(idea.isEnteredByStaff || mayPreside
      ? [{ key: "withdraw", label: `${t("breakout.withdrawNow")} …`, run: withdraw, stays: true }]
      : []),
  ];
  const titled = {
    key: "titled",
    label: t("board.newTopicNamed", { title: typed }),
    run: () => createTopic(idea, typed),
  };
  return [
    ...toTopics.filter(matches),
    ...others.filter((choice) => matches(choice) && (choice.key !== "show" || beginsWithTyped(choice))),
    ...(typed ? [titled] : []),
  ];
}

/** The distance from the edges of the window and from the idea, in pixels. */
const GAP = 8;
/** The field and two choices. */
const LEAST_HEIGHT = 160;

/**
 * Opens a modal dialog that leaves the element in view: below it, or else beside it, or else on the side with more room, where
 * its list scrolls.
 */
function useMenuBeside(element: HTMLElement) {
  const menu = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => {
    const dialog = menu.current!;
    dialog.showModal();
    const { left, right, top, bottom } = element.getBoundingClientRect();
    const { offsetWidth: width, offsetHeight: height, style } = dialog;
    const [start, end] = isRightToLeft() ? [innerWidth - right, innerWidth - left] : [left, right];
    const within = (place: number, room: number): string => `${Math.max(GAP, Math.min(place, room - GAP))}px`;
    const [above, below] = [top - 2 * GAP, innerHeight - bottom - 2 * GAP];
    const beside = [end + GAP, start - GAP - width].find((place) => place >= GAP && place + width + GAP <= innerWidth);
    if (height > below && beside !== undefined) {
      style.insetInlineStart = `${beside}px`;
      style.insetBlockStart = within(top, innerHeight - height);
    } else {
      const isBelow = height <= below || below >= above;
      const room = Math.max(LEAST_HEIGHT, isBelow ? below : above);
      style.insetInlineStart = within(start, innerWidth - width);
      style.maxBlockSize = `${room}px`;
      style[isBelow ? "insetBlockStart" : "insetBlockEnd"] = `${innerHeight - room - GAP}px`;
    }
    return () => dialog.close();
  }, [element]);
  return menu;
}
