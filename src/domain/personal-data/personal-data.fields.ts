import { Args, Ctx, FieldResolver, Resolver, Root } from "type-graphql";
import { connectionOf, loadPage, type Page, PageArgs } from "../../platform/graphql/connection.js";
import type { Context } from "../../platform/graphql/context.js";
import { guard } from "../../platform/graphql/policy.js";
import { rowBy } from "../../platform/graphql/row-loaders.js";
import { Conference } from "../conference/conference.entity.js";
import { participationById } from "../conference/conference.loaders.js";
import { Participation } from "../conference/participation.entity.js";
import { RoundTable } from "../round-table/round-table.entity.js";
import { roundTableById } from "../round-table/round-table.loaders.js";
import { ErasableText } from "./erasable-texts.js";
import { PersonalDataRecord, PersonalDataRecordKind } from "./personal-data.entity.js";
import { mayManagePersonalData } from "./personal-data.policy.js";

const PersonalDataRecordConnection = connectionOf(PersonalDataRecord, "PersonalDataRecord");
const recordById = rowBy(PersonalDataRecord, "id");

@Resolver(() => Conference)
export class ConferencePersonalDataResolver {
  @guard(mayManagePersonalData)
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
    nullable: true,
    description: "Who has done it; null in a practice copy, if it was done in the real conference.",
  })
  async recordedBy(@Root() record: PersonalDataRecord, @Ctx() context: Context): Promise<Participation | null> {
    const { kind, subjectId, recordedById } = record;
    // Nobody can anonymise themselves.
    const isOfCopy = kind === PersonalDataRecordKind.PERSON_ANONYMISED && recordedById === subjectId;
    return recordedById === null || isOfCopy ? null : context.load(participationById, recordedById);
  }
}
