import "./text.css";
import type { FacilitatorTextChangesQuery } from "../../api/generated/types.js";
import { t } from "../../messages/messages.js";
import { enumLabel } from "../forms/action.js";
import { tabStops } from "./tab-stops.js";

type Change = NonNullable<FacilitatorTextChangesQuery["recommendation"]>["currentVersion"]["diff"][number];

/**
 * The changes between two versions, paragraph by paragraph. Inserted words are underlined and deleted words are struck
 * through.
 */
export function Changes({ changes }: { readonly changes: readonly Change[] }) {
  const shown = changes.filter(({ change, isMoved }) => change !== "UNCHANGED" || isMoved);
  if (shown.length === 0) return <p className="quiet">{t("changes.none")}</p>;
  return (
    <ol className="paragraphs changes">
      {shown.map(({ change, isMoved, formerNumber, paragraph, pieces }) => (
        <li key={`${paragraph.paragraphId} ${change}`}>
          {paragraph.number && (
            <bdi className="paragraph-number number" dir="ltr">
              {paragraph.number}
            </bdi>
          )}
          <div>
            <p className="paragraph-note">
              {enumLabel("changes", change)}
              {isMoved && formerNumber && <> · {t("changes.formerly", { number: formerNumber })}</>}
            </p>
            <p dir="auto">
              <Pieces pieces={pieces} />
            </p>
          </div>
        </li>
      ))}
    </ol>
  );
}

/** A changed text, word by word. Spaces around changed words are not marked. The index can serve as the key because the pieces are always replaced together. */
export function Pieces({ pieces }: { readonly pieces: readonly Pick<Change["pieces"][number], "op" | "text">[] }) {
  const marked = pieces.map(({ op, text }, place) => {
    // A split would otherwise have no mark.
    if (op === "INSERT" && /^ *\n\n/.test(text)) return <ins key={place}>¶{text}</ins>;
    if (op === "EQUAL" || !text.trim()) return <span key={place}>{text}</span>;
    const Mark = op === "INSERT" ? "ins" : "del";
    const words = text.trim();
    if (words === text) return <Mark key={place}>{words}</Mark>;
    const start = text.indexOf(words);
    return (
      <span key={place}>
        {text.slice(0, start)}
        <Mark>{words}</Mark>
        {text.slice(start + words.length)}
      </span>
    );
  });
  return (
    <span className="words" style={tabStops(pieces.map(({ text }) => text).join(""))}>
      {marked}
    </span>
  );
}
