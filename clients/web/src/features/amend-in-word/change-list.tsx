import { useEffect, useRef } from "react";
import { t } from "../../messages/messages.js";
import { enumLabel } from "../../parts/forms/action.js";
import { ChangeRow } from "./change-row.js";
import type { Comparison } from "./comparison.js";
import type { Review } from "./use-review.js";

/** Everything that an uploaded file changes, and what else it contains. */
export function ChangeList({ review }: { readonly review: Review }) {
  const { upload, open, chosen, choose, isBusy } = review;
  const { comparison, file, isRepeated } = upload!;
  const { changes, downloadedVersion, currentVersion } = comparison;
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    heading.current!.focus({ preventScroll: true });
    heading.current!.scrollIntoView({ block: "start" });
  }, [comparison]);
  return (
    <>
      <h3 ref={heading} tabIndex={-1}>
        {t("inWord.changes", { name: file.name })}
      </h3>
      {isRepeated && (
        <p className="notice is-warning" role="alert">
          {t("inWord.again")}
        </p>
      )}
      <p className="small quiet">
        {t("inWord.compared", { number: downloadedVersion })}{" "}
        {currentVersion !== downloadedVersion && t("inWord.newer", { number: currentVersion })}
      </p>
      {changes.length === 0 && <p className="notice">{t("inWord.none")}</p>}
      {open.length > 1 && (
        <label className="in-word-choice">
          <input
            type="checkbox"
            disabled={isBusy}
            checked={chosen.length === open.length}
            onChange={({ target }) => choose(target.checked ? open : [])}
          />
          {t("inWord.all")}
        </label>
      )}
      <ul className="in-word-changes">
        {changes.map((change, index) => (
          <ChangeRow key={index} change={change} review={review} />
        ))}
      </ul>
      <LeftOut comparison={comparison} />
    </>
  );
}

const LEFT_OUT = ["TITLE_BLOCK", "FOOTNOTE", "COMMENT", "TEXT_BOX", "STRUCK", "HIDDEN_TEXT", "PICTURES", "CHECK_WORDS"];

function LeftOut({ comparison: { setApart, notes } }: { readonly comparison: Comparison }) {
  const all = [...setApart, ...notes.map(({ kind, typed }) => ({ kind, text: typed }))];
  const named = all.filter(({ kind }) => LEFT_OUT.includes(kind));
  const heads = setApart.filter(({ kind }) => kind === "PAGE_HEAD");
  return (
    <>
      {named.length > 0 && <h3>{t("inWord.leftOut")}</h3>}
      {named.map(({ kind, text }, index) => (
        <div key={index}>
          <p className="small quiet">{enumLabel("inWord.leftOut", kind)}</p>
          <p dir="auto">{text}</p>
        </div>
      ))}
      {heads.length > 0 && (
        <details className="small quiet">
          <summary>{t("inWord.heads")}</summary>
          {heads.map(({ text }) => (
            <p key={text} dir="auto">
              {text}
            </p>
          ))}
        </details>
      )}
    </>
  );
}
