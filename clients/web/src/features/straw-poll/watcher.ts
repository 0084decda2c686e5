import { strawPollFacts } from "../delegation/asked-facts.js";
import { useReport, type WatcherProps } from "../delegation/use-report.js";
import { useStrawPoll } from "./use-straw-poll.js";

export function StrawPollWatcher(props: WatcherProps): null {
  const { poll } = useStrawPoll(props.id);
  useReport(props, poll && { strawPoll: strawPollFacts(poll, props.viewer.delegation.id) });
  return null;
}
