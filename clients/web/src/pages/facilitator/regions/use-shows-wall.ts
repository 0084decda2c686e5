import { usePanel } from "../../../features/chair/panel-context.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { splitOf } from "../../../features/chair/situation.js";

/** The plenary shows the wall while the regions meet, unless the user has chosen something of the plenary itself. */
export function useShowsWall(): boolean {
  const { roundTable, place } = useRoundTable();
  const { isOpen } = usePanel();
  return splitOf(roundTable) === "PLENARY" && !isOpen && Object.values(place).every((choice) => choice === undefined);
}
