import type { Transactions } from "../../../event-log/transactions.js";
import { NotFound } from "../../../platform/graphql/domain-errors.js";
import { requireId, requireText } from "../../../platform/graphql/input.js";
import { refuse } from "../../../platform/kernel/refusal.js";
import type { Viewer } from "../../identity/viewer.policy.js";
import { refuseViewer } from "../../refusals.js";
import { requireVersion } from "../../require-seen.js";
import { lockRoundTable } from "../../round-table/access.js";
import { AgendaItem } from "../../round-table/agenda-items/agenda-item.entity.js";
import type { RoundTable } from "../../round-table/round-table.entity.js";
import { SummaryNote } from "./summary-note.entity.js";
import type { SaveSummaryNoteInput } from "./summary-note.inputs.js";
import { mayWriteNotes } from "./summary-note.policy.js";

export class SummaryNoteService {
  constructor(private readonly transactions: Transactions) {}

  /** Saves a note, also after the round table was closed. Repeating it changes nothing. */
  save(viewer: Viewer, input: SaveSummaryNoteInput): Promise<RoundTable> {
    const roundTableId = requireId(input.roundTableId);
    const agendaItemId = input.agendaItemId == null ? null : requireId(input.agendaItemId);
    const text = input.text.trim() === "" ? "" : requireText("text", input.text, 10_000);
    return this.transactions.run(viewer, async (tx) => {
      const { roundTable, admission } = await lockRoundTable(tx, viewer, roundTableId);
      if (!mayWriteNotes(admission))
        refuseViewer("RAPPORTEUR_ONLY", "Only the rapporteur or the secretariat may write in the summary record.");
      if (agendaItemId && !(await tx.existsBy(AgendaItem, { id: agendaItemId, roundTableId }))) refuse(new NotFound());
      const where = { sectionId: agendaItemId ?? roundTableId, locale: input.locale };
      const savedById = admission.participationId;
      // With an empty row, two people who write the first version have something to lock.
      const empty = { ...where, roundTableId, agendaItemId, text: "", version: 0, savedById };
      await tx.createQueryBuilder().insert().into(SummaryNote).values(empty).orIgnore().execute();
      const note = await tx.findOneOrFail(SummaryNote, { where, lock: { mode: "pessimistic_write" } });
      if (note.text === text) return roundTable;
      requireVersion(input.expectedVersion, note.version);
      await tx.update(SummaryNote, where, { text, version: note.version + 1, savedById });
      return roundTable;
    });
  }
}
