export type Kind = "email" | "subject";
/** Email addresses or subjects that are not saved yet, by the id of the participation. */
export type Entries = Readonly<Record<string, string>>;

interface Person {
  readonly id: string;
  readonly displayName: string;
  readonly identityLink: Readonly<Record<Kind, string | null>> | null;
}

/**
 * Reads lines from a spreadsheet: the name in one or more columns, then the value. Columns after an address are ignored. `left`
 * has the lines that need a decision, because a wrong guess would let somebody vote for another delegation. Links that exist already are skipped.
 */
export function readPasted(text: string, people: readonly Person[], kind: Kind): { entries: Entries; left: string[] } {
  const names = people.map((person) => ({ person, name: comparableName(person.displayName) }));
  const rows = [...new Set(text.split("\n").map((line) => line.trim()))].filter(Boolean).map((line) => {
    const cells = line.split(line.includes("\t") ? "\t" : /[;,]/);
    const addresses = kind === "email" ? cells.filter((cell) => cell.includes("@")) : [];
    const place = addresses.length === 1 ? cells.indexOf(addresses[0]!) : cells.length - 1;
    const value = cells[place]!.trim();
    const name = comparableName(cells.slice(0, place).join(" "));
    const found = names.filter((one) => one.name === name);
    return { line, value, person: found.length === 1 && value !== "" ? found[0]!.person : null };
  });
  const entries: Record<string, string> = {};
  const left: string[] = [];
  for (const { line, value, person } of rows) {
    if (!person || rows.filter((row) => row.person === person).length > 1) left.push(line);
    else if (!person.identityLink) entries[person.id] = value;
    else if (person.identityLink[kind] !== comparableValue(value, kind)) left.push(line);
  }
  return { entries, left };
}

/** Returns the people whose entry the server would reject, so that the page can name all of them at once. */
export function withWrongEntry(people: readonly Person[], entries: Entries, kind: Kind): Person[] {
  const values = people.map(({ id, identityLink }) =>
    identityLink ? identityLink[kind] : comparableValue(entries[id] ?? "", kind),
  );
  return people.filter(({ identityLink }, index) => {
    const value = values[index];
    if (identityLink || !value) return false;
    const isRepeated = values.indexOf(value) !== values.lastIndexOf(value);
    return isRepeated || (kind === "email" && !/^[^\s@<>,;]+@[^\s@<>,;]+$/.test(value));
  });
}

/** The order of the words matters: Ali Hassan and Hassan Ali are different people. */
const comparableName = (name: string): string =>
  name
    .normalize("NFKD")
    .replaceAll(/[\p{M}'’]/gu, "")
    .replaceAll(/[\s,]+/g, " ")
    .trim()
    .toLowerCase();

const comparableValue = (value: string, kind: Kind): string => (kind === "email" ? value.toLowerCase() : value).trim();
