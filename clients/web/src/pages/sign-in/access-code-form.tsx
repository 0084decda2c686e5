import { type FormEvent, useEffect, useId, useRef, useState } from "react";
import { useLocation } from "wouter";
import type { SignInResult, Session } from "../../api/session.js";
import { errorMessage } from "../../parts/forms/action.js";
import { useTimes } from "../../parts/app-context.js";
import { t } from "../../messages/messages.js";

/** Codes from links that were already used. Without this, signing out would sign the user in again. */
const usedCodes = new Set<string>();

/** Returns the access code in a link that somebody has pasted instead of the code. */
const codeIn = (text: string): string => new URLSearchParams(text.split("#")[1]).get("code") ?? text;

export interface AccessCodeFormProps {
  readonly session: Session;
  /** The access code from the link that was opened; null if the link had none. */
  readonly code: string | null;
  /** The text in the form. It must outlive this component, which a change of language replaces. */
  readonly typed: string;
  readonly onType: (text: string) => void;
  /** Whether signing in is what the page is for. Then the field takes the focus, and the button is filled. */
  readonly isNextStep: boolean;
}

/** Signs in with a typed code or that of a link. A link has it after `#`, which browsers do not send to the server. */
export function AccessCodeForm({ session, code: fromLink, typed: code, onType, isNextStep }: AccessCodeFormProps) {
  const [problem, setProblem] = useState<string | null>(null);
  const [isBusy, setBusy] = useState(false);
  const [, navigate] = useLocation();
  const times = useTimes();
  const label = useId();
  const field = useRef<HTMLInputElement>(null);
  const signIn = async (accessCode: string): Promise<void> => {
    if (accessCode.trim() === "") {
      setProblem(t("signIn.empty"));
      field.current?.focus();
      return;
    }
    setBusy(true);
    setProblem(null);
    const result = await session.signIn(accessCode).catch((): SignInResult => ({ code: "UNANSWERED" }));
    if (result === "SIGNED_IN") return onType("");
    setBusy(false);
    onType(accessCode);
    setProblem(errorMessage(result.code, result, times));
  };
  useEffect(() => {
    if (fromLink && !usedCodes.has(fromLink)) {
      usedCodes.add(fromLink);
      void signIn(fromLink);
    } else if (isNextStep) field.current?.focus();
    // eslint-disable-next-line react-hooks/exhaustive-deps -- once, when the page opens
  }, []);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    // No access code has only six letters.
    const letters = code.replaceAll(/[\s-]/g, "");
    if (/^[a-z]{6}$/i.test(letters)) navigate(`/join/${letters}`, { replace: true });
    else void signIn(codeIn(code));
  };
  return (
    <form className="code-form" onSubmit={submit} noValidate>
      <label htmlFor={label}>{t("signIn.code")}</label>
      <input
        ref={field}
        id={label}
        value={code}
        onChange={({ target }) => onType(target.value)}
        dir="ltr"
        autoComplete="one-time-code"
        autoCapitalize="none"
        autoCorrect="off"
        spellCheck={false}
        aria-invalid={problem !== null}
        aria-describedby={problem ? `${label}-problem` : undefined}
      />
      {problem && (
        <p id={`${label}-problem`} className="problem" role="alert">
          {problem}
        </p>
      )}
      <button type="submit" className={isNextStep ? "button is-main is-wide" : "button"} disabled={isBusy}>
        {isBusy ? t("signIn.busy") : t("signIn.enter")}
      </button>
    </form>
  );
}
