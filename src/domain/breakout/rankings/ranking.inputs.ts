import { Field, ID, InputType, Int } from "type-graphql";

@InputType({ description: "Input for asking for priorities." })
export class OpenRankingInput {
  @Field(() => ID, {
    description: "The breakout. It must be open and have at least two topics, after `includesIdeas`.",
  })
  breakoutId!: string;

  @Field(() => Int, {
    nullable: true,
    description: "How many topics each delegation can name, from 1 to 10; 3 if omitted.",
  })
  priorityCount?: number | null;

  @Field(() => Boolean, {
    nullable: true,
    description:
      "True first makes topics of the twelve most supported ideas that are in no topic, as far as the quota of topics allows. A tie goes to a delegation with no idea among them yet, unless names are hidden, and then to the earlier idea.",
  })
  includesIdeas?: boolean | null;
}

@InputType({ description: "Input for naming the priorities of a delegation." })
export class NamePrioritiesInput {
  @Field(() => ID, { description: "The ranking. It must be open." })
  rankingId!: string;

  @Field(() => [ID], { description: "At least one topic and at most `priorityCount`. Their order does not matter." })
  topicIds!: string[];

  @Field(() => ID, {
    nullable: true,
    description:
      "For staff: the delegation that named them in the room. It must not have answered itself. Empty `topicIds` take back what staff have entered.",
  })
  onBehalfOfId?: string | null;

  @Field(() => [ID], {
    nullable: true,
    description:
      "The `ourPriorities` or `myEnteredPriorities` that these replace; empty for none. Others give ANSWER_CHANGED. If omitted, any are replaced.",
  })
  expectedTopicIds?: string[] | null;
}

@InputType({ description: "Input for closing a ranking." })
export class CloseRankingInput {
  @Field(() => ID, { description: "The ranking." })
  rankingId!: string;
}

@InputType({ description: "Input for reporting to the plenary." })
export class ReportPrioritiesInput {
  @Field(() => ID, { description: "The latest ranking of a breakout. It must be closed." })
  rankingId!: string;
}
