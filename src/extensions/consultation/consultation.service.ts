import type { EntityManager } from "typeorm";
import { requireVersion } from "../../domain/require-seen.js";
import type { EventClass } from "../../event-log/declared-event.js";
import type { Transaction, Transactions } from "../../event-log/transactions.js";
import { InvalidInput, NotFound } from "../../platform/graphql/domain-errors.js";
import { requireId, requireText } from "../../platform/graphql/input.js";
import { requireTranslations } from "../../platform/graphql/translations.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { lockConference } from "../../domain/conference/lock-conference.js";
import { ErrorReason } from "../../domain/error-reason.enums.js";
import type { Viewer } from "../../domain/identity/viewer.policy.js";
import { refuseInput, refuseState } from "../../domain/refusals.js";
import { Consultation, ConsultationQuestion, ConsultationState, PublishedFigures } from "./consultation.entity.js";
import {
  ConsultationClosedEvent,
  ConsultationExtendedEvent,
  ConsultationOpenedEvent,
  type ConsultationPayload,
  ConsultationPreparedEvent,
  ThemesPublishedEvent,
} from "./consultation.events.js";
import type {
  ConsultationQuestionInput,
  OpenConsultationInput,
  PrepareConsultationInput,
  PublishThemesInput,
} from "./consultation.inputs.js";
import { MAX_CONSULTATIONS, MAX_QUESTIONS, optionsProblem } from "../../domain/conference/checks/consultation.rules.js";
import { ConsultedBureau } from "./consulted-bureau.entity.js";
import { lockAsSecretariat, requireState } from "./lock-consultation.js";
import { storePublishedGroups } from "./store-published-groups.js";

const { PREPARED, OPEN, CLOSED, PUBLISHED } = ConsultationState;

type Question = Omit<ConsultationQuestion, "consultationId">;

/** The steps of the secretariat: it prepares, opens and closes consultations and publishes their themes. */
export class ConsultationService {
  constructor(private readonly transactions: Transactions) {}

  /** Creates a consultation, or replaces the content of a prepared one. */
  async prepare(viewer: Viewer, input: PrepareConsultationInput): Promise<Consultation> {
    const changedId = input.consultationId == null ? null : requireId(input.consultationId);
    const title = requireText("title", input.title, 300);
    const titleTranslations = requireTranslations("titleTranslations", input.titleTranslations, 300);
    const { closesAt, expectedVersion } = input;
    return this.transactions.run(viewer, async (tx) => {
      const { id: conferenceId } = await lockConference(tx, viewer, input.conferenceId, "Preparing a consultation");
      const questions = requireQuestions(input.questions);
      const id = changedId ?? uuidv7();
      await requireClosingTime(tx, closesAt);
      if (changedId === null) await requireNotTooMany(tx, conferenceId);
      const current = changedId === null ? 0 : await versionOfPrepared(tx, viewer, changedId, conferenceId);
      requireVersion(expectedVersion, current, [{ id }]);

      const row = { title, titleTranslations, closesAt, version: current + 1 };
      if (changedId === null) await tx.insert(Consultation, { ...row, id, conferenceId });
      else await tx.update(Consultation, { id }, row);
      await tx.delete(ConsultationQuestion, { consultationId: id });
      await tx.insert(
        ConsultationQuestion,
        questions.map((question) => ({ ...question, consultationId: id })),
      );
      return publishStep(tx, { id, conferenceId }, ConsultationPreparedEvent);
    });
  }

  /** Opens a consultation, which fixes its questions. Repeating it changes nothing. */
  open(viewer: Viewer, input: OpenConsultationInput): Promise<Consultation> {
    const { consultationId, expectedVersion } = input;
    return this.transactions.run(viewer, async (tx) => {
      const access = await lockAsSecretariat(tx, viewer, consultationId, "Opening a consultation");
      const { consultation, state } = access;
      if (state === OPEN) return consultation;
      requireState(access, PREPARED);
      requireVersion(expectedVersion, consultation.version, [consultation]);
      const [, opened]: [unknown, number] = await tx.query(
        "UPDATE consultation SET opened_at = clock_timestamp() WHERE id = $1 AND closes_at > clock_timestamp()",
        [consultation.id],
      );
      if (opened === 0)
        refuseState("CONSULTATION_STATE", state, "The closing time has passed. Choose a later one first.", [
          consultation,
        ]);
      return publishStep(tx, consultation, ConsultationOpenedEvent);
    });
  }

  /** Gives the bureaus more time. Repeating it changes nothing. */
  extend(viewer: Viewer, consultationId: string, expectedVersion: number, closesAt: Date): Promise<Consultation> {
    return this.transactions.run(viewer, async (tx) => {
      const access = await lockAsSecretariat(tx, viewer, consultationId, "Extending a consultation");
      const { consultation } = access;
      requireState(access, OPEN);
      if (consultation.closesAt.getTime() === closesAt.getTime()) return consultation;
      requireVersion(expectedVersion, consultation.version, [consultation]);
      await requireClosingTime(tx, closesAt);
      if (closesAt < consultation.closesAt)
        refuse(outOfRange("closesAt", "closesAt must be later than the present closing time."));
      await tx.update(Consultation, { id: consultation.id }, { closesAt, version: expectedVersion + 1 });
      await tx.delete(ConsultedBureau, { consultationId: consultation.id });
      return publishStep(tx, consultation, ConsultationExtendedEvent);
    });
  }

  /** Closes a consultation before its closing time. Waits for answers that are being saved. */
  close(viewer: Viewer, consultationId: string): Promise<Consultation> {
    return this.transactions.run(viewer, async (tx) => {
      const access = await lockAsSecretariat(tx, viewer, consultationId, "Closing a consultation");
      const { consultation, state } = access;
      if (state === CLOSED || state === PUBLISHED) return consultation;
      requireState(access, OPEN);
      await tx.query("UPDATE consultation SET closes_at = clock_timestamp() WHERE id = $1", [consultation.id]);
      return publishStep(tx, consultation, ConsultationClosedEvent);
    });
  }

  /** Shows the themes and figures to all participants, for good. Repeating it with the other figures is refused. */
  publishThemes(viewer: Viewer, input: PublishThemesInput): Promise<Consultation> {
    const { consultationId, expectedVersion } = input;
    return this.transactions.run(viewer, async (tx) => {
      const access = await lockAsSecretariat(tx, viewer, consultationId, "Publishing themes");
      const { consultation, state } = access;
      const { id, conferenceId } = consultation;
      if (state === PUBLISHED && (input.figures ?? consultation.figures) === consultation.figures) return consultation;
      requireState(access, CLOSED);
      requireVersion(expectedVersion, consultation.version, [consultation]);
      const figures = input.figures ?? PublishedFigures.TOTALS;
      await tx.query("UPDATE consultation SET published_at = clock_timestamp(), figures = $2 WHERE id = $1", [
        id,
        figures,
      ]);
      await storePublishedGroups(tx, consultation, figures);
      tx.publish(ThemesPublishedEvent, conferenceId, { consultationId: id, figures });
      return tx.findOneByOrFail(Consultation, { id });
    });
  }
}

/** Publishes the event of a step, and returns the consultation as it is now. */
export async function publishStep(
  tx: Transaction,
  { id, conferenceId }: Pick<Consultation, "id" | "conferenceId">,
  kind: EventClass<ConsultationPayload>,
): Promise<Consultation> {
  tx.publish(kind, conferenceId, { consultationId: id });
  return tx.findOneByOrFail(Consultation, { id });
}

/** Locks a prepared consultation and returns its version. */
async function versionOfPrepared(tx: EntityManager, viewer: Viewer, id: string, conferenceId: string): Promise<number> {
  const access = await lockAsSecretariat(tx, viewer, id, "Preparing a consultation");
  if (access.consultation.conferenceId !== conferenceId) refuse(new NotFound());
  requireState(access, PREPARED);
  return access.consultation.version;
}

async function requireNotTooMany(tx: EntityManager, conferenceId: string): Promise<void> {
  if ((await tx.countBy(Consultation, { conferenceId })) >= MAX_CONSULTATIONS)
    refuse(outOfRange("conferenceId", `A conference has at most ${MAX_CONSULTATIONS} consultations.`));
}

/** Throws `InvalidInput` unless the time is in the future, by the clock of the database. */
async function requireClosingTime(tx: EntityManager, closesAt: Date): Promise<void> {
  if (!(closesAt.getTime() > 0 && closesAt.getUTCFullYear() < 10_000))
    refuseInput("VALUE_INVALID", "closesAt", "closesAt is not a valid time.");
  const [row]: { isFuture: boolean }[] = await tx.query('SELECT $1::timestamptz > clock_timestamp() AS "isFuture"', [
    closesAt,
  ]);
  if (!row?.isFuture) refuse(outOfRange("closesAt", "closesAt must be in the future."));
}

/** Returns the questions as they are stored. */
function requireQuestions(questions: readonly ConsultationQuestionInput[]): Question[] {
  if (questions.length === 0 || questions.length > MAX_QUESTIONS)
    refuse(outOfRange("questions", `A consultation has 1 to ${MAX_QUESTIONS} questions.`));
  return questions.map(({ kind, text, textTranslations, options }, index) => {
    const problem = optionsProblem({ kind, options: options ?? [] });
    if (problem) refuse(outOfRange("options", problem.en));
    return {
      number: index + 1,
      kind,
      text: requireText("text", text, 1_000),
      textTranslations: requireTranslations("textTranslations", textTranslations, 1_000),
      options: (options ?? []).map((option) => ({
        text: requireText("options", option.text, 300),
        translations: requireTranslations("options", option.translations, 300),
      })),
    };
  });
}

const outOfRange = (field: string, message: string): InvalidInput =>
  new InvalidInput(ErrorReason.VALUE_OUT_OF_RANGE, field, message);
