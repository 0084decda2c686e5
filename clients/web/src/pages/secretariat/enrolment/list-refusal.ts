import type { ConferenceTimes } from "../../../messages/formats.js";
import { isKey, t } from "../../../messages/messages.js";
import { errorMessage } from "../../../parts/forms/action.js";
import { withEnglish } from "../../../parts/failure.js";

type Refusal = {
  readonly code: string;
  readonly reason: string;
  readonly message: string;
  readonly character?: string | null;
  readonly line?: number | null;
  readonly listProblem?: {
    readonly kind: string;
    readonly numbers: readonly number[];
    readonly sheet: string | null;
  } | null;
};

/** Returns why a file could not be read as a list of delegates. */
export function listRefusal(refusal: Refusal, times: ConferenceTimes): string {
  const { code, reason, message, listProblem } = refusal;
  if (refusal.character === "U+0022") return t("list.strayQuote", { line: refusal.line! });
  const key = `listProblem.${listProblem?.kind}`;
  if (listProblem && isKey(key)) {
    const [first = 0, second = 0] = listProblem.numbers;
    const sentence = t(key, { first, second });
    return listProblem.sheet === null ? sentence : t("input.inSheet", { sheet: listProblem.sheet, message: sentence });
  }
  const general = errorMessage(code, refusal, times, message);
  // Only the server's sentence names the cell or the limit.
  return reason === "WORKBOOK_TOO_LARGE" ? withEnglish(general, message) : general;
}
