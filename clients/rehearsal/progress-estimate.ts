import type {
  AgendaItemScript,
  BallotScript,
  BreakoutScript,
  PresentationScript,
  RecommendationScript,
  RoundTableScript,
  Script,
  YearScript,
} from "./script-types.js";

/** Estimates the number of mutations in a script. The real number depends on the decisions. */
export function estimateMutations(
  { tables, plenary, presentation, breakouts, year }: Script,
  only: "all" | "tables" | "plenary",
): number {
  const regional =
    only === "plenary"
      ? []
      : tables.map(
          (roundTable, at) =>
            inBreakout(breakouts[at]!) + inRoundTable(roundTable, (item) => inRecommendation(item.text)),
        );
  const inPlenary =
    only === "tables"
      ? 0
      : inPresentation(presentation) + inRoundTable(plenary, (item) => inPlenaryItem(item, only === "plenary"));
  const inYear = only === "all" ? beforeAndAfter(year) : 0;
  return Math.max(1, Math.round(regional.reduce((a, b) => a + b, inPlenary + inYear)));
}

function beforeAndAfter({ answers, meetings, actions }: YearScript): number {
  const reports = actions.reduce((sum, one) => sum + one.reports.length, 0);
  return answers.length * 2 + meetings.length * 2 + actions.length + reports;
}

/** The chair needs about 35 mutations, most of them for the titles of the topics. */
function inBreakout({ ideas, priorities, answers }: BreakoutScript): number {
  return ideas.reduce((sum, { supporters }) => sum + supporters.length + 2, priorities.length + answers.length + 35);
}

function inPresentation({ questions, answers }: PresentationScript): number {
  return questions.reduce((sum, { supporters }) => sum + supporters.length + 3, answers.length + 8);
}

function inRoundTable({ arrivals, items }: RoundTableScript, of: (item: AgendaItemScript) => number): number {
  const each = items.map((item) => item.late.length + item.leaving.length + 5 * item.speakers.length + 4 + of(item));
  return each.reduce((a, b) => a + b, arrivals.length);
}

/** Assumes that two regions forward a text on each subject, and that a merge makes one text of them. */
function inPlenaryItem(item: AgendaItemScript, isAlone: boolean): number {
  const each = inBallots(item.decisions.flat()) / Math.max(1, item.decisions.length) + 6;
  return isAlone ? inRecommendation(item.text) : each * (item.isMerged ? 1 : 2);
}

function inRecommendation({ paragraphs, sponsors, comments, amendments, votes }: RecommendationScript): number {
  const motions = amendments.map(
    ({ isFriendly, vote }) => 2 + (isFriendly ? 2 : vote.ballots.length + inBallots([vote])),
  );
  // Each paragraph is taken up and marked, and most of the room answers the change that is said aloud.
  const drafting = 2 * paragraphs.length + 3 + 0.7 * votes.at(-1)!.ballots.length;
  return 3 + drafting + sponsors.length + comments.length + inBallots(votes) + motions.reduce((a, b) => a + b, 0);
}

function inBallots(votes: readonly BallotScript[]): number {
  // In a roll-call vote the chair also calls each delegation.
  const mutations = ({ ballots, mode }: BallotScript): number => ballots.length * (mode === "ROLL_CALL" ? 2 : 1);
  return votes.reduce((sum, vote) => sum + mutations(vote) + 3, 0);
}
