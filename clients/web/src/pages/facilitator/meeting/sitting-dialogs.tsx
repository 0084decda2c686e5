import { type FormEvent, useState } from "react";
import {
  FacilitatorCloseAgendaItemDocument,
  FacilitatorCloseRoundTableDocument,
  FacilitatorSuspendRoundTableDocument,
} from "../../../api/generated/facilitator-actions.js";
import { isUndecided } from "../../../features/chair/questions.js";
import { type RoundTable, useRoundTable } from "../../../features/chair/round-table-context.js";
import { currentItem } from "../../../features/chair/shown.js";
import { useReportChange } from "../../../features/chair/undo.js";
import { TooFewAnswers } from "../../../features/presentation/too-few-answers.js";
import { t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/forms/action.js";
import { useApp, useTimes } from "../../../parts/app-context.js";
import { withOffset } from "../../../parts/dates.js";
import { Dialog } from "../../../parts/forms/dialog.js";
import type { Closable } from "../../../parts/forms/form-dialog.js";
import { Problem } from "../../../parts/problem.js";
import { useBreak } from "./use-break.js";

/** Lengths of a break that the chair can choose with one click, in minutes. */
const BREAKS = [10, 15, 30, 60];

/** Suspends the sitting. The chair can say when it goes on, which everybody sees. */
export function SuspendDialog({
  roundTable,
  onClose,
}: {
  readonly roundTable: RoundTable;
  readonly onClose: () => void;
}) {
  const { clock } = useApp();
  const times = useTimes();
  const suspend = useAction(FacilitatorSuspendRoundTableDocument);
  const { stopTimer, resume } = useBreak();
  const report = useReportChange();
  const [time, setTime] = useState("");
  const input = { roundTableId: roundTable.id };
  const submit = async (event: FormEvent): Promise<void> => {
    event.preventDefault();
    const resumesAt = time === "" ? null : times.next(time, clock.now());
    if ((await suspend.run({ input: { ...input, resumesAt } }))?.kind !== "done") return;
    onClose();
    if (await stopTimer({ goesOn: true })) report(t("other.suspended"), resume);
  };
  return (
    <Dialog
      title={t("suspension.send")}
      onClose={onClose}
      actions={
        <>
          <button type="button" className="button" onClick={onClose}>
            {t("page.cancel")}
          </button>
          <button type="submit" form="suspension" className="button is-main" disabled={suspend.isBusy}>
            {t("suspension.send")}
          </button>
        </>
      }
    >
      <form id="suspension" className="form" onSubmit={(event) => void submit(event)}>
        <div className="row-of-buttons">
          {BREAKS.map((count) => (
            <button
              key={count}
              type="button"
              className="button is-small"
              onClick={() => setTime(times.timeOfDay(clock.now() + count * 60_000))}
            >
              {t("agenda.minutes", { count })}
            </button>
          ))}
        </div>
        <label>
          {t("suspension.until", { now: times.time(clock.now()) })}
          <input type="time" value={time} onChange={({ target }) => setTime(target.value)} />
        </label>
        <Problem message={suspend.problem} />
      </form>
    </Dialog>
  );
}

interface EndTodayDialogProps {
  readonly roundTable: RoundTable;
  readonly onClose: () => void;
}

/** Ends the sitting until another day. Everybody is checked out, which cannot be undone, so this asks first. */
export function EndTodayDialog({ roundTable: { id, conference }, onClose }: EndTodayDialogProps) {
  const suspend = useAction(FacilitatorSuspendRoundTableDocument);
  const { stopTimer } = useBreak();
  const [date, setDate] = useState("");
  const [time, setTime] = useState("");
  const submit = async (event: FormEvent): Promise<void> => {
    event.preventDefault();
    const resumesAt = date === "" ? null : withOffset(date, time, conference.timeZone);
    if ((await suspend.run({ input: { roundTableId: id, resumesAt, endsSitting: true } }))?.kind !== "done") return;
    onClose();
    await stopTimer({ goesOn: false });
  };
  return (
    <Dialog
      title={t("endToday.title")}
      onClose={onClose}
      actions={
        <>
          <button type="button" className="button" onClick={onClose}>
            {t("page.cancel")}
          </button>
          <button type="submit" form="end-today" className="button is-main" disabled={suspend.isBusy}>
            {t("endToday.send")}
          </button>
        </>
      }
    >
      <form id="end-today" className="form" onSubmit={(event) => void submit(event)}>
        <p>{t("endToday.words")}</p>
        <label>
          {t("endToday.day")}
          <input type="date" required={time !== ""} value={date} onChange={({ target }) => setDate(target.value)} />
        </label>
        <label>
          {t("endToday.time")}
          <input type="time" required={date !== ""} value={time} onChange={({ target }) => setTime(target.value)} />
        </label>
        <Problem message={suspend.problem} />
      </form>
    </Dialog>
  );
}

interface Finishing {
  /** The item under discussion, if its work is done. The close alone would leave it pending. */
  readonly finishedId?: string | undefined;
}

export function CloseSittingDialog({ finishedId, onClose }: Closable & Finishing) {
  const { roundTable } = useRoundTable();
  const finish = useAction(FacilitatorCloseAgendaItemDocument);
  const close = useAction(FacilitatorCloseRoundTableDocument);
  const run = async (): Promise<void> => {
    const mustFinish = finishedId !== undefined && finishedId === currentItem(roundTable)?.id;
    if (mustFinish && (await finish.run({ input: { agendaItemId: finishedId } }))?.kind !== "done") return;
    if ((await close.run({ input: { roundTableId: roundTable.id } }))?.kind === "done") onClose();
  };
  return (
    <Dialog
      title={t("closeSitting.title")}
      onClose={onClose}
      actions={
        <>
          <button type="button" className="button" onClick={onClose}>
            {t("page.cancel")}
          </button>
          <button type="button" className="button is-main" disabled={close.isBusy} onClick={() => void run()}>
            {t("closeSitting.send")}
          </button>
        </>
      }
    >
      <Unfinished finishedId={finishedId} />
      <p>
        {t(
          roundTable.conference.myParticipation?.isSecretariat
            ? "closeSitting.ownExplanation"
            : "closeSitting.explanation",
        )}
      </p>
      {roundTable.agendaItems.some(({ presentation }) => presentation) && (
        <TooFewAnswers roundTableId={roundTable.id} />
      )}
      <Problem message={close.problem ?? finish.problem} />
    </Dialog>
  );
}

/** The items and texts that the close would leave behind. */
function Unfinished({ finishedId }: Finishing) {
  const { agendaItems } = useRoundTable().roundTable;
  const items = agendaItems.filter(
    ({ id, state }) => id !== finishedId && (state === "PENDING" || state === "UNDER_DISCUSSION"),
  );
  const texts = agendaItems.flatMap(({ state, recommendations }) =>
    state === "DEFERRED" ? [] : recommendations.filter(isUndecided),
  );
  return (
    <>
      <Titles heading={t("closeSitting.items", { count: items.length })} of={items} />
      <Titles heading={t("closeSitting.texts", { count: texts.length })} of={texts} />
    </>
  );
}

/** A longer list begins closed, so that it does not push the next one out of view. */
const MAX_TITLES_IN_VIEW = 6;

interface TitlesProps {
  readonly heading: string;
  readonly of: readonly { readonly id: string; readonly title: string }[];
}

function Titles({ heading, of }: TitlesProps) {
  if (of.length === 0) return null;
  return (
    <details className="notice is-warning unfinished" open={of.length <= MAX_TITLES_IN_VIEW}>
      <summary>{heading}</summary>
      <ul>
        {of.map(({ id, title }) => (
          <li key={id}>
            <bdi>{title}</bdi>
          </li>
        ))}
      </ul>
    </details>
  );
}
