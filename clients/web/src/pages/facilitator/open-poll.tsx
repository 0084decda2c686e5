import { lazy, type ReactNode, Suspense, useState } from "react";
import { OpenPollContext } from "../../features/chair/open-poll.js";
import { useRoundTable } from "../../features/chair/round-table-context.js";
import { currentItem } from "../../features/chair/shown.js";

const Watch = lazy(() => import("../../features/presentation/watch-polls.js"));

/** Follows the polls of a presentation for the chair. Their code is loaded only if the item has one. */
export function OpenPollProvider({ children }: { readonly children: ReactNode }) {
  const { roundTable, mayPreside } = useRoundTable();
  const [isOpen, setOpen] = useState(false);
  const id = mayPreside && currentItem(roundTable)?.presentation?.id;
  return (
    <OpenPollContext value={isOpen}>
      <Suspense>{id && <Watch id={id} key={id} onChange={setOpen} />}</Suspense>
      {children}
    </OpenPollContext>
  );
}
