import { COUNTRY_CODES, countryNames, LANGUAGES } from "../conference/country-names.rules.js";
import type { Delegation } from "../conference/delegations/delegation.entity.js";
import type { CommentMention } from "./comment.types.js";

/** Further names in a comment stay plain text. */
export const MAX_MENTIONS = 20;

export type NamedDelegation = Pick<Delegation, "id" | "countryCode" | "countryNames" | "organisation">;

/** An `@` before a word, but not after the first part of an e-mail address. Arabic attaches "and" to the next word. */
const AT_SIGN = /(?<![\p{Script=Latin}\p{N}_%+@])@(?=[\p{L}\p{N}])/gu;
const WORD = /[\p{L}\p{N}\p{M}]+/gu;
/** What can stand between two words of a name. */
const GAP = /^[ \u00a0'’(),.&/–-]{0,4}$/u;
const REST_OF_DOMAIN = /^\.[a-z]{2}/;

/**
 * Returns the places where a text names one of the delegations after an `@`, in any language. Case, accents and the
 * punctuation in a name do not matter. The longest name wins, also that of a country without a seat: "@Guinea-Bissau"
 * never means Guinea.
 */
export function findMentions(body: string, delegations: readonly NamedDelegation[]): CommentMention[] {
  const names = indexNames(delegations);
  const mentions: CommentMention[] = [];
  for (const { index } of body.matchAll(AT_SIGN)) {
    const found = longestName(body.slice(index + 1), names);
    if (!found?.delegationId) continue;
    const start = [...body.slice(0, index)].length;
    mentions.push({ delegationId: found.delegationId, start, end: start + 1 + [...found.written].length });
    if (mentions.length === MAX_MENTIONS) break;
  }
  return mentions;
}

interface NameIndex {
  /** By folded name; null for a country without a seat. */
  readonly delegationIds: ReadonlyMap<string, string | null>;
  /** The first word of each folded name, its first two words, and so on. */
  readonly beginnings: ReadonlySet<string>;
}

function longestName(text: string, names: NameIndex): { delegationId: string | null; written: string } | null {
  let found: { delegationId: string | null; written: string } | null = null;
  let [key, end] = ["", 0];
  for (const { 0: word, index } of text.matchAll(WORD)) {
    key = key === "" ? foldWord(word) : `${key} ${foldWord(word)}`;
    if (!GAP.test(text.slice(end, index)) || !names.beginnings.has(key)) break;
    end = index + word.length;
    const delegationId = names.delegationIds.get(key);
    const closesBracket = text[end] === ")" && text.slice(0, end).includes("(");
    if (delegationId !== undefined) found = { delegationId, written: text.slice(0, closesBracket ? end + 1 : end) };
  }
  return found && REST_OF_DOMAIN.test(text.slice(found.written.length)) ? null : found;
}

/** Later entries win, so the names that the conference has given come last. */
function indexNames(delegations: readonly NamedDelegation[]): NameIndex {
  const seated = new Map(delegations.map(({ id, countryCode }) => [countryCode, id]));
  const delegationIds = new Map<string, string | null>();
  for (const [name, code] of (usualNames ??= listUsualNames())) delegationIds.set(name, seated.get(code) ?? null);
  for (const { id, countryNames: own, organisation } of delegations)
    for (const name of organisation ? [organisation] : Object.values(own ?? {})) delegationIds.set(foldName(name), id);
  const beginnings = new Set<string>();
  for (const name of delegationIds.keys()) {
    for (let end = name.indexOf(" "); end > 0; end = name.indexOf(" ", end + 1)) beginnings.add(name.slice(0, end));
    beginnings.add(name);
  }
  return { delegationIds, beginnings };
}

/** Built at the first use, because it would slow down the start of every command. */
let usualNames: ReadonlyMap<string, string> | undefined;

/** Returns the codes of all countries by their customary names ("Tanzania") and their official ones, folded. */
function listUsualNames(): Map<string, string> {
  const customary = LANGUAGES.map((tag) => new Intl.DisplayNames(tag, { type: "region" }));
  const entries = (namesOf: (code: string) => string[]): [string, string][] =>
    COUNTRY_CODES.flatMap((code) => namesOf(code).map((name): [string, string] => [foldName(name), code]));
  return new Map([
    ...entries((code) => customary.map((names) => names.of(code)!)),
    ...entries((code) => Object.values(countryNames(code))),
  ]);
}

function foldName(name: string): string {
  return (name.match(WORD) ?? []).map(foldWord).join(" ");
}

function foldWord(word: string): string {
  return word
    .normalize("NFD")
    .replace(/[\p{M}ـ]/gu, "")
    .toLowerCase();
}
