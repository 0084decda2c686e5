import { Field, Int, ObjectType } from "type-graphql";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { smallRows } from "../../platform/graphql/row-budget.js";
import { Day } from "../../platform/graphql/scalars.js";
import type { Conference } from "../../domain/conference/conference.entity.js";
import { Region } from "../../domain/conference/regions/region.entity.js";

@ObjectType({
  description:
    "The actions of the countries of a region, as far as the viewer may see them. So the numbers reveal nothing about confidential reports, and other viewers can see other numbers.",
})
@guard(inherited)
@smallRows
export class RegionProgress {
  @Field(() => Region, {
    nullable: true,
    description:
      "The region at the viewer's conference; null for countries without a region or that are not there. A country counts where it was when the conclusions were published, if a region still has that code.",
  })
  region!: Region | null;

  @Field(() => Int, { description: "The number of member countries in the region." })
  countryCount!: number;

  @Field(() => Int, { description: "How many of these countries have an action." })
  actingCountryCount!: number;

  @Field(() => Int, { description: "The number of actions that are PLANNED." })
  plannedCount!: number;

  @Field(() => Int, { description: "The number of actions that are IN_PROGRESS." })
  inProgressCount!: number;

  @Field(() => Int, { description: "The number of actions that are DONE." })
  doneCount!: number;

  @Field(() => Int, { description: "The number of actions that are DROPPED." })
  droppedCount!: number;
}

@ObjectType({
  description:
    "A conference of the series with its conclusions and what the countries made of them. It can be an earlier conference in which the viewer did not take part.",
})
@guard(inherited)
export class FollowUpEdition {
  readonly conferenceId: string;

  @Field(() => Int, { description: "Number of the edition within its series, for example 15." })
  readonly number: number;

  @Field(() => String, { description: "Title of the edition." })
  readonly title: string;

  @Field(() => String, { description: "City where the conference took place." })
  readonly city: string;

  @Field(() => Day, { description: "First day, in the time zone of the conference." })
  readonly startsOn: string;

  @Field(() => Day, { description: "Last day, in the time zone of the conference." })
  readonly endsOn: string;

  constructor({ id, number, title, city, startsOn, endsOn }: Conference) {
    this.conferenceId = id;
    this.number = number;
    this.title = title;
    this.city = city;
    this.startsOn = startsOn;
    this.endsOn = endsOn;
  }
}
