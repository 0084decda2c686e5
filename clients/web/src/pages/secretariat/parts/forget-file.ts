import type { MouseEvent } from "react";

/** Empties a file input before the user chooses. Otherwise browsers ignore a corrected file with the same name. */
export function forgetFile({ currentTarget }: MouseEvent<HTMLInputElement>): void {
  currentTarget.value = "";
}
