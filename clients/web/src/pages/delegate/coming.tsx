import type { ComingDay } from "../../features/delegation/coming-day.js";
import type { RoundTable } from "../../features/delegation/viewer.js";
import { About } from "../../features/presentation/about.js";
import { usePresentedItems } from "../../features/presentation/use-presented-items.js";
import { day } from "../../messages/formats.js";
import { t } from "../../messages/messages.js";
import { useTimes } from "../../parts/app-context.js";

/** What "Now" shows before the day of a round table: its date and its agenda. */
export function Coming({ roundTable, when }: { readonly roundTable: RoundTable; readonly when: ComingDay }) {
  const times = useTimes();
  const items = roundTable.agendaItems.filter(({ state }) => state !== "CLOSED");
  const { presentationOf } = usePresentedItems(items.some(({ presentation }) => presentation));
  return (
    <section className="asked coming" aria-labelledby="asked">
      <p className="small">{t(when.at ? "coming.meets" : "coming.conference")}</p>
      <h2 id="asked" tabIndex={-1}>
        {when.at ? times.moment(when.at) : day(when.date)}
      </h2>
      {roundTable.room && <p dir="auto">{roundTable.room}</p>}
      <p className="quiet">{t("coming.words")}</p>
      {items.length > 0 && (
        <ol aria-label={t("delegate.tab.agenda")}>
          {items.map(({ id, position, title }) => {
            const presentation = presentationOf(id);
            return (
              <li key={id} className="numbered">
                <span className="number">{position}.</span>
                <div>
                  <span dir="auto">{title}</span>
                  {presentation && <About presentation={presentation} title={title} />}
                </div>
              </li>
            );
          })}
        </ol>
      )}
    </section>
  );
}
