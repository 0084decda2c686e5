import type { ReactNode } from "react";
import { Link } from "wouter";
import { enumLabel } from "../../parts/action.js";
import { useTimes } from "../../parts/app-context.js";
import { useDialogs } from "../../parts/dialog.js";
import { Icon } from "../../parts/icon.js";
import { nameOf } from "../../parts/names.js";
import { list } from "../../messages/formats.js";
import { t } from "../../messages/messages.js";
import { AbsentDialog } from "./absent-dialog.js";
import { AppointmentsDialog } from "./appointments-dialog.js";
import { OpenConference } from "./conference-state.js";
import type { Task } from "./tasks.js";
import type { Conference, Delegation } from "./types.js";

export interface TaskItemProps {
  readonly task: Task;
  /** The first task has the filled button. */
  readonly isFirst: boolean;
  readonly conference: Conference;
  /** The delegations whose credentials nobody has examined. */
  readonly delegations: readonly Delegation[];
}

/** Something that the secretariat should do, with the button that leads there. */
export function TaskItem({ task, isFirst, conference, delegations }: TaskItemProps) {
  const times = useTimes();
  const openDialog = useDialogs();
  const style = isFirst ? "button is-main" : "button";
  if (task.kind === "OPEN_CONFERENCE")
    return (
      <TaskLayout title={t("task.conference")} explanation={t("task.conferenceWords")}>
        <OpenConference conference={conference} className={style} />
      </TaskLayout>
    );
  if (task.kind === "EXAMINE_CREDENTIALS") {
    const [first] = delegations;
    const count = delegations.length;
    const page = `/conference/${conference.id}/delegations`;
    return (
      <TaskLayout
        title={t("task.credentials", { count, name: first ? nameOf(first) : "" })}
        explanation={t("task.credentialsWords", { count })}
      >
        <Link
          className={style}
          href={
            count === 1 ? `${page}?open=${first!.id}` : `${page}?search=${encodeURIComponent(t("standing.PENDING"))}`
          }
        >
          {t(conference.myParticipation?.isCredentialsOfficer ? "task.decide" : "task.show")}
        </Link>
      </TaskLayout>
    );
  }
  const { id, name, state, startsAt, quorum } = task.sitting;
  if (task.kind === "TRANSLATE") {
    const { text } = task;
    const languages = list(text.missing.map((one) => enumLabel("language", one)));
    return (
      <TaskLayout
        title={t("task.translation", { title: text.title, languages })}
        explanation={t("task.translationWords", { table: name })}
      >
        {conference.myParticipation?.isSecretariat && (
          <Link
            className={style}
            href={`/conference/${conference.id}/texts/${text.id}/${text.missing[0]!.toLowerCase()}`}
          >
            {t("task.translate")}
          </Link>
        )}
      </TaskLayout>
    );
  }
  const planned = state === "SCHEDULED" && startsAt ? `${t("task.planned", { at: times.moment(startsAt) })} ` : "";
  if (task.kind === "FIND_CHAIR")
    return (
      <TaskLayout title={t("task.chair", { table: name })} explanation={planned + t("task.chairWords")}>
        <button
          type="button"
          className={style}
          onClick={() =>
            openDialog((close) => (
              <AppointmentsDialog conferenceId={conference.id} roundTableId={id} name={name} onClose={close} />
            ))
          }
        >
          {t("task.showChairs")}
          <span className="unseen"> {name}</span>
        </button>
      </TaskLayout>
    );
  const missing = quorum.requiredCount - quorum.presentCount;
  return (
    <TaskLayout
      title={t(state === "OPEN" ? "task.quorumToVote" : "task.quorumToBegin", { table: name, missing })}
      explanation={planned + t("task.absent", { count: quorum.baseCount - quorum.presentCount })}
    >
      <button
        type="button"
        className={style}
        onClick={() => openDialog((close) => <AbsentDialog roundTableId={id} name={name} onClose={close} />)}
      >
        {t("task.showAbsent")}
        <span className="unseen"> {name}</span>
      </button>
    </TaskLayout>
  );
}

interface TaskLayoutProps {
  readonly title: string;
  readonly explanation: string;
  readonly children: ReactNode;
}

/** One line of the list of tasks. */
export function TaskLayout({ title, explanation, children }: TaskLayoutProps) {
  return (
    <li>
      <Icon name="warning" />
      <div>
        <h3>{title}</h3>
        <p className="quiet">{explanation}</p>
      </div>
      {children}
    </li>
  );
}
