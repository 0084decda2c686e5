import { LEFT_OUT, type LeftOut } from "./left-out.js";
import { isBullet, typedLabel } from "./list-labels.js";
import { type Block, type Item, readHtml, type Run } from "./read-html.js";

export interface Clipboard {
  readonly html: string;
  readonly plain: string;
}

/** Where a text is pasted. */
export interface Place {
  readonly before: string;
  readonly after: string;
  readonly isOneLine: boolean;
}

export interface PastedText {
  readonly leftOut: readonly { readonly kind: LeftOut; readonly passages: readonly string[] }[];
  /** Returns the text to insert, with the words of these kinds put back. */
  readonly textWith: (kept: readonly LeftOut[]) => string;
}

/** No word processor has deeper lists. */
const MAX_DEPTH = 9;

/** Returns null if the formatting adds nothing to the plain text. */
export function pastedText({ html, plain }: Clipboard, place: Place): PastedText | null {
  const blocks = readHtml(html);
  const leftOut = LEFT_OUT.map((kind) => ({ kind, passages: passagesOf(blocks, kind) })).filter(
    ({ passages }) => passages.length > 0,
  );
  const body = blocks.filter(({ runs }) => wordsOf(runs, ["STRUCK"]) !== "");
  const firstLabel = body[0]?.item?.label.trim();
  const isList = !place.isOneLine && body.length > 1 && body.some(({ item }) => item?.label);
  const hasRaised = blocks.some(({ runs }) => runs.some(({ text, isRaised }) => isRaised && /[\d\p{L}]/u.test(text)));
  if (leftOut.length === 0 && !isList && !hasRaised) return null;
  const isInLine = place.before.slice(place.before.lastIndexOf("\n") + 1).trim() !== "";
  // A few words from an item come with their list around them, but not with its number in the plain text.
  const hasLabels =
    isList || (!place.isOneLine && !isInLine && !!firstLabel && plain.trimStart().startsWith(firstLabel));
  const start = isList && firstLabel && isInLine ? "\n\n" : /^[ \u00a0\r\n]*/.exec(plain)![0].replaceAll("\r", "");
  const end = plain.endsWith("\n") && /^./.test(place.after) ? "\n\n" : /[ \u00a0]$/.test(plain) ? " " : "";
  const textWith = (kept: readonly LeftOut[]): string => {
    const words = textOf(blocks, kept, hasLabels);
    const text = words === "" ? "" : start + words + end;
    return place.isOneLine ? text.replace(/[\n\t]+/g, " ") : text;
  };
  return { leftOut, textWith };
}

function textOf(blocks: readonly Block[], kept: readonly LeftOut[], hasLabels: boolean): string {
  const parts: string[] = [];
  const labelled = new Set<Item>();
  let outer: { depth: number; label: string }[] = [];
  let last: Block | undefined;
  for (const block of blocks) {
    const { item, isRow, runs } = block;
    const words = wordsOf(runs, kept);
    if (words === "") continue;
    let label = "";
    if (hasLabels && item?.label && !labelled.has(item)) {
      labelled.add(item);
      outer = outer.filter(({ depth }) => depth < item.depth).slice(0, MAX_DEPTH);
      const shown = item.label.replace(/[\s\p{Cf}]+/gu, " ").trim();
      label = typedLabel(
        shown,
        outer.map((one) => one.label),
      );
      outer.push({ depth: item.depth, label });
    }
    const isLine = label
      ? isBullet(label) && last?.item
      : (isRow && last?.isRow) || (item?.label && item === last?.item);
    parts.push(!last ? "" : isLine ? "\n" : "\n\n", label && `${label} `, words);
    last = block;
  }
  return parts.join("");
}

/** Closes the gaps, so that "bureaus <s>now</s>, and" becomes "bureaus, and". */
function wordsOf(runs: readonly Run[], kept: readonly LeftOut[]): string {
  const parts: string[] = [];
  let gap = "";
  for (const { text, reasons, isMark, isRaised } of runs) {
    if (!reasons.every((one) => kept.includes(one))) {
      gap += text;
      continue;
    }
    let words = isMark && /^\w+$/.test(text) ? `[${text}]` : text;
    if (isRaised && !isMark && !text.includes("[")) words = raised(text, parts.at(-1) ?? "");
    if (gap !== "" && parts.length > 0) {
      const end = parts.at(-1)!.slice(-1);
      const isClosing = /^[,.)\]،؛]|^\u00a0[;:!?»]/.test(text) || (/^[;:!?]/.test(text) && /[\p{L}\p{N}]/u.test(gap));
      if (isClosing && /[ \u00a0]/.test(end)) parts.push(parts.pop()!.slice(0, -1));
      else if (/[ \u00a0([“]/.test(end)) words = words.replace(/^[ \u00a0]+/, "");
      else if (!isClosing && /^\s.+\s$/.test(gap)) words = ` ${words}`;
    }
    if (words === "") continue;
    parts.push(words);
    gap = "";
  }
  return parts
    .join("")
    .replace(/ +/g, " ")
    .replace(/ ?([\n\t]) ?/g, "$1")
    .trim();
}

/** Raised letters end a number or an abbreviation, as in "5th" and "Mme". After a word they are a mark: "plan[e]". */
function raised(text: string, before: string): string {
  const isEnding = /(?:\d\.?|(?<!\p{L})(?:[IVXL]+|M|Dr?|Pr|Sr?|C|[Nn]))$/u.test(before.slice(-8));
  const marked = isEnding ? text : text.replace(/^\p{L}+/u, "[$&]");
  return marked.replace(/\d|[-−](?=\d)/g, (one) => "⁰¹²³⁴⁵⁶⁷⁸⁹"[Number(one)] ?? "⁻");
}

/** Marks are named only if they were copied without their notes. A struck space is shown as ␣. */
function passagesOf(blocks: readonly Block[], kind: LeftOut): string[] {
  const find = (isWanted: (run: Run) => boolean): string[] =>
    blocks.flatMap(({ runs }) => {
      const passages = [""];
      for (const run of runs)
        passages.push(isWanted(run) && run.reasons.includes(kind) ? passages.pop()! + run.text : "");
      return passages
        .map((one) => one && (one.replace(/\s+/g, " ").trim() || (kind === "STRUCK" ? "␣" : "")))
        .filter(Boolean);
    });
  const passages = find(({ isMark }) => !isMark);
  return passages.length > 0 ? passages : find(() => true);
}
