import { Link } from "wouter";
import { type ConferenceTimes, dayAndMonth } from "../../messages/formats.js";
import { t } from "../../messages/messages.js";
import { useTimes } from "../../parts/app-context.js";
import { nameOf } from "../../parts/names.js";
import { useNow } from "../../parts/use-now.js";
import type { Task } from "./find-task.js";
import type { Participation } from "./types.js";

interface TaskCardProps {
  readonly task: Task;
  readonly conferenceId: string;
  readonly delegation: NonNullable<Participation["delegation"]>;
}

/** The one thing that is asked of the delegation, with the filled button. */
export function TaskCard({ task, conferenceId, delegation }: TaskCardProps) {
  const times = useTimes();
  const { title, words, button, path } = contentOf(task, nameOf(delegation), times, times.date(useNow()));
  return (
    <section className="home-task" aria-labelledby="home-task">
      <p className="small">{t(path === "follow-up" ? "followUp.title" : "home.asked")}</p>
      <h2 id="home-task">{title}</h2>
      {words && <p className="quiet">{words}</p>}
      <Link className="button is-main" href={`/conference/${conferenceId}/${path}`}>
        {button}
      </Link>
    </section>
  );
}

interface Content {
  readonly title: string;
  readonly words?: string;
  readonly button: string;
  readonly path: string;
}

function contentOf(task: Task, delegation: string, times: ConferenceTimes, today: string): Content {
  switch (task.kind) {
    case "ANSWER": {
      const values = { count: task.questionCount, at: times.moment(task.closesAt) };
      return {
        title: t("home.answerBy", { day: dayAndMonth(task.dueOn, today) }),
        words: task.isBegun ? t("home.notSubmitted", { at: values.at }) : t("home.questions", values),
        button: t("home.answer"),
        path: "consultation",
      };
    }
    case "MEET":
      return { title: t("home.meet", { count: task.count }), button: t("home.reply"), path: "programme#bilaterals" };
    case "PLAN":
      return { title: t("home.plan", { delegation }), button: t("followUp.plan"), path: "follow-up" };
    case "REPORT": {
      const day = task.dueOn !== null && task.dueOn >= today && dayAndMonth(task.dueOn, today);
      const title = day ? t("home.actionDue", { day }) : t("home.progress");
      return { title, button: t("followUp.report"), path: "follow-up" };
    }
  }
}
