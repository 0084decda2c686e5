import type { RoundTableState } from "../../api/generated/types.js";
import { t } from "../../messages/messages.js";
import { enumLabel } from "../forms/action.js";

interface Stated {
  readonly state: RoundTableState;
  readonly meetsOnlyInSplits: boolean;
}

/** A region that has returned to the plenary is stored as suspended, so that a later split can go on with it. */
export const isBetweenSplits = ({ state, meetsOnlyInSplits }: Stated): boolean =>
  meetsOnlyInSplits && state === "SUSPENDED";

/** Names the state of a round table. Nobody waits for a region between splits, so it is not called paused. */
export const stateLabelOf = (roundTable: Stated): string =>
  isBetweenSplits(roundTable) ? t("place.backInPlenary") : enumLabel("tableState", roundTable.state);
