const WORD = /[\p{L}\p{M}]+(?:-[\p{L}\p{M}]+)*/gu;
const FIRST_PARTS = new Set(
  "non self well ill cross long short high low vice post anti quasi follow sous ci là au peut celui celle ceux celles".split(
    " ",
  ),
);
const LAST_PARTS = new Set(
  `based building making related term level income wide up oriented driven specific sharing scale time led owned free friendly
  sensitive responsive raising saharan ci là même mêmes dessus dessous après delà`.split(/\s+/),
);

/** Returns the words of a text in lower case, compounds whole. */
export function spellingsOf(text: string): Set<string> {
  return new Set(text.toLowerCase().match(WORD));
}

/**
 * Returns the word that a hyphen at the end of a line has divided, as typed: "secre-tariat". Returns null if the hyphen belongs
 * to the word. The spelling elsewhere in the text decides first, then the usual parts of compounds.
 */
export function dividedWord(line: string, next: string, spellings: ReadonlySet<string>): string | null {
  const start = /[\p{L}\p{M}-]+$/u.exec(line.slice(-40, -1))?.[0];
  const end = /^\p{Ll}[\p{L}\p{M}-]*/u.exec(next)?.[0];
  if (start === undefined || end === undefined) return null;
  const [first, last] = [start.toLowerCase(), end.toLowerCase()];
  if (spellings.has(first + last)) return `${start}-${end}`;
  const isCompound =
    spellings.has(`${first}-${last}`) ||
    FIRST_PARTS.has(first) ||
    LAST_PARTS.has(last) ||
    /-./.test(first + last) ||
    !/\p{Ll}$/u.test(start);
  return isCompound ? null : `${start}-${end}`;
}
