import type { Transaction, Transactions } from "../../event-log/transactions.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { requireId, requireText } from "../../platform/graphql/input.js";
import { refuse } from "../../platform/kernel/refusal.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { refuseInput } from "../refusals.js";
import { lockRow, requireChair } from "../round-table/access.js";
import { viewerRoleOf } from "../round-table/admission.policy.js";
import { AudienceQuestion, AudienceQuestionState } from "./audience-question.entity.js";
import { publishQuestion, questionState } from "./audience-question.service.js";
import type { CountPublisher } from "./count-publisher.service.js";
import { AudienceQuestionChangedEvent } from "./presentation.events.js";
import { visibleStates } from "./presentation.policy.js";

const { OPEN, ANSWERED, MERGED, SET_ASIDE, WITHDRAWN } = AudienceQuestionState;

type Change = Partial<Pick<AudienceQuestion, "state" | "isShown" | "mergedIntoId" | "reason">>;

/** What the chair and the secretariat do with questions from the floor. Repeating a step changes nothing. */
export class QuestionListService {
  constructor(
    private readonly transactions: Transactions,
    private readonly counts: CountPublisher,
  ) {}

  /** Shows an open question on the hall screen, instead of the one that is shown now. */
  show(viewer: Viewer, questionId: string): Promise<AudienceQuestion> {
    return this.change(viewer, questionId, async (tx, question) => {
      if (question.isShown) return null;
      requireState(question, [OPEN]);
      const before = await tx.findOneBy(AudienceQuestion, { presentationId: question.presentationId, isShown: true });
      if (before) await write(tx, before, { isShown: false });
      return { isShown: true };
    });
  }

  hide(viewer: Viewer, questionId: string): Promise<AudienceQuestion> {
    return this.change(viewer, questionId, async (_tx, question) => (question.isShown ? { isShown: false } : null));
  }

  markAnswered(viewer: Viewer, questionId: string): Promise<AudienceQuestion> {
    return this.change(viewer, questionId, async (_tx, question) => {
      if (question.state === ANSWERED) return null;
      requireState(question, [OPEN]);
      return { state: ANSWERED, isShown: false };
    });
  }

  /** Merges a question into another one, together with those that were merged into it before. */
  async merge(viewer: Viewer, questionId: string, intoQuestionId: string): Promise<AudienceQuestion> {
    const intoId = requireId(intoQuestionId);
    return this.change(viewer, questionId, async (tx, question) => {
      const into = await tx.findOneBy(AudienceQuestion, { id: intoId, presentationId: question.presentationId });
      if (!into || into.state === WITHDRAWN) return refuse(new NotFound());
      if (into.id === question.id) refuseInput("VALUES_CONFLICT", "intoQuestionId", "Choose another question.");
      if (question.mergedIntoId === into.id) return null;
      requireState(question, [OPEN]);
      requireState(into, [OPEN]);
      await tx.update(AudienceQuestion, { mergedIntoId: question.id }, { mergedIntoId: into.id });
      publishQuestion(tx, into, AudienceQuestionChangedEvent);
      return { state: MERGED, mergedIntoId: into.id, isShown: false };
    });
  }

  async setAside(viewer: Viewer, questionId: string, reason: string): Promise<AudienceQuestion> {
    const text = requireText("reason", reason, 500);
    return this.change(viewer, questionId, async (_tx, question) => {
      if (question.state === SET_ASIDE && question.reason === text) return null;
      requireState(question, [OPEN, SET_ASIDE]);
      return { state: SET_ASIDE, reason: text, isShown: false };
    });
  }

  /** Undoes the other steps: the question is open again. */
  reopen(viewer: Viewer, questionId: string): Promise<AudienceQuestion> {
    return this.change(viewer, questionId, async (tx, question) => {
      if (question.state === OPEN) return null;
      requireState(question, [ANSWERED, MERGED, SET_ASIDE]);
      if (question.mergedIntoId)
        await this.counts.noteSupportChange(tx, question.presentationId, question.mergedIntoId);
      return { state: OPEN, mergedIntoId: null, reason: null };
    });
  }

  /**
   * Changes a question. `decide` returns the new values, or null if nothing changes. With the write lock, two steps of the
   * chair never run at the same time.
   */
  private async change(
    viewer: Viewer,
    questionId: string,
    decide: (tx: Transaction, question: AudienceQuestion) => Promise<Change | null>,
  ): Promise<AudienceQuestion> {
    const id = requireId(questionId);
    return this.transactions.run(viewer, async (tx) => {
      const { row: question, admission } = await lockRow(tx, viewer, AudienceQuestion, id, "write");
      if (!visibleStates(viewerRoleOf(admission)).includes(question.state)) refuse(new NotFound());
      requireChair(admission, "Running the list of questions");
      const change = await decide(tx, question);
      if (!change) return question;
      await write(tx, question, change);
      return tx.findOneByOrFail(AudienceQuestion, { id });
    });
  }
}

async function write(tx: Transaction, question: AudienceQuestion, change: Change): Promise<void> {
  await tx.update(AudienceQuestion, { id: question.id }, change);
  publishQuestion(tx, question, AudienceQuestionChangedEvent);
}

function requireState(question: AudienceQuestion, allowed: readonly AudienceQuestionState[]): void {
  if (!allowed.includes(question.state)) refuse(questionState(question), [question]);
}
