import { Arg, Ctx, FieldResolver, ID, Resolver, Root } from "type-graphql";
import type { Context } from "../../../platform/graphql/context.js";
import { rejectArgument } from "../../../platform/graphql/input.js";
import { normalizeText, textProblem } from "../../../platform/kernel/text.js";
import { guard } from "../../../platform/graphql/policy.js";
import { isUuid } from "../../../platform/kernel/ids.js";
import { Conference } from "../../conference/conference.entity.js";
import { participationById } from "../../conference/conference.loaders.js";
import { LENGTHS } from "../../conference/structure.rules.js";
import { mayManagePersonalData } from "../personal-data.policy.js";
import { findMentions, MAX_NAME_MENTIONS } from "./find-mentions.js";
import { NameMention } from "./name-mention.types.js";
import { Name } from "./name.rules.js";

@Resolver(() => Conference)
export class NameMentionsResolver {
  @guard(mayManagePersonalData)
  @FieldResolver(() => [NameMention], {
    nullable: true,
    description: `The first ${MAX_NAME_MENTIONS} places where a name was typed; null except for the people of the secretariat. \`erasableTexts\` finds comments and drafts.`,
  })
  async nameMentions(
    @Root() { id: conferenceId }: Conference,
    @Arg("name", () => String, {
      nullable: true,
      description: "Shows what `eraseName` would erase. Case, accents and titles such as Dr do not matter.",
    })
    name: string | null,
    @Arg("participationId", () => ID, {
      nullable: true,
      description: "In place of `name`: shows what `anonymisePerson` would erase.",
    })
    participationId: string | null,
    @Ctx() context: Context,
  ): Promise<NameMention[]> {
    if (name != null && participationId != null) rejectArgument("name", "Send either a name or a participationId.");
    const problem = name != null && textProblem(normalizeText(name), LENGTHS.name);
    if (problem) rejectArgument("name", problem);
    const person =
      participationId && isUuid(participationId) && (await context.load(participationById, participationId));
    const people = person && person.conferenceId === conferenceId ? [person] : [];
    const written = name ?? people[0]?.displayName;
    if (written === undefined) return [];
    const sought = { conferenceId, name: new Name(normalizeText(written)), personIds: people.map(({ id }) => id) };
    return (await context.reader.read((tx) => findMentions(tx, sought))).slice(0, MAX_NAME_MENTIONS);
  }
}
