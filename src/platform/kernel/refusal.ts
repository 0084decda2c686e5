import type { Outcome } from "./batch-queue.js";

/**
 * Carries a domain error out of a transaction, which then rolls back. `returnDomainErrors()` catches it and
 * returns `reason` as a member of the result union. `reason` must not be an `Error`: graphql-js would report it as a
 * field error.
 */
export class Refusal<Reason extends object = object> extends Error {
  constructor(readonly reason: Reason) {
    super(reason.constructor.name);
    this.name = "Refusal";
  }
}

/**
 * Throws the domain error as a `Refusal`. `objects`: what stands in the way, for the field of this name. Can be used as
 * an expression, for example after `??`.
 */
export function refuse(error: object, objects: readonly { readonly id: string }[] = []): never {
  throw new Refusal(Object.assign(error, { objectIds: objects.map(({ id }) => id) }));
}

/** Decides about one item of a batch, so that its refusal does not concern the others. */
export function outcomeOf<Result>(decide: () => Result): Outcome<Result> {
  try {
    return { value: decide() };
  } catch (error) {
    if (error instanceof Refusal) return { error };
    throw error;
  }
}
