import { Field, ID, InputType } from "type-graphql";
import { Locale } from "../../../platform/graphql/locale.js";

@InputType({ description: "Input for creating a topic." })
export class CreateIdeaTopicInput {
  @Field(() => ID, { description: "The breakout." })
  breakoutId!: string;

  @Field(() => String, { description: "The title, up to 200 characters." })
  title!: string;

  @Field(() => Locale, { description: "The language of the title." })
  locale!: Locale;

  @Field(() => [ID], {
    nullable: true,
    description: "Ideas for the new topic. Those that are no longer in `fromTopicId` stay where they are.",
  })
  ideaIds?: string[] | null;

  @Field(() => ID, {
    nullable: true,
    description: "The topic that is split. If omitted, only ideas that are in no topic are moved.",
  })
  fromTopicId?: string | null;
}

@InputType({ description: "Input for creating a topic that has the words of an idea." })
export class CreateTopicFromIdeaInput {
  @Field(() => ID, {
    description:
      "The idea whose words and translations become the title. It moves into the topic, and must be in `fromTopicId`, or else in no topic.",
  })
  ideaId!: string;

  @Field(() => [ID], {
    nullable: true,
    description: "Further ideas for the new topic. Those that are no longer in `fromTopicId` stay where they are.",
  })
  ideaIds?: string[] | null;

  @Field(() => ID, {
    nullable: true,
    description: "The topic that is split. If omitted, only ideas that are in no topic are moved.",
  })
  fromTopicId?: string | null;
}

@InputType({ description: "Input for writing the title of a topic in one language." })
export class RenameIdeaTopicInput {
  @Field(() => ID, { description: "The topic." })
  topicId!: string;

  @Field(() => String, { description: "The title, up to 200 characters, or 500 for a topic with an `ideaId`." })
  title!: string;

  @Field(() => Locale, { description: "The language of the title." })
  locale!: Locale;
}

@InputType({ description: "Where an idea is." })
class IdeaPlaceInput {
  @Field(() => ID, { nullable: true, description: "Its topic; null for none." })
  topicId?: string | null;
}

@InputType({ description: "Input for moving an idea." })
export class MoveIdeaInput {
  @Field(() => ID, { description: "The idea." })
  ideaId!: string;

  @Field(() => ID, {
    nullable: true,
    description: "Its new topic; null for none. A topic that was merged stands for the one that it has become.",
  })
  topicId?: string | null;

  @Field(() => IdeaPlaceInput, {
    nullable: true,
    description: "Where the viewer saw the idea; in no topic if omitted. Another place gives IDEA_MOVED.",
  })
  from?: IdeaPlaceInput | null;
}

@InputType({ description: "Input for merging two topics." })
export class MergeIdeaTopicsInput {
  @Field(() => ID, { description: "The topic that disappears." })
  topicId!: string;

  @Field(() => ID, { description: "The topic that remains." })
  intoTopicId!: string;
}

@InputType({ description: "Input for deleting a topic." })
export class DeleteIdeaTopicInput {
  @Field(() => ID, { description: "The topic." })
  topicId!: string;
}
