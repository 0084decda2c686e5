import { RequestError } from "../../platform/graphql/errors.js";
import type { LiveQuery } from "./shared-result.js";

/** Limits the different live queries of each owner. Another follower of a running query always fits. */
export class QueryQuota {
  private readonly owners = new Map<string, Map<string, { readonly query: LiveQuery; followers: number }>>();

  constructor(
    private readonly limit: number,
    private readonly ownerName: string,
  ) {}

  find(ownerId: string, key: string): LiveQuery | undefined {
    return this.owners.get(ownerId)?.get(key)?.query;
  }

  countOf(ownerId: string): number {
    return this.owners.get(ownerId)?.size ?? 0;
  }

  /** Returns a function that gives the place back. */
  take(ownerId: string, query: LiveQuery, isReserved = false): () => void {
    const { limit, ownerName, owners } = this;
    if (!owners.has(ownerId)) owners.set(ownerId, new Map());
    const running = owners.get(ownerId)!;
    if (!isReserved && !running.has(query.key) && running.size >= limit) {
      const message = `${ownerName} can have at most ${limit} live queries with different documents or variables. End one first.`;
      throw new RequestError("LIMIT_EXCEEDED", message, { limit });
    }
    const use = running.get(query.key) ?? { query, followers: 0 };
    running.set(query.key, use);
    use.followers += 1;
    return () => {
      use.followers -= 1;
      if (use.followers === 0) running.delete(query.key);
      if (running.size === 0) owners.delete(ownerId);
    };
  }
}
