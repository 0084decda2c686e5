import type { Transaction, Transactions } from "../../../event-log/transactions.js";
import { requireId, requireText } from "../../../platform/graphql/input.js";
import { requireTranslations } from "../../../platform/graphql/translations.js";
import { uuidv7 } from "../../../platform/kernel/ids.js";
import type { Viewer } from "../../identity/viewer.policy.js";
import { openingWordingGuard } from "../../recommendation/amendments/amendment-guards.js";
import { Amendment } from "../../recommendation/amendments/amendment.entity.js";
import { Recommendation } from "../../recommendation/recommendation.entity.js";
import { openingGuard } from "../../recommendation/versions/version-guards.js";
import { refuseInput } from "../../refusals.js";
import { requireSeen } from "../../require-seen.js";
import { lockRow, requireChair, requireOpen } from "../../round-table/access.js";
import type { OpenBallotInput } from "../ballot.inputs.js";
import { Motion } from "../motion.types.js";
import type { SealingService } from "../secret/sealing.service.js";
import type { Question } from "./question.rules.js";
import type { OpenMotionInput } from "../motions/motion.inputs.js";
import { motionAsSubject, type MotionRequest, requireMotion } from "../motions/motion-subject.js";
import { createBallot, type OpenedBallot } from "./create-ballot.js";

/** Opens ballots on texts, amendments and motions. */
export class BallotOpeningService {
  constructor(
    private readonly transactions: Transactions,
    private readonly secrecy: SealingService,
  ) {}

  async open(viewer: Viewer, input: OpenBallotInput): Promise<OpenedBallot> {
    return this.transactions.run(viewer, (tx) => this.openOn(tx, viewer, input, null));
  }

  async openMotion(
    viewer: Viewer,
    { kind, paragraphIds, movedById, ...input }: OpenMotionInput,
  ): Promise<{ motion: Motion; warnings: readonly string[] }> {
    const request = {
      ...requireMotion(kind, paragraphIds),
      movedById: movedById == null ? null : requireId(movedById),
    };
    return this.transactions.run(viewer, async (tx) => {
      const { ballot, warnings } = await this.openOn(tx, viewer, input, request);
      return { motion: new Motion(ballot), warnings };
    });
  }

  private async openOn(
    tx: Transaction,
    viewer: Viewer,
    input: OpenBallotInput,
    motion: MotionRequest | null,
  ): Promise<OpenedBallot> {
    const recommendationId = requireId(input.recommendationId);
    const amendmentId = input.amendmentId == null ? null : requireId(input.amendmentId);
    const firstCalledId = input.firstCalledId == null ? null : requireId(input.firstCalledId);
    const question = requireQuestion(input);
    // The exclusive lock keeps people from checking in or out while the quorum and the eligible delegations are read.
    const { row: recommendation, ...access } = await lockRow(tx, viewer, Recommendation, recommendationId, "write");
    requireChair(access.admission, "Opening a ballot");
    requireOpen(access.roundTable);
    const amendment = amendmentId && (await tx.findOneBy(Amendment, { id: amendmentId, recommendationId }));
    requireSeen(
      await openingGuard(tx, recommendation, input.expectedVersion, access.admission.participationId),
      ...(amendment ? [await openingWordingGuard(tx, amendment, input.wordingHash)] : []),
    );
    const moved = motion && { kind: motion.kind, asSubject: () => motionAsSubject(tx, recommendation, motion) };
    const request = { ...input, amendmentId, firstCalledId, question, motion: moved, id: uuidv7() };
    return createBallot(tx, access, recommendation, request, this.secrecy);
  }
}

/** Returns the question in the request with its translations, or null if the request has none. */
function requireQuestion({ question, questionTranslations }: OpenBallotInput): Question | null {
  const translations = requireTranslations("questionTranslations", questionTranslations, 500);
  if (question == null) {
    if (Object.keys(translations).length > 0)
      refuseInput("VALUE_MISSING", "question", "Send the question together with translations.");
    return null;
  }
  return { question: requireText("question", question, 500), questionTranslations: translations };
}
