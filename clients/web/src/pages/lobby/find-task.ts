import type { ActionStatus, BilateralRequestState, ConsultationState } from "../../api/generated/types.js";

/** What is asked of a delegation between the sittings. `dueOn` is a date at the conference. */
export type Task =
  | {
      readonly kind: "ANSWER";
      readonly dueOn: string;
      readonly closesAt: string;
      readonly questionCount: number;
      readonly isBegun: boolean;
    }
  | { readonly kind: "REPORT"; readonly dueOn: string | null }
  | { readonly kind: "MEET"; readonly dueOn: null; readonly count: number }
  | { readonly kind: "PLAN"; readonly dueOn: null };

export interface TaskFacts {
  /** The edition of the conference. */
  readonly number: number;
  /** Observers and staff are not consulted. */
  readonly isMember: boolean;
  readonly mayReportProgress: boolean;
  readonly consultations: readonly {
    readonly state: ConsultationState;
    readonly closesAt: string;
    readonly questions: readonly unknown[];
    readonly myAnswer: {
      readonly lastSubmittedAt: string | null;
      readonly hasUnsubmittedChanges: boolean | null;
    } | null;
  }[];
  readonly bilateralRequests?:
    readonly { readonly isOwn: boolean; readonly state: BilateralRequestState }[] | null | undefined;
  readonly followUp: readonly {
    readonly number: number;
    readonly conclusions?: readonly { readonly myActions: readonly Action[] }[] | undefined;
  }[];
}

interface Action {
  readonly status: ActionStatus;
  readonly dueOn: string | null;
}

type DateOf = (at: number) => string;

/**
 * Returns the task with the nearest deadline, or else one without. An overdue report comes after the deadlines that can still be
 * met, or it would hide them for ever.
 */
export function findTask(facts: TaskFacts, now: number, dateOf: DateOf): Task | null {
  const tasks = [...answers(facts, now, dateOf), ...meetings(facts), ...followUp(facts)];
  const today = dateOf(now);
  const coming = tasks.filter(({ dueOn }) => dueOn !== null && dueOn >= today);
  return coming.toSorted((a, b) => a.dueOn!.localeCompare(b.dueOn!))[0] ?? tasks[0] ?? null;
}

function answers({ isMember, consultations }: TaskFacts, now: number, dateOf: DateOf): Task[] {
  return consultations
    .filter(({ state, closesAt }) => isMember && state === "OPEN" && Date.parse(closesAt) > now)
    .filter(({ myAnswer }) => !myAnswer?.lastSubmittedAt || myAnswer.hasUnsubmittedChanges)
    .map(({ closesAt, questions, myAnswer }) => ({
      kind: "ANSWER",
      // What closes at midnight is due on the day before.
      dueOn: dateOf(Date.parse(closesAt) - 1),
      closesAt,
      questionCount: questions.length,
      isBegun: myAnswer !== null,
    }));
}

function meetings({ bilateralRequests }: TaskFacts): Task[] {
  const count = bilateralRequests?.filter(({ isOwn, state }) => !isOwn && state === "PENDING").length ?? 0;
  return count > 0 ? [{ kind: "MEET", dueOn: null, count }] : [];
}

function followUp({ mayReportProgress, followUp: editions, number }: TaskFacts): Task[] {
  if (!mayReportProgress) return [];
  const actionsOf = ({ conclusions = [] }: TaskFacts["followUp"][number]): Action[] =>
    conclusions.flatMap(({ myActions }) => myActions);
  const own = editions.find((edition) => edition.number === number);
  const lacksPlan = Boolean(own?.conclusions?.length) && actionsOf(own!).length === 0;
  const reports = editions
    .flatMap(actionsOf)
    .filter(({ status }) => status === "PLANNED" || status === "IN_PROGRESS")
    .map(({ dueOn }): Task => ({ kind: "REPORT", dueOn }));
  return lacksPlan ? [{ kind: "PLAN", dueOn: null }, ...reports] : reports;
}
