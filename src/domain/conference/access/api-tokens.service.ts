import type { Transaction, Transactions } from "../../../event-log/transactions.js";
import { NotFound } from "../../../platform/graphql/domain-errors.js";
import { requireDistinct, requireId, requireText } from "../../../platform/graphql/input.js";
import { refuse } from "../../../platform/kernel/refusal.js";
import { VALID_API_TOKEN } from "../../identity/api-token-viewers.js";
import { ApiToken } from "../../identity/api-token.entity.js";
import type { ApiTokenService, CreatedApiToken } from "../../identity/api-token.service.js";
import { lockOwnAccount } from "../../identity/open-sessions.js";
import type { Viewer } from "../../identity/viewer.policy.js";
import { refuseState, refuseViewer } from "../../refusals.js";
import { expiryOrDefault } from "./access-codes.service.js";
import type { CreateApiTokenInput } from "./api-tokens.inputs.js";
import { mayManage } from "../conference.policy.js";
import { holdOwnStructure, lockConference } from "../lock-conference.js";
import { Participation } from "../participation.entity.js";

/** Each token has the limits of one person, so their number limits the load that programs can cause. */
export const MAXIMUM_VALID_TOKENS = 20;

/** The secretariat creates and revokes the API tokens of its conference. */
export class ConferenceApiTokenService {
  constructor(
    private readonly transactions: Transactions,
    private readonly apiTokens: ApiTokenService,
  ) {}

  async create(viewer: Viewer, request: CreateApiTokenInput): Promise<CreatedApiToken> {
    const name = requireText("name", request.name, 100);
    const expiresAt = expiryOrDefault(request.expiresAt);
    requireDistinct("scopes", request.scopes, "Name each scope only once.");
    return this.transactions.run(viewer, async (tx) => {
      await holdOwnStructure(tx, viewer);
      await lockOwnAccount(tx, viewer);
      const { id: conferenceId } = await lockConference(tx, viewer, request.conferenceId, "Creating API tokens");
      await requireFewTokens(tx, conferenceId);
      return this.apiTokens.create(tx, { conferenceId, name, scopes: request.scopes, expiresAt });
    });
  }

  async revoke(viewer: Viewer, apiTokenId: string): Promise<ApiToken> {
    const id = requireId(apiTokenId);
    return this.transactions.run(viewer, async (tx) => {
      const own = await tx.findOneBy(Participation, { accountId: viewer.accountId });
      if (!mayManage(own) || !(await tx.existsBy(Participation, { apiTokenId: id, conferenceId: own.conferenceId })))
        refuse(new NotFound());
      if (await tx.existsBy(ApiToken, { id, isForAllConferences: true })) {
        const message = "This token opens all conferences. Ask the operator of the server to revoke it.";
        refuseViewer("OPERATOR_ONLY", message);
      }
      await this.apiTokens.revoke(tx, "id", [id]);
      return tx.findOneByOrFail(ApiToken, { id });
    });
  }
}

async function requireFewTokens(tx: Transaction, conferenceId: string): Promise<void> {
  const valid: unknown[] = await tx.query(
    `SELECT FROM api_token t JOIN participation p ON p.api_token_id = t.id
     WHERE p.conference_id = $1 AND NOT t.is_for_all_conferences AND ${VALID_API_TOKEN}`,
    [conferenceId],
  );
  if (valid.length < MAXIMUM_VALID_TOKENS) return;
  const message = `A conference can have ${MAXIMUM_VALID_TOKENS} valid API tokens. Revoke one first.`;
  refuseState("TOO_MANY_API_TOKENS", "FULL", message);
}
