import { Link } from "wouter";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import type { Item } from "../../../features/chair/types.js";
import { UnreadCount } from "../../../features/unread/unread-mark.js";
import { t } from "../../../messages/messages.js";
import { enumLabel } from "../../../parts/forms/action.js";

/** The items. Choosing one changes only what this page shows; the filled button then takes the room there. */
export function Agenda() {
  const { roundTable, mayPreside, item: shown, goTo } = useRoundTable();
  const { id, state, agendaItems } = roundTable;
  return (
    <nav className="agenda" aria-label={t("agenda.title")}>
      {agendaItems.length === 0 && <p className="quiet">{t("agenda.empty")}</p>}
      <ol>
        {agendaItems.map((item) => {
          const isCurrent = item.state === "UNDER_DISCUSSION";
          return (
            <li key={item.id} className="item" data-current={isCurrent || undefined}>
              <button
                type="button"
                className="button is-plain"
                aria-current={item === shown}
                onClick={() => goTo(isCurrent ? {} : { itemId: item.id })}
              >
                <span className="number">{item.position}</span> <bdi>{item.title}</bdi>{" "}
                <UnreadCount of={[item, ...item.recommendations]} />{" "}
                <span className="small quiet item-state">{noteOn(item, state === "SCHEDULED")}</span>
              </button>
            </li>
          );
        })}
      </ol>
      {mayPreside && state !== "CLOSED" && (
        <Link className="button is-plain agenda-change" href={`/table/${id}/agenda`}>
          {t("agenda.change")}
        </Link>
      )}
    </nav>
  );
}

function noteOn({ state, plannedMinutes, recommendations }: Item, isPlanned: boolean): string {
  const notes = [
    state !== "PENDING" && enumLabel("itemState", state),
    isPlanned && plannedMinutes !== null && t("agenda.minutes", { count: plannedMinutes }),
    recommendations.length > 0 && t("choose.texts", { count: recommendations.length }),
  ];
  return notes.filter(Boolean).join(" · ");
}
