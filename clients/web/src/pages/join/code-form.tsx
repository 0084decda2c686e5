import { type FormEvent, useId, useState } from "react";
import { Link, useLocation } from "wouter";
import { t } from "../../messages/messages.js";
import { Problem } from "../../parts/problem.js";
import { ownRequests } from "./own-requests.js";

/** Asks for the six letters that the hall shows. `tried` did not work, for the reason in `problem`. */
export function CodeForm({ tried = "", problem }: { readonly tried?: string; readonly problem?: string }) {
  const [, navigate] = useLocation();
  const [typed, setTyped] = useState(tried.split("-")[0]!);
  const id = useId();
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    // People also paste the whole link.
    const code = typed.replace(/.*\/join\//, "").replaceAll(/[^\p{L}\p{N}-]/gu, "");
    if (code === tried) location.reload();
    else navigate(`/join/${encodeURIComponent(code)}`, { replace: true }); // Back from the meeting must not ask for it again
  };
  return (
    <form onSubmit={submit}>
      <h1>{t("join.title")}</h1>
      <div className="join-field">
        <label htmlFor={id}>{t("join.code")}</label>
        <input
          id={id}
          value={typed}
          onChange={({ target }) => setTyped(target.value)}
          required
          dir="ltr"
          autoComplete="off"
          autoCapitalize="characters"
          autoCorrect="off"
          spellCheck={false}
          aria-describedby={`${id}-hint`}
        />
        <p id={`${id}-hint`} className="small quiet">
          {t("join.codeHint")}
        </p>
      </div>
      <Problem message={problem} />
      <div className="join-bottom">
        <button type="submit" className="button is-main is-wide">
          {t("join.continue")}
        </button>
        <Link href="/" className="button is-plain is-wide">
          {t(ownRequests().length > 0 ? "join.back" : "join.haveBadge")}
        </Link>
      </div>
    </form>
  );
}
