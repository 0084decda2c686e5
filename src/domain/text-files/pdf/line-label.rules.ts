import { hasBullet } from "../../recommendation/reading/lines.rules.js";
import { typedNumbersOf } from "../../recommendation/reading/typed-number.rules.js";

/** Returns what may be the number or the bullet at the start of a line, also within a quotation; null if there is none. */
export function labelOf(text: string): string | null {
  if (hasBullet(text)) return text[0]!;
  const quote = /^[“"«]\s?(?=\S+[.)]\s)/.exec(text)?.[0] ?? "";
  const number = typedNumbersOf(text.slice(quote.length))[0];
  return number ? quote + number.prefix.trimEnd() : null;
}

/** Beside tracked changes, LibreOffice prints the former number of a paragraph in brackets: "3.[2.]", or "[2.]" alone. */
export function withoutFormerLabel(text: string): string {
  const [all, present, former] = /^([^\s[]{0,9})\[([^\]]{2,9})\]\s?/.exec(text) ?? [];
  const isLabel = (one: string): boolean => one === "" || labelOf(one) === one;
  return all && isLabel(present!) && isLabel(former!) ? `${present || former} ${text.slice(all.length)}` : text;
}
