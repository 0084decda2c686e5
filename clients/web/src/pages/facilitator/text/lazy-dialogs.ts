import { lazy } from "react";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { itemDraft } from "../../../features/chair/shown.js";

const load = () => import("../../../features/writing/staff-dialogs.js");

export const StaffDraft = lazy(async () => ({ default: (await load()).StaffDraft }));
export const StaffDraftIdeas = lazy(async () => ({ default: (await load()).StaffDraftIdeas }));
export const ShowTextDialog = lazy(async () => ({ default: (await load()).ShowTextDialog }));
export const ChairsTextDialog = lazy(async () => ({ default: (await load()).ChairsTextDialog }));
export const SaidAloudDialog = lazy(async () => ({ default: (await load()).SaidAloudDialog }));
export const ReviseDialog = lazy(async () => ({ default: (await load()).ReviseDialog }));
export const WithdrawDialog = lazy(async () => ({ default: (await load()).WithdrawDialog }));

export function useItemDraft(): string | undefined {
  const { roundTable, drafts, draftId } = useRoundTable();
  return itemDraft(roundTable, drafts, draftId);
}
