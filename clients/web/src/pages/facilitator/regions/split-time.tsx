import { type FormEvent, useState } from "react";
import { ChangeRunningSplitDocument } from "../../../api/generated/regions.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { useUndo } from "../../../features/chair/undo.js";
import { useAct } from "../../../features/chair/use-act.js";
import { clockOf, TimeChoices } from "../../../features/wall/region-time.js";
import { CARDS_ON_PAGE, isLoaded, type WallState } from "../../../features/wall/use-wall.js";
import { rangeOf } from "../../../features/wall/wall.js";
import { number } from "../../../messages/formats.js";
import { t } from "../../../messages/messages.js";
import { Menu } from "../../../parts/menu.js";
import { useMinutesLeft } from "../../../parts/time/use-minutes-left.js";
import { MAX_MINUTES } from "./schedule.js";

interface SplitTimeProps {
  readonly itemId: string;
  readonly wall: WallState;
  readonly mayChange: boolean;
}

/** The time until everybody comes back. Its menu changes that, and the time of the step in all regions. */
export function SplitTime({ itemId, wall, mayChange }: SplitTimeProps) {
  const count = useMinutesLeft(useRoundTable().roundTable.splitEndsAt);
  const words = (
    <span role="timer" aria-live="off">
      {count ? <b className="number">{number(count)}</b> : null}{" "}
      {count === null ? t("steps.noTimeLimit") : t("split.minutesLeft", { count })}
    </span>
  );
  return (
    <div className="split-time" data-up={count === 0 || undefined}>
      {mayChange ? (
        <Menu label={words}>
          {() => (
            <>
              <StepTime wall={wall} />
              <ReturnTime itemId={itemId} count={count} />
            </>
          )}
        </Menu>
      ) : (
        count !== null && words
      )}
    </div>
  );
}

function StepTime({ wall }: { readonly wall: WallState }) {
  const { report } = useUndo();
  const clocks = wall.cards.filter(isLoaded).flatMap((card) => clockOf(card, wall.now) ?? []);
  if (clocks.length === 0) return null;
  const isPaged = wall.count > CARDS_ON_PAGE;
  return (
    <>
      <p className="small quiet">
        {t(isPaged ? "split.stepOnPage" : "split.stepInAll", rangeOf(wall.page, wall.count))}
      </p>
      <TimeChoices clocks={clocks} onProblem={(text) => report(text ? { text, undo: null, isRefusal: true } : null)} />
      <hr />
    </>
  );
}

function ReturnTime({ itemId: agendaItemId, count }: { readonly itemId: string; readonly count: number | null }) {
  const { act } = useAct();
  const [typed, setTyped] = useState(count ? String(count) : "");
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    void act(ChangeRunningSplitDocument, { input: { agendaItemId, minutes: Number(typed) } });
  };
  const remove = (): void => void act(ChangeRunningSplitDocument, { input: { agendaItemId, removesLimit: true } });
  return (
    <>
      <p className="small quiet">{t("split.untilReturn")}</p>
      <form onSubmit={submit}>
        <label>
          {t("split.minutesField")}
          <input
            type="number"
            required
            min={1}
            max={MAX_MINUTES}
            value={typed}
            onChange={({ target }) => setTyped(target.value)}
          />
        </label>
        <button type="submit" className="button is-small">
          {t("split.setMinutes")}
        </button>
      </form>
      {count !== null && (
        <button type="button" className="button is-plain" onClick={remove}>
          {t("steps.noTimeLimit")}
        </button>
      )}
    </>
  );
}
