/** The parts of the bar that most moments do not need. The next step works without them. */
import { type ComponentType, lazy, Suspense } from "react";
import { withMessages } from "../../messages/messages.js";
import { ErrorBoundary } from "../../parts/error-boundary.js";

/** The empty element keeps the place in the bar. */
function loaded<Props extends object>(load: () => Promise<ComponentType<Props>>): ComponentType<Props> {
  const Part = lazy(async () => ({ default: await load() })) as ComponentType<Props>;
  return (props) => (
    <ErrorBoundary>
      <Suspense fallback={<div />}>
        <Part {...props} />
      </Suspense>
    </ErrorBoundary>
  );
}

const loadMenu = () => withMessages("otherSteps", import("./other-steps.js"));

export const OtherSteps = loaded(async () => (await loadMenu()).OtherSteps);
export const RapporteurSteps = loaded(async () => (await loadMenu()).RapporteurSteps);
export const Obstacle = loaded(async () => (await withMessages("otherSteps", import("./obstacle.js"))).Obstacle);
export const StrawPollStep = loaded(
  async () => (await withMessages("strawPoll", import("../../features/straw-poll/chair.js"))).CloseStep,
);
