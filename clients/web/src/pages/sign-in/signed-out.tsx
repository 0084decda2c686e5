import { useEffect, useState } from "react";
import { WebSessionEnd } from "../../api/generated/signed-out.js";
import { post } from "../../api/session.js";
import { type Key, t } from "../../messages/messages.js";

/** Says why the server has ended the sign-in. */
export function SignedOut({ refreshToken }: { readonly refreshToken: string }) {
  const [message, setMessage] = useState<Key | null>(null);
  useEffect(() => void messageFor(refreshToken).then(setMessage), [refreshToken]);
  return (
    message && (
      <p className="notice is-warning" role="alert">
        {t(message)}
      </p>
    )
  );
}

async function messageFor(refreshToken: string): Promise<Key> {
  const result = (await post(WebSessionEnd, { refreshToken }).catch(() => null))?.refreshSession;
  const reason = result && "endReason" in result && result.endReason;
  return reason ? `signedOut.${reason}` : "refusal.REFRESH_TOKEN_REJECTED";
}
