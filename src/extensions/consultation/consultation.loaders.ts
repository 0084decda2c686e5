import type { EntityManager } from "typeorm";
import type { Reader } from "../../platform/database/database.js";
import { orderByKey } from "../../platform/graphql/context.js";
import { rowBy, rowsBy } from "../../platform/graphql/row-loaders.js";
import { byDelegation } from "../../domain/conference/delegations/delegation.loaders.js";
import { AnswerPart, BureauAnswer } from "./bureau-answer.entity.js";
import { Consultation, ConsultationQuestion, type ConsultationState } from "./consultation.entity.js";
import { AgendaSource, Theme, ThemeMention } from "./theme.entity.js";

export const consultationById = rowBy(Consultation, "id");
export const consultationsOf = rowsBy(Consultation, "conferenceId", { orderBy: "id" });
export const questionsOf = rowsBy(ConsultationQuestion, "consultationId", { orderBy: "number" });

// The state is not stored, so no answer can be recorded between the closing time and the moment when a job would change the state.
const STATES = `
  SELECT id, CASE WHEN opened_at IS NULL THEN 'PREPARED' WHEN published_at IS NOT NULL THEN 'PUBLISHED'
                  WHEN closes_at > clock_timestamp() THEN 'OPEN' ELSE 'CLOSED' END AS state
  FROM consultation WHERE id = ANY($1)`;

/** Returns the state of each consultation by the clock of the database. */
export async function consultationStates(reader: Reader, ids: readonly string[]): Promise<ConsultationState[]> {
  const rows: { id: string; state: ConsultationState }[] = await reader.read((tx) => tx.query(STATES, [ids]));
  return orderByKey(ids, rows, ({ id }) => id).map((row) => row!.state);
}

/** The same for one consultation, in a transaction. */
export async function stateOf(tx: EntityManager, id: string): Promise<ConsultationState> {
  const [row]: { state: ConsultationState }[] = await tx.query(STATES, [[id]]);
  return row!.state;
}

export const answerById = rowBy(BureauAnswer, "id");
/** The answer of a delegation. A key contains the ids of the consultation and of the delegation. */
export const answerOf = rowBy(BureauAnswer, ["consultationId", "delegationId"]);
/** The submitted answers to each consultation, in the order of the delegations. Only for the secretariat, after the close. */
export const submittedAnswersOf = rowsBy(BureauAnswer, "consultationId", {
  where: "submitted_at IS NOT NULL",
  orderBy: byDelegation("bureau_answer"),
});
export const partById = rowBy(AnswerPart, "id");
export const partsOf = rowsBy(AnswerPart, "answerId", { orderBy: "question_number" });

export const themeById = rowBy(Theme, "id");
export const themesOf = rowsBy(Theme, "consultationId", { orderBy: "position" });
export const mentionsOf = rowsBy(ThemeMention, "themeId", {
  orderBy: byDelegation("theme_mention"),
});

/** The themes from which each agenda item originates, in the order of the themes. */
export const sourcesOf = rowsBy(AgendaSource, "agendaItemId", {
  join: "JOIN theme ON theme.id = agenda_source.theme_id",
  orderBy: "theme.consultation_id, theme.position",
});

/** The agenda items that originate from each theme, in the order of the round tables. */
export const itemsFrom = rowsBy(AgendaSource, "themeId", {
  join: "JOIN agenda_item i ON i.id = agenda_source.agenda_item_id JOIN round_table t ON t.id = i.round_table_id",
  orderBy: "t.position, t.id, i.position",
});
