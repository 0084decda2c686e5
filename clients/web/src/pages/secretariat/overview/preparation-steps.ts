import type { ConsultationState, RecipientStatus, RoundTableKind } from "../../../api/generated/types.js";
import { findUntimed, needingPlan } from "../../../features/planning/needs-plan.js";
import type { ConferenceTimes } from "../../../messages/formats.js";
import { type Key, t } from "../../../messages/messages.js";
import type { Share } from "./tasks.js";

/** What decides how far the preparation is. Cancelled round tables and sittings are left out. */
export interface PreparationFacts {
  readonly conferenceId: string;
  /** How many members there are, and how many of them have no delegates. */
  readonly members: Share;
  readonly delegateCount: number;
  readonly withoutCodeCount: number;
  readonly regionCount: number;
  readonly roundTables: readonly PlannedRoundTable[];
  readonly sittings: readonly {
    readonly startsAt: string | null;
    readonly roundTable: { readonly id: string } | null;
  }[];
  /** Oldest first. */
  readonly consultations: readonly {
    readonly state: ConsultationState;
    readonly closesAt: string;
    readonly questions: readonly unknown[];
  }[];
  /** How many people have each status; null if the server sends no e-mail. */
  readonly recipients: Readonly<Partial<Record<RecipientStatus, number>>> | null;
}

interface PlannedRoundTable {
  readonly id: string;
  readonly kind: RoundTableKind;
  readonly title: string;
  readonly hasAgenda: boolean;
  readonly hasSpeaker: boolean;
}

/** A step that is taken on another page. */
export interface PreparationStep {
  readonly name: string;
  readonly title: Key;
  readonly state: "done" | "open" | "waiting";
  readonly words: string;
  readonly link: { readonly label: Key; readonly href: string } | null;
}

type Progress = Omit<PreparationStep, "name" | "title">;

/** Returns the steps in the order of the work. A conference without a panel needs no speakers. */
export function preparationSteps(facts: PreparationFacts, times: ConferenceTimes): PreparationStep[] {
  const hasPanel = facts.roundTables.some(({ kind }) => kind === "PANEL");
  const speakerSteps = hasPanel ? [{ name: "speakers", title: "checklist.speakers" as const, ...speakers(facts) }] : [];
  return [
    { name: "delegations", title: "desk.delegations", ...delegations(facts) },
    { name: "programme", title: "checklist.programme", ...programme(facts, times) },
    ...speakerSteps,
    { name: "consultation", title: "desk.consultation", ...consultation(facts, times) },
    { name: "invitations", title: "desk.mail", ...invitations(facts) },
    { name: "badges", title: "desk.badges", ...badges(facts) },
  ];
}

/** Returns a function that describes a step. Its `path` is a page of the conference, unless it begins with a slash. */
const progressIn =
  ({ conferenceId }: PreparationFacts) =>
  (state: Progress["state"], words: string, label: Key, path: string): Progress => ({
    state,
    words,
    link: { label, href: path.startsWith("/") ? path : `/conference/${conferenceId}/${path}` },
  });

function delegations(facts: PreparationFacts): Progress {
  const progress = progressIn(facts);
  const { members, delegateCount } = facts;
  if (members.count === 0) return progress("open", t("checklist.noCountries"), "checklist.addCountries", "set-up");
  const words = t("checklist.people", { countries: members.count, people: delegateCount });
  if (members.lackingCount === 0) return progress("done", words, "checklist.change", "delegations");
  const lacking = delegateCount > 0 ? ` · ${t("task.delegates", { count: members.lackingCount })}` : "";
  return progress("open", words + lacking, "desk.list", "list");
}

/** A panel gets its items with its speakers. */
function programme(facts: PreparationFacts, times: ConferenceTimes): Progress {
  const progress = progressIn(facts);
  const { roundTables, sittings, regionCount } = facts;
  if (roundTables.length === 0) return progress("open", t("checklist.noTables"), "checklist.addTables", "set-up");
  const untimed = findUntimed(roundTables, sittings);
  if (untimed) return progress("open", t("checklist.noTime", { table: untimed.title }), "checklist.plan", "programme");
  const empty = needingPlan(roundTables).find(({ kind, hasAgenda }) => kind !== "PANEL" && !hasAgenda);
  if (empty) {
    const path = `/table/${empty.id}/agenda?overview`;
    return progress("open", t("task.agenda", { table: empty.title }), "task.writeAgenda", path);
  }
  const timed = sittings.filter(({ startsAt }) => startsAt !== null);
  const days = new Set(timed.map(({ startsAt }) => times.date(startsAt!))).size;
  const words = t("checklist.sittings", { sittings: timed.length, days });
  const regions = regionCount > 0 ? `${t("days.regions", { count: regionCount })} · ` : "";
  return progress("done", regions + words, "checklist.change", "programme");
}

function speakers(facts: PreparationFacts): Progress {
  const progress = progressIn(facts);
  const lacking = facts.roundTables.filter(({ kind, hasSpeaker }) => kind === "PANEL" && !hasSpeaker);
  if (lacking.length === 0) return progress("done", t("checklist.allSpeakers"), "checklist.change", "programme");
  const words = t("checklist.noSpeaker", { title: lacking[0]!.title, others: lacking.length - 1 });
  return progress("open", words, "checklist.addSpeakers", "programme/speakers");
}

function consultation(facts: PreparationFacts, times: ConferenceTimes): Progress {
  const progress = progressIn(facts);
  const inState = (wanted: ConsultationState) => facts.consultations.findLast(({ state }) => state === wanted);
  const [draft, open] = [inState("PREPARED"), inState("OPEN")];
  const path = "consultation";
  if (facts.consultations.length === 0) return progress("open", t("checklist.noQuestions"), "checklist.ask", path);
  if (inState("CLOSED")) return progress("open", t("checklist.unpublished"), "checklist.readAnswers", path);
  if (draft)
    return progress("open", t("checklist.draft", { count: draft.questions.length }), "checklist.continue", path);
  const words = open ? t("checklist.openUntil", { at: times.moment(open.closesAt) }) : t("checklist.resultsPublished");
  return progress("done", words, "checklist.show", path);
}

function invitations(facts: PreparationFacts): Progress {
  const progress = progressIn(facts);
  if (!facts.recipients) return { state: "waiting", words: t("checklist.noMail"), link: null };
  const { NOT_INVITED = 0, FAILED = 0, NO_ADDRESS = 0, WAITING = 0, DELIVERED = 0 } = facts.recipients;
  const words = [
    t("checklist.invited", { count: WAITING + DELIVERED }),
    WAITING + DELIVERED > 0 && NOT_INVITED > 0 && t("checklist.notInvited", { count: NOT_INVITED }),
    FAILED > 0 && t("checklist.undelivered", { count: FAILED }),
    NO_ADDRESS > 0 && t("checklist.noAddress", { count: NO_ADDRESS }),
  ]
    .filter(Boolean)
    .join(" · ");
  if (NOT_INVITED + FAILED > 0) return progress("open", words, "mail.invite", "mail");
  return progress(WAITING + DELIVERED > 0 ? "done" : "waiting", words, "checklist.show", "mail");
}

function badges(facts: PreparationFacts): Progress {
  const progress = progressIn(facts);
  const { delegateCount, withoutCodeCount: count } = facts;
  if (delegateCount === 0) return progress("waiting", t("checklist.noBadges"), "badge.print", "badges");
  if (count === 0) return progress("done", t("checklist.allBadges"), "checklist.show", "badges");
  const words = count === delegateCount ? t("checklist.noBadges") : t("checklist.withoutBadge", { count });
  return progress("open", words, "task.print", "badges?missing");
}
