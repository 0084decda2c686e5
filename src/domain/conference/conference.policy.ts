import type { Participation } from "./participation.entity.js";

/** A conference and its programme are visible to all its participants. */
export function mayRead(participation: Participation | null): participation is Participation {
  return participation !== null;
}

export function mayManage(participation: Participation | null): participation is Participation {
  return participation?.isSecretariat === true;
}
