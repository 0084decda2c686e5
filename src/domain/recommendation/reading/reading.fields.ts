import type { GraphQLResolveInfo } from "graphql";
import { Args, ArgsType, Ctx, Field, ID, Info, Query, Resolver } from "type-graphql";
import type { Context } from "../../../platform/graphql/context.js";
import { InvalidInput } from "../../../platform/graphql/domain-errors.js";
import { rejectArgument } from "../../../platform/graphql/input.js";
import { Locale } from "../../../platform/graphql/locale.js";
import { guard, signedIn } from "../../../platform/graphql/policy.js";
import { isUuid } from "../../../platform/kernel/ids.js";
import { Refusal } from "../../../platform/kernel/refusal.js";
import { viewerRoleIn } from "../../round-table/admission.policy.js";
import { shownRecommendationById } from "../recommendation.loaders.js";
import { requirePastedText, requireReading } from "../text-input.js";
import { MAX_PARAGRAPHS, MAX_TEXT_LENGTH } from "../paragraphs.rules.js";
import { type CurrentText, readCurrentText } from "../versions/text-versions.js";
import type { Wording } from "../writing/merge-edits.rules.js";
import { loadDraftVersion, loadOwnDraft } from "../writing/private-draft.loaders.js";
import { notesOnWording } from "./read-text.rules.js";
import { ReadingCorrectionInput, ReadingNote, TextReading } from "./reading.types.js";

/** So that aliases cannot make one operation read the longest text more than once. */
const CHARACTERS_PER_ROW = 60;

@ArgsType()
class ReadTextArgs {
  @Field(() => String, { description: "The text as it was typed or pasted, up to 300,000 characters." })
  text!: string;

  @Field(() => Locale, { nullable: true, description: "The language of the labels; EN if omitted." })
  locale?: Locale | null;

  @Field(() => [ReadingCorrectionInput], {
    nullable: true,
    description: "Up to 1,000 corrections. A later one counts more.",
  })
  corrections?: ReadingCorrectionInput[] | null;

  @Field(() => ID, {
    nullable: true,
    description:
      "The recommendation that the text revises. The paragraphs that it still has keep their kind and level.",
  })
  recommendationId?: string | null;

  @Field(() => ID, { nullable: true, description: "Like `recommendationId`, for a private draft." })
  privateDraftId?: string | null;
}

@ArgsType()
class WordingNotesArgs {
  @Field(() => String, { description: "The wording as it was typed or pasted, up to 300,000 characters." })
  text!: string;

  @Field(() => [String], {
    nullable: true,
    description:
      "The paragraphs that an amendment replaces, in the language of `text`, up to 300,000 characters in all. Their spelling decides which hyphens stay.",
  })
  replacedTexts?: string[] | null;
}

@Resolver()
export class ReadingResolver {
  @guard(signedIn)
  @Query(() => TextReading, {
    nullable: true,
    description:
      "Shows how the mutations that propose, draft and revise a recommendation read their `text`, and stores nothing. Null if `recommendationId` or `privateDraftId` names nothing that the viewer may read. Every 60 characters count as one row.",
  })
  async readText(
    @Args(() => ReadTextArgs) args: ReadTextArgs,
    @Ctx() context: Context,
    @Info() info: GraphQLResolveInfo,
  ): Promise<TextReading | null> {
    context.rows.charge(Math.ceil(Math.min(args.text.length, MAX_TEXT_LENGTH) / CHARACTERS_PER_ROW), info);
    const earlier = await earlierText(context, args);
    if (earlier === null) return null;
    try {
      const options = {
        locale: args.locale ?? Locale.EN,
        earlier: earlier.paragraphs,
        corrections: args.corrections ?? [],
      };
      return { ...requireReading(args.text, options), problem: null };
    } catch (error) {
      if (!(error instanceof Refusal && error.reason instanceof InvalidInput)) throw error;
      return { paragraphs: [], notes: [], problem: error.reason };
    }
  }

  @guard(signedIn)
  @Query(() => [ReadingNote], {
    description:
      "Names the hyphens of divided words that the server removes from the `text` of an amendment or of a translation, and stores nothing. Every 60 characters count as one row.",
  })
  wordingNotes(
    @Args(() => WordingNotesArgs) { text, replacedTexts }: WordingNotesArgs,
    @Ctx() context: Context,
    @Info() info: GraphQLResolveInfo,
  ): ReadingNote[] {
    const replaced = replacedTexts ?? [];
    const length = Math.min(text.length, MAX_TEXT_LENGTH) + Math.min(replaced.join("\n").length, MAX_TEXT_LENGTH);
    context.rows.charge(Math.ceil(length / CHARACTERS_PER_ROW), info);
    requireReadable("text", text);
    if (replaced.length > MAX_PARAGRAPHS) rejectArgument("replacedTexts", `send at most ${MAX_PARAGRAPHS} paragraphs.`);
    requireReadable("replacedTexts", replaced.join("\n"));
    return notesOnWording(text, replaced);
  }
}

function requireReadable(argument: string, text: string): void {
  try {
    if (text.trim() !== "") requirePastedText(text);
  } catch (error) {
    if (!(error instanceof Refusal && error.reason instanceof InvalidInput)) throw error;
    rejectArgument(argument, error.reason.message);
  }
}

async function earlierText(context: Context, args: ReadTextArgs): Promise<Pick<Wording, "paragraphs"> | null> {
  if (args.recommendationId != null) return currentTextOf(context, args.recommendationId);
  if (args.privateDraftId == null) return { paragraphs: [] };
  const draft = await loadOwnDraft(context, args.privateDraftId);
  return draft && loadDraftVersion(context, draft);
}

async function currentTextOf(context: Context, id: string): Promise<CurrentText | null> {
  const found = isUuid(id) ? await context.load(shownRecommendationById, id.toLowerCase()) : null;
  if (!found || !(await viewerRoleIn(context, found.roundTableId))) return null;
  return context.reader.read((tx) => readCurrentText(tx, found));
}
