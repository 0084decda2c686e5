import { t } from "../../messages/messages.js";
import { useDialogs } from "../../parts/dialog.js";
import { useRoundTable } from "../chair/round-table-context.js";
import { AskDialog } from "./ask-dialog.js";

interface AskAboutParagraphProps {
  readonly text: { readonly id: string; readonly currentVersion: { readonly number: number } };
  readonly paragraphId: string;
  /** Null in the preamble. */
  readonly number: string | null;
  readonly wording: string;
  /** The competing wordings of each bracket. */
  readonly brackets?: readonly (readonly string[])[];
}

/** The button beside a paragraph with which the chair asks the room about it. */
export function AskAboutParagraph({ text, paragraphId, number, wording, brackets = [] }: AskAboutParagraphProps) {
  const { roundTable, mayPreside, liveBallotId } = useRoundTable();
  const openDialog = useDialogs();
  const item = roundTable.agendaItems.find(({ recommendations }) => recommendations.some(({ id }) => id === text.id));
  const isOver = item?.state === "CLOSED" || item?.state === "DEFERRED";
  if (!item || isOver || !mayPreside || liveBallotId || roundTable.state !== "OPEN") return null;
  const input = { recommendationId: text.id, expectedVersion: text.currentVersion.number, paragraphId };
  const paragraph = { input, number, text: wording, brackets };
  return (
    <button
      type="button"
      className="button is-small is-plain ask-about"
      aria-label={number ? t("text.askRoomOn", { number }) : undefined}
      onClick={() => openDialog((close) => <AskDialog agendaItemId={item.id} paragraph={paragraph} onClose={close} />)}
    >
      {t("text.askRoom")}
    </button>
  );
}
