import { t } from "../../messages/messages.js";
import { Menu } from "../../parts/menu.js";
import { type Card, titleOf } from "./cards.js";
import { type Group, titleOfGroup, untick, withGroups } from "./joins.js";
import type { Offer } from "./offers.js";
import type { Joins } from "./use-joins.js";

interface OfferLineProps {
  readonly offer: Offer;
  readonly cards: readonly Card[];
  readonly joins: Joins;
}

/** A join with its tick and its title. Choosing a title also ticks it. */
export function OfferLine({ offer, cards, joins: { server, choices, choose } }: OfferLineProps) {
  const { group, kind, addedId } = offer;
  const priorities = cards.flatMap((card) => card.priorities);
  const titleFrom = (titleId: string): string => {
    const priority = priorities.find(({ id }) => id === titleId);
    return priority ? titleOf(priority) : titleOfGroup(server, { ...group, titleId });
  };
  const tick = (chosen: Group): void => choose(withGroups(choices, chosen));
  const ownRow = server.rows.find(({ topicIds }) => topicIds.every((id) => group.topicIds.includes(id)));
  const titleIds = [group.titleId, ownRow?.id ?? [], group.topicIds].flat();
  const distinct = titleIds.filter(
    (id, index) => titleIds.findIndex((other) => titleFrom(other) === titleFrom(id)) === index,
  );
  return (
    <li data-kind={kind}>
      <label>
        <input
          type="checkbox"
          checked={kind === "ticked"}
          onChange={() => (kind === "ticked" ? choose(untick(choices, group)) : tick(group))}
        />
        {t(addedId ? "brought.addTo" : "brought.join")} <Letter offer={offer} isNamed />
        {addedId && <bdi className="brought-offer-title">{titleFrom(addedId)}</bdi>}
      </label>
      {!addedId && (
        <Menu label={<span className="brought-offer-title">{titleFrom(group.titleId)}</span>}>
          {() =>
            distinct.map((titleId) => (
              <button
                key={titleId}
                type="button"
                className="button is-plain"
                aria-current={titleId === group.titleId}
                onClick={() => tick({ ...group, titleId })}
              >
                <bdi>{titleFrom(titleId)}</bdi>
              </button>
            ))
          }
        </Menu>
      )}
      {kind === "suggested" && <span className="small quiet">{t("brought.suggested")}</span>}
    </li>
  );
}

/** `isNamed`: the words around it say what the letter is. */
export function Letter({ offer: { letter, kind }, isNamed }: { readonly offer: Offer; readonly isNamed?: boolean }) {
  return (
    <span className="brought-letter" data-kind={kind}>
      {!isNamed && <span className="unseen">{t(kind === "ticked" ? "brought.joinedIn" : "brought.offeredFor")} </span>}
      {letter}
    </span>
  );
}
