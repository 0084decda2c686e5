import type { Guidance, RegionStep } from "../region-step/region-step.js";

/** The steps that several regions can take together, from the earliest to the latest. */
const ORDER = ["open", "ask", "closeRanking", "agree", "voteOnChange", "voteOnTexts", "end"] as const;

interface Guided {
  readonly guidance: Guidance;
  readonly attempt: { readonly isRefused: boolean };
}

export type CommonStep<Region> =
  | { readonly kind: (typeof ORDER)[number]; readonly regions: readonly (Region & { readonly step: RegionStep })[] }
  | { readonly kind: "await"; readonly awaited: NonNullable<Guidance["awaited"]> }
  | { readonly kind: "return" };

/**
 * Returns the meaning of the wall's filled button: the earliest step that regions wait for, or else the commonest one. A step
 * that the server has refused stays on its card, so that it keeps no other region waiting.
 */
export function commonStep<Region extends Guided>(regions: readonly Region[]): CommonStep<Region> {
  const able = regions.flatMap((region) => {
    const { step, needsCare } = region.guidance;
    return step && !needsCare && !region.attempt.isRefused ? [{ ...region, step }] : [];
  });
  const waiting = able.filter(({ guidance }) => guidance.isWaiting);
  const groupsOf = (some: typeof able) =>
    ORDER.map((kind) => ({ kind, regions: some.filter(({ step }) => step.kind === kind) })).filter(
      (group) => group.regions.length > 0,
    );
  const chosen = groupsOf(waiting)[0] ?? groupsOf(able).sort((a, b) => b.regions.length - a.regions.length)[0];
  if (chosen) return chosen;
  const all = regions.map(({ guidance }) => guidance.awaited);
  const awaited = (["votes", "positions", "texts"] as const).find((what) => all.includes(what));
  if (awaited) return { kind: "await", awaited };
  // A region that never gets an idea must not hold back those that have finished.
  return all.length > 0 && all.every((what) => what === "ideas")
    ? { kind: "await", awaited: "ideas" }
    : { kind: "return" };
}
