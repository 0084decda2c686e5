import { useCallback, useMemo } from "react";
import { useLocationProperty } from "wouter/use-browser-location";
import { language } from "../../messages/messages.js";
import { pathIn } from "../../parts/routes.js";
import { type Stage, STAGES } from "./stage.js";

/** What the user has chosen to look at. With nothing chosen, the page follows the room. */
export interface Place {
  /** That of a text or of a breakout. */
  readonly textId?: string | undefined;
  readonly itemId?: string | undefined;
  readonly draftId?: string | undefined;
  readonly stage?: Stage | undefined;
  /** The ids of two texts side by side. */
  readonly compared?: readonly string[] | undefined;
}

export type GoTo = (place: Place, options?: { readonly replace: boolean }) => void;

/** The place is the address, so a reload keeps it, and Back leads to the one before. */
export function usePlace(roundTableId: string): readonly [Place, GoTo] {
  const address = useLocationProperty(currentAddress);
  const place = useMemo(() => placeAt(address), [address]);
  const goTo = useCallback<GoTo>(
    (next, options) => {
      const base = pathIn(language(), `/table/${roundTableId}`);
      const wanted = base + addressOf(next);
      // A response can arrive after the user has left the page.
      if (wanted === currentAddress() || !location.pathname.includes(`/table/${roundTableId}`)) return;
      history[options?.replace ? "replaceState" : "pushState"](null, "", wanted);
    },
    [roundTableId],
  );
  return [place, goTo];
}

const currentAddress = (): string => location.pathname + location.search + location.hash;

function placeAt(address: string): Place {
  const { pathname, searchParams, hash } = new URL(address, location.origin);
  return {
    textId: /\/text\/([^/]+)/.exec(pathname)?.[1],
    itemId: searchParams.get("item") ?? undefined,
    draftId: /^#draft-(.+)/.exec(hash)?.[1],
    stage: STAGES.find((stage) => stage === searchParams.get("step")),
    compared: searchParams.get("compare")?.split(","),
  };
}

function addressOf({ textId, itemId, draftId, stage, compared }: Place): string {
  const search = [itemId && `item=${itemId}`, stage && `step=${stage}`, compared && `compare=${compared.join()}`]
    .filter(Boolean)
    .join("&");
  return [textId && `/text/${textId}`, search && `?${search}`, draftId && `#draft-${draftId}`].join("");
}
