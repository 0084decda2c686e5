import { z } from "zod";
import { normalizeText, placeOf, textProblem } from "../../../platform/kernel/text.js";

const CONTROL_OR_BREAK = /[\p{Cc}\u2028\u2029]/u;
const CONTROL_BUT_BREAK = /[^\P{Cc}\n\t]/u;
const VISIBLE = /[\p{L}\p{N}\p{P}\p{S}]/u;

/**
 * A text on one line, such as a title or a name. It is normalised to NFC and trimmed. `maximum`: length in code
 * points.
 */
export function line(maximum: number) {
  return readable(maximum, CONTROL_OR_BREAK, "The text must be on one line and must not contain control characters.");
}

/** A text that may have several paragraphs, separated by empty lines. */
export function prose(maximum: number) {
  return readable(maximum, CONTROL_BUT_BREAK, "The text contains a control character.");
}

/** An identifier that the author chooses. It is never trimmed or changed, so that references match exactly. */
export function code(pattern: RegExp, shape: string) {
  return z.string().regex(pattern, `This must be ${shape}.`);
}

/** A name that other parts of the file refer to. */
export const ref = code(/^[a-z0-9][a-z0-9-]{0,39}$/, "1 to 40 lower-case letters, digits and hyphens");

function readable(maximum: number, forbidden: RegExp, forbiddenMessage: string) {
  return z
    .string()
    .overwrite(normalizeText)
    .check((context) => {
      const message =
        textProblem(context.value, maximum) ??
        (VISIBLE.test(context.value) ? null : "The text is empty.") ??
        (forbidden.test(context.value) ? `${forbiddenMessage} It has ${placeOf(context.value, forbidden)}.` : null);
      if (message !== null) context.issues.push({ code: "custom", message, input: context.value });
    })
    .meta({ minLength: 1, maxLength: maximum });
}
