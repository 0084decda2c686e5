import { Ctx, Field, FieldResolver, ObjectType, Resolver, Root } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { Conference } from "../../domain/conference/conference.entity.js";
import { Participation } from "../../domain/conference/participation.entity.js";
import { secretariatOnly } from "../../domain/conference/regions/region.fields.js";
import { linkOfAccount } from "./identity-link.loaders.js";

@ObjectType({ description: "The identity at an OpenID Connect provider with which a participant can sign in." })
@guard(inherited)
class IdentityLink {
  @Field(() => String, { description: "The provider. The link works only while the server uses this one." })
  issuer!: string;

  @Field(() => String, {
    nullable: true,
    description: "The provider's identifier of the person. For a link by email address, null until the first sign-in.",
  })
  subject!: string | null;

  @Field(() => String, {
    nullable: true,
    description: "The email address that was linked; null for a link by subject.",
  })
  email!: string | null;

  @Field(() => Date, { description: "When the link expires." })
  expiresAt!: Date;
}

@Resolver(() => Participation)
export class ParticipationIdentityResolver {
  @guard(secretariatOnly)
  @FieldResolver(() => IdentityLink, {
    nullable: true,
    description:
      "The person's link for single sign-on; null if there is none, or unless the viewer belongs to the secretariat.",
  })
  async identityLink(@Root() { accountId }: Participation, @Ctx() context: Context): Promise<IdentityLink | null> {
    const link = await context.load(linkOfAccount, accountId);
    return link && { issuer: link.issuer!, subject: link.subject, email: link.email, expiresAt: link.expiresAt };
  }
}

@Resolver(() => Conference)
export class ConferenceSingleSignOnResolver {
  constructor(private readonly isOn: boolean) {}

  @FieldResolver(() => Boolean, {
    description: "Whether the server has an OpenID Connect provider, so that the secretariat can use `linkIdentities`.",
  })
  hasSingleSignOn(): boolean {
    return this.isOn;
  }
}
