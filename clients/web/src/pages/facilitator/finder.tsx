import { type KeyboardEvent, useEffect, useId, useState } from "react";
import { type ChairAction, labelOfAction } from "../../features/chair/actions.js";
import { PlainDialog } from "../../features/chair/plain-dialog.js";
import { isKey, t } from "../../messages/messages.js";
import type { Closable } from "../../parts/forms/form-dialog.js";
import { searchable } from "../../parts/names.js";
import { type ActionGroup, useAllActions } from "./all-actions.js";
import { hasPhrase } from "./has-phrase.js";

interface Found {
  readonly key: string;
  readonly entry: ChairAction;
  readonly label: string;
  readonly hint: string;
  /** What it concerns, which is also where its menu stands. */
  readonly home: string;
}

/** Finds any action by its label or its formal name, and says why one is not possible now. */
export function Finder({ onClose }: Closable) {
  const id = useId();
  const [typed, setTyped] = useState("");
  const [activeKey, setActiveKey] = useState<string>();
  const found = find(useAllActions(), typed);
  const active = Math.max(
    0,
    found.findIndex(({ key }) => key === activeKey),
  );
  useEffect(
    () => void document.getElementById(`${id}-${active}`)?.scrollIntoView({ block: "nearest" }),
    [id, active, typed],
  );
  const choose = ({ entry }: Found): void => {
    if (entry.lack) return;
    // This returns the focus first, so that the action can move it.
    document.getElementById(id)?.closest("dialog")?.close();
    onClose();
    void entry.run();
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (found.length === 0) return;
    if (step) setActiveKey(found.at((active + step) % found.length)!.key);
    else if (event.key === "Enter" && !event.repeat && !event.nativeEvent.isComposing) choose(found[active]!);
    else return;
    event.preventDefault();
  };
  return (
    <PlainDialog title={t("finder.title")} onClose={onClose}>
      <input
        role="combobox"
        dir="auto"
        autoComplete="off"
        aria-label={t("finder.title")}
        aria-expanded={found.length > 0}
        aria-controls={id}
        aria-activedescendant={found.length > 0 ? `${id}-${active}` : undefined}
        placeholder={t("finder.examples")}
        value={typed}
        onChange={({ target }) => (setTyped(target.value), setActiveKey(undefined))}
        onKeyDown={onKeyDown}
      />
      <ul id={id} className="found" role="listbox" aria-label={t("finder.title")} hidden={found.length === 0}>
        {found.map((result, index) => (
          <li
            key={result.key}
            id={`${id}-${index}`}
            role="option"
            aria-selected={index === active}
            aria-disabled={result.entry.lack !== null}
            onClick={() => choose(result)}
          >
            <strong>{result.label}</strong> <bdi className="small quiet">{result.home}</bdi>{" "}
            <small>
              {result.entry.lack ? t("finder.notNow", { reason: t(`notNow.${result.entry.lack}`) }) : result.hint}
            </small>
          </li>
        ))}
      </ul>
      <p role="status">{found.length === 0 && t("finder.nothing")}</p>
    </PlainDialog>
  );
}

/**
 * The order follows the words alone, and not what is possible. Otherwise Enter would take a distant match in place of the
 * action that the user has named, if that is not possible now.
 */
function find(groups: readonly ActionGroup[], typed: string): Found[] {
  const words = searchable(typed).match(/[\p{L}\p{N}]+/gu) ?? [];
  const all = groups.flatMap(({ home, actions }, group) =>
    actions.map((entry): Found => {
      const hint = `actionHint.${entry.name}`;
      return {
        key: `${group} ${entry.name}`,
        entry,
        home,
        label: labelOfAction(entry),
        hint: isKey(hint) ? t(hint) : "",
      };
    }),
  );
  if (words.length === 0) return all.filter(({ entry }) => !entry.lack);
  const hasWords = (text: string): boolean => words.every((word) => searchable(text).includes(word));
  const rankOf = ({ label, hint, home }: Found): number =>
    [hasPhrase(label, typed), hasPhrase(hint, typed), hasWords(label), hasWords(`${label} ${hint} ${home}`)].indexOf(
      true,
    );
  return all.filter((result) => rankOf(result) >= 0).sort((a, b) => rankOf(a) - rankOf(b));
}
