import { lazy } from "react";
import { action, type ChairAction, unless, useNeeds } from "../../../features/chair/actions.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { useOpening } from "../../../features/chair/use-opening.js";

const SplitDialog = lazy(() => import("./split-dialog.js"));

export function useSplitAction(): ChairAction {
  const { roundTable, item } = useRoundTable();
  const needs = useNeeds();
  const lack =
    unless(roundTable.kind === "PLENARY", "notPlenary") ??
    unless(roundTable.conference.myParticipation?.isSecretariat, "notSecretariat") ??
    needs.noSplit ??
    needs.free ??
    (item?.state === "PENDING" ? null : needs.item);
  return action("split", lack, useOpening()(SplitDialog, { itemId: item?.id ?? "" }));
}
