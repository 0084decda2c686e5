import { lazy, type PropsWithChildren, type ReactNode, Suspense, useEffect, useState } from "react";
import { pauseAfter, timeLimitAfter } from "../../../../sdk/store-timing.js";
import { useLocation } from "wouter";
import { type Session, STARTED_KEY } from "../../api/session.js";
import { t, withMessages } from "../../messages/messages.js";
import { isDemo } from "../../parts/demo-visit.js";
import { VisitorStrip } from "../../parts/strip.js";
import { AccessCodeForm, type AccessCodeFormProps } from "./access-code-form.js";

/** The form also works if these cannot be downloaded. */
const nothing = () => ({ default: () => null });
const SignedOut = lazy(() => withMessages("identity", import("./signed-out.js")).catch(nothing));
const StarterHint = lazy(() => withMessages("identity", import("./starter-hint.js")).catch(nothing));

/** The sign-in page. */
export function SignIn({ children, ...props }: PropsWithChildren<Omit<AccessCodeFormProps, "isNextStep">>) {
  const [path] = useLocation();
  const isStarter = !isDemo && (path === "/start" || localStorage.getItem(STARTED_KEY) !== null);
  const singleSignOn = useSingleSignOn(props.session);
  const { endedToken } = props.session;
  return (
    <>
      <VisitorStrip />
      <main className="door">
        <div className="door-card">
          <h1>{t("signIn.title")}</h1>
          <Suspense fallback={null}>{endedToken && <SignedOut refreshToken={endedToken} />}</Suspense>
          <p>{t("signIn.words")}</p>
          <AccessCodeForm {...props} isNextStep />
          {singleSignOn}
          <Suspense fallback={null}>{isStarter && <StarterHint />}</Suspense>
          {children}
        </div>
      </main>
    </>
  );
}

/** Returns the button for single sign-on, if the server offers it. Access codes work even if it cannot be loaded. */
export function useSingleSignOn(session: Session): ReactNode {
  const [button, setButton] = useState<ReactNode>(null);
  useEffect(() => {
    let isShown = true;
    const load = async (failures: number): Promise<void> => {
      const response = await fetch("/single-sign-on", { signal: AbortSignal.timeout(timeLimitAfter(failures)) });
      if (!response.ok) throw new Error(String(response.status));
      const { provider } = (await response.json()) as { provider: string | null };
      if (!provider) return;
      const { SingleSignOn } = await withMessages("identity", import("./single-sign-on.js"));
      setButton(<SingleSignOn session={session} provider={provider} />);
    };
    const attempt = (failures: number): void =>
      void (isShown && load(failures).catch(() => setTimeout(attempt, pauseAfter(failures + 1), failures + 1)));
    attempt(0);
    return () => void (isShown = false);
  }, [session]);
  return button;
}
