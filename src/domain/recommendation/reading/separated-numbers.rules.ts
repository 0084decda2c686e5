import type { Line } from "./lines.rules.js";
import { announcesReference, endingOf, opensParagraph, startsInLowerCase } from "./phrases.rules.js";
import { typedNumbersOf } from "./typed-number.rules.js";

/** A PDF may give several numbers first and their paragraphs afterwards. Puts each of them before its words. */
export function withSeparatedNumbers(lines: readonly Line[]): Line[] {
  const result: (Line | null)[] = [...lines];
  for (let first = 0; first < lines.length; first += 1) {
    if (!isOnlyNumber(lines[first]) || announcesReference(lines[first - 1]?.text ?? "")) continue;
    let end = first + 1;
    while (isOnlyNumber(lines[end])) end += 1;
    for (const [nth, start] of (end - first > 1 ? paragraphStarts(lines, end, end - first) : []).entries()) {
      const text = `${lines[first + nth]!.text} ${lines[start]!.text}`;
      result[first + nth] = null;
      result[start] = { ...lines[start]!, text, numbers: typedNumbersOf(text), hasMovedNumber: true };
    }
    first = end - 1;
  }
  return result.filter((line) => line !== null);
}

function isOnlyNumber(line: Line | undefined): boolean {
  const number = line?.numbers[0];
  return number?.rest === "" && number.ordinals.ANNEX === undefined && !line!.isStored;
}

/** Returns the `count` lines before the next number that most likely begin paragraphs; none if there are too few. */
function paragraphStarts(lines: readonly Line[], from: number, count: number): number[] {
  const likely: number[] = [];
  const possible: number[] = [];
  for (let at = from; at < lines.length && lines[at]!.numbers.length === 0 && !lines[at]!.isStored; at += 1) {
    const { text, after } = lines[at]!;
    const ending = endingOf(lines[at - 1]!.text);
    if (at === from || ending === ";" || ending === ":" || opensParagraph(text)) likely.push(at);
    else if (after === "blank" && (ending !== null || !startsInLowerCase(text))) likely.push(at);
    else if (ending === "." && !startsInLowerCase(text)) possible.push(at);
  }
  const starts = [...likely, ...possible].slice(0, count);
  return starts.length === count ? starts.sort((one, other) => one - other) : [];
}
