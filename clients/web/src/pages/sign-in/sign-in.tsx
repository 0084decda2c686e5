import { type PropsWithChildren, type ReactNode, useEffect, useState } from "react";
import { pauseAfter, timeLimitAfter } from "../../../../sdk/store-timing.js";
import { useLocation } from "wouter";
import { type Session, STARTED_KEY } from "../../api/session.js";
import { t } from "../../messages/messages.js";
import { isDemo } from "../../parts/demo-visit.js";
import { ContinueMeeting, useStartedMeetings } from "../../parts/frame/started-meetings.js";
import { VisitorStrip } from "../../parts/frame/strip.js";
import { AccessCodeForm, type AccessCodeFormProps } from "./access-code-form.js";
import { SignedOut } from "./signed-out.js";
import { StarterHint } from "./starter-hint.js";
import { SingleSignOn } from "./single-sign-on.js";

/** The sign-in page. */
export function SignIn({ children, ...props }: PropsWithChildren<Omit<AccessCodeFormProps, "isNextStep">>) {
  const [path] = useLocation();
  const isStarter = !isDemo && (path === "/start" || localStorage.getItem(STARTED_KEY) !== null);
  const singleSignOn = useSingleSignOn(props.session);
  const meetings = useStartedMeetings(props.session);
  const hasNone = meetings?.length === 0;
  const { endedToken } = props.session;
  return (
    <>
      <VisitorStrip />
      <main className="door">
        <div className="door-card">
          <h1>{t("signIn.title")}</h1>
          {endedToken && <SignedOut refreshToken={endedToken} />}
          {meetings?.map((meeting, index) => (
            <ContinueMeeting
              key={meeting.conferenceId}
              session={props.session}
              meeting={meeting}
              isNextStep={index === 0}
            />
          ))}
          <p>{t("signIn.words")}</p>
          <AccessCodeForm {...props} isNextStep={hasNone} />
          {singleSignOn}
          {isStarter && hasNone && !path.startsWith("/hall/") && <StarterHint />}
          {children}
        </div>
      </main>
    </>
  );
}

/** Returns the button for single sign-on, if the server offers it. */
export function useSingleSignOn(session: Session): ReactNode {
  const [button, setButton] = useState<ReactNode>(null);
  useEffect(() => {
    let isShown = true;
    const load = async (failures: number): Promise<void> => {
      const response = await fetch("/single-sign-on", { signal: AbortSignal.timeout(timeLimitAfter(failures)) });
      if (!response.ok) throw new Error(String(response.status));
      const { provider } = (await response.json()) as { provider: string | null };
      if (provider) setButton(<SingleSignOn session={session} provider={provider} />);
    };
    const attempt = (failures: number): void =>
      void (isShown && load(failures).catch(() => setTimeout(attempt, pauseAfter(failures + 1), failures + 1)));
    attempt(0);
    return () => void (isShown = false);
  }, [session]);
  return button;
}
