import { type EntityManager, IsNull } from "typeorm";
import type { Transactions } from "../../event-log/transactions.js";
import { NotFound, StaleVersion } from "../../platform/graphql/domain-errors.js";
import { requireText } from "../../platform/graphql/input.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { Delegate } from "../conference/delegations/delegate.entity.js";
import { Delegation, DelegationKind } from "../conference/delegations/delegation.entity.js";
import { REPRESENTATIVES } from "../conference/delegations/delegation.policy.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { refuseInput, refuseState, refuseViewer } from "../refusals.js";
import { AnswerPart, BureauAnswer } from "./bureau-answer.entity.js";
import type { SaveAnswerPartInput } from "./bureau-answer.mutations.js";
import { type Consultation, ConsultationQuestion, ConsultationState } from "./consultation.entity.js";
import { answerProblem } from "./consultation.rules.js";
import { lockConsultation, requireState } from "./lock-consultation.js";

type Value = Pick<AnswerPart, "text" | "choices">;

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
      if (part && isEqual(part, value)) return consultation;
      const version = part?.version ?? 0;
      // With the part in `objects`, the client can show the text of the colleague.
      if (version !== expectedVersion) refuse(new StaleVersion(version), part ? [part] : []);
      const row = {
        ...value,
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
      if (answer.submittedAt) return consultation;
      if (answer.version !== expectedVersion) refuse(new StaleVersion(answer.version));
      const parts = await tx.findBy(AnswerPart, { answerId: answer.id });
      if (parts.every(({ text, choices }) => text === "" && choices.length === 0))
        refuseState("ANSWER_EMPTY", "DRAFT", "The answer is empty. Answer at least one question.");
      await tx.query("UPDATE bureau_answer SET submitted_at = clock_timestamp() WHERE id = $1", [answer.id]);
      return consultation;
    });
  }

  /** Makes a submitted answer a draft again. Repeating it changes nothing. */
  reopen(viewer: Viewer, consultationId: string): Promise<Consultation> {
    return this.transactions.run(viewer, async (tx) => {
      const { answer, own, consultation } = await lockAnswer(tx, viewer, consultationId);
      requireMaySubmit(own);
      await tx.update(BureauAnswer, { id: answer.id }, { submittedAt: null });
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

function requireDraft({ submittedAt }: BureauAnswer): void {
  if (submittedAt)
    refuseState(
      "ANSWER_SUBMITTED",
      "SUBMITTED",
      "The answer was submitted. The head of the delegation or an alternate can make it a draft again.",
    );
}

/** Returns the value as it is stored. An empty value removes the earlier one. Throws `InvalidInput` if it does not fit the question. */
function requireValue(question: ConsultationQuestion, input: SaveAnswerPartInput): Value {
  const isEmpty = (input.text ?? "").trim() === "";
  const value = { text: isEmpty ? "" : requireText("text", input.text!, 5_000), choices: [...(input.choices ?? [])] };
  const problem = answerProblem(question, value);
  if (problem) refuseInput("VALUE_OUT_OF_RANGE", problem.field, problem.message);
  return value;
}

function isEqual(part: Value, { text, choices }: Value): boolean {
  return part.text === text && part.choices.join() === choices.join();
}
