import type { Transactions } from "../../event-log/transactions.js";
import { requireId, requireIdempotencyKey, requireText } from "../../platform/graphql/input.js";
import { requireTranslations } from "../../platform/graphql/translations.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import type { Json } from "../../platform/kernel/json.js";
import { claimIdempotencyKey } from "../identity/idempotency.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";
import { requireSeenVersion } from "../recommendation/require-seen-version.js";
import { refuseInput } from "../refusals.js";
import { lockRow, requireChair, requireOpen } from "../round-table/access.js";
import { Ballot } from "./ballot.entity.js";
import type { OpenBallotInput } from "./ballot.inputs.js";
import type { SealingService } from "./secret/sealing.service.js";
import type { Question } from "./question.rules.js";
import type { OpenMotionInput } from "./motions/motion.inputs.js";
import { motionAsSubject, type MotionRequest, requireMotion } from "./motions/motion-subject.js";
import { createBallot, type OpenedBallot } from "./create-ballot.js";

/** Opens ballots on texts, amendments and motions. */
export class BallotOpeningService {
  constructor(
    private readonly transactions: Transactions,
    private readonly secrecy: SealingService,
  ) {}

  async open(viewer: Viewer, input: OpenBallotInput): Promise<OpenedBallot> {
    return this.openOn(viewer, input, null);
  }

  async openMotion(
    viewer: Viewer,
    { kind, paragraphIds, movedById, ...input }: OpenMotionInput,
  ): Promise<OpenedBallot> {
    const mover = movedById == null ? {} : { movedById: requireId(movedById) };
    return this.openOn(viewer, input, { ...requireMotion(kind, paragraphIds), ...mover });
  }

  private async openOn(viewer: Viewer, input: OpenBallotInput, motion: MotionRequest | null): Promise<OpenedBallot> {
    const recommendationId = requireId(input.recommendationId);
    const amendmentId = input.amendmentId == null ? null : requireId(input.amendmentId);
    const key = requireIdempotencyKey(input.idempotencyKey);
    const firstCalledId = input.firstCalledId == null ? null : requireId(input.firstCalledId);
    const question = requireQuestion(input);
    return this.transactions.run(viewer, async (tx) => {
      // The exclusive lock keeps people from checking in or out while the quorum and the eligible delegations are read.
      const { row: recommendation, ...access } = await lockRow(tx, viewer, Recommendation, recommendationId, "write");
      const id = uuidv7();
      const claim = { ...idempotentInput(input, recommendationId, question), ...motion };
      const earlier = await claimIdempotencyKey(tx, viewer, motion ? "openMotion" : "openBallot", key, claim, id);
      if (earlier) {
        const ballot = await tx.findOneByOrFail(Ballot, { id: earlier });
        return { ballot, warnings: ballot.warnings };
      }
      requireChair(access.admission, "Opening a ballot");
      requireOpen(access.roundTable);
      requireSeenVersion(recommendation, input.expectedVersion);
      const moved = motion && { kind: motion.kind, asSubject: () => motionAsSubject(tx, recommendation, motion) };
      const request = { ...input, amendmentId, firstCalledId, question, motion: moved, id };
      return createBallot(tx, access, recommendation, request, this.secrecy);
    });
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

/** Returns the input that is stored with the idempotency key and compared with the input of a retry. */
function idempotentInput(
  input: OpenBallotInput,
  recommendationId: string,
  asked: Question | null,
): Record<string, Json> {
  const { mode = null, majority = null, tallyVisibility = null, closesAt } = input;
  const { firstCalledId, amendmentId, majorityName, expectedVersion } = input;
  const common = {
    recommendationId,
    mode,
    majority,
    tallyVisibility,
    closesAt: closesAt?.toISOString() ?? null,
    question: asked?.question ?? null,
  };
  // These fields were added later. They are omitted if they are null, so that the result stays equal for older keys.
  return {
    ...common,
    ...(firstCalledId == null ? {} : { firstCalledId }),
    ...(amendmentId == null ? {} : { amendmentId }),
    ...(majorityName == null ? {} : { majorityName }),
    ...(expectedVersion == null ? {} : { expectedVersion }),
    ...(input.questionTranslations == null ? {} : { questionTranslations: { ...asked?.questionTranslations } }),
  };
}
