import { type ComponentProps, lazy, Suspense } from "react";
import { withMessages } from "../../messages/messages.js";

const load = () => withMessages("corrections", import("./buttons.js"));
const LazyAmendmentButtons = lazy(async () => ({ default: (await load()).AmendmentButtons }));
const LazyCorrectButton = lazy(async () => ({ default: (await load()).CorrectButton }));

export const AmendmentButtons = (props: ComponentProps<typeof LazyAmendmentButtons>) => (
  <Suspense>
    <LazyAmendmentButtons {...props} />
  </Suspense>
);

export const CorrectButton = (props: ComponentProps<typeof LazyCorrectButton>) => (
  <Suspense>
    <LazyCorrectButton {...props} />
  </Suspense>
);
