import type { EntityManager } from "typeorm";
import { insertInBatches } from "../../platform/database/batch-insert.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { AnswerPart, BureauAnswer } from "./bureau-answer.entity.js";
import {
  Consultation,
  ConsultationQuestion,
  ConsultationQuestionKind,
  PublishedFigures,
} from "./consultation.entity.js";
import { storePublishedGroups } from "./store-published-groups.js";
import { countByRegion, themeGroups } from "./theme-groups.rules.js";
import { Theme, ThemeMention } from "./theme.entity.js";
import type { ConferenceFile } from "../../domain/conference-import/file/conference-file.rules.js";
import type { ImportedConference } from "../../domain/conference-import/loading/import-conference.js";
import type { ImportedParticipants } from "../../domain/conference-import/loading/import-participants.js";
import { originalOf } from "../../domain/conference-import/loading/import-presentations.js";
import type { Path } from "../../domain/conference/checks/problem.rules.js";

/** Creates the consultations with their questions, the submitted answers and the themes. */
export async function importConsultations(
  tx: EntityManager,
  imported: ImportedConference,
  participants: ImportedParticipants,
): Promise<void> {
  const { conferenceId, file } = imported;
  const all = file.consultations.map((consultation, index) => ({
    path: ["consultations", index],
    id: uuidv7(),
    times: timesOf(consultation),
    // Until the publication, themes are stored with the figures of their regions.
    figures:
      PublishedFigures[consultation.state === "PUBLISHED" ? (consultation.publishedFigures ?? "TOTALS") : "REGIONS"],
    // There were no figures to see before the close.
    hasRegionalPreview: consultation.hasRegionalPreview === true && isClosed(consultation),
    consultation,
  }));
  await insertInBatches(
    tx,
    Consultation,
    all.map(({ path, id, times, figures, hasRegionalPreview, consultation: { title, titles = {} } }) => ({
      path,
      row: { id, conferenceId, title, titleTranslations: titles, figures, hasRegionalPreview, ...times },
    })),
  );
  await insertInBatches(tx, ConsultationQuestion, all.flatMap(questionRows));
  const answers = all.flatMap((one) => answerRows(one, participants));
  await insertInBatches(tx, BureauAnswer, answers);
  await insertInBatches(
    tx,
    AnswerPart,
    answers.flatMap(({ parts }) => parts),
  );
  const themes = all.flatMap((one) => themeRows(one, imported, participants));
  await insertInBatches(tx, Theme, themes);
  await insertInBatches(
    tx,
    ThemeMention,
    themes.flatMap(({ mentions }) => mentions),
  );
  for (const consultation of all)
    if (consultation.figures === PublishedFigures.TOTALS)
      await storePublishedGroups(tx, consultation, consultation.figures);
}

interface ConsultationToImport {
  readonly path: Path;
  readonly id: string;
  readonly times: ReturnType<typeof timesOf>;
  readonly consultation: FileConsultation;
}

type FileConsultation = ConferenceFile["consultations"][number];

const isClosed = ({ state }: Pick<FileConsultation, "state">): boolean => state === "CLOSED" || state === "PUBLISHED";

/**
 * Returns when the steps of a consultation took place. The file has only the closing time, so the others count as done now, or at
 * the closing time if it has passed. A CLOSED consultation closes now at the latest.
 */
function timesOf({ state, closesAt }: FileConsultation) {
  const closing = new Date(closesAt);
  const nowOrClosing = (): string => `LEAST(now(), '${closing.toISOString()}')`;
  return {
    openedAt: state === "PREPARED" ? null : nowOrClosing,
    closesAt: isClosed({ state }) ? nowOrClosing : closing,
    publishedAt: state === "PUBLISHED" ? () => "now()" : null,
  };
}

function questionRows({ path, id: consultationId, consultation }: ConsultationToImport) {
  return consultation.questions.map(({ kind, text, options }, index) => ({
    path: [...path, "questions", index],
    row: {
      consultationId,
      number: index + 1,
      kind: ConsultationQuestionKind[kind],
      text: originalOf(text)!,
      textTranslations: text,
      options: options.map((option) => ({ text: originalOf(option)!, translations: option })),
    },
  }));
}

function answerRows(
  { path, id: consultationId, times, consultation }: ConsultationToImport,
  { delegations }: ImportedParticipants,
) {
  return consultation.answers.map(({ delegation, parts }, index) => {
    const id = uuidv7();
    return {
      path: [...path, "answers", index],
      row: {
        id,
        consultationId,
        delegationId: delegations.get(delegation)!,
        version: parts.length,
        submittedAt: times.openedAt,
      },
      parts: parts.map(({ question: questionNumber, text = "", choices = [] }, nth) => ({
        path: [...path, "answers", index, "parts", nth],
        row: { id: uuidv7(), answerId: id, consultationId, questionNumber, text, choices, version: 1 },
      })),
    };
  });
}

function themeRows(
  { path, id: consultationId, consultation }: ConsultationToImport,
  { file, regions }: ImportedConference,
  { delegations }: ImportedParticipants,
) {
  const members = file.delegations.filter(({ kind }) => kind === "MEMBER");
  const bureaus = new Map(
    members.map(({ ref, region }) => [delegations.get(ref)!, { regionId: regions.get(region ?? "") ?? null }]),
  );
  return consultation.themes.map(({ title, titles = {}, delegations: refs }, index) => {
    const id = uuidv7();
    const delegationIds = refs.map((ref) => delegations.get(ref)!);
    const groups = themeGroups(countByRegion(bureaus, new Set(delegationIds)));
    return {
      path: [...path, "themes", index],
      row: { id, consultationId, position: index + 1, title, titleTranslations: titles, groups },
      mentions: delegationIds.map((delegationId, nth) => ({
        path: [...path, "themes", index, "delegations", nth],
        row: { themeId: id, delegationId },
      })),
    };
  });
}
