import type { RoundTableKind, RoundTableState } from "../../api/generated/types.js";

export interface Place {
  readonly id: string;
  readonly kind: RoundTableKind;
  readonly state: RoundTableState;
}

interface Whereabouts {
  /** The round table that the page shows. */
  readonly here: Place;
  /** Whether the user has lost the admission to it. */
  readonly isShutOut: boolean;
  /** `Conference.myRoundTable`, and its id when this tab last saw it. */
  readonly own: Place;
  readonly knownId: string | null;
}

/**
 * Returns whether the page goes to the user's own round table. It does so only when that has changed, so whoever has gone
 * somewhere by hand stays there.
 */
export function mustMove({ here, isShutOut, own, knownId }: Whereabouts): boolean {
  if (own.id === here.id || own.id === knownId) return false;
  // A split does not wait for the ballots of panels and drafting groups, so nobody is taken out of them. A tab that knows
  // nothing belongs to a latecomer, or to somebody who has followed a link to another region.
  if (own.kind === "REGIONAL") return here.kind === "PLENARY" || (here.kind === "REGIONAL" && knownId !== null);
  // A region that is open again has a sitting of its own.
  return knownId === here.id && (isShutOut || here.state !== "OPEN");
}

/** Returns whether a page that stays offers the way to the user's own round table. `hasChanged`: while the user was elsewhere. */
export function showsWay(here: Place, own: Place, hasChanged: boolean): boolean {
  if (own.id === here.id) return false;
  if (own.kind === "REGIONAL") return true;
  return (own.state === "OPEN" && hasChanged) || isLeftBehind(here, own);
}

/** Returns whether the page shows a paused region while everybody is back in the plenary. */
export const isLeftBehind = (here: Place, own: Place | null): boolean =>
  here.kind === "REGIONAL" && here.state === "SUSPENDED" && own?.kind === "PLENARY" && own.state === "OPEN";
