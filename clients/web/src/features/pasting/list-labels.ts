import type { Tag } from "./html-tokens.js";
import type { Style } from "./style-rules.js";

export interface List {
  /** From 0. */
  readonly depth: number;
  /** A value of `list-style-type`. */
  readonly type: string;
  readonly step: number;
  /** Null until a start or an item has set it. */
  next: number | null;
  /** The next value of the list before it on the same depth. */
  readonly continued: number | null;
}

const BULLET = "•";
const TYPES = new Map(
  Object.entries({ 1: "decimal", a: "lower-alpha", A: "upper-alpha", i: "lower-roman", I: "upper-roman" }),
);
const LATIN = [..."abcdefghijklmnopqrstuvwxyz"];
const ABJAD = [..."أبجدهوزحطيكلمنسعفصقرشتثخذضظغ"];
const NUMERALS = { m: 1000, cm: 900, d: 500, cd: 400, c: 100, xc: 90, l: 50, xl: 40, x: 10, ix: 9, v: 5, iv: 4, i: 1 };

/** Opens a list, and enters it into `latest`, which has the last list of each depth. */
export function openList(tag: Tag, style: Style, outer: List | null, latest: List[]): List {
  // LibreOffice can end a list before a sub-list, and then goes on in a new one without giving its start.
  if (outer) outer.next ??= outer.continued;
  const depth = outer ? outer.depth + 1 : 0;
  const start = numberIn(tag, "start");
  latest[depth] = {
    depth,
    type: typeOf(tag, style) ?? (tag.name === "ol" ? "decimal" : "disc"),
    step: start !== null && tag.attributes.has("reversed") ? -1 : 1,
    next: start,
    continued: latest[depth]?.next ?? null,
  };
  return latest[depth];
}

/** Counts an item, and returns its number or bullet. Google Docs and Word for the web give its depth in an attribute. */
export function nextItem(list: List, tag: Tag, style: Style): { label: string; depth: number } {
  const value = numberIn(tag, "value") ?? list.next ?? 1;
  list.next = value + list.step;
  const level = numberIn(tag, "data-aria-level") ?? numberIn(tag, "aria-level") ?? list.depth + 1;
  return { label: labelOf(value, typeOf(tag, style) ?? list.type), depth: level - 1 };
}

/**
 * Returns a label as somebody would type it. Plain text shows a level only by the form of its numbers, so a list gets brackets
 * where it looks like one around it. `outer` are the typed labels of the items around this one.
 */
export function typedLabel(label: string, outer: readonly string[]): string {
  // Word's bullets are letters of symbol fonts.
  if (/^[^\p{Nd}\p{Script=Arabic}a-np-uw-zA-Z]$/u.test(label)) return outer.at(-1) === BULLET ? "–" : BULLET;
  const value = /^(\p{Nd}+|[a-z]+|[A-Z]+)\.?$/u.exec(label)?.[1];
  if (!value) return label;
  if (/[a-z]/.test(value)) return `(${value})`;
  if (/[A-Z]/.test(value)) return outer.some((one) => /[\p{Nd})]/u.test(one)) ? `(${value})` : `${value}.`;
  const formOf = (one: string): string => one.replace(/\p{Nd}+/u, "1");
  return [`${value}.`, `(${value})`].find((one) => !outer.map(formOf).includes(formOf(one))) ?? `${value})`;
}

export const isBullet = (typed: string): boolean => typed === BULLET || typed === "–";

function typeOf({ attributes }: Tag, style: Style): string | undefined {
  // In `list-style`, "none" beside a type means the image.
  const words = style["list-style"]
    ?.split(/\s+/)
    .filter((one) => !/^(inside|outside|initial|inherit|revert)$/.test(one));
  return words?.find((one) => one !== "none") ?? words?.[0] ?? TYPES.get(attributes.get("type") ?? "");
}

function numberIn({ attributes }: Tag, name: string): number | null {
  const value = parseInt(attributes.get(name) ?? "", 10);
  return Number.isNaN(value) ? null : value;
}

function labelOf(value: number, type: string): string {
  if (type === "none") return "";
  if (/^(disc|circle|square|url|\W)/.test(type)) return BULLET;
  if (value < 1 || value > 1_000) return `${value}.`;
  if (/arabic-(abjad|alpha)/.test(type)) return `(${letters(ABJAD, value).join(" ")})`;
  const lower = /roman/.test(type)
    ? roman(value)
    : /alpha|latin/.test(type)
      ? letters(LATIN, value).join("")
      : `${value}`;
  return `${type.startsWith("upper") ? lower.toUpperCase() : lower}.`;
}

/** After the last letter come doubled ones, as in Word and in Rotunda. */
function letters(alphabet: readonly string[], value: number): string[] {
  return Array<string>(Math.ceil(value / alphabet.length)).fill(alphabet[(value - 1) % alphabet.length]!);
}

function roman(value: number): string {
  const largest = Object.entries(NUMERALS).find(([, worth]) => worth <= value);
  return largest ? largest[0] + roman(value - largest[1]) : "";
}
