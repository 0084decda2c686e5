import { LONG_SPREAD } from "../../live/round-table-feed.js";
import { useFeed } from "../../parts/app-context.js";
import { unansweredPollIds } from "../delegation/asked-facts.js";
import { useReport, type WatcherProps } from "../delegation/use-report.js";
import { usePresentation } from "./use-presentation.js";

export function PresentationWatcher(props: WatcherProps): null {
  const { presentation } = usePresentation(props.id, LONG_SPREAD, useFeed());
  useReport(props, presentation && { pollIds: unansweredPollIds(presentation) });
  return null;
}
