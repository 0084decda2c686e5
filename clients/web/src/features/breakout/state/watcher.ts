import { breakoutFacts } from "../../delegation/asked-facts.js";
import { useReport, type WatcherProps } from "../../delegation/use-report.js";
import { useBreakout } from "./use-breakout.js";

export function BreakoutWatcher(props: WatcherProps): null {
  const { roundTable, delegation } = props.viewer;
  const item = roundTable.agendaItems.find(({ breakout }) => breakout?.id === props.id)!;
  const { breakout } = useBreakout(item, delegation.id);
  useReport(props, breakout && { breakout: breakoutFacts(breakout, delegation.id) });
  return null;
}
