interface Item {
  readonly regionsThatMet: readonly unknown[];
  readonly showsPriorityTable: boolean;
  readonly breakout: { readonly isOpen: boolean } | null;
}

/** Whether the cards of the regions are what an item shows while no text, ballot or poll is on the screens. */
export const restsOnCards = (item: Item | undefined): boolean =>
  item !== undefined && item.regionsThatMet.length > 0 && !item.showsPriorityTable && !item.breakout?.isOpen;

interface ItemWithTexts extends Item {
  readonly priorityTable: { readonly reports: readonly { readonly reportedAt: string }[] } | null;
  readonly recommendations: readonly {
    readonly state: string;
    readonly ballots: readonly { readonly openedAt: string }[];
  }[];
}

/** Whether the room has not gone on from the cards to merging the texts or deciding on them. A second split begins this anew. */
export function isHearingRegions(item: ItemWithTexts | undefined): boolean {
  if (!item || !restsOnCards(item)) return false;
  const texts = item.recommendations;
  return texts.some(({ ballots }) => ballots.length > 0)
    ? hasReportAfterBallots(item)
    : texts.every(({ state }) => state !== "MERGED");
}

/** Whether the regions have reported since the last ballot on the item, whose result is then no longer news. */
export function hasReportAfterBallots({ recommendations, priorityTable }: ItemWithTexts): boolean {
  const ballots = recommendations.flatMap((text) => text.ballots);
  return (
    priorityTable?.reports.some(({ reportedAt }) => ballots.every(({ openedAt }) => openedAt < reportedAt)) ?? false
  );
}
