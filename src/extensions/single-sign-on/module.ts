import type { DomainModule } from "../../domain/domain-module.js";
import { ConferenceSingleSignOnResolver, ParticipationIdentityResolver } from "./identity-link.fields.js";
import { IdentityLinkMutations } from "./identity-link.mutations.js";
import { IdentityLinkService } from "./identity-link.service.js";
import * as identityLinkEvents from "./identity-link.events.js";
import { singleSignOnRoutes } from "./single-sign-on.route.js";

/**
 * A link is a row of `access_code`, so it ends whenever all codes of the person are revoked or replaced.
 *
 * The secretariat knows addresses but no subjects, so the first sign-in fixes the subject. People do not link
 * themselves, because a photo of a badge would then give access for a year. State, nonce and PKCE verifier are keyed
 * hashes of a secret in the browser tab, so there is no cookie, and anonymous requests write nothing. The steps that
 * wait for the provider are routes, because mutations would fill the queue of sign-ins from the same address. The
 * provider's keys are not cached, so a new one is noticed at once.
 */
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
