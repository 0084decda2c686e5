import type { SeededRandom } from "./seeded-random.js";

interface Place {
  readonly parent: Record<string, unknown>;
  readonly key: string;
  /** The keys on the way to the value. */
  readonly path: readonly string[];
}

/** Values that are wrong in most places, or allowed but unusual. */
const ODD_VALUES: readonly unknown[] = [
  ...[null, "", " ", 0, -1, 1.5, 1e9, true, false, [], {}, "x".repeat(301), "\u0000", "\ud800", "مثال", "__proto__"],
  ...["0000-01-01", "9999-12-31", "2027-02-30", "2027-05-11T23:59:59-12:00", "Asia/Kathmandu", "ROTUNDA-HNCB"],
  ...["MEMBER", "OBSERVER", "HEAD", "ADVISER", "REGIONAL", "PLENARY", "PANEL", "REGION", "ALL", "FACILITATOR"],
  ...["CONSENSUS", "SECRET", "TWO_THIRDS", "ADOPTED", "DRAFT", "CLOSED", "IN_SESSION", "European Union"],
];

/** Changes one value of a file at random, and returns a description of the change. */
export function mutate(file: object, random: SeededRandom): string {
  const places = placesIn(file);
  // All kinds of values have the same chance, however many delegations the file has.
  const kinds = [...new Set(places.map(kindOf))];
  const kind = random.pick(kinds);
  const { parent, key, path } = random.pick(places.filter((one) => kindOf(one) === kind));
  const alike = places.filter((one) => nameOf(one) === nameOf({ parent, key, path })).map((one) => one.parent[one.key]);
  const change = random.pick(["remove", "insert", "rename", "odd", "alike", "alike"]);
  if (change === "remove") {
    if (Array.isArray(parent)) parent.splice(Number(key), 1);
    else delete parent[key];
  } else if (change === "insert" && Array.isArray(parent)) {
    parent.push(structuredClone(random.pick(alike)));
  } else if (change === "rename" && !Array.isArray(parent)) {
    const value = parent[key];
    delete parent[key];
    parent[random.pick(["organisation", "country", "region", "kind", "roundTable", "seats"])] = value;
  } else {
    parent[key] = structuredClone(random.pick(change === "alike" ? alike : ODD_VALUES));
  }
  return `${change} /${path.join("/")}, now ${JSON.stringify(parent[key])?.slice(0, 100)}`;
}

function placesIn(value: unknown, path: readonly string[] = []): Place[] {
  if (typeof value !== "object" || value === null) return [];
  const parent = value as Place["parent"];
  return Object.keys(parent).flatMap((key) => {
    const inner = [...path, key];
    return [{ parent, key, path: inner }, ...placesIn(parent[key], inner)];
  });
}

/** The path with an asterisk for each index, so that all delegations have the same kinds of values. */
function kindOf({ path }: Place): string {
  return path.map((key) => (/^\d+$/.test(key) ? "*" : key)).join("/");
}

/** The key of the value, or for an item, the key of its list. */
function nameOf({ path }: Place): string {
  return path.findLast((key) => !/^\d+$/.test(key))! + (/^\d+$/.test(path.at(-1)!) ? "/*" : "");
}
