import type { CombinedError } from "urql";
import { t } from "../messages/messages.js";

/** Returns a sentence that says why a query has failed. */
export function causeOf(error: CombinedError | undefined): string {
  if (codeOf(error) === "TOO_LARGE") return t("refusal.TOO_LARGE");
  const [first] = error?.graphQLErrors ?? [];
  if (!first) return t("failure.unanswered");
  const code = String(first.extensions["code"]);
  if (code === "LIMIT_EXCEEDED") return t("failure.tooLarge");
  if (code === "UNAVAILABLE") return t("refusal.UNAVAILABLE");
  return t("failure.other", { message: first.message });
}

/** Returns the code of a failed request; undefined if there was no response. A proxy refuses a large one without a code. */
export function codeOf(error: CombinedError | undefined): string | undefined {
  if ((error?.response as Response | undefined)?.status === 413) return "TOO_LARGE";
  return error?.graphQLErrors[0]?.extensions["code"] as string | undefined;
}
