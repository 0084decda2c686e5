import type { EntityManager } from "typeorm";
import type { Transaction, Transactions } from "../../event-log/transactions.js";
import { queryPrepared } from "../../platform/database/prepared-statements.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { requireId, requireText } from "../../platform/graphql/input.js";
import type { Locale } from "../../platform/graphql/locale.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { Conference } from "../conference/conference.entity.js";
import { Participation } from "../conference/participation.entity.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { refuseInput, refuseViewer } from "../refusals.js";
import { requireSeen } from "../require-seen.js";
import { lockRoundTable, requireNotOver } from "../round-table/access.js";
import { viewerRoleOf } from "../round-table/admission.policy.js";
import { requirePerson } from "../round-table/hall-screens/hall-screen.service.js";
import { lockTranslations, storeTranslations } from "../translation/stored-translations.js";
import { PassageKind } from "../translation/translation.enums.js";
import { publishTranslations } from "../translation/translation.events.js";
import { mayReadPassage } from "../translation/translation.rules.js";
import { changeOriginalLanguage, lockOriginal } from "./change-original-language.js";
import { lockDesk, requireOpenFor } from "./desk-access.js";
import { TranslationClaim, TranslationRequest } from "./desk.entity.js";
import type {
  AssignTranslatorInput,
  ChangeOriginalLanguageInput,
  SaveTranslationInput,
  SetReadingLanguageInput,
  TakeTranslationTaskInput,
  TranslationTaskInput,
} from "./desk.inputs.js";
import { fileTranslation, lockOwner } from "./file-translation.js";
import { findPassage } from "./read-passages.js";
import { type DeskPassage, type Task, targetsOf, taskOf, wordingHashOf } from "./tasks.rules.js";
import { assignTranslator, dismissTranslators } from "./translators.js";
import { requireRetry } from "./word-proposal.js";
import { Proposal } from "../recommendation/proposals/proposal.entity.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";
import { ProposalState } from "../recommendation/proposals/proposal.enums.js";
import { MAX_TEXT_LENGTH } from "../recommendation/paragraphs.rules.js";

export const CLAIM_SECONDS = 60;
/** A translation can have this many times the characters of its original, and always `MIN_LENGTH_LIMIT`. */
const LENGTH_FACTOR = 3;
const MIN_LENGTH_LIMIT = 400;

export interface SavedTranslation {
  readonly text: string;
  readonly isDraft: boolean;
}

/** What translators and readers do at the desk, and who may work there. All methods are safe to repeat. */
export class DeskService {
  constructor(private readonly transactions: Transactions) {}

  /** What an API token sends counts as the work of a machine. */
  save(viewer: Viewer, input: SaveTranslationInput): Promise<SavedTranslation> {
    const { locale } = input;
    const isByMachine = viewer.apiToken !== undefined;
    return this.transactions.run(viewer, async (tx) => {
      const { proposal, ...desk } = await lockTask(tx, viewer, input);
      const { participationId: by, conference, roundTableId } = desk;
      if (proposal) requireOpenFor(desk, null);
      if (proposal && proposal.state !== ProposalState.WAITING) {
        const text = requireText("text", input.text, MAX_TEXT_LENGTH);
        await requireRetry(tx, proposal, { text, by });
        return { text, isDraft: false };
      }
      const passage = await requirePassage(tx, input);
      const { subjectId, part, original, originalLocale } = passage;
      requireOpenFor(desk, passage);
      requireTarget(conference, passage, locale);
      requireSameWording(passage, input);
      const sent = requireText("text", input.text, lengthLimitOf(passage));
      const task = taskOf(passage, locale);
      const isDraft = isByMachine && passage.inText !== undefined;
      if (sent === (isByMachine ? task.machineText : task.text)) return { text: sent, isDraft };
      // A retry finds its own words, which can differ from those sent, for example by a typed number.
      if (!isByMachine && task.text !== null && !(await wasSavedBy(tx, task, by))) {
        const refusal = { reason: "TRANSLATED_MEANWHILE", state: "DONE" } as const;
        requireSeen({ field: "expectedText", sent: input.expectedText, ifOmitted: "", current: task.text, refusal });
      }

      const text = isByMachine ? sent : await fileTranslation(tx, passage, { locale, text: sent, by });
      await storeTranslations(tx, [
        {
          subjectId,
          part,
          locale,
          isByMachine,
          roundTableId,
          text,
          original,
          originalLocale,
          wordingHash: null,
          savedById: by,
        },
      ]);
      await tx.query("DELETE FROM translation_job WHERE (subject_id, part, locale) = ($1, $2, $3)", [
        subjectId,
        part,
        locale,
      ]);
      if (!isByMachine) await tx.delete(TranslationRequest, { subjectId, part, locale });
      if (!passage.inText) publishTranslations(tx, [passage]);
      return { text, isDraft };
    });
  }

  take(viewer: Viewer, { roundTableId: id, task }: TakeTranslationTaskInput): Promise<void> {
    return this.transactions.run(viewer, async (tx) => {
      const desk = await lockDesk(tx, viewer, requireId(id));
      const { roundTableId, participationId } = desk;
      if (!task) return void (await tx.delete(TranslationClaim, { roundTableId, participationId }));
      const passage = await requirePassage(tx, task);
      if (passage.roundTableId !== roundTableId) refuse(new NotFound());
      requireOpenFor(desk, passage);
      await tx.query(TAKE, [roundTableId, participationId, passage.subjectId, passage.part, task.locale]);
    });
  }

  changeLanguage(viewer: Viewer, { subjectId, locale }: ChangeOriginalLanguageInput): Promise<void> {
    const task = { subjectId, part: "", locale };
    return this.transactions.run(viewer, async (tx) => {
      const desk = await lockTask(tx, viewer, task, { changesOriginal: true });
      requireOpenFor(desk, null);
      await changeOriginalLanguage(tx, await requirePassage(tx, task), locale);
    });
  }

  request(viewer: Viewer, input: TranslationTaskInput): Promise<void> {
    const { locale } = input;
    return this.transactions.run(viewer, async (tx) => {
      const passage = await requirePassage(tx, input);
      const { roundTable, admission } = await lockRoundTable(tx, viewer, passage.roundTableId);
      if (!mayReadPassage(viewerRoleOf(admission), passage)) refuse(new NotFound());
      requireNotOver(roundTable);
      requireTarget(await tx.findOneByOrFail(Conference, { id: roundTable.conferenceId }), passage, locale);
      if (taskOf(passage, locale).text !== null) return;
      await tx.query(REQUEST, [passage.subjectId, passage.part, locale, admission.participationId, roundTable.id]);
    });
  }

  setReadingLanguage(viewer: Viewer, { roundTableId, locale }: SetReadingLanguageInput): Promise<void> {
    return this.transactions.run(viewer, async (tx) => {
      const { roundTable, admission } = await lockRoundTable(tx, viewer, requireId(roundTableId));
      if (admission.seat)
        await queryPrepared(tx, "set_reading_language", READ_IN, [roundTable.id, admission.participationId, locale]);
    });
  }

  assign(viewer: Viewer, input: AssignTranslatorInput): Promise<Participation> {
    const [roundTableId, participationId] = [requireId(input.roundTableId), requireId(input.participationId)];
    return this.transactions.run(viewer, async (tx) => {
      const { roundTable, admission } = await lockRoundTable(tx, viewer, roundTableId, "write");
      const { conferenceId } = roundTable;
      if (!admission.isSecretariat) refuseViewer("SECRETARIAT_ONLY", "Only the secretariat can assign translators.");
      const person =
        (await tx.findOneBy(Participation, { id: participationId, conferenceId })) ?? refuse(new NotFound());
      if (input.isAssigned) {
        await requirePerson(tx, participationId);
        requireNotOver(roundTable);
        await assignTranslator(tx, conferenceId, { roundTableId, participationId });
      } else await dismissTranslators(tx, conferenceId, { roundTableId, participationId });
      return person;
    });
  }
}

/** Also returns the proposal, if the task is or was one: unlike other tasks, it leaves the desk with its first wording. */
async function lockTask(
  tx: Transaction,
  viewer: Viewer,
  input: TranslationTaskInput,
  { changesOriginal = false } = {},
) {
  const id = requireId(input.subjectId);
  const proposal = await tx.findOneBy(Proposal, { id });
  const seen = proposal ?? (await requirePassage(tx, input));
  // The agenda has one version for all its items.
  const mode = !(seen instanceof Proposal) && seen.kind === PassageKind.AGENDA_ITEM ? "write" : "share";
  const desk = await lockDesk(tx, viewer, seen.roundTableId, mode);
  if (seen instanceof Proposal)
    await tx.findOne(Recommendation, { where: { id: seen.recommendationId }, lock: { mode: "pessimistic_write" } });
  else {
    await lockOwner(tx, seen);
    if (changesOriginal) await lockOriginal(tx, seen);
  }
  await lockTranslations(tx, desk.roundTableId);
  return { ...desk, proposal: proposal && (await tx.findOneByOrFail(Proposal, { id })) };
}

function requireSameWording(passage: DeskPassage, { locale, wordingHash }: SaveTranslationInput): void {
  const refusal = { reason: "ORIGINAL_CHANGED", state: "CHANGED" } as const;
  requireSeen({ field: "wordingHash", sent: wordingHash, current: wordingHashOf(passage, locale), refusal });
}

/** The wording of a proposal is a whole paragraph, however few words the delegation has sent. */
function lengthLimitOf({ original, proposal }: DeskPassage): number {
  return Math.max(MIN_LENGTH_LIMIT, LENGTH_FACTOR * original.length) + (proposal?.currentOriginal?.length ?? 0);
}

async function requirePassage(tx: EntityManager, { subjectId, part }: TranslationTaskInput): Promise<DeskPassage> {
  return (await findPassage(tx, requireId(subjectId), part.toLowerCase())) ?? refuse(new NotFound());
}

function requireTarget({ workingLanguages }: Conference, passage: DeskPassage, locale: Locale): void {
  if (!targetsOf(passage, workingLanguages).includes(locale))
    refuseInput(
      "NOT_WORKING_LANGUAGE",
      "locale",
      "This is not a working language into which these words can be translated.",
    );
}

async function wasSavedBy(tx: EntityManager, { passage, locale, text }: Task, by: string): Promise<boolean> {
  const rows: unknown[] = await tx.query(
    "SELECT FROM translation WHERE (subject_id, part, locale, text, saved_by_id) = ($1, $2, $3, $4, $5) AND NOT is_by_machine",
    [passage.subjectId, passage.part, locale, text, by],
  );
  return rows.length > 0;
}

const TAKE = `
  INSERT INTO translation_claim (round_table_id, participation_id, subject_id, part, locale, ends_at)
  VALUES ($1, $2, $3, $4, $5, now() + interval '${CLAIM_SECONDS} seconds')
  ON CONFLICT (round_table_id, participation_id) DO UPDATE SET subject_id = $3, part = $4, locale = $5, ends_at = excluded.ends_at`;

// The engine, too, takes it first. A job that is being claimed or saved needs no hurry.
const REQUEST = `
  WITH hurried AS (
    UPDATE translation_job SET priority = 0 WHERE ctid IN (
      SELECT ctid FROM translation_job WHERE (subject_id, part, locale) = ($1, $2, $3) FOR UPDATE SKIP LOCKED))
  INSERT INTO translation_request (subject_id, part, locale, participation_id, round_table_id) VALUES ($1, $2, $3, $4, $5)
  ON CONFLICT DO NOTHING`;

const READ_IN = `
  INSERT INTO reading_language AS l (round_table_id, participation_id, locale) VALUES ($1, $2, $3)
  ON CONFLICT (round_table_id, participation_id) DO UPDATE SET locale = $3 WHERE l.locale <> $3`;
