import { type ReactNode, useId } from "react";
import { number } from "../../messages/formats.js";
import { t } from "../../messages/messages.js";
import { Icon } from "../../parts/icon.js";
import { nameOf } from "../../parts/names.js";
import { useNow } from "../../parts/use-now.js";
import { writtenIn } from "../../parts/languages/written-in.js";
import { type Desk, keyOf, nameOfTask, type Task } from "./tasks.js";

const GROUPS = ["ON_SCREEN", "ASKED_FOR", "OTHER"] as const;
/** A row shows the beginning of the words, and a screen reader should not get more. */
const PREVIEW_LENGTH = 120;

interface QueueProps {
  readonly desk: Desk;
  /** Null for all languages. */
  readonly into: readonly Task["locale"][] | null;
  /** Open tasks that are folded away, and do not count as waiting. */
  readonly unread: readonly Task[];
  readonly current: Task | null;
  readonly onOpen: (task: Task) => void;
  /** The choice of the round table and the languages. */
  readonly children: ReactNode;
}

export function Queue({ desk, into, unread, children, ...props }: QueueProps) {
  const heading = useId();
  const chosen = desk.languages.filter(({ locale }) => into?.includes(locale) ?? true);
  const count = chosen.reduce((sum, { openCount }) => sum + openCount, 0);
  return (
    <nav className="translating-queue" aria-labelledby={heading}>
      <div className="translating-choices">{children}</div>
      <div className="translating-head">
        <h2 id={heading}>{t("queue.title")}</h2>
        <span className="small quiet">{t("queue.waiting", { count: count - unread.length })}</span>
      </div>
      {GROUPS.map((group) => (
        <Group
          key={group}
          title={t(`queue.group.${group}`)}
          tasks={desk.open.filter((task) => task.urgency === group && !unread.includes(task))}
          {...props}
        />
      ))}
      {count > desk.open.length && <p className="small quiet">{t("queue.more")}</p>}
      {unread.length > 0 && (
        <details className="translating-unread">
          <summary>
            {t("queue.unread")} ({number(unread.length)})
          </summary>
          {desk.languages.map(({ locale }) => (
            <Group
              key={locale}
              title={t("queue.into", { names: t(`language.${locale}`) })}
              tasks={unread.filter((task) => task.locale === locale)}
              {...props}
            />
          ))}
        </details>
      )}
      <Group title={t("queue.group.DONE")} tasks={desk.done} {...props} />
    </nav>
  );
}

interface GroupProps extends Pick<QueueProps, "current" | "onOpen"> {
  readonly title: string;
  readonly tasks: readonly Task[];
}

function Group({ title, tasks, current, onOpen }: GroupProps) {
  const now = useNow();
  if (tasks.length === 0) return null;
  return (
    <>
      <h3 className="translating-head">
        {title} <span className="number">{number(tasks.length)}</span>
      </h3>
      <ol aria-label={title}>
        {tasks.map((task) => (
          <li key={keyOf(task)}>
            <button
              type="button"
              aria-current={current !== null && keyOf(current) === keyOf(task)}
              onClick={() => onOpen(task)}
            >
              <span className="translating-by">
                <b>{nameOfTask(task)}</b> {task.delegation && <bdi>{nameOf(task.delegation)}</bdi>}{" "}
                <span>{figureOf(task, now)}</span>
              </span>
              <span className="translating-start" {...writtenIn(task.originalLocale)}>
                {task.original.slice(0, PREVIEW_LENGTH)}
              </span>
              <span className="translating-by">
                {t("queue.into", { names: t(`language.${task.locale}`) })}
                {(task.state === "OUTDATED" || task.state === "BY_MACHINE") && ` · ${t(`queue.state.${task.state}`)}`}
              </span>
              {task.takenBy && <TakenBy name={task.takenBy} />}
            </button>
          </li>
        ))}
      </ol>
    </>
  );
}

export function TakenBy({ name }: { readonly name: string }) {
  return (
    <span className="translating-taken">
      <Icon name="pen" /> {t("queue.takenBy", { name })}
    </span>
  );
}

/** How many have asked, or for how long it has waited. Days say nothing in a sitting. */
function figureOf({ state, requestCount, writtenAt }: Task, now: number): string {
  const minutes = Math.max(0, Math.floor((now - Date.parse(writtenAt)) / 60_000));
  if (requestCount > 0) return t("queue.asked", { count: requestCount });
  return state === "DONE" || minutes > 180 ? "" : t("queue.minutes", { minutes });
}
