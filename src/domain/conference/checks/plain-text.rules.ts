import { z } from "zod";
import { normalizeText, placeOf, textFault } from "../../../platform/kernel/text.js";
import { VALUE, FORM } from "./value-sentences.rules.js";
import { TEXT } from "../../../platform/kernel/text-sentences.js";
import type { Sentence } from "../../../platform/kernel/sentence.js";
import { issueMessage } from "./issues.rules.js";

const CONTROL_OR_BREAK = /[\p{Cc}\u2028\u2029]/u;
const CONTROL_BUT_BREAK = /[^\P{Cc}\n\t]/u;
const VISIBLE = /[\p{L}\p{N}\p{P}\p{S}]/u;

/**
 * A text on one line, such as a title or a name. It is normalised to NFC and trimmed. `maximum`: length in code
 * points.
 */
export function line(maximum: number) {
  return readable(maximum, CONTROL_OR_BREAK, VALUE.notOneLine);
}

/** A text that may have several paragraphs, separated by empty lines. */
export function prose(maximum: number) {
  return readable(maximum, CONTROL_BUT_BREAK, VALUE.controlCharacter);
}

/** An identifier that the author chooses. It is never trimmed or changed, so that references match exactly. */
export function code(pattern: RegExp, shape: Sentence) {
  return z.string().regex(pattern, issueMessage(VALUE.mustBe({ what: shape })));
}

/** A name that other parts of the file refer to. */
export const ref = code(/^[a-z0-9][a-z0-9-]{0,39}$/, FORM.ref);

function readable(maximum: number, forbidden: RegExp, forbiddenAt: (values: { place: Sentence }) => Sentence) {
  return z
    .string()
    .overwrite(normalizeText)
    .check((context) => {
      const sentence =
        textFault(context.value, maximum)?.sentence ??
        (VISIBLE.test(context.value) ? null : TEXT.empty) ??
        (forbidden.test(context.value) ? forbiddenAt({ place: placeOf(context.value, forbidden) }) : null);
      if (sentence !== null)
        context.issues.push({ code: "custom", message: issueMessage(sentence), input: context.value });
    })
    .meta({ minLength: 1, maxLength: maximum });
}
