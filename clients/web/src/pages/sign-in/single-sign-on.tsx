import "./single-sign-on.css";
import { useEffect, useState } from "react";
import type { Session } from "../../api/session.js";
import { finishSignOn, type Identity, SignOnRejected, startSignOn, StorageBlocked } from "../../api/single-sign-on.js";
import { t } from "../../messages/messages.js";
import { Problem } from "../../parts/problem.js";

/** The button that leads to the identity provider, and what follows when the user comes back. */
export function SingleSignOn({ session, provider }: { readonly session: Session; readonly provider: string }) {
  const [identity, setIdentity] = useState<Identity | null>(null);
  const [problem, setProblem] = useState<string | null>(null);
  const [isBusy, setBusy] = useState(false);
  const run = (step: () => Promise<void>): void => {
    setBusy(true);
    setProblem(null);
    setIdentity(null);
    void step()
      .catch((error) => setProblem(t(messageFor(error), { provider })))
      .finally(() => setBusy(false));
  };
  const signIn = async (accessCode: string): Promise<void> => {
    if ((await session.signIn(accessCode)) !== "SIGNED_IN") throw new SignOnRejected();
  };
  const finish = async (): Promise<void> => {
    const found = await finishSignOn();
    if (found?.participations.length === 1) await signIn(found.participations[0]!.accessCode);
    else setIdentity(found);
  };
  // eslint-disable-next-line react-hooks/exhaustive-deps -- once, when the page opens
  useEffect(() => run(finish), []);
  if (identity && identity.participations.length > 0)
    return (
      <div className="single-sign-on">
        <h2 tabIndex={-1} ref={focus}>
          {t("sso.choose")}
        </h2>
        {identity.participations.map(({ accessCode, conferenceTitle, displayName }) => (
          <button
            key={accessCode}
            type="button"
            className="button is-wide"
            onClick={() => run(() => signIn(accessCode))}
          >
            <bdi>{conferenceTitle}</bdi> <bdi className="quiet">{displayName}</bdi>
          </button>
        ))}
      </div>
    );
  return (
    <div className="single-sign-on">
      {identity && <NotLinked identity={identity} />}
      <Problem message={problem} />
      <button type="button" className="button is-wide" disabled={isBusy} onClick={() => run(startSignOn)}>
        {isBusy ? t("signIn.busy") : t("sso.start", { provider })}
      </button>
    </div>
  );
}

function messageFor(error: unknown): "sso.noStorage" | "sso.failed" | "sso.unavailable" {
  if (error instanceof StorageBlocked) return "sso.noStorage";
  return error instanceof SignOnRejected ? "sso.failed" : "sso.unavailable";
}

const focus = (element: HTMLElement | null): void => element?.focus();

/** Shows what the secretariat needs to link this person. */
function NotLinked({ identity }: { readonly identity: Identity }) {
  return (
    <div className="notice is-warning" role="alert">
      <p>{t("sso.notLinked")}</p>
      {(["email", "subject"] as const)
        .filter((kind) => identity[kind])
        .map((kind) => (
          <dl key={kind}>
            <dt>{t(`sso.${kind}`)}</dt>
            <dd>
              <bdi>{identity[kind]}</bdi>
            </dd>
          </dl>
        ))}
    </div>
  );
}
