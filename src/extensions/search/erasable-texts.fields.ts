import { Arg, Ctx, FieldResolver, ID, Resolver, Root } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { guard } from "../../platform/graphql/policy.js";
import { isUuid } from "../../platform/kernel/ids.js";
import { Conference } from "../../domain/conference/conference.entity.js";
import { ErasableText, findErasableTexts, MAX_ERASABLE_TEXTS } from "../../domain/personal-data/erasable-texts.js";
import { mayManagePersonalData } from "../../domain/personal-data/personal-data.policy.js";
import { readSearch } from "./search-words.rules.js";
import { requireSearch } from "./search.fields.js";
import { termsOf } from "./terms.js";

@Resolver(() => Conference)
export class ErasableTextsResolver {
  @guard(mayManagePersonalData)
  @FieldResolver(() => [ErasableText], {
    nullable: true,
    description: `The newest ${MAX_ERASABLE_TEXTS} texts that can be erased, also withdrawn ones; null except for the people of the secretariat.`,
  })
  async erasableTexts(
    @Root() { id }: Conference,
    @Arg("text", () => String, {
      nullable: true,
      description: "Only those with these words in any wording, title or paragraph. They are compared as in `search`.",
    })
    text: string | null,
    @Arg("authorId", () => ID, {
      nullable: true,
      description:
        "Only those that this participant has written, without questions that have no name and drafts typed for a delegation.",
    })
    authorId: string | null,
    @Ctx() context: Context,
  ): Promise<ErasableText[]> {
    const search = text == null ? null : requireSearch(text);
    if (authorId != null && !isUuid(authorId)) return [];
    return context.reader.read(async (tx) => {
      const terms = search === null ? null : await termsOf(tx, readSearch(search));
      if (terms?.length === 0) return [];
      const tsquery = terms?.map(({ query }) => query).join(" & ") ?? null;
      return findErasableTexts(tx, id, tsquery, authorId ?? null);
    });
  }
}
