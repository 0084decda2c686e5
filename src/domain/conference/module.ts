import { reachable } from "../../platform/graphql/node.js";
import { rowBy } from "../../platform/graphql/row-loaders.js";
import type { DomainModule } from "../domain-module.js";
import { ConferenceAccessCodeService } from "./access/access-codes.service.js";
import { Conference } from "./conference.entity.js";
import { conferenceById, regionById } from "./conference.loaders.js";
import { ConferenceMutations } from "./conference.mutations.js";
import { ConferenceResolver } from "./conference.fields.js";
import { manages, takesPart } from "./conference.policy.js";
import { ConferenceService } from "./conference.service.js";
import { Contact } from "./contacts/contact.entity.js";
import * as contactEvents from "./contacts/contact.events.js";
import { CredentialDecision } from "./delegations/credential-decision.entity.js";
import { Delegate } from "./delegations/delegate.entity.js";
import { Delegation } from "./delegations/delegation.entity.js";
import {
  ConferenceDelegationsResolver,
  CredentialDecisionResolver,
  DelegateResolver,
  DelegationResolver,
  ParticipationDelegationResolver,
  VotingRightRecordResolver,
} from "./delegations/delegation.fields.js";
import { delegateById, delegationById } from "./delegations/delegation.loaders.js";
import { mayReadReasonsOf } from "./delegations/delegation.policy.js";
import { VotingRightRecord } from "./delegations/voting-right-record.entity.js";
import { Participation } from "./participation.entity.js";
import { Region } from "./regions/region.entity.js";
import {
  CountryResolver,
  ParticipationResolver,
  RegionResolver,
  ViewerParticipationsResolver,
} from "./regions/region.fields.js";
import { RuleSet } from "./rule-sets/rule-set.entity.js";
import { RuleSetResolver } from "./rule-sets/rule-set.fields.js";
import { ApiTokenResolver, ConferenceApiTokensResolver, ViewerApiTokenResolver } from "./access/api-tokens.fields.js";
import { ApiTokenMutations } from "./access/api-tokens.mutations.js";
import { ConferenceApiTokenService } from "./access/api-tokens.service.js";
import * as conferenceEvents from "./conference.events.js";
import { Series } from "./series.entity.js";

/** A rule set never changes once it exists. Names of countries, regions and bureaus belong to one conference. */
export const conferenceModule: DomainModule = {
  entities: [
    Series,
    RuleSet,
    Conference,
    Region,
    Participation,
    Contact,
    Delegation,
    Delegate,
    CredentialDecision,
    VotingRightRecord,
  ],
  events: [conferenceEvents, contactEvents],
  nodes: {
    conference: reachable(conferenceById, (context, { id }) => takesPart(context, { conferenceId: id })),
    credential_decision: reachable(rowBy(CredentialDecision, "id"), mayReadReasonsOf),
    delegation: reachable(delegationById, takesPart),
    region: reachable(regionById, takesPart),
    voting_right_record: reachable(rowBy(VotingRightRecord, "id"), mayReadReasonsOf),
  },
  resultTypes: { Delegate: reachable(delegateById, manages) },
  create: ({ transactions, codes, apiTokens, hooks }) => ({
    resolvers: [
      new ConferenceResolver(),
      new ConferenceMutations(
        new ConferenceService(transactions, hooks.onConferenceChange, (tx, id) =>
          hooks.onConferenceClose(tx, id, hooks),
        ),
        new ConferenceAccessCodeService(transactions, codes),
      ),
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
    ],
  }),
};
