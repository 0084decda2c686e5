import { useEffect, useState } from "react";
import { WebInvitation, WebRequestMailLink } from "../../api/generated/invitation.js";
import type { WebInvitationQuery } from "../../api/generated/types.js";
import { idempotencyKey } from "../../api/idempotency-key.js";
import { post, send, type Session } from "../../api/session.js";
import { type Key, t } from "../../messages/messages.js";
import { Problem } from "../../parts/problem.js";
import { VisitorStrip } from "../../parts/frame/strip.js";
import { setVisit } from "../../parts/demo-visit.js";

/** The same for all attempts of this page, so that the link still works after a lost response. */
const KEY = idempotencyKey();

type Step = "ready" | "used" | "requested" | "ended";

interface InvitationProps {
  readonly session: Session;
  readonly token: string;
  /** Leaves this page. */
  readonly onDone: () => void;
}

/** The page of a link in a mail. Mail scanners open links, so it only reads until a button is pressed. */
export function Invitation(props: InvitationProps) {
  const { token } = props;
  const [found, setFound] = useState<Found | null>(null);
  useEffect(() => void lookUp(token, "ready").then(setFound), [token]);
  return (
    <>
      <VisitorStrip />
      <main className="door">{found ? <Steps {...props} {...found} /> : <p role="status">{t("page.loading")}</p>}</main>
    </>
  );
}

interface Found {
  readonly firstStep: Step;
  readonly invitation: WebInvitationQuery["mailInvitation"];
}

/** Without a response, the page goes on with `fallback`: its button may still work. */
async function lookUp(token: string, fallback: Step): Promise<Found> {
  const data = await send(WebInvitation, { token }).catch(() => null);
  if (!data) return { firstStep: fallback, invitation: null };
  const { mailInvitation: invitation } = data;
  return { firstStep: !invitation ? "ended" : invitation.canSignIn ? "ready" : "used", invitation };
}

function Steps({ session, token, onDone, firstStep, invitation }: InvitationProps & Found) {
  const [step, setStep] = useState(firstStep);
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
    if ((await session.signIn(token, KEY)) !== "SIGNED_IN") return setStep((await lookUp(token, "used")).firstStep);
    setVisit(null);
    onDone();
  };
  const request = async (): Promise<void> => {
    const { requestMailLink: result } = await post(WebRequestMailLink, { token });
    if ("isQueued" in result) setStep("requested");
    else if (result.reason === "QUOTA_REACHED") setProblem("invitation.tooMany");
    else setStep("ended");
  };
  return (
    <div className="door-card" key={step}>
      <h1 tabIndex={-1} ref={step === "ready" ? null : focus}>
        {t(`invitation.${step}.title`)}
      </h1>
      {invitation && (
        <p>
          <strong>
            <bdi>{invitation.displayName}</bdi>
          </strong>
          <br />
          <bdi>{invitation.conferenceTitle}</bdi>
        </p>
      )}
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
  );
}

const focus = (element: HTMLElement | null): void => element?.focus();
