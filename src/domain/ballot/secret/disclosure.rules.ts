import type { Tally } from "../majority.rules.js";
import type { DisclosureRule } from "../../conference/rule-sets/rule-set.rules.js";
import { countCommon } from "../../forwarding/similarity.rules.js";

/**
 * Maximum number of ballots on one question whose counts are published. With three, sums and differences could reveal
 * the choices of single voters.
 */
export const MAX_DISCLOSED = 2;

/**
 * Returns whether the counts of a secret ballot may be published. Otherwise only its outcome is. `differing` contains
 * one number for each earlier ballot on the same question whose counts were published: how many voters differ.
 *
 * Withholding a tally must not itself reveal it. With `outside` = 3, a withheld tally can be unanimous or have one or
 * two dissenters, so a single dissenter cannot know how the others voted. With `outside` = 2, a single dissenter would
 * know.
 */
export function mayDisclose(rule: DisclosureRule, tally: Tally, differing: readonly number[]): boolean {
  const counts = [tally.for, tally.against, tally.abstain];
  const papers = counts.reduce((sum, count) => sum + count, 0);
  if (papers < rule.papers) return false;
  if (rule.hideUnanimity && papers - Math.max(...counts) < rule.outside) return false;
  return differing.length < MAX_DISCLOSED && differing.every((voters) => voters > rule.repeats);
}

/** Returns how many delegations voted in only one of two ballots. */
export function countDifferingVoters(first: ReadonlySet<string>, second: ReadonlySet<string>): number {
  return first.size + second.size - 2 * countCommon(first, second);
}

/**
 * Returns the voters of those ballots that share a voter with `voters`, directly or through other ballots. The others
 * reveal nothing about them, for example the ballots of another region.
 */
export function connectedWith(voters: ReadonlySet<string>, ballots: readonly Set<string>[]): Set<string>[] {
  const reached = new Set(voters);
  const connected = new Set<Set<string>>();
  for (let size = -1; size < connected.size;) {
    size = connected.size;
    for (const ballot of ballots) {
      if (connected.has(ballot) || countCommon(ballot, reached) === 0) continue;
      connected.add(ballot);
      for (const id of ballot) reached.add(id);
    }
  }
  return [...connected];
}

/** Explains the rule in English. Voters see the text before they vote. */
export function describeDisclosure({ papers, hideUnanimity, outside, repeats }: DisclosureRule): string {
  const least = `The counts are published if there are ${papers} papers or more`;
  const unanimity = hideUnanimity ? ` and at least ${outside} of them differ from the most frequent choice` : "";
  const repeated =
    repeats < 0
      ? ""
      : `, unless ${repeats} voters or fewer differ from an earlier secret ballot on the same question whose counts were published`;
  const often = `, and for at most ${MAX_DISCLOSED} ballots on one question`;
  const open = hideUnanimity ? "" : " If all papers contain the same choice, the counts reveal how everyone voted.";
  return `${least}${unanimity}${repeated}${often}. Otherwise only the outcome is published.${open} An outcome can itself reveal choices, for example if the majority needs the votes of all who voted.`;
}
