import type { StepRow } from "./lineage.loaders.js";
import { LineageRelation } from "./lineage.enums.js";

type Step = Pick<StepRow, "roundTableId" | "viaRoundTableId" | "relation">;
type IsAdmitted = (roundTableId: string) => boolean;

/**
 * An origin is visible to viewers who are admitted to its round table. If the text was forwarded, it is also visible to
 * viewers who are admitted to the round table with the copy, because forwarding makes its symbol, title and round table
 * known there.
 */
export function maySeeOrigin(step: Step, isAdmitted: IsAdmitted): boolean {
  if (isAdmitted(step.roundTableId)) return true;
  return step.relation === LineageRelation.FORWARDED && isAdmitted(step.viaRoundTableId);
}

/** A text created from another one is visible only to viewers who are admitted to its round table. */
export function maySeeDerived(step: Step, isAdmitted: IsAdmitted): boolean {
  return isAdmitted(step.roundTableId);
}
