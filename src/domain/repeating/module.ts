import type { DomainModule } from "../domain-module.js";
import { UsedKeyService } from "./used-key.service.js";

/**
 * Each mutation takes an idempotency key, is safe to repeat, or says why it is neither (`add-idempotency-keys.ts`). A key
 * is committed together with the changes of its mutation. A repeated result shows only what the viewer may read now.
 */
export const repeatingModule: DomainModule = {
  create({ database, keys }) {
    const usedKeys = new UsedKeyService(database, keys);
    return {
      resolvers: [],
      services: [usedKeys],
      jobs: [{ name: "deleteUsedKeys", interval: 60_000, run: () => usedKeys.deleteExpired() }],
    };
  },
};
