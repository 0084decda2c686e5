import { Args, ArgsType, Ctx, Field, FieldResolver, ObjectType, Resolver, Root } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { Locale } from "../../platform/graphql/locale.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { Ballot } from "../ballot/ballot.entity.js";
import { Breakout } from "../breakout/breakout.entity.js";
import { reportsTo } from "../breakout/priority-table/priority-table.loaders.js";
import { commentCounts, publicCommentCounts } from "../comments/comment.loaders.js";
import { Conference } from "../conference/conference.entity.js";
import { participationIn } from "../conference/conference.loaders.js";
import { Consultation } from "../../extensions/consultation/consultation.entity.js";
import { maySeeConclusions } from "../conclusions/conclusions.fields.js";
import { documentOf } from "../conclusions/conclusions.loaders.js";
import { provisionalConclusionsFor } from "../conclusions/provisional.fields.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";
import { versionsOf } from "../recommendation/recommendation.loaders.js";
import { viewerRoleIn } from "../round-table/admission.policy.js";
import { RoundTable } from "../round-table/round-table.entity.js";
import { formatsOf, pathSegment } from "./available-files.js";
import { FileFormat, FileKind } from "./file.enums.js";

@guard(inherited)
@shareable
@ObjectType({
  description:
    "A file to download. It is written when it is requested, and contains only what the API shows to the same viewer.",
})
class DocumentFile {
  @Field(() => FileKind, { description: "What the file contains." })
  kind!: FileKind;

  @Field(() => FileFormat, { description: "The format." })
  format!: FileFormat;

  @Field(() => String, {
    description:
      "The address of the file on this server. GET downloads it, with the access token in the header `Authorization`.",
  })
  path!: string;
}

@ArgsType()
class FilesArgs {
  @Field(() => Locale, { defaultValue: Locale.EN, description: "The language of the files." })
  locale!: Locale;
}

@Resolver(() => Conference)
export class ConferenceFilesResolver {
  @FieldResolver(() => [DocumentFile], {
    description: "The conclusions, if the viewer may see them, and the follow-up as files.",
  })
  async files(
    @Root() { id }: Conference,
    @Args(() => FilesArgs) { locale }: FilesArgs,
    @Ctx() context: Context,
  ): Promise<DocumentFile[]> {
    const document = await context.load(documentOf, id);
    const isArranged = document && maySeeConclusions(await participationIn(context, id), document.conclusions);
    const hasConclusions = isArranged || (await provisionalConclusionsFor(context, id));
    return filesOf([...(hasConclusions ? [FileKind.CONCLUSIONS] : []), FileKind.FOLLOW_UP], id, locale);
  }

  @FieldResolver(() => [DocumentFile], {
    description:
      "The programme as files, with the round tables to which the viewer is admitted. They say nothing about who has a bilateral meeting.",
  })
  programmeFiles(@Root() { id }: Conference, @Args(() => FilesArgs) { locale }: FilesArgs): DocumentFile[] {
    return filesOf([FileKind.PROGRAMME], id, locale);
  }
}

@Resolver(() => RoundTable)
export class RoundTableFilesResolver {
  @shareable
  @FieldResolver(() => [DocumentFile], {
    description:
      "The summary record and the attendance as files, and in the plenary the priorities once a region has reported.",
  })
  async files(
    @Root() { id }: RoundTable,
    @Args(() => FilesArgs) { locale }: FilesArgs,
    @Ctx() context: Context,
  ): Promise<DocumentFile[]> {
    const hasReports = (await context.load(reportsTo, id)).length > 0;
    return filesOf(
      [FileKind.SUMMARY_RECORD, FileKind.ATTENDANCE, ...(hasReports ? [FileKind.PRIORITIES] : [])],
      id,
      locale,
    );
  }

  @shareable
  @FieldResolver(() => [DocumentFile], {
    description:
      "The report to send as files, the same for all viewers. Until the close, it says that it is provisional.",
  })
  reportFiles(@Root() { id }: RoundTable, @Args(() => FilesArgs) { locale }: FilesArgs): DocumentFile[] {
    return filesOf([FileKind.REPORT], id, locale);
  }

  @shareable
  @FieldResolver(() => [DocumentFile], {
    description:
      "The internal record as files. It is not for circulation: that of a plenary has unpublished work of each region to which the viewer is admitted.",
  })
  fullReportFiles(@Root() { id }: RoundTable, @Args(() => FilesArgs) { locale }: FilesArgs): DocumentFile[] {
    return filesOf([FileKind.FULL_REPORT], id, locale);
  }
}

@Resolver(() => Ballot)
export class BallotFilesResolver {
  @shareable
  @FieldResolver(() => [DocumentFile], { description: "The result as files." })
  files(@Root() { id }: Ballot, @Args(() => FilesArgs) { locale }: FilesArgs): DocumentFile[] {
    return filesOf([FileKind.BALLOT_RESULT], id, locale);
  }
}

@Resolver(() => Recommendation)
export class RecommendationFilesResolver {
  @shareable
  @FieldResolver(() => [DocumentFile], { description: "The negotiating text as files." })
  files(@Root() { id }: Recommendation, @Args(() => FilesArgs) { locale }: FilesArgs): DocumentFile[] {
    return filesOf([FileKind.NEGOTIATING_TEXT], id, locale);
  }

  @shareable
  @FieldResolver(() => [DocumentFile], {
    description:
      "The current version in its original language, as a file to edit. `POST /text-files/amendments/{id}` finds the changes in it.",
  })
  async cleanTextFiles(@Root() { id }: Recommendation, @Ctx() context: Context): Promise<DocumentFile[]> {
    const versions = await context.load(versionsOf, id);
    return filesOf([FileKind.CLEAN_TEXT], id, versions.at(-1)!.originalLocale);
  }

  @shareable
  @FieldResolver(() => [DocumentFile], {
    description: "The comments as files; empty while `comments` has none for the viewer.",
  })
  async commentFiles(
    @Root() { id, roundTableId }: Recommendation,
    @Args(() => FilesArgs) { locale }: FilesArgs,
    @Ctx() context: Context,
  ): Promise<DocumentFile[]> {
    const role = await viewerRoleIn(context, roundTableId);
    const count = await context.load(!role || role === "OBSERVER" ? publicCommentCounts : commentCounts, id);
    return filesOf(count > 0 ? [FileKind.COMMENTS] : [], id, locale);
  }
}

@Resolver(() => Breakout)
export class BreakoutFilesResolver {
  @shareable
  @FieldResolver(() => [DocumentFile], { description: "The report with topics, ideas, support and ranking as files." })
  files(@Root() { id }: Breakout, @Args(() => FilesArgs) { locale }: FilesArgs): DocumentFile[] {
    return filesOf([FileKind.BREAKOUT_REPORT], id, locale);
  }
}

@Resolver(() => Consultation)
export class ConsultationFilesResolver {
  @shareable
  @FieldResolver(() => [DocumentFile], { description: "The answers, totals and themes as a file." })
  files(@Root() { id }: Consultation, @Args(() => FilesArgs) { locale }: FilesArgs): DocumentFile[] {
    return filesOf([FileKind.CONSULTATION], id, locale);
  }
}

function filesOf(kinds: readonly FileKind[], id: string, locale: Locale): DocumentFile[] {
  return kinds.flatMap((kind) =>
    formatsOf(kind).map((format) => ({
      kind,
      format,
      path: `/files/${pathSegment(kind)}/${id}/${pathSegment(locale)}.${pathSegment(format)}`,
    })),
  );
}
