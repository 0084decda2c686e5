import type { Locale } from "../../api/generated/types.js";
import { locale } from "../../messages/messages.js";
import type { RoundTable } from "./round-table-context.js";

/** The language in which the user writes titles and questions: that of the page, if the conference works in it. */
export const writingLanguage = ({ conference: { workingLanguages } }: RoundTable): Locale =>
  workingLanguages.includes(locale()) ? locale() : workingLanguages[0]!;
