import type { DelegationTally, QuestionResult } from "./results.types.js";
import { canBeShown, MIN_BUREAUS, optionGroups, type RegionChoices } from "./theme-groups.rules.js";
import type { ThemeGroup } from "./theme.entity.js";

/** Totals need so many answers that five remain when readers take away their own. */
const MIN_ANSWERS = MIN_BUREAUS + 1;
/**
 * Answers are nearly unanimous if at most so many differ. With 1, a reader whose own answer differs would know all the others.
 */
const FEW = 2;

/** The answers of one region to a question. A theme is like a question with one option. */
export interface RegionAnswers extends RegionChoices {
  /** How many of its bureaus answered. */
  readonly answers: number;
}

export type Figures = Omit<QuestionResult, "questionNumber">;

/** What the secretariat sees. */
export function exactFigures(regions: readonly RegionAnswers[]): Figures {
  const { answers, choices } = pool(regions);
  return {
    answerCount: answers,
    options: choices.map((count, option) => ({
      count,
      isExact: true,
      regions: regions
        .map(({ regionId, choices }) => ({ regionId, count: choices[option]! }))
        .filter(({ count }) => count > 0),
    })),
  };
}

/** What readers see of REGIONS: the groups that are large enough, and their sum as a lower bound. */
export function regionalFigures(regions: readonly RegionAnswers[]): Figures {
  return { answerCount: null, options: optionGroups(regions).map(sumOfGroups) };
}

export function sumOfGroups(groups: readonly ThemeGroup[]): DelegationTally {
  return {
    count: sum(groups.map(({ bureauCount }) => bureauCount)),
    isExact: false,
    regions: groups.map(({ regionId, bureauCount }) => ({ regionId, count: bureauCount })),
  };
}

/** What readers see of TOTALS: no region, and exact numbers unless they would reveal an answer. */
export function totalFigures(regions: readonly RegionAnswers[], hasRegionalPreview: boolean): Figures {
  if (hasRegionalPreview && exposesRegions(regions))
    return { answerCount: null, options: regionalFigures(regions).options.map(({ count }) => atLeast(count)) };
  const { answers, choices } = pool(regions);
  const most = answers - FEW;
  if (answers < MIN_ANSWERS) return { answerCount: answers, options: choices.map(() => atLeast(0)) };
  if (choices.some((count) => count >= most))
    return { answerCount: answers, options: choices.map((count) => atLeast(count >= most ? most : 0)) };
  return { answerCount: answers, options: choices.map((count) => ({ count, isExact: true, regions: [] })) };
}

/** The same for a theme; null if too few mentioned it, because its title could then identify them. */
export function totalMentions(regions: readonly RegionAnswers[], hasRegionalPreview: boolean): DelegationTally | null {
  const [mentions] = totalFigures(regions, hasRegionalPreview).options;
  return mentions && mentions.count >= MIN_BUREAUS ? mentions : null;
}

/** Returns the groups that a theme stores once its total is published. Whatever reads them then finds no region. */
export function totalGroups(regions: readonly RegionAnswers[], hasRegionalPreview: boolean): ThemeGroup[] {
  const mentions = totalMentions(regions, hasRegionalPreview);
  return mentions ? [{ regionId: null, bureauCount: mentions.count }] : [];
}

/**
 * Whether somebody who has seen regional figures could subtract them from the totals and learn an answer. One person can chair
 * any number of regions, so this assumes the worst: the exact figures of each region that can have any, and of all smaller ones
 * together.
 */
function exposesRegions(regions: readonly RegionAnswers[]): boolean {
  const large = regions.filter(canBeShown);
  const small = regions.filter((region) => !canBeShown(region));
  return large.length > 0 && (large.some(isTelling) || (small.length > 0 && isTelling(pool(small))));
}

/** Whether the exact figures of a group would tell what its members answered. */
function isTelling({ bureaus, choices }: Omit<RegionAnswers, "regionId">): boolean {
  return bureaus < MIN_ANSWERS || choices.some((count) => count >= bureaus - FEW);
}

function pool(regions: readonly RegionAnswers[]): Omit<RegionAnswers, "regionId"> {
  return {
    bureaus: sum(regions.map(({ bureaus }) => bureaus)),
    answers: sum(regions.map(({ answers }) => answers)),
    choices: (regions[0]?.choices ?? []).map((_, option) => sum(regions.map(({ choices }) => choices[option]!))),
  };
}

const atLeast = (count: number): DelegationTally => ({ count, isExact: false, regions: [] });

const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0);
