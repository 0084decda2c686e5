import { Field, ID, InputType } from "type-graphql";

@InputType({ description: "Input for marking notices as read." })
export class MarkNoticesReadInput {
  @Field(() => ID, { description: "A notice of the viewer." })
  noticeId!: string;

  @Field(() => Boolean, {
    defaultValue: false,
    description: "Also marks all older notices. Newer ones, which the viewer may not have seen yet, stay unread.",
  })
  includeOlder!: boolean;
}
