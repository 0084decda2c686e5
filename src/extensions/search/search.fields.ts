import type { GraphQLResolveInfo } from "graphql";
import { Arg, Args, ArgsType, Ctx, Field, FieldResolver, ID, Info, Query, Resolver, Root } from "type-graphql";
import { connectionOf, type Page, PageArgs, pageOf, pageRequest } from "../../platform/graphql/connection.js";
import type { Context } from "../../platform/graphql/context.js";
import { rejectArgument } from "../../platform/graphql/input.js";
import { Locale } from "../../platform/graphql/locale.js";
import { guard, signedIn } from "../../platform/graphql/policy.js";
import { isUuid } from "../../platform/kernel/ids.js";
import { normalizeText, textProblem } from "../../platform/kernel/text.js";
import { shownIdeaById, topicById } from "../../domain/breakout/breakout.loaders.js";
import { Idea } from "../../domain/breakout/ideas/idea.entity.js";
import { IdeaTopic } from "../../domain/breakout/topics/idea-topic.entity.js";
import { participationIn } from "../../domain/conference/conference.loaders.js";
import { delegationsOfConference } from "../../domain/conference/delegations/delegation.loaders.js";
import { mayRead } from "../../domain/conference/conference.policy.js";
import { earlierConclusionsOf } from "../../domain/conclusions/earlier-conclusions.js";
import { Amendment } from "../../domain/recommendation/amendments/amendment.entity.js";
import { amendmentById } from "../../domain/recommendation/amendments/amendment.loaders.js";
import { Comment } from "../../domain/comments/comment.entity.js";
import { commentById } from "../../domain/comments/comment.loaders.js";
import { Conclusion } from "../../domain/conclusions/conclusions.fields.js";
import { conclusionsOf } from "../../domain/conclusions/conclusions.loaders.js";
import { Recommendation } from "../../domain/recommendation/recommendation.entity.js";
import { currentVersionOf, numbersOf, recommendationById } from "../../domain/recommendation/recommendation.loaders.js";
import { viewerRoleIn } from "../../domain/round-table/admission.policy.js";
import { admittedRoundTables } from "../../domain/round-table/round-table.loaders.js";
import { wordsOf } from "../../platform/kernel/excerpt.js";
import { findMatches, MAX_HITS, type Scope } from "./find-matches.js";
import { readHits } from "./read-hits.js";
import { readSearch } from "./search-words.rules.js";
import { type Match, Search, SearchCount, SearchHit, SearchKind } from "./search.types.js";
import { termsOf } from "./terms.js";

const MAX_LENGTH = 200;
const MAX_WORDS = 12;
const KINDS = Object.values(SearchKind);

const SearchHitConnection = connectionOf(SearchHit, "SearchHit");

@ArgsType()
class SearchHitArgs extends PageArgs {
  @Field(() => SearchKind, { nullable: true, description: "Only results of this kind; all if omitted." })
  kind?: SearchKind | null;
}

@Resolver(() => Search)
export class SearchResolver {
  @guard(signedIn)
  @Query(() => Search, {
    nullable: true,
    description:
      "Searches what the viewer may read of a conference, and the conclusions of earlier ones; null if the viewer does not take part. A result has all words, in any order. Capitals, accents, endings, hyphens, usual variants of spelling and attached Arabic particles do not matter, and a word of four letters or more also finds longer ones. A symbol, or parts of it such as AFR/R.6, finds the text and its amendments. The name of a delegation, in any language, finds the texts and amendments that it proposed. Names of authors are not searched.",
  })
  async search(
    @Arg("conferenceId", () => ID, { description: "The conference." }) id: string,
    @Arg("text", () => String, { description: `Up to ${MAX_WORDS} words and ${MAX_LENGTH} characters.` }) text: string,
    @Arg("locale", () => Locale, { nullable: true, description: "The language to prefer for excerpts." })
    locale: Locale | null,
    @Ctx() context: Context,
  ): Promise<Search | null> {
    const search = requireSearch(text);
    const conferenceId = id.toLowerCase();
    if (!isUuid(id) || !mayRead(await participationIn(context, conferenceId))) return null;
    const scope = await scopeOf(context, conferenceId);
    const words = readSearch(search, await context.load(delegationsOfConference, conferenceId));
    return context.reader.read(async (tx) => {
      const terms = await termsOf(tx, words);
      return { terms, matches: terms.length === 0 ? [] : await findMatches(tx, terms, scope, locale ?? null) };
    });
  }

  @FieldResolver(() => [SearchCount], { description: "The number of results for each kind, also if it is 0." })
  counts(@Root() { matches }: Search): SearchCount[] {
    return KINDS.map((kind) => ({ kind, count: matches.find((match) => match.kind === kind)?.total ?? 0 }));
  }

  @FieldResolver(() => SearchHitConnection, {
    description: `The results: texts, amendments, ideas, comments, conclusions and topics, each the newest first. The pages have at most ${MAX_HITS} of each kind; \`totalCount\` counts all.`,
  })
  async hits(
    @Root() search: Search,
    @Args(() => SearchHitArgs) { kind, ...args }: SearchHitArgs,
    @Ctx() context: Context,
    @Info() info: GraphQLResolveInfo,
  ): Promise<Page<SearchHit>> {
    const request = pageRequest(args, "Search.hits", (key) => /^\d /.test(key) && isUuid(key.slice(2)));
    const { after, before, fromEnd, limit } = request;
    const matches = search.matches.filter(
      (match) =>
        (!kind || match.kind === kind) && (!after || keyOf(match) < after) && (!before || keyOf(match) > before),
    );
    const hits = await readHits(context, (fromEnd ? matches.reverse() : matches).slice(0, limit), search.terms, info);
    const total = this.counts(search).reduce((sum, one) => sum + (!kind || one.kind === kind ? one.count : 0), 0);
    return pageOf(hits, request, keyOf, () => Promise.resolve(total));
  }
}

@Resolver(() => SearchHit)
export class SearchHitResolver {
  @FieldResolver(() => String, {
    nullable: true,
    description:
      'The number of the paragraph `paragraphId`, such as "2 (a)"; null if there is none, or if it has no number.',
  })
  async paragraphNumber(@Root() { id, paragraphId }: SearchHit, @Ctx() context: Context): Promise<string | null> {
    if (!paragraphId) return null;
    const version = (await context.load(currentVersionOf, id))!;
    return (await context.load(numbersOf, version.id)).get(paragraphId) ?? null;
  }

  @FieldResolver(() => Recommendation, { nullable: true, description: "What was found, if it is a TEXT." })
  recommendation(@Root() { kind, id }: SearchHit, @Ctx() context: Context): Promise<Recommendation | null> | null {
    return kind === SearchKind.TEXT ? context.load(recommendationById, id) : null;
  }

  @FieldResolver(() => Amendment, { nullable: true, description: "What was found, if it is an AMENDMENT." })
  amendment(@Root() { kind, id }: SearchHit, @Ctx() context: Context): Promise<Amendment | null> | null {
    return kind === SearchKind.AMENDMENT ? context.load(amendmentById, id) : null;
  }

  @FieldResolver(() => Idea, { nullable: true, description: "What was found, if it is an IDEA." })
  idea(@Root() { kind, id }: SearchHit, @Ctx() context: Context): Promise<Idea | null> | null {
    return kind === SearchKind.IDEA ? context.load(shownIdeaById, id) : null;
  }

  @FieldResolver(() => Comment, { nullable: true, description: "What was found, if it is a COMMENT." })
  comment(@Root() { kind, id }: SearchHit, @Ctx() context: Context): Promise<Comment | null> | null {
    return kind === SearchKind.COMMENT ? context.load(commentById, id) : null;
  }

  @FieldResolver(() => Conclusion, { nullable: true, description: "What was found, if it is a CONCLUSION." })
  conclusion(@Root() { kind, id }: SearchHit, @Ctx() context: Context): Promise<Recommendation | null> | null {
    return kind === SearchKind.CONCLUSION ? context.load(recommendationById, id) : null;
  }

  @FieldResolver(() => IdeaTopic, { nullable: true, description: "What was found, if it is a TOPIC." })
  topic(@Root() { kind, id }: SearchHit, @Ctx() context: Context): Promise<IdeaTopic | null> | null {
    return kind === SearchKind.TOPIC ? context.load(topicById, id) : null;
  }
}

/** The keys of the results descend. Clients keep them as cursors, so a new kind must not change those of the others. */
function keyOf({ kind, id }: Pick<Match, "kind" | "id">): string {
  return `${KINDS.length - 1 - KINDS.indexOf(kind)} ${id}`;
}

export function requireSearch(value: string): string {
  const text = normalizeText(value);
  const problem = textProblem(text, MAX_LENGTH);
  if (problem) rejectArgument("text", problem);
  if (wordsOf(text).length > MAX_WORDS) rejectArgument("text", `A search can have at most ${MAX_WORDS} words.`);
  return text;
}

async function scopeOf(context: Context, conferenceId: string): Promise<Scope> {
  const roundTableIds = (await admittedRoundTables(context, conferenceId)).map(({ id }) => id);
  const roles = await Promise.all(roundTableIds.map((id) => viewerRoleIn(context, id)));
  const conclusions = await Promise.all(
    [conclusionsOf, earlierConclusionsOf].map((load) => context.load(load, conferenceId)),
  );
  return {
    roundTableIds,
    memberOfIds: roundTableIds.filter((_id, index) => roles[index] === "STAFF" || roles[index] === "DELEGATE"),
    conclusionIds: conclusions.flat().map(({ id }) => id),
  };
}
