import { useEffect, useState } from "react";
import { t } from "../../messages/messages.js";

/** Copies a text and confirms it for three seconds. A failure stays visible. */
export function CopyButton({ text, label = t("page.copy") }: { readonly text: string; readonly label?: string }) {
  const [result, setResult] = useState<"page.copied" | "page.notCopied" | null>(null);
  useEffect(() => {
    if (result !== "page.copied") return;
    const timer = setTimeout(() => setResult(null), 3_000);
    return () => clearTimeout(timer);
  }, [result]);
  const copy = async (button: HTMLElement): Promise<void> => {
    try {
      await navigator.clipboard.writeText(text);
      setResult("page.copied");
    } catch {
      setResult(copySelection(text, button) ? "page.copied" : "page.notCopied");
    }
  };
  return (
    <button
      type="button"
      className="button is-small"
      onClick={({ currentTarget }) => void copy(currentTarget)}
      aria-live="polite"
    >
      {result ? t(result) : label}
    </button>
  );
}

/** Works where there is no clipboard API, as over plain HTTP. Returns whether the browser has copied the text. */
function copySelection(text: string, button: HTMLElement): boolean {
  const field = Object.assign(document.createElement("textarea"), { value: text, readOnly: true });
  Object.assign(field.style, { position: "fixed", opacity: "0" });
  button.after(field); // outside of an open dialog, nothing can be selected
  field.select();
  const isCopied = document.execCommand("copy");
  field.remove();
  button.focus();
  return isCopied;
}
