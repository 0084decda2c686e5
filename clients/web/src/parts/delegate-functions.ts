import type { DelegateFunction } from "../api/generated/types.js";

/** The functions in a delegation, by rank. */
export const FUNCTIONS: readonly DelegateFunction[] = ["HEAD", "ALTERNATE", "DELEGATE", "ADVISER"];
