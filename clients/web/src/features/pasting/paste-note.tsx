import "./pasting.css";
import { useEffect, useRef, useState } from "react";
import { t } from "../../messages/messages.js";
import { Problem } from "../../parts/problem.js";
import type { LeftOut } from "./left-out.js";
import type { PastedText } from "./pasted-text.js";

interface PasteNoteProps extends Pick<PastedText, "leftOut"> {
  readonly kept: readonly LeftOut[];
  /** Returns false if the pasted words have been edited. */
  readonly onKeep: (kept: readonly LeftOut[]) => boolean;
}

/** Names the words that a paste has left out, and offers to put them back. */
export function PasteNote({ leftOut, kept, onKeep }: PasteNoteProps) {
  const [isEdited, setEdited] = useState(false);
  const note = useRef<HTMLDivElement>(null);
  useEffect(() => {
    setEdited(false);
    note.current?.firstElementChild?.scrollIntoView({ block: "nearest" });
  }, [leftOut]);
  const toggle = (kind: LeftOut): void =>
    setEdited(!onKeep(kept.includes(kind) ? kept.filter((one) => one !== kind) : [...kept, kind]));
  return (
    <div className="notice is-warning small paste-note" role="alert" ref={note}>
      {leftOut.map(({ kind, passages }) => (
        <div key={kind} role="group" aria-label={t(`paste.${kind}`)}>
          <strong>{t(kept.includes(kind) ? "paste.kept" : "paste.leftOut", { kind: t(`paste.${kind}`) })}</strong>
          <Passages text={passages.join(" · ")} />
          <button type="button" className="button is-small" onClick={() => toggle(kind)}>
            {t(kept.includes(kind) ? "paste.omit" : "paste.putBack")}
          </button>
        </div>
      ))}
      <Problem message={isEdited ? t("paste.edited") : null} />
    </div>
  );
}

/** A long list scrolls, which the keyboard can do only with the focus. */
function Passages({ text }: { readonly text: string }) {
  return (
    <p dir="auto" tabIndex={text.length > 120 ? 0 : undefined}>
      {text}
    </p>
  );
}
