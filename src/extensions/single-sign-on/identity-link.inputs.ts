import { Field, ID, InputType } from "type-graphql";

@InputType({ description: "A participant and either an email address or a subject at the identity provider." })
class IdentityLinkInput {
  @Field(() => ID, { description: "The participation of the person." })
  participationId!: string;

  @Field(() => String, {
    nullable: true,
    description:
      "An email address that the provider has verified. The link belongs to the first subject that signs in with this address.",
  })
  email?: string | null;

  @Field(() => String, {
    nullable: true,
    description:
      "The claim `sub` of the provider, or the claim that the operator has set with OIDC_SUBJECT_CLAIM. Capitals matter.",
  })
  subject?: string | null;
}

@InputType({ description: "Input for letting participants use single sign-on." })
export class LinkIdentitiesInput {
  @Field(() => [IdentityLinkInput], { description: "1 to 500 people. Each may occur once." })
  links!: IdentityLinkInput[];

  @Field(() => Date, {
    nullable: true,
    description: "When new links expire, at most 366 days from now. Defaults to 365 days from now.",
  })
  expiresAt?: Date | null;
}

@InputType({ description: "Input for ending the single sign-on of a participant." })
export class UnlinkIdentityInput {
  @Field(() => ID, { description: "The participation of the person." })
  participationId!: string;
}
