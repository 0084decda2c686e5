import { useEffect, useState } from "react";
import { tryToStore } from "../../api/try-to-store.js";
import { Dialog, useDialogs } from "../../parts/forms/dialog.js";
import { t } from "../../messages/messages.js";

/** What each key moves the focus to. No key acts by itself, so a wrong one does no harm. */
const SHORTCUTS = [
  { key: "n", message: "shortcuts.next", target: ".next-step > *" },
  { key: "o", message: "finder.title", target: ".finder-button" },
  { key: "a", message: "shortcuts.agenda", target: ".item-menu > summary" },
  { key: "d", message: "shortcuts.delegations", target: "#tab-people" },
  { key: "?", message: "shortcuts.help", target: null },
] as const;

const STORAGE_KEY = "rotunda.shortcuts";
const isOn = (): boolean => localStorage.getItem(STORAGE_KEY) !== "off";

/** Returns the key, or the Latin letter at its place on a keyboard with other letters, such as an Arabic one. */
function latinKey({ key, code }: KeyboardEvent): string {
  if (key === "؟") return "?";
  return /^[ -\u024f]+$/.test(key) ? key.toLowerCase() : code.replace("Key", "").toLowerCase();
}

/** Listens for the keys of this page, except while the user types or a dialog is open. Ctrl+K calls `find`, also in a field. */
export function useShortcuts(find: () => void): void {
  const openDialog = useDialogs();
  useEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      const isTyping = (event.target as Element).closest("input, select, textarea, dialog") !== null;
      const pressed = latinKey(event);
      if (pressed === "k" && (event.ctrlKey || event.metaKey)) {
        event.preventDefault();
        if (!document.querySelector("dialog[open]")) find();
      }
      const shortcut = SHORTCUTS.find(({ key }) => key === pressed);
      if (!shortcut || isTyping || event.ctrlKey || event.altKey || event.metaKey || !isOn()) return;
      if (shortcut.target) document.querySelector<HTMLElement>(shortcut.target)?.focus();
      else openDialog((close) => <ShortcutsDialog onClose={close} />);
      event.preventDefault();
    };
    document.addEventListener("keydown", onKey);
    return () => document.removeEventListener("keydown", onKey);
  }, [openDialog, find]);
}

/** Lists the keys, and lets the user switch them off, because speech input can press them by accident. */
export function ShortcutsDialog({ onClose }: { readonly onClose: () => void }) {
  const [isActive, setActive] = useState(isOn);
  const toggle = (): void => {
    tryToStore(localStorage, STORAGE_KEY, isActive ? "off" : "on");
    setActive(!isActive);
  };
  return (
    <Dialog
      title={t("shortcuts.title")}
      onClose={onClose}
      actions={
        <button type="button" className="button" onClick={onClose}>
          {t("page.close")}
        </button>
      }
    >
      <dl className="shortcuts">
        {SHORTCUTS.map(({ key, message }) => (
          <div key={key}>
            <dt>
              <kbd>{key.toUpperCase()}</kbd>
            </dt>
            <dd>{t(message)}</dd>
          </div>
        ))}
      </dl>
      <label className="radio">
        <input type="checkbox" checked={isActive} onChange={toggle} />
        {t("shortcuts.use")}
      </label>
    </Dialog>
  );
}
