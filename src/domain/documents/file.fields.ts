import { Args, Ctx, FieldResolver, Resolver, Root } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { Ballot } from "../ballot/ballot.entity.js";
import { Breakout } from "../breakout/breakout.entity.js";
import { reportsTo } from "../breakout/priority-table/priority-table.loaders.js";
import { commentCounts, publicCommentCounts } from "../comments/comment.loaders.js";
import { Conference } from "../conference/conference.entity.js";
import { participationIn } from "../conference/conference.loaders.js";
import { mayManage } from "../conference/conference.policy.js";
import { delegateOf } from "../conference/delegations/delegation.policy.js";
import { documentOf } from "../conclusions/conclusions.loaders.js";
import { provisionalConclusionsFor } from "../conclusions/provisional.fields.js";
import { arePrivate } from "../programme/programme.loaders.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";
import { versionsOf } from "../recommendation/recommendation.loaders.js";
import { viewerRoleIn } from "../round-table/admission.policy.js";
import { RoundTable } from "../round-table/round-table.entity.js";
import { admittedRoundTables } from "../round-table/round-table.loaders.js";
import { FileKind } from "./file.enums.js";
import { DocumentFile, FilesArgs, filesOf } from "./file.types.js";

@Resolver(() => Conference)
export class ConferenceFilesResolver {
  @FieldResolver(() => [DocumentFile], {
    description: "The published or provisional conclusions, if there are any, and the follow-up as files.",
  })
  async files(
    @Root() { id }: Conference,
    @Args(() => FilesArgs) { locale }: FilesArgs,
    @Ctx() context: Context,
  ): Promise<DocumentFile[]> {
    const document = await context.load(documentOf, id);
    const hasConclusions = document?.conclusions.publishedAt ?? (await provisionalConclusionsFor(context, id));
    return filesOf([...(hasConclusions ? [FileKind.CONCLUSIONS] : []), FileKind.FOLLOW_UP], id, locale);
  }

  @FieldResolver(() => [DocumentFile], {
    description:
      "The programme as files. They have no private round table, and do not say who has a bilateral meeting.",
  })
  programmeFiles(@Root() { id }: Conference, @Args(() => FilesArgs) { locale }: FilesArgs): DocumentFile[] {
    return filesOf([FileKind.PROGRAMME], id, locale);
  }

  @FieldResolver(() => [DocumentFile], {
    description:
      "The confidential files that the viewer may read: the programme with private round tables, the draft of the conclusions, and the whole follow-up.",
  })
  async internalFiles(
    @Root() { id }: Conference,
    @Args(() => FilesArgs) { locale }: FilesArgs,
    @Ctx() context: Context,
  ): Promise<DocumentFile[]> {
    const roundTables = await admittedRoundTables(context, id);
    const privacy = await Promise.all(roundTables.map((roundTable) => context.load(arePrivate, roundTable.id)));
    const isSecretariat = mayManage(await participationIn(context, id));
    const hasDraft = isSecretariat && (await context.load(documentOf, id))?.conclusions.publishedAt === null;
    const kinds = [
      ...(privacy.includes(true) ? [FileKind.INTERNAL_PROGRAMME] : []),
      ...(hasDraft ? [FileKind.INTERNAL_CONCLUSIONS] : []),
      ...(isSecretariat || (await delegateOf(context, id)) ? [FileKind.INTERNAL_FOLLOW_UP] : []),
    ];
    return filesOf(kinds, id, locale);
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
    description: "The PUBLIC comments as files; empty while there are none.",
  })
  async commentFiles(
    @Root() { id }: Recommendation,
    @Args(() => FilesArgs) { locale }: FilesArgs,
    @Ctx() context: Context,
  ): Promise<DocumentFile[]> {
    return filesOf((await context.load(publicCommentCounts, id)) > 0 ? [FileKind.COMMENTS] : [], id, locale);
  }

  @shareable
  @FieldResolver(() => [DocumentFile], {
    description: "All comments as confidential files; empty for observers, and while all comments are PUBLIC.",
  })
  async internalFiles(
    @Root() { id, roundTableId }: Recommendation,
    @Args(() => FilesArgs) { locale }: FilesArgs,
    @Ctx() context: Context,
  ): Promise<DocumentFile[]> {
    const role = await viewerRoleIn(context, roundTableId);
    if (!role || role === "OBSERVER") return [];
    const [all, open] = await Promise.all([context.load(commentCounts, id), context.load(publicCommentCounts, id)]);
    return filesOf(all > open ? [FileKind.INTERNAL_COMMENTS] : [], id, locale);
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
