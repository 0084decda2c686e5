import { type NamedDelegation, nameReader } from "../conference/countries/written-names.rules.js";
import type { CommentMention } from "./comment.types.js";

/** Further names in a comment stay plain text. */
export const MAX_MENTIONS = 20;

/** An `@` before a word, but not after the first part of an e-mail address. Arabic attaches "and" to the next word. */
const AT_SIGN = /(?<![\p{Script=Latin}\p{N}_%+@])@(?=[\p{L}\p{N}])/gu;
const REST_OF_DOMAIN = /^\.[a-z]{2}/;

/** Returns the places where a text names one of the delegations after an `@`. */
export function findMentions(body: string, delegations: readonly NamedDelegation[]): CommentMention[] {
  const readName = nameReader(delegations);
  const mentions: CommentMention[] = [];
  for (const { index } of body.matchAll(AT_SIGN)) {
    const found = readName(body.slice(index + 1));
    if (!found?.delegationId || REST_OF_DOMAIN.test(body.slice(index + 1 + found.written.length))) continue;
    const start = [...body.slice(0, index)].length;
    mentions.push({ delegationId: found.delegationId, start, end: start + 1 + [...found.written].length });
    if (mentions.length === MAX_MENTIONS) break;
  }
  return mentions;
}
