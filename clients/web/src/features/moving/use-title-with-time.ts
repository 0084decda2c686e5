import { t } from "../../messages/messages.js";
import { useMinutesLeft } from "../../parts/use-minutes-left.js";

interface Titled {
  readonly kind: string;
  readonly title: string;
  readonly splitEndsAt: string | null;
}

/** Returns the title of a round table. In a region of a split, it also says how much time is left. */
export function useTitleWithTime(roundTable: Titled | undefined): string {
  const count = useMinutesLeft(roundTable?.kind === "REGIONAL" ? roundTable.splitEndsAt : null);
  const title = roundTable?.title ?? "";
  return count === null ? title : `${title} · ${t("split.shortTimeLeft", { count })}`;
}
