import type { CombinedError } from "urql";
import { t } from "../messages/messages.js";

/** Returns a sentence that says why a query has failed. */
export function causeOf(error: CombinedError | undefined): string {
  const [first] = error?.graphQLErrors ?? [];
  if (!first) return t("failure.unanswered");
  const code = String(first.extensions["code"]);
  if (code === "LIMIT_EXCEEDED") return t("failure.tooLarge");
  if (code === "UNAVAILABLE") return t("refusal.UNAVAILABLE");
  return t("failure.other", { message: first.message });
}
