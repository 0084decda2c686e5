import { useFeed } from "../../parts/app-context.js";
import { unansweredChangeIds } from "../delegation/asked-facts.js";
import { useReport, type WatcherProps } from "../delegation/use-report.js";
import { useDrafting } from "./use-drafting.js";

export function DraftingWatcher(props: WatcherProps): null {
  const changes = useDrafting(props.id, useFeed()).outline?.focus?.changes;
  useReport(props, changes && { changeIds: unansweredChangeIds(changes, props.viewer.delegation.id) });
  return null;
}
