import { type ComponentProps, lazy, Suspense } from "react";
import { t } from "../../messages/messages.js";

const Form = lazy(() => import("./amendment-form.js"));

/** Loaded when it is opened, because it brings the code that compares wordings and reads pasted text. */
export const AmendmentForm = (props: ComponentProps<typeof Form>) => (
  <Suspense fallback={<p>{t("page.loading")}</p>}>
    <Form {...props} />
  </Suspense>
);
