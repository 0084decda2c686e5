import { useState } from "react";
import { t } from "../../messages/messages.js";
import { Absent } from "../../parts/absent.js";
import { Icon } from "../../parts/icon.js";
import { nameOf, sortByName } from "../../parts/names.js";
import type { Viewer } from "../delegation/viewer.js";

/** Which delegations are present, never which people. They keep their places when they come and go. */
export function PresentDelegations({ seats }: { readonly seats: Viewer["roundTable"]["seats"] }) {
  const [isOpen, setOpen] = useState(false);
  const present = seats.filter(({ isPresent }) => isPresent).length;
  return (
    <details className="present-delegations" onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>
        <Icon name="people" />
        <strong className="figures">{t("notices.present", { present, all: seats.length })}</strong>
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
