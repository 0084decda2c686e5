import { type ChairAction, labelOfAction } from "./actions.js";

/** An action that stands beside its subject, because the room waits for it. It is left out while it is not possible. */
export function InlineAction({ action }: { readonly action: ChairAction }) {
  if (action.lack) return null;
  return (
    <button type="button" className="button is-small" onClick={() => void action.run()}>
      {labelOfAction(action)}
    </button>
  );
}
