import { Int, Resolver } from "type-graphql";
import { InvalidInput, InvalidState } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../platform/graphql/mutation.js";
import { Participation } from "../../domain/conference/participation.entity.js";
import { currentViewer, type Viewer } from "../../domain/identity/viewer.policy.js";
import { LinkIdentitiesInput, UnlinkIdentityInput } from "./identity-link.inputs.js";
import type { IdentityLinkService } from "./identity-link.service.js";

const LinkIdentities = mutationResult(
  "linkIdentities",
  "The people can use single sign-on.",
  { linkedCount: [Int, "The number of new links. Those that existed already are unchanged."] },
  [InvalidInput, InvalidState],
);

const UnlinkIdentity = mutationResult("unlinkIdentity", "The person has no identity link.", {
  participation: [Participation, "The participation of the person."],
});

@Resolver()
export class IdentityLinkMutations {
  constructor(private readonly links: IdentityLinkService) {}

  @mutation(
    LinkIdentities,
    "Links participants to identities at the OpenID Connect provider, which can then act in their names. A link to another identity is replaced, and its sign-ins end. If one person cannot be linked, nobody is. Only the secretariat may do this.",
  )
  async linkIdentities(@input(LinkIdentitiesInput) input: LinkIdentitiesInput, @currentViewer viewer: Viewer) {
    return LinkIdentities.success({ linkedCount: await this.links.link(viewer, input) });
  }

  @mutation(
    UnlinkIdentity,
    "Removes the identity link of a participant, ends the sign-ins made with it and closes their WebSockets. Also revokes the API tokens that the person has created. Access codes remain valid. Only the secretariat may do this.",
  )
  async unlinkIdentity(
    @input(UnlinkIdentityInput) { participationId }: UnlinkIdentityInput,
    @currentViewer viewer: Viewer,
  ) {
    return UnlinkIdentity.success({ participation: await this.links.unlink(viewer, participationId) });
  }
}
