import { Ctx, FieldResolver, Resolver, Root } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { rowBy } from "../../platform/graphql/row-loaders.js";
import { Ballot } from "../ballot/ballot.entity.js";
import { Notice } from "../notices/notice.entity.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";
import { SpokenEntry } from "./spoken-entry.entity.js";
import { loadTypist, spokenEntryById } from "./spoken-entry.loaders.js";

@Resolver(() => Notice)
export class NoticeSpokenEntryResolver {
  @FieldResolver(() => SpokenEntry, {
    nullable: true,
    description: "For ENTERED_BY_STAFF, unless that is about a new text or amendment; otherwise null.",
  })
  spokenEntry(@Root() { spokenEntryId }: Notice, @Ctx() context: Context): Promise<SpokenEntry | null> | null {
    return spokenEntryId === null ? null : context.load(spokenEntryById, spokenEntryId);
  }
}

// The modules of these tables come later, so their loaders cannot be imported.
const ballotById = rowBy(Ballot, "id");
const shownTextById = rowBy(Recommendation, "id", { where: "removed_at IS NULL" });

@Resolver(() => SpokenEntry)
export class SpokenEntryResolver {
  @FieldResolver(() => String, { description: "The name of the person who entered it." })
  enteredBy(@Root() entry: SpokenEntry, @Ctx() context: Context): Promise<string> {
    return loadTypist(context, entry);
  }

  @FieldResolver(() => Recommendation, {
    nullable: true,
    description: "The text of a sponsorship, an objection or a reservation, unless it was removed; otherwise null.",
  })
  async recommendation(@Root() { subjectId }: SpokenEntry, @Ctx() context: Context): Promise<Recommendation | null> {
    const ballot = await context.load(ballotById, subjectId);
    return context.load(shownTextById, ballot?.recommendationId ?? subjectId);
  }
}
