import { type ComponentProps, createContext, type ReactNode, useMemo } from "react";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { DeskContext } from "../../../features/drafting/chair-context.js";
import { useDrafting } from "../../../features/drafting/use-drafting.js";
import { locale } from "../../../messages/messages.js";
import type { Loading } from "../../../parts/frame/loading.js";

/** Why the brackets are missing or not current, and how to load them again. */
export const DeskFailureContext = createContext<ComponentProps<typeof Loading>>({
  error: undefined,
  retry: () => undefined,
});

/** Follows the text that the room goes through, while the page shows it. */
export function DeskProvider({ children }: { readonly children: ReactNode }) {
  const { draftedId } = useRoundTable();
  const { outline, store, error } = useDrafting(draftedId ?? "", null, draftedId ? locale() : null);
  const desk = useMemo(() => (outline ? { id: outline.text.id, outline, store } : null), [outline, store]);
  const failure = useMemo(() => ({ error, retry: store.reload }), [error, store]);
  return (
    <DeskContext value={desk}>
      <DeskFailureContext value={failure}>{children}</DeskFailureContext>
    </DeskContext>
  );
}
