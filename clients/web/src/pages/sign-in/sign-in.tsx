import { type ReactNode, useEffect, useState } from "react";
import type { Session } from "../../api/session.js";
import { t, withMessages } from "../../messages/messages.js";
import { VisitorStrip } from "../../parts/strip.js";
import { AccessCodeForm, type AccessCodeFormProps } from "./access-code-form.js";

/** The sign-in page. */
export function SignIn(props: Omit<AccessCodeFormProps, "isNextStep">) {
  const singleSignOn = useSingleSignOn(props.session);
  return (
    <>
      <VisitorStrip />
      <main className="door">
        <div className="door-card">
          <h1>{t("signIn.title")}</h1>
          <p>{t("signIn.words")}</p>
          <AccessCodeForm {...props} isNextStep />
          {singleSignOn}
        </div>
      </main>
    </>
  );
}

/** Returns the button for single sign-on, if the server offers it. Access codes work even if it cannot be loaded. */
export function useSingleSignOn(session: Session): ReactNode {
  const [button, setButton] = useState<ReactNode>(null);
  useEffect(() => {
    const load = async (): Promise<void> => {
      const { provider } = (await (await fetch("/single-sign-on")).json()) as { provider: string | null };
      if (!provider) return;
      const { SingleSignOn } = await withMessages("identity", import("./single-sign-on.js"));
      setButton(<SingleSignOn session={session} provider={provider} />);
    };
    load().catch(() => undefined);
  }, [session]);
  return button;
}
