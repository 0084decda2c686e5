import type { ReactNode } from "react";
import { Link } from "wouter";
import { enumLabel } from "../../../parts/forms/action.js";
import { useTimes } from "../../../parts/app-context.js";
import { useDialogs } from "../../../parts/forms/dialog.js";
import { Icon } from "../../../parts/icon.js";
import { nameOf } from "../../../parts/names.js";
import { list } from "../../../messages/formats.js";
import { t } from "../../../messages/messages.js";
import { AbsentDialog } from "./absent-dialog.js";
import { AcceptCredentials } from "../delegations/accept-credentials.js";
import { AppointmentsDialog } from "../parts/appointments-dialog.js";
import { OpenConference } from "../parts/open-conference.js";
import type { SittingTask, Task } from "./tasks.js";
import type { Conference, Delegation } from "../parts/types.js";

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
  const style = isFirst ? "button is-main" : "button";
  if (task.kind === "OPEN_CONFERENCE")
    return (
      <TaskLayout title={t("task.conference")} explanation={t("task.conferenceWords")}>
        <OpenConference conference={conference} className={style} />
      </TaskLayout>
    );
  if (task.kind === "ENROL_DELEGATES")
    return (
      <TaskLayout title={t("task.delegates", { count: task.count })} explanation={t("task.delegatesWords")}>
        <Link className={style} href={`/conference/${conference.id}/list`}>
          {t("desk.list")}
        </Link>
      </TaskLayout>
    );
  if (task.kind === "GIVE_ACCESS")
    return (
      <TaskLayout title={t("task.access", { count: task.count })} explanation={t("task.accessWords")}>
        <Link className={style} href={`/conference/${conference.id}/${conference.hasMail ? "mail" : "badges"}`}>
          {t(conference.hasMail ? "task.invite" : "task.print")}
        </Link>
      </TaskLayout>
    );
  if (task.kind === "EXAMINE_CREDENTIALS") {
    const [first] = delegations;
    const count = delegations.length;
    return (
      <TaskLayout
        title={t("task.credentials", { count, name: first ? nameOf(first) : "" })}
        explanation={t("task.credentialsWords", { count })}
      >
        {count === 1 && conference.myParticipation?.isCredentialsOfficer ? (
          <Link className={style} href={`/conference/${conference.id}/delegations?open=${first!.id}`}>
            {t("task.decide")}
          </Link>
        ) : (
          <AcceptCredentials conference={conference} className={style} />
        )}
      </TaskLayout>
    );
  }
  return <SittingTaskItem task={task} conference={conference} style={style} />;
}

interface SittingTaskItemProps {
  readonly task: SittingTask;
  readonly conference: Conference;
  readonly style: string;
}

function SittingTaskItem({ task, conference, style }: SittingTaskItemProps) {
  const times = useTimes();
  const openDialog = useDialogs();
  const { id, name, state, startsAt, quorum } = task.sitting;
  if (task.kind === "TRANSLATE") return <TranslateTask task={task} conference={conference} style={style} />;
  if (task.kind === "WRITE_AGENDA")
    return (
      <TaskLayout title={t("task.agenda", { table: name })} explanation={t("task.agendaWords")}>
        <Link className={style} href={`/table/${id}/agenda`}>
          {t("task.writeAgenda")}
          <span className="unseen"> {name}</span>
        </Link>
      </TaskLayout>
    );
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

function TranslateTask({ task, conference, style }: SittingTaskItemProps & { readonly task: { kind: "TRANSLATE" } }) {
  const { text, sitting } = task;
  const languages = list(text.missing.map((one) => enumLabel("language", one)));
  return (
    <TaskLayout
      title={t("task.translation", { title: text.title, languages })}
      explanation={t("task.translationWords", { table: sitting.name })}
    >
      <Link className={style} href={`/conference/${conference.id}/texts/${text.id}/${text.missing[0]!.toLowerCase()}`}>
        {t("task.translate")}
      </Link>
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
