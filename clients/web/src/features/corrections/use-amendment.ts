import { AmendmentToCorrectDocument } from "../../api/generated/corrections.js";
import type { AmendmentToCorrectQuery } from "../../api/generated/types.js";
import { ofText } from "../../live/event-subjects.js";
import { locale } from "../../messages/messages.js";
import type { Closable } from "../../parts/forms/form-dialog.js";
import { useRoundTableQuery } from "../../parts/requests/use-round-table-query.js";

export type Amendment = NonNullable<AmendmentToCorrectQuery["amendment"]>;

export interface AmendmentDialogProps extends Closable {
  readonly id: string;
  readonly textId: string;
}

/** Loads an amendment for a dialog, and keeps it current: its words follow the text while the user types. */
export function useAmendment({ id, textId }: AmendmentDialogProps) {
  const changedBy = ofText(textId, /^(Amendment|RecommendationRevised)/);
  const { data, ...rest } = useRoundTableQuery(AmendmentToCorrectDocument, { id, locale: locale() }, { changedBy });
  return { amendment: data?.amendment, ...rest };
}
