import { number } from "../../../messages/formats.js";
import { t } from "../../../messages/messages.js";
import { useApp, useTimes } from "../../../parts/app-context.js";
import { Multilingual, useHallLanguages } from "../../../features/hall/hall-languages.js";
import type { HallRoundTable } from "../../../features/hall/types.js";

const STATES = {
  welcome: "hall.welcome",
  suspended: "hall.suspended",
  closed: "hall.closed",
  cancelled: "hall.cancelled",
} as const;

/** The agenda items that fit beside the state. */
const MAX_ITEMS = 5;

/** Before, between and after the sittings: the state, and the agenda items that are still to come. */
export function BreakScene({
  kind,
  roundTable,
}: {
  readonly kind: keyof typeof STATES;
  readonly roundTable: HallRoundTable;
}) {
  const { clock } = useApp();
  const times = useTimes();
  const isOver = kind === "closed" || kind === "cancelled";
  const items = isOver
    ? []
    : roundTable.agendaItems.filter(({ state }) => state === "PENDING" || state === "UNDER_DISCUSSION");
  return (
    <div className="hall-break">
      <div>
        {kind === "suspended" && roundTable.resumesAt ? (
          <Resumes
            at={times.start(roundTable.resumesAt, clock.now())}
            isToday={times.date(roundTable.resumesAt) === times.date(clock.now())}
          />
        ) : (
          <>
            <p className="hall-label" dir="auto">
              {roundTable.conference.title}
            </p>
            <p className="hall-name">
              <Multilingual text={({ t }) => t(STATES[kind])} />
            </p>
          </>
        )}
        {roundTable.room && (
          <p className="hall-label" dir="auto">
            {roundTable.room}
          </p>
        )}
      </div>
      {items.length > 0 && (
        <div>
          <h2>{t("hall.toCome")}</h2>
          <ol>
            {items.slice(0, MAX_ITEMS).map(({ id, position, title }) => (
              <li key={id}>
                <span className="number">{number(position)}</span>
                <bdi>{title}</bdi>
              </li>
            ))}
          </ol>
        </div>
      )}
    </div>
  );
}

/** When the sitting continues: the time large, the words in all languages around it. */
function Resumes({ at, isToday }: { readonly at: string; readonly isToday: boolean }) {
  const [first, ...others] = useHallLanguages();
  return (
    <>
      <p className="hall-label">{first?.t("hall.resumes")}</p>
      <p className={isToday ? "hall-time-of-day number" : "hall-name"}>{at}</p>
      <p className="stacked-others">
        {others.map(({ language, t }) => (
          <bdi key={language} lang={language}>
            {t("hall.resumes")}
          </bdi>
        ))}
      </p>
    </>
  );
}
