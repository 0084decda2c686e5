import { type ReactNode, useState } from "react";
import { OpenPollContext } from "../../features/chair/open-poll.js";
import { useRoundTable } from "../../features/chair/round-table-context.js";
import { currentItem } from "../../features/chair/shown.js";
import { WatchPolls } from "../../features/presentation/watch-polls.js";

/** Follows the polls of a presentation for the chair. */
export function OpenPollProvider({ children }: { readonly children: ReactNode }) {
  const { roundTable, mayPreside } = useRoundTable();
  const [isOpen, setOpen] = useState(false);
  const id = mayPreside && currentItem(roundTable)?.presentation?.id;
  return (
    <OpenPollContext value={isOpen}>
      {id && <WatchPolls id={id} key={id} onChange={setOpen} />}
      {children}
    </OpenPollContext>
  );
}
