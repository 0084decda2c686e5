import type { CombinedError } from "urql";
import { t } from "../messages/messages.js";

/** Returns a sentence that says why a query has failed. */
export function causeOf(error: CombinedError | undefined): string {
  if (codeOf(error) === "TOO_LARGE") return t("refusal.TOO_LARGE");
  const [first] = error?.graphQLErrors ?? [];
  if (!first) return t("failure.unanswered");
  if (codeOf(error) === "LIMIT_EXCEEDED") return t("failure.tooLarge");
  if (codeOf(error) === "UNAVAILABLE") return t("refusal.UNAVAILABLE");
  return withEnglish(t("failure.other"), first.message);
}

/** The only way to show a sentence of the server, which is English: as a detail after one in the language of the page. */
export const withEnglish = (message: string, cause: string | null | undefined): string =>
  cause ? t("failure.withCause", { message, cause }) : message;

/** Returns the code of a failed request; undefined if there was no response. A proxy refuses a large one without a code. */
export function codeOf(error: CombinedError | undefined): string | undefined {
  if ((error?.response as Response | undefined)?.status === 413) return "TOO_LARGE";
  return error?.graphQLErrors[0]?.extensions["code"] as string | undefined;
}
