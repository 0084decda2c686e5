import { type EntityManager, IsNull } from "typeorm";
import { requireVersion } from "../../domain/require-seen.js";
import type { Transactions } from "../../event-log/transactions.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { requireText } from "../../platform/graphql/input.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { Delegate } from "../../domain/conference/delegations/delegate.entity.js";
import { Delegation, DelegationKind } from "../../domain/conference/delegations/delegation.entity.js";
import { REPRESENTATIVES } from "../../domain/conference/delegations/delegation.policy.js";
import type { Viewer } from "../../domain/identity/viewer.policy.js";
import { refuseInput, refuseState, refuseViewer } from "../../domain/refusals.js";
import { AnswerPart, type AnswerValue, BureauAnswer } from "./bureau-answer.entity.js";
import type { SaveAnswerPartInput } from "./bureau-answer.inputs.js";
import { isEmpty, isEqual, isReopened, newestValue } from "./bureau-answer.rules.js";
import { type Consultation, ConsultationQuestion, ConsultationState } from "./consultation.entity.js";
import { answerProblem } from "../../domain/conference/checks/consultation.rules.js";
import { lockConsultation, requireState } from "./lock-consultation.js";

/**
 * The answers of bureaus. Nothing here publishes an event, writes to the audit trail or uses idempotency keys: their rows would
 * show who answered, and when.
 */
export class BureauAnswerService {
  constructor(private readonly transactions: Transactions) {}

  /** Saves the answer to one question. Colleagues can save other parts at the same time. A retry changes nothing. */
  savePart(viewer: Viewer, input: SaveAnswerPartInput): Promise<Consultation> {
    const { questionNumber, expectedVersion } = input;
    return this.transactions.run(viewer, async (tx) => {
      const { answer, consultation } = await lockAnswer(tx, viewer, input.consultationId);
      requireDraft(answer);
      const { id: answerId, consultationId } = answer;
      const question = await tx.findOneBy(ConsultationQuestion, { consultationId, number: questionNumber });
      const value = requireValue(question ?? refuse(new NotFound()), input);
      const part = await tx.findOneBy(AnswerPart, { answerId, questionNumber });
      if (part && isEqual(newestValue(part), value)) return consultation;
      const version = part?.version ?? 0;
      // With the part in `objects`, the client can show the text of the colleague.
      requireVersion(expectedVersion, version, part ? [part] : []);
      const submitted = { text: part?.text ?? "", choices: part?.choices ?? [] };
      const row = {
        ...(isReopened(answer) ? submitted : value),
        draft: isReopened(answer) ? value : null,
        id: part?.id ?? uuidv7(),
        answerId,
        consultationId,
        questionNumber,
        version: version + 1,
      };
      await tx.upsert(AnswerPart, row, ["id"]);
      await tx.increment(BureauAnswer, { id: answerId }, "version", 1);
      return consultation;
    });
  }

  /** Submits the answer for the bureau. Repeating it changes nothing. */
  submit(viewer: Viewer, consultationId: string, expectedVersion: number): Promise<Consultation> {
    return this.transactions.run(viewer, async (tx) => {
      const { answer, own, consultation } = await lockAnswer(tx, viewer, consultationId);
      requireMaySubmit(own);
      if (!isDraft(answer)) return consultation;
      requireVersion(expectedVersion, answer.version);
      const parts = await tx.findBy(AnswerPart, { answerId: answer.id });
      if (parts.every((part) => isEmpty(newestValue(part))))
        refuseState("ANSWER_EMPTY", "DRAFT", "The answer is empty. Answer at least one question.");
      for (const part of parts.filter(({ draft }) => draft !== null)) {
        const { text, choices } = newestValue(part);
        await tx.update(AnswerPart, { id: part.id }, { text, choices, draft: null });
      }
      await tx.query("UPDATE bureau_answer SET submitted_at = clock_timestamp(), reopened_at = NULL WHERE id = $1", [
        answer.id,
      ]);
      return consultation;
    });
  }

  /** Lets the delegation draft a new answer. The submitted one counts until that is submitted. Repeating it changes nothing. */
  reopen(viewer: Viewer, consultationId: string): Promise<Consultation> {
    return this.transactions.run(viewer, async (tx) => {
      const { answer, own, consultation } = await lockAnswer(tx, viewer, consultationId);
      requireMaySubmit(own);
      if (isDraft(answer)) return consultation;
      await tx.query("UPDATE bureau_answer SET reopened_at = clock_timestamp() WHERE id = $1", [answer.id]);
      return consultation;
    });
  }
}

/** An answer that the mutation has locked, and the viewer's place in its delegation. */
interface AnswerAccess {
  readonly consultation: Consultation;
  readonly answer: BureauAnswer;
  readonly own: Delegate;
}

/**
 * Locks the answer of the viewer's delegation. Creates it if nobody has begun. Throws `InvalidState` unless the consultation is
 * open, and `NotEntitled` if the viewer belongs to no bureau.
 */
async function lockAnswer(tx: EntityManager, viewer: Viewer, id: string): Promise<AnswerAccess> {
  const access = await lockConsultation(tx, viewer, id, "share");
  const { consultation, viewerParticipation } = access;
  const own = await tx.findOneBy(Delegate, { participationId: viewerParticipation.id, withdrawnAt: IsNull() });
  // The secretariat could add itself to a delegation and read its draft.
  if (
    !own ||
    viewerParticipation.isSecretariat ||
    !(await tx.existsBy(Delegation, { id: own.delegationId, kind: DelegationKind.MEMBER }))
  )
    return refuseViewer("DELEGATION_OFFICE", "Only the delegations of member countries can answer.");
  requireState(access, ConsultationState.OPEN);
  const key = { consultationId: consultation.id, delegationId: own.delegationId };
  await tx.query(
    `INSERT INTO bureau_answer (id, consultation_id, delegation_id) VALUES ($1, $2, $3)
     ON CONFLICT (consultation_id, delegation_id) DO NOTHING`,
    [uuidv7(), key.consultationId, key.delegationId],
  );
  const answer = await tx.findOneOrFail(BureauAnswer, { where: key, lock: { mode: "pessimistic_write" } });
  return { consultation, answer, own };
}

function requireMaySubmit(own: Delegate): void {
  if (!REPRESENTATIVES.includes(own.function))
    refuseViewer("DELEGATION_OFFICE", "Only the head of the delegation or an alternate can submit the answer.");
}

const isDraft = (answer: BureauAnswer): boolean => answer.submittedAt === null || isReopened(answer);

function requireDraft(answer: BureauAnswer): void {
  if (!isDraft(answer))
    refuseState(
      "ANSWER_SUBMITTED",
      "SUBMITTED",
      "The answer was submitted. The head of the delegation or an alternate can make it a draft again.",
    );
}

/** Returns the value as it is stored. An empty value removes the earlier one. Throws `InvalidInput` if it does not fit the question. */
function requireValue(question: ConsultationQuestion, input: SaveAnswerPartInput): AnswerValue {
  const isBlank = (input.text ?? "").trim() === "";
  const value = { text: isBlank ? "" : requireText("text", input.text!, 5_000), choices: [...(input.choices ?? [])] };
  const problem = answerProblem(question, value);
  if (problem) refuseInput("VALUE_OUT_OF_RANGE", problem.field, problem.sentence.en);
  return value;
}
