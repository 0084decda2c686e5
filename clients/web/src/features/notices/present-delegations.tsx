import { useState } from "react";
import { t } from "../../messages/messages.js";
import { Absent } from "../../parts/round-table/absent.js";
import { Icon } from "../../parts/icon.js";
import { nameOf, sortByName } from "../../parts/names.js";
import { withObservers } from "../../parts/round-table/presence-figure.js";
import type { Viewer } from "../delegation/viewer.js";

/** Which delegations are present, never which people. They keep their places when they come and go. */
export function PresentDelegations({ roundTable: { seats, quorum } }: Pick<Viewer, "roundTable">) {
  const [isOpen, setOpen] = useState(false);
  const figure = t("notices.present", { present: quorum.presentCount, all: quorum.baseCount });
  return (
    <details className="present-delegations" onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>
        <Icon name="people" />
        <strong className="figures">{withObservers(figure, seats)}</strong>
        <Icon name="down" />
      </summary>
      {isOpen && (
        <ul>
          {sortByName(seats, (seat) => seat.delegation).map(({ id, isPresent, delegation }) => (
            <li key={id} data-present={isPresent || undefined}>
              <Icon name="check" />
              <bdi>{nameOf(delegation)}</bdi>
              <Absent isPresent={isPresent} />
            </li>
          ))}
        </ul>
      )}
    </details>
  );
}
