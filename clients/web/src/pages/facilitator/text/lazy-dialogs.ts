import { lazy } from "react";

const load = () => import("../../../features/writing/staff-dialogs.js");

export const StaffDraft = lazy(async () => ({ default: (await load()).StaffDraft }));

export const ShowTextDialog = lazy(async () => ({ default: (await load()).ShowTextDialog }));
export const ChairsTextDialog = lazy(async () => ({ default: (await load()).ChairsTextDialog }));
export const SaidAloudDialog = lazy(async () => ({ default: (await load()).SaidAloudDialog }));
export const ReviseDialog = lazy(async () => ({ default: (await load()).ReviseDialog }));
export const WithdrawDialog = lazy(async () => ({ default: (await load()).WithdrawDialog }));
