import { Field, ID, InputType } from "type-graphql";

@InputType({ description: "Input for signing in with a personal access code." })
export class SignInInput {
  @Field(() => String, {
    description:
      "The access code from the badge or the invitation. Capitals, spaces and hyphens do not matter. Also accepts a one-time code from single sign-on, or what follows `#invitation=` in the link of a mail, exactly as it was received.",
  })
  accessCode!: string;

  @Field(() => String, {
    nullable: true,
    description:
      "Only for the link of a mail, which works once: a random, secret text. If there was no response, the same key lets you try again for ten minutes.",
  })
  idempotencyKey?: string | null;

  @Field(() => ID, {
    nullable: true,
    description: "A conference of `startedMeetings`. With it, `accessCode` must be the `starterSecret`.",
  })
  startedConferenceId?: string | null;
}

@InputType({ description: "Input for getting new tokens." })
export class RefreshSessionInput {
  @Field(() => String, {
    description:
      "The refresh token from the last `signIn` or `refreshSession`. If there was no response, send the same token again.",
  })
  refreshToken!: string;
}
