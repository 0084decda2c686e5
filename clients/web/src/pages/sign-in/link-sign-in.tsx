import { useEffect, useState } from "react";
import { useLocation } from "wouter";
import type { Session, SignInResult } from "../../api/session.js";
import { t } from "../../messages/messages.js";
import { useTimes } from "../../parts/app-context.js";
import { setVisit } from "../../parts/demo-visit.js";
import { errorMessage } from "../../parts/forms/action.js";
import { VisitorStrip } from "../../parts/frame/strip.js";

interface LinkSignInProps {
  readonly session: Session;
  /** Null for the response of an identity provider, which a tab that is signed in has not asked for. */
  readonly code: string | null;
  /** Leaves this page. */
  readonly onDone: () => void;
}

type Failure = Exclude<SignInResult, "SIGNED_IN">;

const REFUSED: Failure = { code: "ACCESS_CODE_REJECTED" };

/** Follows a link in a tab that is signed in. Only a link that works replaces the sign-in. */
export function LinkSignIn({ session, code, onDone }: LinkSignInProps) {
  const [failure, setFailure] = useState(code ? null : REFUSED);
  const [, navigate] = useLocation();
  const times = useTimes();
  useEffect(() => {
    if (failure || !code) return;
    // The former sign-in goes on at the server, because a tab that was opened from another one shares it.
    const attempt = session.signIn(code).catch((): Failure => ({ code: "UNANSWERED" }));
    void attempt.then((result) => (result === "SIGNED_IN" ? (setVisit(null), onDone()) : setFailure(result)));
    // eslint-disable-next-line react-hooks/exhaustive-deps -- once for each attempt
  }, [failure]);
  // The page of the link may be somebody else's, such as that of a hall screen.
  const stay = (): void => (navigate("/", { replace: true }), onDone());
  const isRefused = failure?.code === REFUSED.code;
  return (
    <>
      <VisitorStrip />
      <main className="door">
        {failure ? (
          <div className="door-card">
            <h1>{t("signIn.linkFailed")}</h1>
            <p role="alert">
              {reasonOf(failure, times)} {t("signIn.stillSignedIn")}
            </p>
            <button type="button" className="button is-main is-wide" onClick={stay}>
              {t("signIn.stay")}
            </button>
            {!isRefused && (
              <button type="button" className="button is-wide" onClick={() => setFailure(null)}>
                {t("page.tryAgain")}
              </button>
            )}
          </div>
        ) : (
          <p role="status">{t("signIn.busy")}</p>
        )}
      </main>
    </>
  );
}

function reasonOf(failure: Failure, times: ReturnType<typeof useTimes>): string {
  if (failure.code === REFUSED.code) return t("signIn.linkRefused");
  return failure.code === "UNANSWERED" ? t("invitation.noResponse") : errorMessage(failure.code, failure, times);
}
