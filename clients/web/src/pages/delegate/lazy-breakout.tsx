import { type ComponentProps, lazy, Suspense } from "react";
import { t, withMessages } from "../../messages/messages.js";
import { ErrorBoundary } from "../../parts/error-boundary.js";
import { isOver, maySpeakForDelegation } from "../../features/delegation/viewer.js";

const Phone = lazy(() => withMessages("breakout", import("../../features/breakout/phone.js")));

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
