import type { DomainModule } from "../../domain/domain-module.js";
import { ConferenceSingleSignOnResolver, ParticipationIdentityResolver } from "./identity-link.fields.js";
import { IdentityLinkMutations } from "./identity-link.mutations.js";
import { IdentityLinkService } from "./identity-link.service.js";
import * as identityLinkEvents from "./identity-link.events.js";
import { singleSignOnRoutes } from "./single-sign-on.route.js";

/** A link is a row of `access_code`, so it ends whenever all codes of the person are revoked or replaced. */
export const singleSignOnModule: DomainModule = {
  events: [identityLinkEvents],
  create(dependencies) {
    const { transactions, codes, identityProvider, log } = dependencies;
    return {
      resolvers: [
        new IdentityLinkMutations(
          new IdentityLinkService(transactions, codes, identityProvider?.settings.issuer ?? null),
        ),
        new ParticipationIdentityResolver(),
        new ConferenceSingleSignOnResolver(identityProvider !== null),
      ],
      routes: () => singleSignOnRoutes(dependencies, log),
    };
  },
};
