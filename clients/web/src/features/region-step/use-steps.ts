import { useState } from "react";
import type { Outcome } from "../../parts/forms/action.js";
import { useSend } from "../../parts/forms/use-send.js";
import type { RegionStep } from "./region-step.js";
import { sendStep } from "./send-step.js";

/** How the last step of a region has gone. */
export interface Attempt {
  readonly isBusy: boolean;
  /** Why the step has failed. It goes soon after the region has come to another one. */
  readonly problem: string | null;
  /** Whether the server has refused this very step. */
  readonly isRefused: boolean;
}

interface Steps {
  readonly take: (roundTableId: string, step: RegionStep) => Promise<void>;
  readonly attemptAt: (roundTableId: string, step: RegionStep | null) => Attempt;
}

interface Sent {
  readonly step: RegionStep;
  /** Missing while the step is under way. */
  readonly result?: { readonly outcome: Outcome<unknown>; readonly at: number };
}

/** The least time for which a failure is shown, in milliseconds. The rest of its step may have moved the region on. */
const READING_TIME = 30_000;

/** Takes steps in regions, and remembers for each region how its last one has gone. The caller renders every second. */
export function useSteps(): Steps {
  const send = useSend();
  const [sent, setSent] = useState<Readonly<Record<string, Sent>>>({});
  // A region that comes back to a step, for example with its quorum, gets a new try.
  const [overtaken] = useState(() => new WeakSet<Sent>());
  const note = (id: string, last: Sent): void => setSent((earlier) => ({ ...earlier, [id]: last }));
  return {
    take: async (id, step) => {
      note(id, { step });
      note(id, { step, result: { outcome: await sendStep(send, step), at: Date.now() } });
    },
    attemptAt: (id, step) => {
      const last = sent[id];
      if (!last?.result) return { isBusy: Boolean(last), problem: null, isRefused: false };
      const { outcome, at } = last.result;
      const subjects = subjectsOf(last.step);
      if (!step || subjectsOf(step).some((subject) => !subjects.includes(subject))) overtaken.add(last);
      const isCurrent = !overtaken.has(last);
      const problem = outcome.kind !== "done" && (isCurrent || Date.now() < at + READING_TIME) ? outcome.message : null;
      return { isBusy: false, problem, isRefused: isCurrent && outcome.kind === "refused" };
    },
  };
}

/** Names what a step acts on. What is left of a step that has partly failed has no other subjects. */
export function subjectsOf(step: RegionStep): string[] {
  if (step.kind === "end") return step.ballots.map(({ id }) => id);
  if (step.kind === "voteOnTexts") return step.questions.map(({ text }) => `${text.id} ${text.currentVersion.number}`);
  return "change" in step ? [`${step.kind} ${step.change.id} ${step.change.wordingHash}`] : [step.kind];
}
