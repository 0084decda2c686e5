import type { RoundTableEventKind } from "../../api/generated/types.js";
import { type ReloadOptions, useReloadAfterChanges } from "../programme/use-reload-after-changes.js";

/** Loads a page that follows no round table again when somebody proposes, issues or withdraws a corrigendum. */
export function useCorrigendumChanges(
  conference: ReloadOptions["conference"],
  isLoading: boolean,
  reload: () => void,
): void {
  useReloadAfterChanges({ conference, kinds: KINDS, reload, isLoading });
}

const KINDS: readonly RoundTableEventKind[] = [
  "CORRIGENDUM_PROPOSED",
  "CORRIGENDUM_ISSUED",
  "CORRIGENDUM_OF_ORIGIN_ISSUED",
  "CORRIGENDUM_WITHDRAWN",
];
