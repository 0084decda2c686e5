import { useEffect, useRef } from "react";
import { Link } from "wouter";
import { enumLabel } from "../../../parts/action.js";
import { Icon } from "../../../parts/icon.js";
import { t } from "../../../messages/messages.js";
import { isDecided, type Item, type RoundTable, useRoundTable } from "../../../features/chair/round-table-context.js";
import { decidedAmendments, openAmendments, numberOf, useText } from "../../../features/chair/text-query.js";
import { UnreadCount } from "../../../features/unread/unread-mark.js";

/**
 * The agenda with the texts of the item under discussion. Choosing an item or a text changes only what this page shows and
 * offers; choosing it again returns to what comes next.
 */
export function Agenda({
  roundTable,
  onChoose,
}: {
  readonly roundTable: RoundTable;
  /** Called after a text was chosen. */
  readonly onChoose: () => void;
}) {
  const { mayPreside } = useRoundTable();
  return (
    <nav
      className="agenda"
      data-part="agenda"
      aria-labelledby="agenda-title"
      onClick={({ target }) => {
        if ((target as Element).closest("button")) onChoose();
      }}
    >
      <h2 id="agenda-title">{t("agenda.title")}</h2>
      {roundTable.agendaItems.length === 0 && <p className="quiet">{t("agenda.empty")}</p>}
      <ol>
        {roundTable.agendaItems.map((item) => (
          <ItemRow key={item.id} item={item} hasBegun={roundTable.state !== "SCHEDULED"} />
        ))}
      </ol>
      {mayPreside && roundTable.state !== "CLOSED" && (
        <Link className="small agenda-change" href={`/table/${roundTable.id}/agenda`}>
          {t("agenda.change")}
        </Link>
      )}
    </nav>
  );
}

function ItemRow({ item, hasBegun }: { readonly item: Item; readonly hasBegun: boolean }) {
  const { textId, boardItem, chooseText } = useRoundTable();
  const isCurrent = item.state === "UNDER_DISCUSSION";
  const isShown = isCurrent || item.recommendations.some(({ id }) => id === textId);
  const row = useRef<HTMLLIElement>(null);
  useEffect(() => {
    // The agenda does not scroll while somebody is choosing from it.
    const isInUse = row.current?.parentElement?.contains(document.activeElement);
    if (isCurrent && !isInUse) row.current?.scrollIntoView({ block: "nearest" });
  }, [isCurrent]);
  return (
    <li ref={row} className="item" data-current={isCurrent || undefined} aria-current={isCurrent ? "step" : undefined}>
      {item.state === "CLOSED" ? <Icon name="check" /> : <span className="number">{item.position}</span>}
      <ItemTitle item={item} isShown={isShown} />
      {item.state === "DEFERRED" && <span className="item-state">{enumLabel("itemState", item.state)}</span>}
      {!hasBegun && item.plannedMinutes !== null && (
        <span className="item-state">{t("agenda.minutes", { count: item.plannedMinutes })}</span>
      )}
      {item.breakout && (
        <button
          type="button"
          className="item-button item-breakout"
          aria-current={item.id === boardItem?.id || undefined}
          onClick={() => chooseText(isCurrent && item.breakout!.isOpen ? null : item.breakout!.id)}
        >
          {t("agenda.breakout")}
        </button>
      )}
      <UnreadCount of={isShown ? [item] : [item, ...item.recommendations]} />
      {isShown && item.recommendations.length > 0 && <Texts item={item} />}
    </li>
  );
}

/** The title; a button if it leads to texts that are not listed, or if the chair can choose the item. */
function ItemTitle({ item, isShown }: { readonly item: Item; readonly isShown: boolean }) {
  const { chooseText, mayPreside, liveBallotId, roundTable, otherItem } = useRoundTable();
  const isCurrent = item.state === "UNDER_DISCUSSION";
  const canGo = mayPreside && (roundTable.state === "OPEN" || roundTable.state === "SCHEDULED") && !liveBallotId;
  const first = item.recommendations[0];
  if (isCurrent ? !otherItem : first ? isShown : !canGo) return <span dir="auto">{item.title}</span>;
  return (
    <button
      type="button"
      className="item-button"
      dir="auto"
      aria-current={item === otherItem || undefined}
      onClick={() => chooseText(isCurrent || (item === otherItem && !first) ? null : (first ?? item).id)}
    >
      {item.title}
    </button>
  );
}

function Texts({ item }: { readonly item: Item }) {
  const { chooseText, currentTextId, ...shown } = useRoundTable();
  const textId = shown.boardItem ? null : shown.textId;
  return (
    <ul className="parts">
      {item.recommendations.map((one) => (
        <li key={one.id} data-current={one.id === currentTextId || undefined}>
          <button
            type="button"
            className="item-button"
            dir="auto"
            aria-current={one.id === textId ? "true" : undefined}
            onClick={() => chooseText(one.id === textId ? null : one.id)}
          >
            {one.title}
          </button>
          {(isDecided(one) || one.state === "DRAFT" || one.state === "WITHDRAWN") &&
            one.ballots.every(({ state }) => state !== "CLOSED") && (
              <span className="item-state">{enumLabel("textState", one.state)}</span>
            )}
          <UnreadCount of={[one]} />
          {one.id === currentTextId && <Questions textId={one.id} />}
        </li>
      ))}
    </ul>
  );
}

/**
 * The votes on the current text: the amendments that are decided, the one whose result is not announced, the others, then the
 * text.
 */
function Questions({ textId }: { readonly textId: string }) {
  const { text } = useText(textId);
  if (!text) return null;
  const closedId = text.ballots.findLast(({ state }) => state === "CLOSED")?.amendment?.id;
  const closed = text.amendments.find(({ id }) => id === closedId);
  const open = [...(closed ? [closed] : []), ...openAmendments(text).filter(({ id }) => id !== closed?.id)];
  const decided = decidedAmendments(text).filter(({ id }) => id !== closed?.id);
  if (open.length + decided.length === 0) return null;
  return (
    <ol className="questions">
      {decided.map(({ id, symbol, state }) => (
        <li key={id} data-done>
          {t("agenda.amendment", { number: numberOf({ symbol }) })}
          <span className="item-state">{enumLabel("amendmentState", state)}</span>
        </li>
      ))}
      {open.map(({ id, symbol }, index) => (
        <li key={id} data-current={(index === 0 && !isDecided(text)) || undefined}>
          {t("agenda.amendment", { number: numberOf({ symbol }) })}
        </li>
      ))}
      <li data-done={isDecided(text) || undefined} data-current={(open.length === 0 && !isDecided(text)) || undefined}>
        {t("choose.text")}
      </li>
    </ol>
  );
}
