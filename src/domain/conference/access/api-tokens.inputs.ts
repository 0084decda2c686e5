import { Field, ID, InputType } from "type-graphql";
import { ApiTokenScope } from "../../identity/api-token.enums.js";

@InputType({ description: "Input for creating an API token." })
export class CreateApiTokenInput {
  @Field(() => ID, { description: "The conference that the token opens." })
  conferenceId!: string;

  @Field(() => String, { description: "Name of the program, up to 100 characters." })
  name!: string;

  @Field(() => [ApiTokenScope], { defaultValue: [], description: "What the program may change. By default nothing." })
  scopes!: ApiTokenScope[];

  @Field(() => Date, { nullable: true, description: "When it stops working: by default in 14 days, at most in 366." })
  expiresAt?: Date | null;
}

@InputType({ description: "Input for revoking an API token." })
export class RevokeApiTokenInput {
  @Field(() => ID, { description: "The API token." })
  apiTokenId!: string;
}
