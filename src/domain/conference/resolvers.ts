import type { Transactions } from "../../event-log/transactions.js";
import type { AccessCodeService } from "../identity/access-code.service.js";
import { ConferenceAccessCodeService } from "./access-codes.service.js";
import { ConferenceMutations } from "./conference.mutations.js";
import { ConferenceResolver } from "./conference.fields.js";
import { ConferenceService } from "./conference.service.js";
import {
  ConferenceDelegationsResolver,
  CredentialDecisionResolver,
  DelegateResolver,
  DelegationResolver,
  ParticipationDelegationResolver,
  VotingRightRecordResolver,
} from "./delegations/delegation.fields.js";
import {
  CountryResolver,
  ParticipationResolver,
  RegionResolver,
  ViewerParticipationsResolver,
} from "./region.fields.js";
import { RuleSetResolver } from "./rule-set.fields.js";
import type { ApiTokenService } from "../identity/api-token.service.js";
import { ApiTokenResolver, ConferenceApiTokensResolver, ViewerApiTokenResolver } from "./api-tokens.fields.js";
import { ApiTokenMutations } from "./api-tokens.mutations.js";
import { ConferenceApiTokenService } from "./api-tokens.service.js";

interface Dependencies {
  readonly transactions: Transactions;
  readonly codes: AccessCodeService;
  readonly apiTokens: ApiTokenService;
}

/** Creates the resolvers of conferences, participants and delegations. */
export const conferenceResolvers = ({ transactions, codes, apiTokens }: Dependencies): object[] => [
  new ConferenceResolver(),
  new ConferenceMutations(new ConferenceService(transactions), new ConferenceAccessCodeService(transactions, codes)),
  new ApiTokenMutations(new ConferenceApiTokenService(transactions, apiTokens)),
  new ConferenceApiTokensResolver(),
  new ViewerApiTokenResolver(),
  new ApiTokenResolver(),
  new RegionResolver(),
  new CountryResolver(),
  new ParticipationResolver(),
  new ViewerParticipationsResolver(),
  new RuleSetResolver(),
  new DelegationResolver(),
  new DelegateResolver(),
  new CredentialDecisionResolver(),
  new VotingRightRecordResolver(),
  new ParticipationDelegationResolver(),
  new ConferenceDelegationsResolver(),
];
