import { hasBullet } from "../../../domain/recommendation/reading/lines.rules.js";
import { endingOf, opensParagraph, startsInLowerCase } from "../../../domain/recommendation/reading/phrases.rules.js";
import { typedNumbersOf } from "../../../domain/recommendation/reading/typed-number.rules.js";
import { GAP } from "../visible-text.rules.js";
import type { Line } from "./page-lines.rules.js";

/** Returns what may be the number or the bullet at the start of a line, also within a quotation; null if there is none. */
export function labelOf(text: string): string | null {
  if (hasBullet(text)) return text[0]!;
  const quote = /^[“"«]\s?(?=\S+[.)]\s)/.exec(text)?.[0] ?? "";
  const number = typedNumbersOf(text.slice(quote.length))[0];
  return number ? quote + number.prefix.trimEnd() : null;
}

/**
 * Beside tracked changes, LibreOffice prints the former number of a paragraph in brackets: "3.[2.]", or "[2.]" alone.
 * Within a sentence, brackets mark what is not agreed. `before`: the line above.
 */
export function withoutFormerLabel(text: string, before: Line | undefined): string {
  const [all, present, former] = /^([^\s[]{0,9})\[([^\]]{2,9})\]\s?/.exec(text) ?? [];
  if (!all) return text;
  const rest = text.slice(all.length);
  const isAfterEnd = !before || before.isBold || before.text.endsWith(GAP) || endingOf(before.text) !== null;
  const isFigure = /\d$/.test(former!) && startsInLowerCase(rest);
  const begins = (isAfterEnd && !isFigure) || all.endsWith("\t") || rest.startsWith(GAP) || opensParagraph(rest);
  const isLabel = (one: string): boolean => (one === "" ? begins : labelOf(one) === one);
  return isLabel(present!) && isLabel(former!) ? `${present || former} ${rest}` : text;
}
