import { useState } from "react";
import { t } from "../../../messages/messages.js";
import { TaskItem, type TaskItemProps, TaskLayout } from "./task-item.js";
import type { SittingTask, Task } from "./tasks.js";

export interface TaskGroupProps extends Omit<TaskItemProps, "task"> {
  /** Tasks of one kind. */
  readonly tasks: readonly Task[];
}

/** Equal tasks as one line, which opens to show each of them. A single task is shown as it is. */
export function TaskGroup({ tasks, ...props }: TaskGroupProps) {
  const [isOpen, setOpen] = useState(false);
  const equal = tasks.filter((task) => "sitting" in task);
  if (equal.length < 2) return <TaskItem task={tasks[0]!} {...props} />;
  const title = t(`task.many.${equal[0]!.kind}`, { count: equal.length });
  const names = new Map(equal.map(({ sitting }) => [sitting.id, sitting.name]));
  return (
    <TaskLayout title={title} explanation={[...names.values()].join(" · ")}>
      <button
        type="button"
        className={props.isFirst && !isOpen ? "button is-main" : "button"}
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
      >
        {t(isOpen ? "task.hideEach" : "task.showEach")}
        <span className="unseen"> {title}</span>
      </button>
      {isOpen && (
        <ul className="tasks">
          {equal.map((task, index) => (
            <TaskItem key={keyOf(task)} {...props} task={task} isFirst={props.isFirst && index === 0} />
          ))}
        </ul>
      )}
    </TaskLayout>
  );
}

const keyOf = (task: SittingTask): string => (task.kind === "TRANSLATE" ? task.text.id : task.sitting.id);
