import { Arg, Args, Ctx, FieldResolver, ID, Resolver, Root } from "type-graphql";
import { connectionOf, loadPage, type Page, PageArgs } from "../../platform/graphql/connection.js";
import type { Context } from "../../platform/graphql/context.js";
import { guard, type Policy } from "../../platform/graphql/policy.js";
import { rowBy } from "../../platform/graphql/row-loaders.js";
import { isUuid } from "../../platform/kernel/ids.js";
import { Conference } from "../conference/conference.entity.js";
import { participationById, participationIn } from "../conference/conference.loaders.js";
import { mayManage } from "../conference/conference.policy.js";
import { Participation } from "../conference/participation.entity.js";
import { RoundTable } from "../round-table/round-table.entity.js";
import { roundTableById } from "../round-table/round-table.loaders.js";
import { requireSearch } from "../../extensions/search/search.fields.js";
import { ErasableText, findErasableTexts, MAX_ERASABLE_TEXTS } from "./erasable-texts.js";
import { PersonalDataRecord } from "./personal-data.entity.js";

const PersonalDataRecordConnection = connectionOf(PersonalDataRecord, "PersonalDataRecord");
const recordById = rowBy(PersonalDataRecord, "id");

const secretariatOnly: Policy<Conference> = {
  name: "mayManagePersonalData",
  otherwise: "null",
  check: async (context, { id }) => {
    const participation = await participationIn(context, id);
    return mayManage(participation) && participation.apiTokenId === null;
  },
};

@Resolver(() => Conference)
export class ConferencePersonalDataResolver {
  @guard(secretariatOnly)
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
    @Arg("withAmendments", () => Boolean, {
      defaultValue: false,
      description: "Whether to add the amendments that can be erased by themselves.",
    })
    withAmendments: boolean,
    @Ctx() context: Context,
  ): Promise<ErasableText[]> {
    const search = text == null ? null : requireSearch(text);
    if (authorId != null && !isUuid(authorId)) return [];
    return context.reader.read((tx) => findErasableTexts(tx, id, search, authorId ?? null, withAmendments));
  }

  @guard(secretariatOnly)
  @FieldResolver(() => PersonalDataRecordConnection, {
    nullable: true,
    description: "All corrections and erasures, newest first; null except for the people of the secretariat.",
  })
  personalDataRecords(
    @Root() { id }: Conference,
    @Args(() => PageArgs) args: PageArgs,
    @Ctx() context: Context,
  ): Promise<Page<PersonalDataRecord>> {
    return loadPage(context, args, {
      name: "Conference.personalDataRecords",
      from: "personal_data_record item WHERE conference_id = $1",
      parameters: [id],
      isDescending: true,
      byId: recordById,
    });
  }
}

@Resolver(() => ErasableText)
export class ErasableTextResolver {
  @FieldResolver(() => RoundTable, { description: "Where it was written." })
  async roundTable(@Root() { roundTableId }: ErasableText, @Ctx() context: Context): Promise<RoundTable> {
    return (await context.load(roundTableById, roundTableId))!;
  }
}

@Resolver(() => PersonalDataRecord)
export class PersonalDataRecordResolver {
  @FieldResolver(() => Participation, {
    description:
      "Who has done it. For somebody in a practice copy who was anonymised with the real conference, that person.",
  })
  async recordedBy(@Root() { recordedById }: PersonalDataRecord, @Ctx() context: Context): Promise<Participation> {
    return (await context.load(participationById, recordedById))!;
  }
}
