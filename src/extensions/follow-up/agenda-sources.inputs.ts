import { Field, ID, InputType, Int } from "type-graphql";

@InputType({
  description: "Input for setting the themes and earlier conclusions from which an agenda item originates.",
})
export class SetAgendaItemSourcesInput {
  @Field(() => ID, { description: "The agenda item." })
  agendaItemId!: string;

  @Field(() => Int, {
    description:
      "`RoundTable.agendaVersion` as the client knows it. If the agenda has changed since, the mutation returns `StaleVersion`.",
  })
  expectedVersion!: number;

  @Field(() => [ID], {
    nullable: true,
    description: "The published themes. They replace the earlier ones. If omitted, these stay.",
  })
  themeIds?: string[] | null;

  @Field(() => [ID], {
    nullable: true,
    description:
      "Conclusions of earlier conferences, from `Conference.earlierConclusions`. They replace the earlier ones. If omitted, these stay.",
  })
  conclusionIds?: string[] | null;
}
