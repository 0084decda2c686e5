import { type ReactNode, useState } from "react";
import { t } from "../../messages/messages.js";
import { useApp } from "../app-context.js";
import { Dialog } from "../forms/dialog.js";

/** Signs out, but first asks somebody who has no code to come back with. Show `question` outside of a menu. */
export function useSignOut(onLeave?: () => void): { readonly signOut: () => void; readonly question: ReactNode } {
  const { session } = useApp();
  const [isAsking, setAsking] = useState(false);
  const stay = (): void => setAsking(false);
  const leave = (): void => {
    stay();
    onLeave?.();
    void session.signOut();
  };
  const { remembered } = session;
  const actions = (
    <>
      <button type="button" className="button" onClick={stay}>
        {t("signOut.stay")}
      </button>
      <button type="button" className="button is-grave" onClick={({ detail }) => detail < 2 && leave()}>
        {t("page.signOut")}
      </button>
    </>
  );
  const question = isAsking && remembered && (
    <Dialog title={t("signOut.title")} onClose={stay} actions={actions}>
      <p>{t(`signOut.${remembered}`)}</p>
    </Dialog>
  );
  return { signOut: () => (session.remembered ? setAsking(true) : leave()), question };
}
