import { type ComponentProps, lazy, Suspense } from "react";
import { t, withMessages } from "../../messages/messages.js";
import { ErrorBoundary } from "../../parts/error-boundary.js";
import { useIsWriting } from "../../parts/use-draft.js";
import { ideaDraft, ticksDraft } from "../../features/breakout/draft-names.js";
import { isOver, maySpeakForDelegation, type RoundTable } from "../../features/delegation/viewer.js";

const Phone = lazy(() => withMessages("breakout", import("../../features/breakout/phone.js")));
const Unsent = lazy(() => withMessages("breakout", import("../../features/breakout/unsent.js")));

/** The breakout of an agenda item. Its code is loaded when it is first shown. */
export function Breakout(props: Omit<ComponentProps<typeof Phone>, "maySpeak" | "isSittingOver">) {
  return (
    <ErrorBoundary key={props.item.id}>
      <Suspense fallback={<p>{t("page.loading")}</p>}>
        <Phone
          {...props}
          maySpeak={maySpeakForDelegation(props.viewer)}
          isSittingOver={isOver(props.viewer.roundTable)}
        />
      </Suspense>
    </ErrorBoundary>
  );
}

/** What the user had typed or ticked in breakouts that have ended. */
export function UnsentOfBreakouts({ roundTable }: { readonly roundTable: RoundTable }) {
  const isWriting = useIsWriting();
  const ids = roundTable.agendaItems.flatMap(({ breakout }) => (breakout?.isOpen === false ? [breakout.id] : []));
  return ids
    .filter((id) => isWriting(ideaDraft(id)) || isWriting(ticksDraft(id)))
    .map((id) => (
      <ErrorBoundary key={id}>
        <Suspense>
          <Unsent breakoutId={id} />
        </Suspense>
      </ErrorBoundary>
    ));
}
