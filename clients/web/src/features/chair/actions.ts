import { type Key, t, type Values } from "../../messages/messages.js";
import { isRunning } from "../../parts/ballot/joint-ballots.js";
import { useRoundTable } from "./round-table-context.js";

type After<Prefix extends string, All = Key> = All extends `${Prefix}.${infer Name}` ? Name : never;

/** What is missing for an action. Null: nothing. */
export type Lack = After<"notNow"> | null;

/** An entry of a menu, and of "Find an action". */
export interface ChairAction {
  /** Its label is the message `action.NAME`. `actionHint.NAME` has what else it is called, if anything. */
  readonly name: After<"action">;
  /** A menu leaves the action out, and the search names this. */
  readonly lack: Lack;
  readonly run: () => unknown;
  readonly values: Values;
}

export const action = (
  name: ChairAction["name"],
  lack: Lack,
  run: () => unknown,
  values: Values = {},
): ChairAction => ({ name, lack, run, values });

export const unless = (isGiven: unknown, lack: Lack): Lack => (isGiven ? null : lack);

export const labelOfAction = ({ name, values }: ChairAction): string => t(`action.${name}`, values);

/** Returns what many actions need, each as null if it is given. `free`: the meeting is open, and nobody votes. */
export function useNeeds(): Record<"chair" | "notOver" | "open" | "noVote" | "free" | "item" | "noSplit", Lack> {
  const { roundTable, mayPreside, liveBallotId, joint, item } = useRoundTable();
  const notOver = unless(roundTable.state !== "CLOSED" && roundTable.state !== "CANCELLED", "ended");
  const open = notOver ?? unless(roundTable.state === "OPEN", "notOpen");
  const noVote = unless(!liveBallotId && !joint.some(isRunning), "voting");
  return {
    chair: unless(mayPreside, "notChair"),
    notOver,
    open,
    noVote,
    free: open ?? noVote,
    item: unless(item?.state === "UNDER_DISCUSSION", "otherItem"),
    noSplit: unless(!roundTable.splitItem, "split"),
  };
}
