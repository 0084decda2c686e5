import { DomainError } from "../../platform/graphql/domain-errors.js";
import { Refusal } from "../../platform/kernel/refusal.js";
import type { RoundTable } from "../round-table/round-table.entity.js";

/** Runs steps at one of several round tables. Their refusals say only “the round table”, so this adds which. */
export async function namingRoundTable<Result>(
  { id, title }: RoundTable,
  steps: () => Promise<Result>,
): Promise<Result> {
  try {
    return await steps();
  } catch (error) {
    if (error instanceof Refusal && error.reason instanceof DomainError) {
      const { message, objectIds } = error.reason;
      Object.assign(error.reason, { message: `“${title}”: ${message}`, objectIds: [...new Set([id, ...objectIds])] });
    }
    throw error;
  }
}
