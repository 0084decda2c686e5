import type { Transactions } from "../../event-log/transactions.js";
import type { IdentityProvider } from "../../platform/auth/identity-provider.js";
import type { AccessCodeService } from "../identity/access-code.service.js";
import { ConferenceSingleSignOnResolver, ParticipationIdentityResolver } from "./identity-link.fields.js";
import { IdentityLinkMutations } from "./identity-link.mutations.js";
import { IdentityLinkService } from "./identity-link.service.js";

interface Dependencies {
  readonly transactions: Transactions;
  readonly codes: AccessCodeService;
  readonly identityProvider: IdentityProvider | null;
}

/** Creates the resolvers of identity links. */
export const singleSignOnResolvers = ({ transactions, codes, identityProvider }: Dependencies): object[] => [
  new IdentityLinkMutations(new IdentityLinkService(transactions, codes, identityProvider?.settings.issuer ?? null)),
  new ParticipationIdentityResolver(),
  new ConferenceSingleSignOnResolver(identityProvider !== null),
];
