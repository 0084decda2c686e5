import type { CardsOfItemFragment } from "../../api/generated/types.js";

type Report = NonNullable<CardsOfItemFragment["priorityTable"]>["reports"][number];
export type Priority = Report["topics"][number];

/** What one region has brought back. */
export interface Card {
  /** That of the region. */
  readonly id: string;
  readonly name: string;
  /** Undefined if the region has no priority. */
  readonly report: Pick<Report, "answerCount" | "isBySupport"> | undefined;
  /** All of them, the best first. A topic that nobody chose is none. */
  readonly priorities: readonly Priority[];
  readonly texts: readonly { readonly id: string; readonly title: string }[];
}

/** How many priorities a card shows. */
export const FIRST_PRIORITIES = 3;

/** Returns a card for each region that met. A text stays on it after a merge, because the region has brought it. */
export function cardsOf({ regionsThatMet, priorityTable, recommendations }: CardsOfItemFragment): Card[] {
  return regionsThatMet.map(({ id, name }) => {
    const report = priorityTable?.reports.find(({ region }) => region?.id === id);
    const priorities = report?.topics.filter(({ count }) => count > 0 || report.isBySupport) ?? [];
    const texts = recommendations.filter(
      (text) => !text.isFromMerge && text.originRegions[0]?.id === id && text.state !== "WITHDRAWN",
    );
    return { id, name, report: priorities.length > 0 ? report : undefined, priorities, texts };
  });
}

/** Returns how many further priorities have the rank of the last one on the card. */
export function countTied({ priorities }: Card): number {
  const last = priorities[FIRST_PRIORITIES - 1];
  return priorities.slice(FIRST_PRIORITIES).filter(({ rank }) => rank === last!.rank).length;
}

export const titleOf = ({ machineTitle, title }: Priority): string => machineTitle ?? title;
