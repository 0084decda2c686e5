import type { Wording } from "./wording.js";

type Report = { readonly name: string; readonly question: string; readonly answerCount: number };
type Cell = { readonly rank: number; readonly count: number } | null | undefined;

/** Says who has reported priorities. A report leaves out deleted topics, so it explains a gap in the ranks of `cells`. */
export function reportSentence(wording: Wording, report: Report, cells: readonly Cell[]): string {
  const ranks = cells.flatMap((cell) => (cell && cell.count > 0 ? cell.rank : [])).sort((a, b) => a - b);
  const sentence = wording.text("priorities.report", report);
  return ranks.some((rank, index) => rank > index + 1)
    ? `${sentence} ${wording.text("priorities.missingRank")}`
    : sentence;
}
