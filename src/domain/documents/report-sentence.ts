import type { Wording } from "./wording.js";

type Report = {
  readonly name: string;
  readonly question: string;
  readonly answerCount: number;
  readonly isBySupport: boolean;
};
type Cell = { readonly rank: number; readonly count: number } | null | undefined;

/** Says who has reported priorities. A report leaves out deleted topics, so it explains a gap in the ranks of `cells`. */
export function reportSentence(wording: Wording, { isBySupport, ...report }: Report, cells: readonly Cell[]): string {
  if (isBySupport) return wording.text("priorities.bySupport", report);
  const sentence = wording.text("priorities.report", report);
  return hasMissingRank(cells) ? `${sentence} ${wording.text("priorities.missingRank")}` : sentence;
}

export function hasMissingRank(cells: readonly Cell[]): boolean {
  const ranks = cells.flatMap((cell) => (cell && cell.count > 0 ? cell.rank : [])).sort((a, b) => a - b);
  return ranks.some((rank, index) => rank > index + 1);
}
