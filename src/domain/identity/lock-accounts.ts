import type { EntityManager } from "typeorm";

/** The lock under which codes are issued and revoked. In ascending order, so that two requests cannot deadlock. */
export async function lockAccounts(tx: EntityManager, accountIds: readonly string[]): Promise<void> {
  await tx.query("SELECT FROM account WHERE id = ANY($1) ORDER BY id FOR UPDATE", [accountIds]);
}
