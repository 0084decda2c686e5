import {
  FacilitatorSetPresentationDocument,
  PresentationToEditDocument,
} from "../../api/generated/presentation-actions.js";
import type { PresentationToEditQuery, SetPresentationInput } from "../../api/generated/types.js";
import { useAction } from "../../parts/forms/action.js";
import { useQuery } from "../../parts/requests/use-query.js";

type AgendaItem = Extract<PresentationToEditQuery["node"], { __typename?: "AgendaItem" }>;
export type EditedPresentation = NonNullable<AgendaItem["presentation"]>;
export type Content = Omit<SetPresentationInput, "agendaItemId">;

/** Loads and saves the presentation of an agenda item. `presentation` is undefined while it loads, and null if there is none. */
export function usePresentationEditing(agendaItemId: string | undefined) {
  const [{ data, error }, execute] = useQuery({
    query: PresentationToEditDocument,
    variables: { id: agendaItemId ?? "" },
    requestPolicy: "network-only",
    pause: !agendaItemId,
  });
  const reload = (): void => void (agendaItemId && execute({ requestPolicy: "network-only" }));
  const { run, isBusy, problem } = useAction(FacilitatorSetPresentationDocument);
  /** Returns whether it was saved. The item can be one that was added just before. */
  const save = async (itemId: string, content: Content): Promise<boolean> => {
    const outcome = await run({ input: { ...content, agendaItemId: itemId } });
    // After a refusal too, because others may have changed the presentation.
    if (outcome?.kind !== "unanswered") reload();
    return outcome?.kind === "done";
  };
  const presentation = agendaItemId ? (data?.node as AgendaItem | null | undefined)?.presentation : null;
  return { presentation, error, reload, save, isBusy, problem };
}
