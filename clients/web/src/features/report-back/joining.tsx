import "./joining.css";
import { type ReactNode, useEffect, useRef, useState } from "react";
import { t } from "../../messages/messages.js";
import { nextStep } from "../chair/next-step.js";
import { useProgress } from "../chair/progress.js";
import { PriorityLine } from "./card.js";
import { type Card, FIRST_PRIORITIES } from "./cards.js";
import { groupsOf, groupWith, joined, takeOut, withGroups } from "./joins.js";
import { Letter, OfferLine } from "./offer-line.js";
import { type Offer, offersOf } from "./offers.js";
import type { ChairsItem, Joins } from "./use-joins.js";
import { usePairs } from "./use-pairs.js";

interface JoiningProps {
  readonly item: ChairsItem;
  readonly cards: readonly Card[];
  readonly joins: Joins;
  /** Draws the cards around their priorities. */
  readonly list: (prioritiesOf: (card: Card) => ReactNode) => ReactNode;
}

/** The cards with priorities that can be pressed, and the joins below them. */
export function Joining({ item, cards, joins, list }: JoiningProps) {
  const { server, choices, choose } = joins;
  const shown = useRef<readonly Offer[]>([]);
  const offers = offersOf(server, choices, usePairs(item, cards), shown.current);
  useEffect(() => void (shown.current = offers));
  const { pressedId, isRefused, press, release } = usePressing(joins);
  const own = pressedId ? offerWith(offers, pressedId) : undefined;
  const leave = (): void => {
    document.querySelector<HTMLElement>('.brought-priority[aria-pressed="true"]')?.focus(); // this button goes
    choose(takeOut(server, choices, own!.group, pressedId!));
    release();
  };
  return (
    <>
      {list((card) => (
        <Priorities card={card} offers={offers} pressedId={pressedId} onPress={press} />
      ))}
      <div className="brought-joins">
        {offers.length > 0 && (
          <ul className="brought-offers" aria-label={t("brought.joins")}>
            {offers.map((offer) => (
              <OfferLine key={offer.key} offer={offer} cards={cards} joins={joins} />
            ))}
          </ul>
        )}
        <div className="brought-hint">
          <p role="status" className={isRefused ? "is-refused" : undefined}>
            {t(isRefused ? "brought.oneOfEach" : pressedId ? "brought.pressSecond" : "brought.pressTwo")}
          </p>
          {own?.kind === "ticked" && (
            <button type="button" className="button is-small" onClick={leave}>
              {t("brought.takeOut", { letter: own.letter })}
            </button>
          )}
          <ShowTableButton joins={joins} />
        </div>
      </div>
    </>
  );
}

/** The first press marks a priority. The second joins it, or moves the mark if it is in the same region or join. */
function usePressing({ server, choices, choose }: Joins) {
  const [state, setState] = useState<{ readonly id?: string; readonly isRefused?: boolean }>({});
  const pressedId = state.id && server.topics.has(state.id) ? state.id : undefined;
  const release = (): void => setState({});
  const press = (id: string): void => {
    if (id === pressedId) return release();
    const groups = groupsOf(server, choices);
    const [first, second] = [pressedId && groupWith(groups, pressedId), groupWith(groups, id)!];
    if (!first || first === second || server.topics.get(id)!.regionId === server.topics.get(pressedId!)!.regionId)
      return setState({ id });
    const group = joined(server, first, second);
    if (!group) return setState({ ...state, isRefused: true });
    choose(withGroups(choices, group));
    release();
  };
  return { pressedId, isRefused: state.isRefused, press, release };
}

/** A ticked join comes before the suggestions that add to it. */
const offerWith = (offers: readonly Offer[], topicId: string): Offer | undefined =>
  offers.find(({ group }) => group.topicIds.includes(topicId));

interface PrioritiesProps {
  readonly card: Card;
  readonly offers: readonly Offer[];
  readonly pressedId: string | undefined;
  readonly onPress: (id: string) => void;
}

/** A later priority is shown on request, or if it has a letter. */
function Priorities({ card, offers, pressedId, onPress }: PrioritiesProps) {
  const [showsAll, setShowsAll] = useState(false);
  const all = card.priorities.map((priority) => ({ priority, offer: offerWith(offers, priority.id) }));
  const usual = all.filter(
    ({ priority, offer }, index) => index < FIRST_PRIORITIES || offer || priority.id === pressedId,
  );
  return (
    <>
      <ol className="brought-priorities">
        {(showsAll ? all : usual).map(({ priority, offer }) => (
          <li key={priority.id}>
            <button
              type="button"
              className="brought-priority"
              aria-pressed={priority.id === pressedId}
              data-joined={offer?.kind === "ticked" || undefined}
              onClick={() => onPress(priority.id)}
            >
              <PriorityLine priority={priority} /> {offer && <Letter offer={offer} />}
            </button>
          </li>
        ))}
      </ol>
      {(showsAll || usual.length < all.length) && (
        <button type="button" className="brought-more" aria-expanded={showsAll} onClick={() => setShowsAll(!showsAll)}>
          {showsAll ? t("brought.fewer") : t("brought.more", { count: all.length - usual.length })}
        </button>
      )}
    </>
  );
}

/** Once the room works on the texts, the filled button has another meaning. */
function ShowTableButton({ joins: { label, showTable } }: { readonly joins: Joins }) {
  const { situation } = useProgress();
  const [isBusy, setBusy] = useState(false);
  if (nextStep(situation) === "showTable" || situation.ballot) return null;
  const run = (): void => {
    if (isBusy) return;
    setBusy(true);
    void showTable().finally(() => setBusy(false));
  };
  return (
    <button type="button" className="button is-small" aria-disabled={isBusy} onClick={run}>
      {label}
    </button>
  );
}
