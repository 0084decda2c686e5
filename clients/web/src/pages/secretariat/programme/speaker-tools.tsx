import { Link } from "wouter";
import { PresentationDialog } from "../../../features/presentation/presentation-dialog.js";
import type { AgendaTools } from "../../../features/programme/sitting-agenda.js";
import { t } from "../../../messages/messages.js";
import { useDialogs } from "../../../parts/forms/dialog.js";
import type { Plan } from "./programme-changes.js";

export type PlannedRoundTable = Plan["roundTables"][number];

/** Returns whether its agenda and speakers can still be changed. */
export const isChangeable = ({ state }: PlannedRoundTable): boolean => state !== "CLOSED" && state !== "CANCELLED";

export const needsSpeakers = (roundTable: PlannedRoundTable): boolean =>
  roundTable.kind === "PANEL" && roundTable.presentationSpeakerCount === 0 && isChangeable(roundTable);

export const speakersPath = ({ id }: Plan, roundTableId?: string): string =>
  `/conference/${id}/programme/speakers${roundTableId ? `?table=${roundTableId}` : ""}`;

/** Returns the buttons with which the secretariat gives the items of a sitting their speakers and slides. */
export function useSpeakerTools(plan: Plan, reload: () => void): AgendaTools {
  const openDialog = useDialogs();
  const mayChange = (id: string): boolean => plan.roundTables.some((table) => table.id === id && isChangeable(table));
  const edit = (agendaItemId: string, title: string): void =>
    openDialog((close) => (
      <PresentationDialog
        agendaItemId={agendaItemId}
        title={title}
        languages={plan.workingLanguages}
        onClose={() => {
          close();
          reload();
        }}
      />
    ));
  return {
    // Slides can still be added after the close.
    ofItem: ({ id, title, presentation }, roundTableId) =>
      (presentation || mayChange(roundTableId)) && (
        <button type="button" className="button is-small" onClick={() => edit(id, title)}>
          {t("plan.presentation")}
          <span className="unseen"> {title}</span>
        </button>
      ),
    ofEmptyAgenda: (id) =>
      mayChange(id) && (
        <Link className="button is-small" href={speakersPath(plan, id)}>
          {t("plan.presentation")}
        </Link>
      ),
    ofRoundTable: (id) =>
      mayChange(id) && (
        <Link className="button is-small" href={`/table/${id}/agenda`}>
          {t("plan.agenda")}
        </Link>
      ),
  };
}
