import { type ReactNode, useMemo, useState } from "react";
import { LiveRegionStepDocument } from "../../api/generated/region-step.js";
import type { LiveRegionStepSubscription } from "../../api/generated/types.js";
import { Store } from "../../live/stores.js";
import { uncachedSubscribe } from "../../live/uncached-subscribe.js";
import { locale, t } from "../../messages/messages.js";
import { useApp } from "../../parts/app-context.js";
import { useStore } from "../../parts/use-store.js";
import { useSecretObstacle } from "../limits/use-secret-obstacle.js";
import { regionStep, votesInSecret } from "./region-step.js";
import { StepDialog } from "./step-dialog.js";
import { asksFirst, labelOf, sentenceOf, wayOutOf } from "./step-words.js";
import { useServerTime } from "./use-server-time.js";
import { useSteps } from "./use-steps.js";

export interface LeadStep {
  /** The label of the button or, without `run`, what the region waits for. */
  readonly label: string;
  /** Takes the step, or asks first. Null if there is none. */
  readonly run: (() => void) | null;
  /** Whether the region cannot go on without this step. Otherwise it would come early. */
  readonly isWaiting: boolean;
  /** What the lead should know, such as "A change needs wording". */
  readonly notes: readonly string[];
  /** The label of the button to the chair's page, if something that holds up a vote is settled there. */
  readonly wayOut: ReturnType<typeof wayOutOf> | undefined;
  readonly isBusy: boolean;
  /** Why the step has failed. */
  readonly problem: string | null;
  /** The confirmation while it is open. The caller must render it. */
  readonly dialog: ReactNode;
}

/** Follows the next step of the region that the user leads; null while it loads. */
export function useRegionStep(id: string): LeadStep | null {
  const { api } = useApp();
  const store = useMemo(() => {
    const variables = { id, locale: locale() };
    return new Store<LiveRegionStepSubscription>({
      subscription: { subscribe: uncachedSubscribe(api), query: LiveRegionStepDocument, variables },
    });
  }, [api, id]);
  const region = useStore(store).data?.table;
  const secretObstacle = useSecretObstacle(region?.conference.id ?? "", votesInSecret(region));
  const now = useServerTime();
  const { take, attemptAt } = useSteps();
  const [dialog, setDialog] = useState<ReactNode>(null);
  if (!region) return null;
  const { step, isWaiting, awaited, notes } = regionStep({ ...region, secretObstacle }, now);
  const { isBusy, problem } = attemptAt(id, step);
  const wayOut = notes.map(wayOutOf).find(Boolean);
  const shown = { isWaiting, notes: notes.map(sentenceOf), wayOut, isBusy, problem, dialog };
  if (!step) return { ...shown, label: awaited ? t(`regionStep.await.${awaited}`) : t("split.awaitReturn"), run: null };
  // The phone may show another text than the one that would change.
  const asks = asksFirst(step) || step.kind === "agree";
  const label = labelOf(step, isWaiting, asks);
  const send = (): void => void take(id, step);
  const ask = (): void =>
    setDialog(<StepDialog label={label} steps={[{ step }]} onConfirm={send} onClose={() => setDialog(null)} />);
  return { ...shown, label, run: asks ? ask : send };
}
