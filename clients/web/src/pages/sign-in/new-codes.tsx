import type { Session } from "../../api/session.js";
import { useTimes } from "../../parts/app-context.js";
import { VisitorStrip } from "../../parts/strip.js";
import { t } from "../../messages/messages.js";

/**
 * Shows the access codes that were issued to the user since the last sign-in, before any other page. Somebody else may
 * have one of them.
 */
export function NewCodes({ session }: { readonly session: Session }) {
  const times = useTimes();
  return (
    <>
      <VisitorStrip />
      <main className="door">
        <div className="door-card">
          <h1>{t("newCodes.title")}</h1>
          <p>{t("newCodes.words")}</p>
          <ul>
            {session.newCodes.map(({ issuedAt, issuedBy, identity, isForMail }) => {
              const time = times.moment(issuedAt);
              return (
                <li key={issuedAt}>
                  {issuedBy === null
                    ? t("newCodes.issuedByServer", { time })
                    : t("newCodes.issuedBy", { time, name: issuedBy })}
                  {identity && <p>{t("newCodes.identity", { identity })}</p>}
                  {isForMail && <p>{t("newCodes.mail")}</p>}
                </li>
              );
            })}
          </ul>
          <p>{t("newCodes.advice")}</p>
          <button type="button" className="button is-main is-wide" autoFocus onClick={() => session.hideNewCodes()}>
            {t("newCodes.continue")}
          </button>
        </div>
      </main>
    </>
  );
}
