import { SecretBallotObstacleDocument } from "../../api/generated/chair-structure.js";
import { t } from "../../messages/messages.js";
import { usePolledQuery } from "../../parts/requests/use-polled-query.js";

/** Returns the sentence that says why the server would refuse a secret ballot; null if it would not, or until that is known. */
export function useSecretObstacle(conferenceId: string, isNeeded = true): string | null {
  const { data } = usePolledQuery(SecretBallotObstacleDocument, { id: conferenceId }, isNeeded ? 0 : null);
  const obstacle = isNeeded && data?.conference?.secretBallotObstacle;
  return obstacle ? t(`limits.secret.${obstacle}`) : null;
}
