/** How long the result of a ballot stays before the drafting screens return, in milliseconds. */
export const RESULT_WHILE_DRAFTING = 20_000;

interface RoundTable<Text> {
  readonly state: string;
  readonly focus: { readonly recommendationId: string } | null;
  readonly agendaItems: readonly { readonly state: string; readonly recommendations: readonly Text[] }[];
}

/** Returns the text that the room goes through. No event ends the focus when the text is decided or its item ends. */
export function focusedText<Text extends { readonly id: string; readonly state: string }>(
  roundTable: RoundTable<Text>,
): Text | undefined {
  const item = roundTable.agendaItems.find(({ state }) => state === "UNDER_DISCUSSION");
  const text = item?.recommendations.find(({ id }) => id === roundTable.focus?.recommendationId);
  const isOpen = text?.state === "PROPOSED" || text?.state === "UNDER_CONSIDERATION";
  return isOpen && roundTable.state === "OPEN" ? text : undefined;
}
