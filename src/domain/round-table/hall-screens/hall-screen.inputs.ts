import { Field, ID, InputType } from "type-graphql";

@InputType({ description: "Input for creating an access code for a hall screen." })
export class OpenHallScreenInput {
  @Field(() => ID, { description: "The round table that the screen shows." })
  roundTableId!: string;

  @Field(() => Boolean, {
    defaultValue: false,
    description:
      "True: earlier codes for this round table's hall screens stop working, and screens that signed in with them are signed out. False: earlier screens keep working.",
  })
  replace!: boolean;
}
