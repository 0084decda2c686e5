import type { EventClass } from "../../event-log/declared-event.js";
import type { Transaction, Transactions } from "../../event-log/transactions.js";
import { InvalidState, NotFound } from "../../platform/graphql/domain-errors.js";
import { requireId, requireText } from "../../platform/graphql/input.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { ErrorReason } from "../error-reason.enums.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { refuseState, refuseViewer } from "../refusals.js";
import { lockRoundTable, lockRow, requireNotOver } from "../round-table/access.js";
import type { Admission } from "../round-table/admission.policy.js";
import { HallScreen } from "../round-table/hall-screens/hall-screen.entity.js";
import { RoomQueue } from "../round-table/room-queue.js";
import { forgetTranslations } from "../translation/stored-translations.js";
import { audienceAction } from "./audience-action.js";
import { AUDIENCE_QUESTION_ROWS } from "./audience-question.audit.js";
import { AudienceQuestion, AudienceQuestionState, QuestionSupport } from "./audience-question.entity.js";
import type { AskQuestionInput } from "./audience-question.inputs.js";
import type { CountPublisher } from "./count-publisher.service.js";
import { Presentation } from "./presentation.entity.js";
import { AudienceQuestionAskedEvent, AudienceQuestionChangedEvent } from "./presentation.events.js";

const { OPEN, MERGED, SET_ASIDE, WITHDRAWN } = AudienceQuestionState;

/** How many questions of a person can wait for an answer in a presentation. */
export const MAX_OPEN = 3;
/** How many questions a person can ask in a presentation, including those that were answered or withdrawn. */
export const MAX_ASKED = 20;

/** What everybody at the round table can do with questions from the floor. */
export class AudienceQuestionService {
  /** Whether people support a question, by question. */
  private readonly supports: RoomQueue<boolean, AudienceQuestion>;

  constructor(
    private readonly transactions: Transactions,
    private readonly counts: CountPublisher,
  ) {
    this.supports = new RoomQueue(
      transactions,
      audienceAction(AudienceQuestion, requireSupportable, (tx, question, supports) => {
        counts.wakeAfter(tx);
        return writeSupport(tx, question, supports);
      }),
    );
  }

  /**
   * Asks a question. If the author is not named, the transaction runs without an account, so that neither the event nor the
   * audit trail contains it.
   */
  async ask(viewer: Viewer, input: AskQuestionInput): Promise<AudienceQuestion> {
    const presentationId = requireId(input.presentationId);
    const text = requireText("text", input.text, 500);
    const { isNamed } = input;
    const locale = input.locale ?? null;
    return this.transactions.run(
      { accountId: isNamed ? viewer.accountId : null, keyClaim: viewer.keyClaim },
      async (tx) => {
        const presentation = await tx.findOneBy(Presentation, { id: presentationId });
        if (!presentation) return refuse(new NotFound());
        const { roundTable, admission } = await lockRoundTable(tx, viewer, presentation.roundTableId);
        requireNotOver(roundTable);
        await requireMayAsk(tx, admission, presentationId);

        const id = uuidv7();
        const { participationId: authorId } = admission;
        const state = OPEN;
        const row = { id, presentationId, roundTableId: roundTable.id, authorId, isNamed, text, locale, state };
        await tx.insert(AudienceQuestion, row);
        await tx.insert(QuestionSupport, { questionId: id, participationId: authorId });
        await tx.audit(AUDIENCE_QUESTION_ROWS, { id });
        publishQuestion(tx, row, AudienceQuestionAskedEvent);
        return tx.findOneByOrFail(AudienceQuestion, { id });
      },
    );
  }

  /** Adds or takes back the viewer's support. Repeating it changes nothing. */
  async support(viewer: Viewer, questionId: string, isSupported: boolean): Promise<AudienceQuestion> {
    return this.supports.run(viewer, requireId(questionId), isSupported);
  }

  /** Withdraws an own question. Questions that were merged into it are open again. Repeating it changes nothing. */
  async withdraw(viewer: Viewer, questionId: string): Promise<AudienceQuestion> {
    const id = requireId(questionId);
    // Without an account, because the event and the audit trail must not reveal an author who is not named.
    return this.transactions.run(
      null,
      async (tx) => {
        const { row: question, admission } = await lockRow(tx, viewer, AudienceQuestion, id, "write");
        if (question.authorId !== admission.participationId) {
          if (question.state === SET_ASIDE || question.state === WITHDRAWN) refuse(new NotFound());
          refuseViewer("OWN_QUESTIONS_ONLY", "Only the author can withdraw a question.");
        }
        if (question.state === WITHDRAWN) return question;
        if (question.state !== OPEN && question.state !== MERGED) refuse(questionState(question), [question]);
        await withdrawQuestion(tx, question);
        if (question.mergedIntoId)
          await this.counts.noteSupportChange(tx, question.presentationId, question.mergedIntoId);
        return tx.findOneByOrFail(AudienceQuestion, { id });
      },
      "request",
    );
  }
}

/** The questions that were merged into it are open again. */
export async function withdrawQuestion(tx: Transaction, question: AudienceQuestion): Promise<void> {
  const { id } = question;
  const split = await tx.findBy(AudienceQuestion, { mergedIntoId: id });
  await tx.update(AudienceQuestion, { mergedIntoId: id }, { state: OPEN, mergedIntoId: null });
  await tx.update(AudienceQuestion, { id }, { state: WITHDRAWN, mergedIntoId: null, isShown: false, reason: null });
  await forgetTranslations(tx, question.roundTableId, [id]);
  for (const one of [question, ...split]) publishQuestion(tx, one, AudienceQuestionChangedEvent);
}

export function publishQuestion(
  tx: Transaction,
  { id, presentationId, roundTableId }: Pick<AudienceQuestion, "id" | "presentationId" | "roundTableId">,
  kind: EventClass<{ questionId: string; presentationId: string }>,
): void {
  tx.publish(kind, roundTableId, { questionId: id, presentationId });
}

export function questionState({ state }: AudienceQuestion): InvalidState {
  return new InvalidState(ErrorReason.QUESTION_STATE, state, `The question is ${state}, which does not allow this.`);
}

/** Throws a `Refusal` if the list is closed or if the person has asked too many questions. */
async function requireMayAsk(tx: Transaction, { participationId }: Admission, presentationId: string): Promise<void> {
  if (await tx.existsBy(HallScreen, { participationId }))
    refuseViewer("IS_HALL_SCREEN", "A hall screen is not a person.");
  // Requests of one person run one after the other, so that they cannot pass the limits together.
  await tx.query("SELECT FROM participation WHERE id = $1 FOR NO KEY UPDATE", [participationId]);
  const { isTakingQuestions } = await tx.findOneByOrFail(Presentation, { id: presentationId });
  if (!isTakingQuestions)
    refuseState("QUESTIONS_CLOSED", "CLOSED", "The list of questions is closed.", [{ id: presentationId }]);
  const asked = await tx.findBy(AudienceQuestion, { presentationId, authorId: participationId });
  const open = asked.filter(({ state }) => state === OPEN);
  if (open.length < MAX_OPEN && asked.length < MAX_ASKED) return;
  const message =
    open.length < MAX_OPEN
      ? `You have asked ${MAX_ASKED} questions, which is the limit.`
      : `${MAX_OPEN} of your questions wait for an answer. Withdraw one to ask another.`;
  refuseState("TOO_MANY_QUESTIONS", "FULL", message, open);
}

/** Questions that were set aside or withdrawn do not exist for people who could support them. */
function requireSupportable(question: AudienceQuestion): void {
  if (question.state === SET_ASIDE || question.state === WITHDRAWN) refuse(new NotFound());
  if (question.state !== OPEN) refuse(questionState(question), [question]);
}

/** Taking back the support of a question also takes back that of the questions merged into it. */
async function writeSupport(
  tx: Transaction,
  { id, presentationId }: AudienceQuestion,
  supports: ReadonlyMap<string, boolean>,
): Promise<void> {
  const people = (isSupported: boolean): string[] =>
    [...supports].flatMap(([participationId, value]) => (value === isSupported ? participationId : [])).sort();
  const [supporters, others] = [people(true), people(false)];
  if (supporters.length > 0) await tx.query(ADD_SUPPORT, [id, supporters, presentationId]);
  if (others.length > 0) await tx.query(REMOVE_SUPPORT, [id, others, presentationId]);
}

/** SQL: notes the questions whose rows `change` has written, and the question `$1`. A mere repetition notes nothing. */
const notingCounts = (change: string): string => `
  WITH changed AS (${change} RETURNING question_id)
  INSERT INTO changed_count (id, presentation_id, question_id)
  SELECT gen_random_uuid(), $3, question_id FROM (SELECT question_id FROM changed UNION SELECT $1 FROM changed) q`;

const ADD_SUPPORT = notingCounts(
  "INSERT INTO question_support (question_id, participation_id) SELECT $1::uuid, unnest($2::uuid[]) ON CONFLICT DO NOTHING",
);

const REMOVE_SUPPORT = notingCounts(`
  DELETE FROM question_support WHERE participation_id = ANY($2)
    AND question_id IN (SELECT id FROM audience_question WHERE id = $1 OR merged_into_id = $1)`);
