import { Ctx, Field, FieldResolver, ObjectType, Resolver, Root } from "type-graphql";
import type { Context } from "../../../platform/graphql/context.js";
import { guard, inherited } from "../../../platform/graphql/policy.js";
import { rowBy, rowsBy } from "../../../platform/graphql/row-loaders.js";
import { Day } from "../../../platform/graphql/scalars.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { Ballot } from "../../ballot/ballot.entity.js";
import { Conclusions } from "../../conclusions/conclusions.entity.js";
import { Conference } from "../../conference/conference.entity.js";
import { conferenceById } from "../../conference/conference.loaders.js";
import { roundTableById } from "../../round-table/round-table.loaders.js";
import { FormerVenue } from "./former-venue.entity.js";

@ObjectType({ description: "Where and when a conference takes place, as its details said at some moment." })
@guard(inherited)
@shareable
export class Venue {
  @Field(() => String, { description: "The city; empty if none was given." })
  city!: string;

  @Field(() => Day, { description: "The first day." })
  startsOn!: string;

  @Field(() => Day, { description: "The last day." })
  endsOn!: string;

  @Field(() => String, { description: "The IANA time zone." })
  timeZone!: string;
}

@Resolver(() => Conference)
export class ConferenceVenueResolver {
  @shareable
  @FieldResolver(() => Venue, {
    description: "The city and the days when the conclusions were published; before that, the present ones.",
  })
  async venueOfConclusions(@Root() { id }: Conference, @Ctx() context: Context): Promise<Venue> {
    return loadVenue(context, id, (await context.load(conclusionsRowOf, id))?.publishedAt ?? null);
  }
}

@Resolver(() => Ballot)
export class BallotVenueResolver {
  @shareable
  @FieldResolver(() => Venue, {
    description: "The city and the days of the conference when the ballot closed; before that, the present ones.",
  })
  async venue(@Root() { roundTableId, closedAt }: Ballot, @Ctx() context: Context): Promise<Venue> {
    return loadVenue(context, (await context.load(roundTableById, roundTableId))!.conferenceId, closedAt);
  }
}

const conclusionsRowOf = rowBy(Conclusions, "conferenceId");
const formerVenuesOf = rowsBy(FormerVenue, "conferenceId", { orderBy: "replaced_at" });

async function loadVenue(context: Context, conferenceId: string, at: Date | null): Promise<Venue> {
  const former = at && (await context.load(formerVenuesOf, conferenceId)).find(({ replacedAt }) => replacedAt > at);
  return former ?? (await context.load(conferenceById, conferenceId))!;
}
