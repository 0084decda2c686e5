import { useState } from "react";
import { WebRequestMailLink } from "../../api/generated/sign-in.js";
import { idempotencyKey } from "../../api/idempotency-key.js";
import { post, type Session } from "../../api/session.js";
import { type Key, t } from "../../messages/messages.js";
import { Problem } from "../../parts/problem.js";
import { VisitorStrip } from "../../parts/strip.js";
import { setRole } from "../../parts/demo-visit.js";

/** The same for all attempts of this page, so that the link still works after a lost response. */
const KEY = idempotencyKey();

type Step = "ready" | "used" | "requested" | "ended";

interface InvitationProps {
  readonly session: Session;
  readonly token: string;
  /** Leaves this page. */
  readonly onDone: () => void;
}

/** The page of a link in a mail. Mail scanners open links, so it sends nothing until a button is pressed. */
export default function Invitation({ session, token, onDone }: InvitationProps) {
  const [step, setStep] = useState<Step>("ready");
  const [problem, setProblem] = useState<Key | null>(null);
  const [isBusy, setBusy] = useState(false);
  const run = (work: () => Promise<void>): void => {
    if (isBusy) return;
    setBusy(true);
    setProblem(null);
    void work()
      .catch(() => setProblem("invitation.noResponse"))
      .finally(() => setBusy(false));
  };
  const signIn = async (): Promise<void> => {
    if ((await session.signIn(token, KEY)) !== "SIGNED_IN") return setStep("used");
    setRole(null);
    onDone();
  };
  const request = async (): Promise<void> => {
    const { requestMailLink: result } = await post(WebRequestMailLink, { token });
    if ("isQueued" in result) setStep("requested");
    else if (result.reason === "QUOTA_REACHED") setProblem("invitation.tooMany");
    else setStep("ended");
  };
  return (
    <>
      <VisitorStrip />
      <main className="door">
        <div className="door-card" key={step}>
          <h1 tabIndex={-1} ref={step === "ready" ? null : focus}>
            {t(`invitation.${step}.title`)}
          </h1>
          <p>{t(`invitation.${step}.words`)}</p>
          <Problem message={problem && t(problem)} />
          {step === "ready" && (
            <button type="button" className="button is-main is-wide" onClick={() => run(signIn)}>
              {t(isBusy ? "signIn.busy" : "signIn.enter")}
            </button>
          )}
          {step === "used" && (
            <button type="button" className="button is-main is-wide" aria-busy={isBusy} onClick={() => run(request)}>
              {t("invitation.request")}
            </button>
          )}
          {step !== "ready" && (
            <button type="button" className="button is-wide" onClick={onDone}>
              {t(session.isSignedIn ? "page.home" : "invitation.useCode")}
            </button>
          )}
        </div>
      </main>
    </>
  );
}

const focus = (element: HTMLElement | null): void => element?.focus();
