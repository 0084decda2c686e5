import { Args, Ctx, FieldResolver, Resolver, Root } from "type-graphql";
import { type Context, joinKey } from "../../platform/graphql/context.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { delegateOf } from "../../domain/conference/delegations/delegation.policy.js";
import { FileKind } from "../../domain/documents/file.enums.js";
import { DocumentFile, FilesArgs, filesOf } from "../../domain/documents/file.types.js";
import { Consultation } from "./consultation.entity.js";
import { answerOf } from "./consultation.loaders.js";
import { mayReadAnswers } from "./consultation.policy.js";

@Resolver(() => Consultation)
export class ConsultationFilesResolver {
  @shareable
  @FieldResolver(() => [DocumentFile], {
    description: "The published figures and themes as a file; empty before the publication.",
  })
  files(@Root() { id, publishedAt }: Consultation, @Args(() => FilesArgs) { locale }: FilesArgs): DocumentFile[] {
    return filesOf(publishedAt ? [FileKind.CONSULTATION] : [], id, locale);
  }

  @FieldResolver(() => [DocumentFile], {
    description:
      "A confidential file: for the secretariat all answers and the exact figures, for a delegation its own answer. Empty while the viewer may read no answer.",
  })
  async internalFiles(
    @Root() consultation: Consultation,
    @Args(() => FilesArgs) { locale }: FilesArgs,
    @Ctx() context: Context,
  ): Promise<DocumentFile[]> {
    const { id, conferenceId } = consultation;
    const own = await delegateOf(context, conferenceId);
    const hasAnswers = own
      ? await context.load(answerOf, joinKey(id, own.delegationId))
      : await mayReadAnswers(context, consultation);
    return filesOf(hasAnswers ? [FileKind.INTERNAL_CONSULTATION] : [], id, locale);
  }
}
