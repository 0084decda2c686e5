import { useState } from "react";
import type { Outcome } from "../../parts/action.js";
import { useSend } from "../../parts/use-send.js";
import type { RegionStep } from "./region-step.js";
import { sendStep } from "./send-step.js";

/** How the last step of a region has gone. */
export interface Attempt {
  readonly isBusy: boolean;
  /** Why the step has failed; null once the region is at another one. */
  readonly problem: string | null;
  /** Whether the server has refused this very step. */
  readonly isRefused: boolean;
}

interface Steps {
  readonly take: (roundTableId: string, step: RegionStep) => Promise<void>;
  readonly attemptAt: (roundTableId: string, step: RegionStep | null) => Attempt;
}

/** `outcome` is missing while the step is under way. */
type Sent = { readonly step: RegionStep; readonly outcome?: Outcome<unknown> };

/** Takes steps in regions, and remembers for each region how its last one has gone. */
export function useSteps(): Steps {
  const send = useSend();
  const [sent, setSent] = useState<Readonly<Record<string, Sent>>>({});
  const note = (id: string, last: Sent): void => setSent((earlier) => ({ ...earlier, [id]: last }));
  return {
    take: async (id, step) => {
      note(id, { step });
      note(id, { step, outcome: await sendStep(send, step) });
    },
    attemptAt: (id, step) => {
      const last = sent[id];
      const outcome = last?.outcome;
      const subjects = last ? subjectsOf(last.step) : [];
      const isSame = step !== null && subjectsOf(step).every((subject) => subjects.includes(subject));
      const problem = outcome && outcome.kind !== "done" && isSame ? outcome.message : null;
      return { isBusy: Boolean(last) && !outcome, problem, isRefused: isSame && outcome?.kind === "refused" };
    },
  };
}

/** Names what a step acts on. What is left of a step that has partly failed has no other subjects. */
function subjectsOf(step: RegionStep): string[] {
  if (step.kind === "end") return step.ballots.map(({ id }) => id);
  if (step.kind === "voteOnTexts") return step.questions.map(({ text }) => `${text.id} ${text.currentVersion.number}`);
  return "change" in step ? [`${step.kind} ${step.change.id} ${step.change.wordingHash}`] : [step.kind];
}
