import { Fragment } from "react";
import { list } from "../../messages/formats.js";
import { t } from "../../messages/messages.js";
import { withEnglish } from "../../parts/failure.js";
import { Pieces } from "../../parts/text/pieces.js";
import type { ChangePart, FileChange, NamedParagraph } from "./comparison.js";
import type { Review } from "./use-review.js";

/** One change with its marked words, and its box or the reason why it has none. */
export function ChangeRow({ change, review }: { readonly change: FileChange; readonly review: Review }) {
  const { upload, chosen, choose, symbols, isBusy } = review;
  const { state, parts, error } = change;
  const symbol = symbols.get(change);
  const tick = (isTicked: boolean): void =>
    choose(isTicked ? [...chosen, change] : chosen.filter((one) => one !== change));
  const isWarning = state === "OVERTAKEN" || state === "NOT_POSSIBLE";
  return (
    <li>
      {state !== "READY" && (
        <p className={isWarning ? "notice is-warning" : "notice"}>
          {withEnglish(t(`inWord.state.${state}`), error?.message)}
        </p>
      )}
      {symbol && <p className="notice">{t("inWord.sent", { symbol })}</p>}
      {parts.map((part, index) => (
        <Fragment key={index}>
          {index === 0 && state === "READY" && !symbol ? (
            <label className="in-word-choice">
              <input
                type="checkbox"
                disabled={isBusy}
                checked={chosen.includes(change)}
                onChange={({ target }) => tick(target.checked)}
              />
              <strong>{headingOf(part)}</strong>
            </label>
          ) : (
            <strong>{headingOf(part)}</strong>
          )}
          <Words part={part} state={state} language={upload!.comparison.locale.toLowerCase()} />
        </Fragment>
      ))}
      {parts.length > 1 && <p className="small quiet">{t("inWord.linked")}</p>}
    </li>
  );
}

function Words({ part, state, language }: { part: ChangePart; state: FileChange["state"]; language: string }) {
  const { pieces, levels, present, hasShiftedReference } = part;
  const inLanguage = { lang: language, dir: language === "ar" ? "rtl" : "ltr" };
  return (
    <>
      <p {...inLanguage}>
        <Pieces pieces={pieces.map(withVisibleBreaks)} />
      </p>
      {levels.some((level) => level !== "PARAGRAPH") && (
        <p className="small quiet">
          {t("inWord.levels", { levels: list(levels.map((level) => t(`inWord.level.${level}`))) })}
        </p>
      )}
      {state === "READY" && present !== null && <p className="small quiet">{t("inWord.carried")}</p>}
      {state === "READY" && hasShiftedReference && <p className="notice is-warning">{t("inWord.reference")}</p>}
      {state === "OVERTAKEN" && present !== null && (
        <div>
          <p className="small quiet">{t(present === "" ? "inWord.deleted" : "inWord.present")}</p>
          <p {...inLanguage}>{present}</p>
        </div>
      )}
    </>
  );
}

function withVisibleBreaks({ op, text }: ChangePart["pieces"][number]): ChangePart["pieces"][number] {
  if (op === "EQUAL" || text.trim() !== "" || text.includes("\n\n")) return { op, text };
  return { op, text: text.replace("\n", "↵\n").replace("\t", "→\t") };
}

function headingOf({ kind, paragraph, after, paragraphKind }: ChangePart): string {
  const place = after
    ? t("inWord.after", { paragraph: nameOf(after) })
    : t(`inWord.first.${paragraphKind ?? "OPERATIVE"}`);
  return t(`inWord.${kind}`, { paragraph: paragraph ? nameOf(paragraph) : "", place });
}

const nameOf = ({ number, opening }: NamedParagraph): string =>
  number === null ? t("inWord.quoted", { words: opening }) : t("inWord.paragraph", { number });
