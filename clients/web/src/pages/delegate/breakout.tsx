import type { ComponentProps } from "react";
import { ErrorBoundary } from "../../parts/error-boundary.js";
import { useIsWriting } from "../../parts/forms/use-draft.js";
import { ideaDraft, ticksDraft } from "../../features/breakout/state/draft-names.js";
import { currentItem, isOver, maySpeakForDelegation, type RoundTable } from "../../features/delegation/viewer.js";
import { PhoneBreakout } from "../../features/breakout/participation/phone.js";
import { Unsent } from "../../features/breakout/participation/unsent.js";

/** The breakout of an agenda item. */
export function Breakout(props: Omit<ComponentProps<typeof PhoneBreakout>, "maySpeak" | "isSittingOver">) {
  return (
    <ErrorBoundary key={props.item.id}>
      <PhoneBreakout
        {...props}
        maySpeak={maySpeakForDelegation(props.viewer)}
        isSittingOver={isOver(props.viewer.roundTable)}
      />
    </ErrorBoundary>
  );
}

/** What the user had typed or ticked in breakouts that have ended. */
export function UnsentOfBreakouts({ roundTable }: { readonly roundTable: RoundTable }) {
  const isWriting = useIsWriting();
  const ids = roundTable.agendaItems.flatMap(({ breakout }) => (breakout?.isOpen === false ? [breakout.id] : []));
  const currentId = isOver(roundTable) ? undefined : currentItem(roundTable)?.breakout?.id;
  return ids
    .filter((id) => isWriting(ideaDraft(id)) || isWriting(ticksDraft(id)))
    .map((id) => (
      <ErrorBoundary key={id}>
        <Unsent breakoutId={id} isCurrent={id === currentId} />
      </ErrorBoundary>
    ));
}
