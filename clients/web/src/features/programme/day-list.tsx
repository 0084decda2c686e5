import type { SittingOfDayFragment } from "../../api/generated/types.js";
import { weekday } from "../../messages/formats.js";
import { t } from "../../messages/messages.js";
import { useTimes } from "../../parts/app-context.js";
import { LinkRow } from "../../parts/link-list.js";
import { groupByDay } from "./days.js";

interface DayListProps {
  readonly conferenceId: string;
  readonly sittings: readonly SittingOfDayFragment[];
}

/** The days of the programme, each with a line about what happens on it. */
export function DayList({ conferenceId, sittings }: DayListProps) {
  const times = useTimes();
  const planned = sittings.filter(({ isCancelled }) => !isCancelled);
  if (planned.length === 0) return <p className="quiet">{t("programme.emptyWords")}</p>;
  return (
    <ul className="link-list">
      {groupByDay(planned, (at) => times.date(at)).map(({ date, sittings: ofDay }) => (
        <LinkRow
          key={date}
          href={`/conference/${conferenceId}/programme${date ? `?day=${date}` : ""}`}
          title={date ? weekday(date) : t("programme.noTime")}
        >
          {highlightsOf(ofDay).map((words, index) => (
            <span key={words}>
              {index > 0 && " · "}
              <bdi>{words}</bdi>
            </span>
          ))}
        </LinkRow>
      ))}
    </ul>
  );
}

/** Names what happens, in order and without the breaks. Several regions or panels are counted instead. */
function highlightsOf(sittings: readonly SittingOfDayFragment[]): string[] {
  const wordsOf = ({ title, roundTable }: SittingOfDayFragment): string => {
    const kind = roundTable?.kind;
    if (kind !== "REGIONAL" && kind !== "PANEL") return title;
    const ids = sittings.flatMap((other) => (other.roundTable?.kind === kind ? other.roundTable.id : []));
    const count = new Set(ids).size;
    return count === 1 ? title : t(kind === "PANEL" ? "days.panels" : "days.regions", { count });
  };
  const withoutBreaks = sittings.filter(({ kind }) => kind !== "BREAK");
  return [...new Set((withoutBreaks.length > 0 ? withoutBreaks : sittings).map(wordsOf))];
}
