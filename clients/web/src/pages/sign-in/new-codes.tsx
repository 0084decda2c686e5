import type { NewCode, Session } from "../../api/session.js";
import { useTimes } from "../../parts/app-context.js";
import { VisitorStrip } from "../../parts/frame/strip.js";
import { t } from "../../messages/messages.js";

/**
 * Shows the other access codes that were issued to the user since the last sign-in, before any other page. Somebody else may
 * have one of them.
 */
export function NewCodes({ session }: { readonly session: Session }) {
  const times = useTimes();
  const { newCodes } = session;
  const isOnlyBadge = newCodes.length === 1 && newCodes[0]!.isForBadge;
  return (
    <>
      <VisitorStrip />
      <main className="door">
        <div className="door-card">
          <h1>{t(isOnlyBadge ? "newCodes.badgeTitle" : "newCodes.title")}</h1>
          <p>{t(isOnlyBadge ? "newCodes.badgeWords" : "newCodes.words")}</p>
          <ul className="new-codes">
            {newCodes.map((code) => {
              const [time, name] = [times.moment(code.issuedAt), code.issuedBy];
              return (
                <li key={code.issuedAt}>
                  <strong>{kindOf(code)}</strong>
                  <p className="small quiet">
                    {name === null ? t("newCodes.issuedByServer", { time }) : t("newCodes.issuedBy", { time, name })}
                  </p>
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

function kindOf({ identity, isForMail, isForBadge }: NewCode): string {
  if (identity) return t("newCodes.identity", { identity });
  if (isForMail) return t("newCodes.mail");
  return t(isForBadge ? "newCodes.badge" : "newCodes.code");
}
