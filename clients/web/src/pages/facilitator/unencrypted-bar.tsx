import { useJoining } from "../../features/joining/use-joining.js";
import { t } from "../../messages/messages.js";

/** On the meeting's own laptop, the page is secure although the phones are not. */
export function UnencryptedBar() {
  if (!useJoining()?.terms.isUnencrypted && isSecureContext) return null;
  return (
    <p className="notice is-warning small unencrypted-bar" role="note">
      <b>{t("joining.unencrypted")}.</b> {t("joining.unencryptedRisk")}
    </p>
  );
}
