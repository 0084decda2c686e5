import type { Transaction } from "../../../event-log/transactions.js";
import { VALID_API_TOKEN } from "../../identity/api-token-viewers.js";
import { ApiToken } from "../../identity/api-token.entity.js";
import { ApiTokenCreatedEvent } from "../../identity/api-token.events.js";
import { ALL_CONFERENCES, publishTokenEvent } from "../../identity/api-token.service.js";
import { insertProgram } from "../write-participations.js";

/** Lets the tokens for all conferences open a new conference. */
export async function addTokensForAllConferences(tx: Transaction, conferenceId: string): Promise<void> {
  await tx.query(`SELECT pg_advisory_xact_lock_shared(${ALL_CONFERENCES})`);
  const query = tx.createQueryBuilder(ApiToken, "t").where(`t.is_for_all_conferences AND ${VALID_API_TOKEN}`);
  for (const apiToken of await query.getMany()) await addTokenToConference(tx, apiToken, conferenceId);
}

export async function addTokenToConference(tx: Transaction, apiToken: ApiToken, conferenceId: string): Promise<void> {
  const program = await insertProgram(tx, conferenceId, apiToken.name, {
    isSecretariat: true,
    apiTokenId: apiToken.id,
  });
  await publishTokenEvent(tx, ApiTokenCreatedEvent, apiToken, program);
}
