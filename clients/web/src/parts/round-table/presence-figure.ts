import { t } from "../../messages/messages.js";

interface Seat {
  readonly isPresent: boolean;
  readonly delegation: { readonly kind: string };
}

/** Adds the observers that are present to a sentence with the figure of the quorum, which counts only members. */
export function withObservers(figure: string, seats: readonly Seat[], translate: typeof t = t): string {
  const count = seats.filter(({ isPresent, delegation }) => isPresent && delegation.kind !== "MEMBER").length;
  return count === 0 ? figure : translate("presence.withObservers", { figure, count });
}
