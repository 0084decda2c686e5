import { useEffect, useRef } from "react";
import type { Locale } from "../../api/generated/types.js";
import { t } from "../../messages/messages.js";
import { Difference } from "../../parts/text/revised-meanwhile.js";
import type { Conflict, Edit } from "./use-edit.js";

/** What colleagues have saved since the user began to type, and the choice where both have changed the same paragraph. */
export function ColleaguesEdits({ edit, locale }: { readonly edit: Edit; readonly locale: Locale }) {
  const { base, saved, conflicts, isTooOld } = edit;
  const lang = locale.toLowerCase();
  const notice = useRef<HTMLDivElement>(null);
  // Another object after each refusal.
  const question = conflicts[0] ?? isTooOld;
  useEffect(() => void (question && notice.current?.focus()), [question]);
  if (conflicts.length > 0)
    return (
      <div className="notice is-warning conflicts" tabIndex={-1} ref={notice}>
        {conflicts.map((conflict) => (
          <Choice key={conflict.key} conflict={conflict} edit={edit} lang={lang} />
        ))}
      </div>
    );
  if (base.version === saved.version || (base.version === 0 && !isTooOld)) return null;
  const [before, after] = [base.version === 0 ? { title: edit.title.before, text: edit.text.before } : base, saved];
  return (
    <div className="notice conflicts" role="status" tabIndex={-1} ref={notice}>
      <p>{t(isTooOld ? "writing.tooOld" : "writing.savedMeanwhile")}</p>
      {(["title", "text"] as const).map(
        (part) =>
          before[part] !== after[part] && (
            <p key={part} className="wording" dir="auto" lang={lang}>
              <Difference before={before[part]} after={after[part]} isShort />
            </p>
          ),
      )}
      {isTooOld && (
        <button type="button" className="button is-small" onClick={edit.rebase}>
          {t("writing.replace")}
        </button>
      )}
    </div>
  );
}

function Choice({ conflict, edit, lang }: { readonly conflict: Conflict; readonly edit: Edit; readonly lang: string }) {
  const { key, isTitle, base, saved, sent } = conflict;
  return (
    <fieldset>
      <legend>{t(isTitle ? "writing.conflict.title" : "writing.conflict.paragraph")}</legend>
      {[saved, sent].map((wording, index) => (
        <label key={index}>
          <input
            type="radio"
            name={key}
            checked={edit.choices.get(key) === (index === 0)}
            onChange={() => edit.choose(key, index === 0)}
          />
          <span>
            <strong>{t(index === 0 ? "writing.conflict.theirs" : "writing.conflict.mine")}</strong>
            <span className="wording" dir="auto" lang={lang}>
              <Difference before={base} after={wording ?? ""} />
            </span>
          </span>
        </label>
      ))}
      <p className="small">{t("writing.conflict.combine")}</p>
    </fieldset>
  );
}
