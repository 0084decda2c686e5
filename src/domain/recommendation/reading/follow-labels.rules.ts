import { ABJAD, type Count, LATIN, labelOf, letters, roman } from "../numbering.rules.js";
import { ParagraphLevel } from "../paragraphs/paragraph.enums.js";
import type { Block } from "./block-text.rules.js";
import { likelyLanguages } from "./citation-words.rules.js";
import { type Citation, citationsIn, firstDocumentIn, type Part } from "./citations.rules.js";
import { isRestyled, type Note, note } from "./notes.rules.js";
import { keyOf, type Place, TypedOutline } from "./typed-outline.rules.js";

const { PARAGRAPH, SUBPARAGRAPH, SUB_SUBPARAGRAPH } = ParagraphLevel;

type Typed = Pick<Block, "line" | "number"> & Partial<Pick<Block, "isQuoted">>;

/** A cited number, and the paragraphs that its first parts lead to. */
interface Path {
  readonly parts: readonly Part[];
  readonly places: readonly Place[];
}

/**
 * Writes the new labels into the references of a text whose lists get another style, as "(2)" becomes "(b)". `texts`: the
 * words of the paragraphs. In any other text, a typed number that differs from its label is as likely to be out of date as a
 * reference is, so nothing changes.
 */
export function followLabels(
  blocks: readonly Typed[],
  counts: readonly Count[],
  texts: readonly string[],
): { texts: string[]; notes: Note[] } {
  if (!blocks.some((block, index) => beginsOtherStyle(block, counts[index]!))) return { texts: [...texts], notes: [] };
  const outline = new TypedOutline(
    blocks.map(({ number }) => number),
    counts,
  );
  const notes = new Map<string, Note>();
  const firstNumbered = counts.findIndex(({ number }) => number !== null);
  const languages = likelyLanguages(texts.join(" "));
  /** The paragraphs that name another document. Their items may cite it. */
  const naming = new Set<Place | null>();
  /** Whether the last operative paragraph names or cites another document. The next may go on with it. */
  let isAfterName = false;
  const changed = texts.map((text, index) => {
    const [block, place] = [blocks[index]!, outline.places[index]!];
    const isAboutOther = place.depth === 1 ? isAfterName : naming.has(place.parent);
    const citations = citationsIn(text, isAboutOther || index < firstNumbered || block.isQuoted === true, languages);
    const hasName = firstDocumentIn(text) < Infinity;
    if (place.parent && (isAboutOther || hasName)) naming.add(place);
    if (place.depth <= 1)
      isAfterName = index >= firstNumbered && (hasName || (isAboutOther && !citations.every(isOwn)));
    let [result, at] = ["", 0];
    for (const citation of citations)
      for (const path of citation.owner === "other" ? [] : pathsOf(citation, place, outline)) {
        const [start, end] = [path.parts[0]!.start, path.parts.at(-1)!.end];
        const [typed, label] = [text.slice(start, end), written(text, path, citation)];
        if (label === typed) continue;
        const isSure = isOwn(citation) && !path.isDoubtful;
        const found = (isSure ? changeNote : doubtNote)(block, typed, label);
        notes.set(found.message, found);
        if (isSure) [result, at] = [result + text.slice(at, start) + label, end];
      }
    return result + text.slice(at);
  });
  return { texts: changed, notes: [...notes.values()] };
}

function beginsOtherStyle({ number }: Typed, count: Count): boolean {
  if (!number || count.ordinal !== 1) return false;
  if (count.level === PARAGRAPH) return number.style.startsWith("1.1");
  const isItem = count.level === SUBPARAGRAPH || count.level === SUB_SUBPARAGRAPH;
  const isFirst = Object.values(number.ordinals).includes(1);
  return isItem && isFirst && (number.ordinals[count.level] !== 1 || isRestyled(number, count));
}

const isOwn = ({ owner, parent }: Citation): boolean => owner === "own" && (parent?.owner ?? "own") === "own";

const changeNote = (block: Typed, typed: string, label: string): Note => ({
  ...note("REFERENCE_CHANGED", block, typed, `The reference “${typed}” becomes “${label}”.`),
  label,
});

const doubtNote = (block: Typed, typed: string, label: string): Note =>
  note("REFERENCE_UNSURE", block, typed, `The reference “${typed}” stays. If it means this text, write “${label}”.`);

/** "(a) of subparagraph (1) of paragraph 2" has two. */
const MAX_PARENTS = 2;

/** Returns the numbers of a citation that lead to a paragraph. `from`: where it stands. */
function pathsOf(
  citation: Citation,
  from: Place,
  outline: TypedOutline,
  parents = 0,
): (Path & { isDoubtful: boolean })[] {
  const root = citation.annex === null ? rootOf(from) : outline.roots[citation.annex];
  if (!root || parents > MAX_PARENTS) return [];
  const parent = citation.parent && pathsOf(citation.parent, from, outline, parents + 1)[0]?.places.at(-1);
  if (parent === undefined) return [];
  let last: Place | undefined;
  return citation.numbers.flatMap(({ parts, isDoubtful }, nth) => {
    const first = parts[0]!;
    const isItem = first.shape === "bracket" || (citation.isSub && parts.length === 1);
    // In "2(1) and (2)", the second number is near the first, and unknown if that is.
    const near = nth > 0 ? last?.parent : root === rootOf(from) ? from : root;
    const inList =
      isItem && !parent ? near && outline.nearest(near, first) : (parent ?? root).items.get(keyOf(first.value));
    const path = (parent ? null : decimalPath(parts, root)) ?? (inList ? pathFrom(inList, parts) : null);
    last = path?.places.at(-1);
    return path ? { ...path, isDoubtful } : [];
  });
}

const rootOf = (place: Place): Place => (place.parent ? rootOf(place.parent) : place);

/** Items below the third level keep their typed numbers, and so do the parts that cite them. */
function pathFrom(first: Place, parts: readonly Part[]): Path | null {
  const places = [first];
  for (const { value } of parts.slice(1, 4 - first.depth)) {
    const place = places.at(-1)!.items.get(keyOf(value));
    if (!place) return null;
    places.push(place);
  }
  return { parts: parts.slice(0, places.length), places };
}

/** Returns the path of a number such as "2.1", if that is the number of a paragraph. */
function decimalPath([first, second, ...others]: readonly Part[], root: Place): Path | null {
  const place = second?.shape === "decimal" && root.items.get(keyOf(`${first!.value}.${second.value}`));
  return place ? pathFrom(place, [{ ...first!, value: "", end: second.end }, ...others]) : null;
}

/** Keeps the spaces and brackets of a reference where they fit its new number. */
function written(text: string, { parts, places }: Path, { language: { locale } }: Citation): string {
  const words = parts.map(({ start, end, value, shape }, index) => {
    const [{ depth }, ordinal, typed] = [places[index]!, places[index]!.ordinal!, text.slice(start, end)];
    const space = shape === "decimal" ? " " : text.slice(parts[index - 1]?.end ?? start, start);
    if (depth === 1) return keyOf(value) === String(ordinal) ? typed : String(ordinal);
    const level = depth === 2 ? SUBPARAGRAPH : SUB_SUBPARAGRAPH;
    const label = labelOf({ level, ordinal, number: null, isOnlyAnnex: false }, locale)!;
    if (locale === "AR" && depth === 3)
      return space + (keyOf(value) === String(ordinal) && !typed.endsWith(")") ? typed : label);
    if (shape !== "bracket" || !typed.endsWith(")")) return space + label;
    const core = depth === 3 ? roman(ordinal) : letters(locale === "AR" ? ABJAD : LATIN, ordinal);
    return space + (keyOf(value) === keyOf(core) ? typed : typed.replace(value, core));
  });
  return words.join("");
}
