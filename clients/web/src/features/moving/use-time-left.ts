import { t } from "../../messages/messages.js";
import { useMinutesLeft } from "../../parts/time/use-minutes-left.js";

/** Returns how much time a region of a split has left, in a few words; null for other round tables, and without a timer. */
export function useTimeLeft(
  roundTable: { readonly kind: string; readonly splitEndsAt: string | null } | undefined,
): string | null {
  const count = useMinutesLeft(roundTable?.kind === "REGIONAL" ? roundTable.splitEndsAt : null);
  return count === null ? null : t("split.shortTimeLeft", { count });
}
